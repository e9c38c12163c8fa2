package io.e3fx.app.search;

import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxBatch;
import io.e3fx.app.keys.LeaseExpirations;
import io.e3fx.app.search.Search.End;
import io.e3fx.app.search.Search.News;
import io.e3fx.app.session.KeyScan;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.PatternSyntaxException;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.util.Subscription;

/** One search at a time over a cluster; what it finds is listed as it comes. Confined to the FX thread. */
public final class SearchViewModel implements AutoCloseable {

    /** How far the last search is. Immutable. */
    sealed interface State {
        /** None was begun. */
        record None() implements State {}

        /** The words are no expression: why, in the words of its reader. */
        record Wrong(String message) implements State {}

        /** It goes on. */
        record Running() implements State {}

        /** It was stopped. */
        record Stopped() implements State {}

        /** It ended by itself. */
        record Ended(End end) implements State {}
    }

    private final KeyScan keys;
    private final Key top;
    private final char separator;
    private final Background background;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.None());
    private final ReadOnlyObjectWrapper<Long> looked = new ReadOnlyObjectWrapper<>(0L);
    private final ObservableList<Hit> hits = FXCollections.observableArrayList();
    private final LeaseExpirations leases;
    private Subscription underWay = Subscription.EMPTY;
    private long openedIndex;
    private boolean isTimed;
    private int number;

    /**
     * Has not looked yet.
     *
     * @param top the directory that has all keys of the page
     * @param separator what separates the names in keys
     */
    public SearchViewModel(KeyScan keys, Key top, char separator, Background background) {
        this.keys = keys;
        this.top = top;
        this.separator = separator;
        this.background = background;
        this.leases = new LeaseExpirations(keys.keys(), background, this::loadTtls);
    }

    /** The directory that has all keys of the page. */
    Key top() {
        return top;
    }

    /** How far it is. */
    ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** How many keys and directories were looked at. */
    ReadOnlyObjectProperty<Long> lookedProperty() {
        return looked.getReadOnlyProperty();
    }

    /** What was found until now, {@link Search#MOST_HITS} at most. */
    ObservableList<Hit> hits() {
        return hits;
    }

    /**
     * Takes what the watch tells: the first index is that of when the page was opened. Keys that were looked for by their time
     * have their new one, and leave the list when they have none.
     *
     * @return whether something else is listed now
     */
    boolean accept(List<WatchUpdate> updates) {
        Map<Key, Event> changes = new HashMap<>();
        for (WatchUpdate update : updates) {
            if (openedIndex == 0 && update instanceof WatchUpdate.Live live) {
                openedIndex = live.etcdIndex();
            }
            if (isTimed && update instanceof WatchUpdate.Changed(Event event)) {
                changes.put(event.node().key(), event);
            }
        }
        if (changes.isEmpty()) {
            return false;
        }
        List<Hit> now =
                hits.stream().flatMap(hit -> after(changes, hit).stream()).toList();
        boolean isOther = !now.equals(hits);
        if (isOther) {
            hits.setAll(now);
        }
        return isOther;
    }

    /**
     * Reads and shows the TTLs that events did not have; to be called about once a second.
     *
     * @param update runs an update of the hits
     */
    void tick(Instant now, Consumer<Runnable> update) {
        leases.tick(now);
        List<Hit> timed = hits.stream()
                .map(hit -> isTimed && hit.hasUnknownTtl() ? hit.expiring(leases.of(hit.lease())) : hit)
                .toList();
        if (!timed.equals(hits)) {
            update.accept(() -> hits.setAll(timed));
        }
        loadTtls();
    }

    private void loadTtls() {
        if (isTimed) {
            leases.load(hits.stream().filter(Hit::hasUnknownTtl).map(Hit::lease).toList());
        }
    }

    /** A directory takes with it what is in it; of that nothing is told. */
    private static Optional<Hit> after(Map<Key, Event> changes, Hit hit) {
        boolean isGone = hit.key().ancestors().stream()
                .map(changes::get)
                .anyMatch(above -> above != null && above.action().isRemoval());
        Optional<Hit> there = isGone ? Optional.empty() : Optional.of(hit);
        return changes.containsKey(hit.key()) ? there.flatMap(old -> old.after(changes.get(hit.key()))) : there;
    }

    /** Looks for this, and for nothing that was asked for before. */
    void search(SearchInput form) {
        stop();
        hits.clear();
        looked.set(0L);
        Query query;
        try {
            query = form.query(separator, openedIndex);
        } catch (PatternSyntaxException wrong) {
            state.set(new State.Wrong(wrong.getDescription()));
            return;
        }
        isTimed = query.wantsTime();
        int mine = number;
        FxBatch<News> news = FxBatch.calm(background.mailbox(), batch -> {
            if (mine == number) {
                take(batch);
            }
        });
        state.set(new State.Running());
        underWay = background.runInterruptibly(
                () -> new Search(query, news::add).run(keys, form.directory()), end -> state.set(new State.Ended(end)));
    }

    /** Ends the search that is under way; what it has found stays. */
    void stop() {
        number++;
        underWay.unsubscribe();
        underWay = Subscription.EMPTY;
        if (state.get() instanceof State.Running) {
            state.set(new State.Stopped());
        }
    }

    @Override
    public void close() {
        stop();
    }

    private void take(List<News> batch) {
        List<Hit> found = new ArrayList<>();
        for (News news : batch) {
            switch (news) {
                case News.Found(Hit hit) -> found.add(hit);
                case News.Looked(long count) -> looked.set(count);
            }
        }
        hits.addAll(found);
    }
}
