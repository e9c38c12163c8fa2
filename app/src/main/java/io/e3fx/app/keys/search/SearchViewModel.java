package io.e3fx.app.keys.search;

import io.e3fx.app.keys.live.Follower;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.app.keys.search.Search.End;
import io.e3fx.app.keys.tree.EmptiedDirectories;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxBatch;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.LeaseCountdowns;
import io.e3fx.app.ui.TimeLeft;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/** Runs one search at a time, lists the hits as they arrive, and keeps them current. Confined to the FX thread. */
public final class SearchViewModel implements Follower, AutoCloseable {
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

    private final LiveReads live;
    private final Supplier<KeyTree> tree;
    private final Supplier<EncryptionKeys> encryption;
    private final char separator;

    private final Reads reads;
    private final HitValues values;
    private final Subscription following;
    private final Latest release;
    private final Latest lookup;
    private final Latest rematching;
    private final Latest continuationPause;
    private final LeaseCountdowns leases;
    private final FxBatch<Boolean> progress;
    private final ReadOnlyObjectWrapper<Results> results =
            new ReadOnlyObjectWrapper<>(new Results(new State.None(), List.of(), 0, false, false));
    private final EmptiedDirectories emptied;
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

    public SearchViewModel(
            LiveReads live, Supplier<KeyTree> tree, Supplier<EncryptionKeys> encryption, char separator) {
        this.encryption = encryption;
        this.live = live;
        this.tree = tree;
        this.separator = separator;

        Background background = live.background();
        reads = live.reads(Reads.Kind.SHOWN_ONCE);
        values = new HitValues(live, this::noteMarker);
        release = new Latest(background);
        lookup = new Latest(background);
        rematching = new Latest(background);
        continuationPause = new Latest(background);
        emptied = new EmptiedDirectories(live, this::listsDirectory, this::noteEmptied);
        leases = new LeaseCountdowns(ids -> live.source().keys().leaseTimes(ids), background, this::loadTtls);
        progress = FxBatch.throttled(background.mailbox(), _ -> update());
        following = live.follow(this);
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

    /** The values of the hits, if the search {@linkplain #omitsValues omits} them. */
    HitValues values() {
        return values;
    }

    /**
     * Reports the key at a typed path, or else the directory, unless another search starts first. What cannot be read
     * does not exist.
     */
    void lookUp(TreePath path, Consumer<Optional<TreePath>> found) {
        KeyAccess keys = live.source().keys();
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
        KeyTree known = tree.get();
        // Path completion does not use the cache, so it must not replace it.
        Optional<NameCache> cache = prefix.isPresent() ? Optional.empty() : Optional.of(cache(next.range()));
        long maxKeys = trigger == Trigger.MORE ? Long.MAX_VALUE : Search.FIRST_KEYS;
        Duration debounce = prefix.isPresent() ? PATH_DEBOUNCE : SCAN_DEBOUNCE;
        search = Optional.of(next);
        show(new State.Running());
        Read.Call<End> call = (keys, _) -> {
            if (trigger == Trigger.TYPING) {
                live.background().scheduler().sleep(debounce);
            }
            End end = cache.isPresent() ? next.run(keys, cache.get()) : next.complete(keys, known, maxKeys);
            return new Read.Result<>(end, next.oldestIndex());
        };
        reads.restart(new Read<>(
                TreePath.ROOT,
                call,
                response -> {
                    if (prefix.isPresent()
                            && !input.isAbsolute(separator)
                            && next.hits().isEmpty()) {
                        start(input, query, Optional.empty(), trigger);
                    } else {
                        ended(next, response);
                    }
                },
                failure -> end(new State.Failed(failure.cause()), failure.later(), failure.lacksChanges())));
    }

    private void ended(Search ended, Read.Response<End> response) {
        End end = response.value();
        cutOffHits = end instanceof End.Full || end instanceof End.FirstPage ? ended.hitCount() : 0;
        // The names of a lagging member lack changes that the cache has never had.
        names = names.filter(
                cache -> !response.isBehind() && response.later().stream().allMatch(cache::accept));
        end(new State.Ended(end), response.later(), response.isBehind());
    }

    /** Applies the changes that have arrived while the search was running. */
    private void end(State state, List<Event> later, boolean lacksChanges) {
        progressState = state;
        isOutdated |= lacksChanges;
        later.forEach(this::apply);
        show(state);
    }

    private NameCache cache(SearchRange range) {
        NameCache cache = names.filter(old -> old.range().equals(range))
                .orElseGet(() -> new NameCache(live.source().keys(), range, NameCache.MAX_BYTES));
        names = Optional.of(cache).filter(_ -> isWatching || live.source().isPast());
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

    @Override
    public void reload(Cause cause) {
        names = Optional.empty();
        switch (cause) {
            case REFRESH -> repeat();
            case GAP -> missedChanges();
            case OTHER_SOURCE, OTHER_REVISION ->
                lastInput.ifPresentOrElse(input -> search(input, Trigger.TYPING), () -> show(new State.None()));
        }
    }

    /** Repeats a search that an outage has ended. As after typing, one that reads values waits for the user. */
    @Override
    public void recover() {
        if (state() instanceof State.Failed(var failure) && failure.isTransient()) {
            lastInput.ifPresent(input -> search(input, Trigger.TYPING));
        }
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
        List<Event> later = reads.changesSoFar(TreePath.ROOT);
        boolean lacksChanges = reads.lacksChanges(TreePath.ROOT);
        reads.cancelAll();
        if (progressState instanceof State.Running) {
            end(new State.Stopped(), later, lacksChanges);
        }
    }

    /** Records when the watch first became live, so that a search can filter for keys modified since the page was opened. */
    @Override
    public void watchChanged(WatchUpdate update) {
        isWatching = update instanceof WatchUpdate.Live;
        if (!(update instanceof WatchUpdate.Live(var _, long revision))) {
            missedChanges();
        } else if (openedRevision == 0) {
            opened(revision);
        }
    }

    /** A search of names that began while the page was connecting starts over, so that the watch keeps it current. */
    private void opened(long revision) {
        openedRevision = revision;
        if (isOutdated && omitsValues) {
            repeat();
        }
    }

    private void missedChanges() {
        if (!live.source().isPast()) {
            names = Optional.empty();
            emptied.forgetCounts();
            isOutdated = search.isPresent();
            update();
        }
    }

    @Override
    public void changed(List<Event> events) {
        for (Event event : events) {
            names = names.filter(cache -> cache.accept(event));
            if (event.isDelete()) {
                emptied.countDelete(event.node().path());
            }
            if (!reads.isBusy()) {
                apply(event);
            }
        }
        update();
    }

    private void apply(Event event) {
        if (search.isEmpty()) {
            return;
        }
        boolean addsHits = isCheapToMatch && progressState instanceof State.Ended(End.Done _);
        if (search.get().isMarker(event.node().path())) {
            emptied.doubt(event.node().path());
        }
        isOutdated |= !search.get().apply(event, addsHits);
        if (event.isDelete()) {
            emptied.doubtParents(event.node().path());
        }
    }

    private boolean listsDirectory(TreePath path) {
        return !reads.isBusy()
                && search.filter(hits -> hits.listsDirectory(path)).isPresent();
    }

    private void noteMarker(KeyEntry marker) {
        TreePath path = TreePath.of(marker.key().bytes(), separator);
        search.ifPresent(current -> current.noteMarker(path, marker.modRevision()));
        update();
    }

    private void noteEmptied(EmptiedDirectories.Emptied result, List<Event> later) {
        Search current = search.orElseThrow();
        result.ownKeys()
                .forEach((path, own) -> own.filter(KeyEntry::isMarker)
                        .ifPresentOrElse(
                                marker -> current.noteMarker(path, marker.modRevision()),
                                () -> current.noteEmptied(path)));
        later.forEach(this::apply);
        update();
    }

    /** Repeats a check for empty directories that has failed. */
    @Override
    public void tick(Instant now) {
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
        reads.cancelAll();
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
        values.clear();
    }

    @Override
    public void close() {
        reset();
        following.unsubscribe();
        release.cancel();
        continuationPause.cancel();
    }
}
