package io.e3fx.app.keys.search;

import io.e3fx.app.keys.search.Search.End;
import io.e3fx.app.keys.search.Search.Update;
import io.e3fx.app.keys.tree.LeaseExpirations;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxBatch;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Event;
import io.e3fx.client.kv.KeyAccess;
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

/** Runs one cluster search at a time and lists the hits as they arrive. Confined to the FX thread. */
public final class SearchViewModel implements AutoCloseable {

    /** The state of the latest search. Immutable. */
    sealed interface State {
        /** No search has been started. */
        record None() implements State {}

        /** The regular expression is invalid. The message comes from its parser. */
        record InvalidPattern(String message) implements State {}

        record Running() implements State {}

        /** The search was cancelled. */
        record Stopped() implements State {}

        /** The search finished without being cancelled. */
        record Ended(End end) implements State {}

        /** The remaining keys could not be read. */
        record Failed(EtcdException failure) implements State {}
    }

    private final KeyAccess keys;
    private final Key top;
    private final char separator;
    private final Background background;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.None());
    private final ReadOnlyObjectWrapper<Long> scanned = new ReadOnlyObjectWrapper<>(0L);
    private final ObservableList<Hit> hits = FXCollections.observableArrayList();
    private final LeaseExpirations leases;
    private Subscription inFlight = Subscription.EMPTY;
    private long openedIndex;
    private boolean isTimed;
    private int generation;

    /**
     * Creates an idle model.
     *
     * @param top the page's top directory
     * @param separator the path separator in keys
     */
    public SearchViewModel(KeyAccess keys, Key top, char separator, Background background) {
        this.keys = keys;
        this.top = top;
        this.separator = separator;
        this.background = background;
        this.leases = new LeaseExpirations(keys, background, this::loadTtls);
    }

    /** The page's top directory. */
    Key top() {
        return top;
    }

    ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** The number of keys and directories scanned. */
    ReadOnlyObjectProperty<Long> scannedProperty() {
        return scanned.getReadOnlyProperty();
    }

    /** The hits so far; at most {@link Search#MAX_HITS}. */
    ObservableList<Hit> hits() {
        return hits;
    }

    /**
     * Applies watch updates. The first index seen is recorded as the one at which the page was opened. After a search
     * by TTL, hits get their new expiration, and are dropped if they no longer have one.
     *
     * @return whether the hits changed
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
        boolean isChanged = !now.equals(hits);
        if (isChanged) {
            hits.setAll(now);
        }
        return isChanged;
    }

    /**
     * Reads and shows the TTLs that were missing from watch events. Call this about once a second.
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

    /** Applies the changes to a hit. Removing a directory also removes its contents, without separate events. */
    private static Optional<Hit> after(Map<Key, Event> changes, Hit hit) {
        boolean isGone =
                hit.key().ancestors().stream().map(changes::get).anyMatch(above -> above != null && above.isDelete());
        Optional<Hit> there = isGone ? Optional.empty() : Optional.of(hit);
        return changes.containsKey(hit.key()) ? there.flatMap(old -> old.after(changes.get(hit.key()))) : there;
    }

    /** Starts a search, cancelling the previous one. */
    void search(SearchInput form) {
        stop();
        hits.clear();
        scanned.set(0L);
        Query query;
        try {
            query = form.query(separator, openedIndex);
        } catch (PatternSyntaxException invalid) {
            state.set(new State.InvalidPattern(invalid.getDescription()));
            return;
        }
        isTimed = query.wantsTime();
        int mine = generation;
        FxBatch<Update> news = FxBatch.throttled(background.mailbox(), batch -> {
            if (mine == generation) {
                take(batch);
            }
        });
        state.set(new State.Running());
        inFlight = background.request(
                () -> new Search(query, news::add).run(keys, form.directory()),
                end -> state.set(new State.Ended(end)),
                failure -> state.set(new State.Failed(failure)));
    }

    /** Cancels the running search and retains its hits. */
    void stop() {
        generation++;
        inFlight.unsubscribe();
        inFlight = Subscription.EMPTY;
        if (state.get() instanceof State.Running) {
            state.set(new State.Stopped());
        }
    }

    @Override
    public void close() {
        stop();
    }

    private void take(List<Update> batch) {
        List<Hit> found = new ArrayList<>();
        for (Update news : batch) {
            switch (news) {
                case Update.Found(Hit hit) -> found.add(hit);
                case Update.Scanned(long count) -> scanned.set(count);
            }
        }
        hits.addAll(found);
    }
}
