package io.e3fx.app.cluster.leases;

import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.LeaseCountdowns;
import io.e3fx.app.ui.Poll;
import io.e3fx.app.ui.TimeLeft;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.tree.Event;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * Lists the IDs of all leases that match a filter. Each lease's keys and TTL take a request, so they are read only for
 * the rows on screen. Confined to the FX thread.
 */
final class LeaseList implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SEARCH_DEBOUNCE = Duration.ofMillis(250);
    private static final int MAX_CACHED = 1000;

    private final ClusterLeases leases;
    private final Background background;
    private final Function<Key, String> keyText;
    private final Poll<List<Long>> poll;
    private final LeaseCountdowns countdowns;
    private final Latest search;
    private final ObjectProperty<List<Long>> rows = new SimpleObjectProperty<>(List.of());
    private final IntegerProperty updates = new SimpleIntegerProperty();

    /** The leases that were read; empty for one whose keys the user may not read. */
    private final Map<Long, Optional<Lease>> details = new HashMap<>();

    /** The leases that were requested since the last poll. */
    private final Set<Long> requested = new HashSet<>();

    /** The leases that have turned out not to exist since the last poll. */
    private final Set<Long> gone = new HashSet<>();

    /** The leases that have got a matching key which the read in flight may not show. */
    private final Set<Long> attachedDuringRead = new HashSet<>();

    private Supplier<List<Long>> shown = List::of;
    private LeaseFilter filter = LeaseFilter.of("");
    private Set<Long> searched = Set.of();
    private Set<Long> withMatchingKey = new HashSet<>();
    private Optional<EtcdException> readFailure = Optional.empty();
    private Optional<EtcdException> searchFailure = Optional.empty();
    private boolean isReading;
    private boolean isSearching;

    /**
     * Creates a list that reads nothing until its poll is activated.
     *
     * @param keyText returns a key as it is shown and filtered; called on any thread
     */
    LeaseList(ClusterLeases leases, Background background, Function<Key, String> keyText) {
        this.leases = leases;
        this.background = background;
        this.keyText = keyText;
        countdowns = new LeaseCountdowns(leases::times, background, this::updated);
        search = new Latest(background);
        poll = new Poll<>(background, _ -> POLL_INTERVAL, () -> {
            int expectedCount = ids().size();
            return () -> leases.ids(expectedCount);
        });
        poll.valueProperty().subscribe(() -> {
            requested.clear();
            gone.clear();
            searchKeys(Duration.ZERO);
            showRows();
        });
    }

    /** Makes the list react to what happens in its tab. */
    void follow(ShownCluster cluster) {
        cluster.onRecovery(poll::recover);
        cluster.onWatchUpdates(this::accept);
    }

    /** A search covers each lease once, so the watch must report the matching keys that are attached later. */
    private void accept(List<WatchUpdate> changes) {
        if (filter.text().isEmpty()) {
            return;
        }
        boolean hasNewMatch = false;
        for (WatchUpdate change : changes) {
            if (change instanceof WatchUpdate.Reload) {
                forgetSearch();
            } else if (change instanceof WatchUpdate.Changed(Event event) && attachesMatch(event)) {
                long id = event.node().lease();
                hasNewMatch |= withMatchingKey.add(id);
                attachedDuringRead.add(id);
            }
        }
        if (hasNewMatch) {
            showRows();
        }
    }

    private boolean attachesMatch(Event event) {
        return !event.isDelete()
                && event.node().lease() != 0
                && matches(event.node().path().key());
    }

    private boolean matches(Key key) {
        return keyText.apply(key).contains(filter.text());
    }

    /** Polls the IDs of all leases. */
    Poll<List<Long>> poll() {
        return poll;
    }

    /** The sorted IDs of the leases that match the filter. */
    ReadOnlyObjectProperty<List<Long>> rowsProperty() {
        return rows;
    }

    /** Changes when anything else that this list returns may have changed. */
    ObservableValue<Number> updates() {
        return updates;
    }

    /** Sets the supplier of the leases that are on screen. */
    void setShown(Supplier<List<Long>> onScreen) {
        shown = onScreen;
    }

    Optional<Lease> lease(long id) {
        return details.getOrDefault(id, Optional.empty());
    }

    boolean isDenied(long id) {
        return details.containsKey(id) && lease(id).isEmpty();
    }

    Optional<TimeLeft> timeLeft(long id) {
        return countdowns.timeLeft(id);
    }

    /** Whether more leases may turn out to have a key that matches the filter. */
    boolean isSearching() {
        return isSearching;
    }

    Optional<EtcdException> failure() {
        return poll.failureProperty().get().or(() -> searchFailure).or(() -> readFailure);
    }

    void setFilter(String text) {
        filter = LeaseFilter.of(text);
        forgetSearch();
        withMatchingKey = new HashSet<>();
        searchKeys(SEARCH_DEBOUNCE);
        showRows();
    }

    private void forgetSearch() {
        search.cancel();
        isSearching = false;
        searchFailure = Optional.empty();
        searched = Set.of();
    }

    /** Reads what is missing or outdated of the leases on screen. Call when they change, and at least once a second. */
    void load() {
        List<Long> onScreen = shown.get();
        countdowns.load(onScreen);
        List<Long> due = onScreen.stream().filter(id -> !requested.contains(id)).toList();
        if (isReading || due.isEmpty()) {
            return;
        }
        isReading = true;
        attachedDuringRead.clear();
        requested.addAll(due);
        background.poll(
                () -> leases.read(due, Priority.VISIBLE),
                () -> isReading = false,
                listed -> store(due, listed),
                failure -> {
                    readFailure = Optional.of(failure);
                    updated();
                });
    }

    @Override
    public void close() {
        poll.close();
        search.cancel();
        shown = List::of;
    }

    private List<Long> ids() {
        return poll.valueProperty().get().orElse(List.of());
    }

    private void store(List<Long> read, ClusterLeases.Listed listed) {
        readFailure = Optional.empty();
        if (details.size() > MAX_CACHED) {
            details.keySet().retainAll(Set.copyOf(shown.get()));
            requested.retainAll(details.keySet());
            requested.addAll(read);
        }
        read.forEach(details::remove);
        listed.leases().forEach(lease -> details.put(lease.id(), Optional.of(lease)));
        listed.denied().forEach(id -> details.put(id, Optional.empty()));
        boolean hasLostMatch = withMatchingKey.removeAll(
                listed.leases().stream().filter(this::lacksMatch).map(Lease::id).collect(Collectors.toSet()));
        boolean hasLostLease =
                gone.addAll(read.stream().filter(id -> !details.containsKey(id)).toList());
        if (hasLostMatch || hasLostLease) {
            showRows();
        } else {
            updated();
        }
    }

    private boolean lacksMatch(Lease lease) {
        boolean hasAllKeys = lease.keyCount() == lease.keys().size() && !attachedDuringRead.contains(lease.id());
        return hasAllKeys && lease.keys().stream().noneMatch(this::matches);
    }

    /** Searches the keys of the leases that have not been searched for this filter, such as those granted since. */
    private void searchKeys(Duration debounce) {
        if (isSearching || filter.text().isEmpty() || ids().stream().anyMatch(filter::names)) {
            return;
        }
        List<Long> all = ids();
        List<Long> candidates =
                all.stream().filter(id -> !searched.contains(id)).toList();
        if (candidates.isEmpty()) {
            return;
        }
        isSearching = true;
        String text = filter.text();
        // A cancelled search may still report leases. They go to the set of its own filter.
        Set<Long> found = withMatchingKey;
        Consumer<Set<Long>> report = more -> background.mailbox().post(() -> {
            found.addAll(more);
            showRows();
        });
        Predicate<Key> matches = key -> keyText.apply(key).contains(text);
        boolean isFirst = searched.isEmpty();
        search.request(
                debounce,
                () -> {
                    if (isFirst) {
                        leases.findByKey(candidates, Bytes.of(text), matches, report);
                    } else {
                        var _ = leases.findAmong(candidates, matches, report);
                    }
                    return new HashSet<>(all);
                },
                covered -> searchEnded(covered, Optional.empty()),
                failure -> searchEnded(searched, Optional.of(failure)));
    }

    private void searchEnded(Set<Long> covered, Optional<EtcdException> failure) {
        isSearching = false;
        searched = covered;
        searchFailure = failure;
        updated();
    }

    private void showRows() {
        rows.set(ids().stream()
                .filter(id -> !gone.contains(id) && (withMatchingKey.contains(id) || filter.matches(id) || hasKey(id)))
                .toList());
        updated();
    }

    private boolean hasKey(long id) {
        return details.containsKey(id)
                && lease(id).stream().flatMap(lease -> lease.keys().stream()).anyMatch(this::matches);
    }

    private void updated() {
        updates.set(updates.get() + 1);
        load();
    }
}
