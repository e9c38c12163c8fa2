package io.e3fx.app.keys.search;

import io.e3fx.app.keys.search.Search.End;
import io.e3fx.app.keys.tree.EmptiedDirectories;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.session.EventOrder;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxBatch;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.LeaseCountdowns;
import io.e3fx.app.ui.TimeLeft;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Runs one search at a time, lists the hits as they arrive, and keeps them current. Confined to the FX thread. */
public final class SearchViewModel implements AutoCloseable {
    sealed interface State {
        /** There is nothing to search for. */
        record None() implements State {}

        record Bookmarks() implements State {}

        /**
         * The search must read values, which the user has not requested yet. Meanwhile, matching names are listed.
         *
         * @param names the state of the search of those names
         */
        record Waiting(State names) implements State {}

        /** The regular expression is invalid. The message comes from its parser. */
        record InvalidPattern(String message) implements State {}

        record Running() implements State {}

        record Stopped() implements State {}

        record Ended(End end) implements State {}

        record Failed(EtcdException failure) implements State {}
    }

    /** Why a search starts, which decides how much it may read. */
    enum Trigger {
        /** The user is typing. The search starts when the typing pauses, and reads no values. */
        TYPING,
        REQUEST,
        /** The user asked for more than the first page of keys with the typed prefix. */
        MORE,
        /** The user asked to match the typed path anywhere in a key name, not only as a prefix. */
        ALL_NAMES
    }

    /**
     * What the list shows. Immutable.
     *
     * @param isOutdated whether keys may have changed in a way that the hits do not reflect
     */
    record Results(State state, List<Hit> hits, long scannedKeys, boolean isByPrefix, boolean isOutdated) {}

    private static final Duration PATH_DEBOUNCE = Duration.ofMillis(60);
    private static final Duration SCAN_DEBOUNCE = Duration.ofMillis(250);
    /** The cached names are released this long after the last search. */
    private static final Duration CACHE_RETENTION = Duration.ofMinutes(10);

    /** The hits in a queue vanish all the time, and each search walks the whole range. */
    private static final Duration CONTINUATION_PAUSE = Duration.ofSeconds(10);

    private static final int MAX_PENDING_EVENTS = 5_000;

    private final Supplier<KeySource> source;
    private final Supplier<KeyTree> tree;
    private final Supplier<EncryptionKeys> encryption;
    private final char separator;

    private final Latest reads;
    private final Latest release;
    private final Latest lookup;
    private final Latest rematching;
    private final Latest continuationPause;
    private final LeaseCountdowns leases;
    private final FxBatch<Boolean> progress;
    private final ReadOnlyObjectWrapper<Results> results =
            new ReadOnlyObjectWrapper<>(new Results(new State.None(), List.of(), 0, false, false));
    private final EventOrder<Event> order = new EventOrder<>(0, event -> event);
    private final EmptiedDirectories<Event> emptied;
    /** The changes during the running search. They are applied when it ends. */
    private Optional<EventOrder<Event>.Read> running = Optional.empty();
    /** The number of hits with which the search was cut off; 0 if it was not. */
    private int cutOffHits;

    private boolean mayContinue = true;

    private Optional<NameCache> names = Optional.empty();
    private Optional<Search> search = Optional.empty();
    private Optional<SearchInput> lastInput = Optional.empty();
    private Runnable repeat = () -> {};
    private long openedRevision;
    private boolean isWatching = true;

    private boolean isOutdated;
    private boolean isRematching;
    private List<Long> shownLeases = List.of();
    private boolean hasTtlFilter;
    private boolean isCheapToMatch;
    private boolean omitsValues;

    /** Whether the current search covers only the names of one that is {@link State.Waiting}. */
    private boolean areValuesPending;

    /** The state of the current search itself, also while its values are pending. */
    private State progressState = new State.None();

    private Runnable onReset = () -> {};

    public SearchViewModel(
            Supplier<KeySource> source,
            Supplier<KeyTree> tree,
            Supplier<EncryptionKeys> encryption,
            char separator,
            Background background) {
        this.encryption = encryption;
        this.source = source;
        this.tree = tree;
        this.separator = separator;

        reads = new Latest(background);
        release = new Latest(background);
        lookup = new Latest(background);
        rematching = new Latest(background);
        continuationPause = new Latest(background);
        emptied = new EmptiedDirectories<>(
                () -> source.get().keys(), background, order, this::listsDirectory, this::noteEmptied);
        leases = new LeaseCountdowns(ids -> source.get().keys().leaseTimes(ids), background, this::loadTtls);
        progress = FxBatch.throttled(background.mailbox(), _ -> update());
    }

    ReadOnlyObjectProperty<Results> resultsProperty() {
        return results.getReadOnlyProperty();
    }

    State state() {
        return results.get().state();
    }

    /** Returns the typed path extended to the longest common prefix of the matching keys, if that is known. */
    Optional<String> completion() {
        return search.filter(_ -> !isOutdated).flatMap(Search::completion).map(Bytes::toString);
    }

    /** Whether {@link Trigger#ALL_NAMES} may find more than the current search. */
    boolean isAnchored() {
        return search.filter(Search::isAnchored).isPresent();
    }

    /** The number of values that the current search could not decrypt. */
    long encryptedValues() {
        return search.map(Search::encryptedValues).orElse(0L);
    }

    /** Whether the current search finds keys without reading their values. */
    boolean omitsValues() {
        return omitsValues;
    }

    /** Sets what runs when the hits are discarded, as at the start of each search. */
    void onReset(Runnable action) {
        onReset = action;
    }

    /**
     * Reports the key at a typed path, or else the directory, unless another search starts first. What cannot be read
     * does not exist.
     */
    void lookUp(TreePath path, Consumer<Optional<TreePath>> found) {
        KeyAccess keys = source.get().keys();
        lookup.request(() -> find(keys, path), found, _ -> found.accept(Optional.empty()));
    }

    private static Optional<TreePath> find(KeyAccess keys, TreePath path) throws EtcdException, InterruptedException {
        if (keys.get(path.key()).isPresent()) {
            return Optional.of(keys.findPath(path.key()));
        }
        return keys.findInTree(path).map(KeyNode::path);
    }

    /** Starts a search, cancelling the previous one. */
    void search(SearchInput input, Trigger trigger) {
        reset();
        lastInput = Optional.of(input);
        if (input.isEmpty()) {
            show(new State.None());
            return;
        }
        Query query;
        try {
            query = input.query(separator, openedRevision).decryptingWith(encryption.get());
        } catch (PatternSyntaxException invalid) {
            show(new State.InvalidPattern(invalid.getDescription()));
            return;
        }
        if (query.wantsValues() && trigger == Trigger.TYPING) {
            awaitRequest(input);
            return;
        }
        repeat = () -> search(input, trigger);
        hasTtlFilter = query.wantsTtl();
        omitsValues = !query.wantsValues();
        isCheapToMatch = !query.wantsValues() && input.kind() == TimedPattern.Kind.WORDS;
        if (trigger == Trigger.ALL_NAMES) {
            start(input, query.unanchored(), Optional.empty(), trigger);
        } else {
            start(input, query, input.prefix(separator), trigger);
        }
    }

    /** "Names and values" outlasts a search, so it must not keep the user from finding a key by typing its name. */
    private void awaitRequest(SearchInput input) {
        SearchInput byName = input.inNames();
        Query query = byName.query(separator, openedRevision);
        if (input.place() == Query.Place.VALUES || query.wantsValues()) {
            show(new State.Waiting(new State.None()));
            return;
        }
        repeat = () -> search(input, Trigger.TYPING);
        areValuesPending = true;
        omitsValues = true;
        isCheapToMatch = input.kind() == TimedPattern.Kind.WORDS;
        start(byName, query, byName.prefix(separator), Trigger.TYPING);
    }

    private void start(SearchInput input, Query query, Optional<Bytes> prefix, Trigger trigger) {
        Search next = new Search(query, input.directory(), prefix, () -> progress.add(true));
        KeyAccess keys = source.get().keys();
        KeyTree known = tree.get();
        // Path completion does not use the cache, so it must not replace it.
        Optional<NameCache> cache = prefix.isPresent() ? Optional.empty() : Optional.of(cache(next.range()));
        long maxKeys = trigger == Trigger.MORE ? Long.MAX_VALUE : Search.FIRST_KEYS;
        Duration debounce = prefix.isPresent() ? PATH_DEBOUNCE : SCAN_DEBOUNCE;
        search = Optional.of(next);
        if (running.isEmpty()) {
            running = Optional.of(order.begin(TreePath.ROOT));
        }
        show(new State.Running());
        reads.request(
                trigger == Trigger.TYPING ? debounce : Duration.ZERO,
                () -> cache.isPresent() ? next.run(keys, cache.get()) : next.complete(keys, known, maxKeys),
                end -> {
                    if (prefix.isPresent()
                            && !input.isAbsolute(separator)
                            && next.hits().isEmpty()) {
                        start(input, query, Optional.empty(), trigger);
                    } else {
                        cutOffHits = end instanceof End.Full || end instanceof End.FirstPage ? next.hitCount() : 0;
                        show(new State.Ended(end));
                    }
                },
                failure -> show(new State.Failed(failure)));
    }

    private NameCache cache(SearchRange range) {
        NameCache cache = names.filter(old -> old.range().equals(range))
                .orElseGet(() -> new NameCache(source.get().keys(), range, NameCache.MAX_BYTES));
        names = Optional.of(cache).filter(_ -> isWatching || source.get().isPast());
        release.run(CACHE_RETENTION, () -> true, _ -> names = Optional.empty());
        return cache;
    }

    void showBookmarks(List<Hit> bookmarks) {
        reset();
        results.set(new Results(new State.Bookmarks(), bookmarks, 0, false, false));
    }

    void repeat() {
        repeat.run();
    }

    /** Discards the cached key names and repeats the search. */
    public void refresh() {
        names = Optional.empty();
        repeat();
    }

    /** Repeats a search that an outage has ended. As after typing, one that reads values waits for the user. */
    public void recover() {
        if (state() instanceof State.Failed(var failure) && failure.isTransient()) {
            lastInput.ifPresent(input -> search(input, Trigger.TYPING));
        }
    }

    /** Searches the new source, as after typing. */
    public void sourceChanged() {
        names = Optional.empty();
        lastInput.ifPresentOrElse(input -> search(input, Trigger.TYPING), () -> show(new State.None()));
    }

    /**
     * Notifies the search that the path is a directory. In v3, a key can have the same path as a directory. The results
     * list such a key inside the directory, as the tree does.
     */
    void noteDirectory(TreePath path) {
        search.ifPresent(current -> current.noteDirectory(path));
        update();
    }

    /** Cancels the running search and retains its hits. */
    void stop() {
        reads.cancel();
        if (progressState instanceof State.Running) {
            show(new State.Stopped());
        }
    }

    /**
     * Applies watch updates. Also records the revision at which the watch first became live, so that a search can
     * filter for keys modified since the page was opened.
     */
    public void accept(List<WatchUpdate> updates) {
        for (WatchUpdate update : updates) {
            switch (update) {
                case WatchUpdate.Live live -> {
                    isWatching = true;

                    if (openedRevision == 0) {
                        opened(live.etcdIndex());
                    }
                }
                case WatchUpdate.Stale _, WatchUpdate.CatchingUp _, WatchUpdate.Narrowed _ -> {
                    isWatching = false;

                    missedChanges();
                }
                case WatchUpdate.Reload _ -> missedChanges();
                case WatchUpdate.Changed(Event event) -> changed(event);
            }
        }
        update();
    }

    /** A search of names that began while the page was connecting starts over, so that the watch keeps it current. */
    private void opened(long revision) {
        openedRevision = revision;
        if (isOutdated && omitsValues) {
            repeat();
        }
    }

    private void missedChanges() {
        if (!source.get().isPast()) {
            names = Optional.empty();
            emptied.forgetCounts();
            isOutdated = search.isPresent();
        }
    }

    private void changed(Event event) {
        if (source.get().isPast()) {
            return;
        }
        names = names.filter(cache -> cache.accept(event));
        if (event.isDelete()) {
            emptied.countDelete(event.node().path());
        }
        var _ = order.add(event);
        if (running.filter(changes -> changes.size() >= MAX_PENDING_EVENTS).isPresent()) {
            running.get().end();
            isOutdated = true;
        } else if (running.isEmpty()) {
            apply(event);
        }
    }

    private void apply(Event event) {
        if (search.isEmpty()) {
            return;
        }
        boolean addsHits = isCheapToMatch && progressState instanceof State.Ended(End.Done _);
        isOutdated |= !search.get().apply(event, addsHits);
        if (event.isDelete()) {
            emptied.doubtParents(event.node().path());
        }
    }

    private boolean listsDirectory(TreePath path) {
        return running.isEmpty()
                && search.filter(hits -> hits.listsDirectory(path)).isPresent();
    }

    private void noteEmptied(EmptiedDirectories.Emptied result, List<Event> later) {
        result.ownKeys().keySet().forEach(search.orElseThrow()::noteEmptied);
        later.forEach(this::apply);
        update();
    }

    private List<Event> endRunning() {
        running.ifPresent(EventOrder.Read::end);
        List<Event> changes = running.map(read -> read.after(0)).orElse(List.of());
        running = Optional.empty();
        return changes;
    }

    /** Repeats a check for empty directories that has failed. Call about once a second. */
    public void tick() {
        emptied.check();
    }

    /**
     * If the search filters by TTL, refreshes the TTLs on screen and loads the missing ones. They can be missing because
     * v3 watch events carry no TTL. Call about once a second.
     */
    void showTtls(List<Long> leasesOnScreen) {
        if (hasTtlFilter) {
            shownLeases = leasesOnScreen;
            update();
            loadTtls();
        }
    }

    Optional<TimeLeft> timeLeft(long lease) {
        return leases.timeLeft(lease);
    }

    private void loadTtls() {
        if (hasTtlFilter) {
            Stream<Long> unsorted =
                    results.get().hits().stream().filter(Hit::hasUnknownTtl).map(Hit::lease);
            leases.load(Stream.concat(shownLeases.stream(), unsorted).toList());
        }
    }

    private void update() {
        if (search.isPresent()) {
            show(progressState);
        }
    }

    private void show(State state) {
        progressState = state;
        if (!(state instanceof State.Running)) {
            endRunning().forEach(this::apply);
            // A search that was cut off continues once half of its hits are gone.
            if (search.filter(hits -> hits.hitCount() * 2 < cutOffHits).isPresent()) {
                if (mayContinue) {
                    continueSearch();
                    return;
                }
                isOutdated = true;
            }
            emptied.check();
            search.ifPresent(this::rematch);
        }
        List<Hit> hits = search.map(Search::hits).orElse(List.of()).stream()
                .map(hit -> hasTtlFilter
                        ? hit.withExpiration(leases.expiration(hit.lease()).or(hit::expiration))
                        : hit)
                .toList();
        results.set(new Results(
                areValuesPending ? new State.Waiting(state) : state,
                hits,
                search.map(Search::scannedKeys).orElse(0L),
                search.filter(Search::isByPrefix).isPresent(),
                isOutdated));
    }

    private void continueSearch() {
        mayContinue = false;
        continuationPause.run(CONTINUATION_PAUSE, () -> true, _ -> {
            mayContinue = true;
            update();
        });
        repeat();
    }

    /** Matches in the background, because a value may be large and a pattern slow. */
    private void rematch(Search current) {
        if (isRematching || !current.hasModifiedHits()) {
            return;
        }
        isRematching = true;
        rematching.run(
                () -> {
                    current.rematchModified();
                    return true;
                },
                _ -> {
                    isRematching = false;
                    update();
                });
    }

    private void reset() {
        rematching.cancel();
        isRematching = false;
        reads.cancel();
        var _ = endRunning();
        // A check in flight is about the previous hits.
        order.skipTo(0);
        emptied.forgetCounts();
        cutOffHits = 0;
        search = Optional.empty();
        repeat = () -> {};
        isOutdated = false;
        hasTtlFilter = false;
        omitsValues = false;
        areValuesPending = false;
        progressState = new State.None();
        lookup.cancel();
        onReset.run();
    }

    @Override
    public void close() {
        reset();
        release.cancel();
        continuationPause.cancel();
    }
}
