package io.e3fx.app.keys.search;

import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.TreeSink;
import io.e3fx.client.v3.range.PageSize;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Collects the keys that match a query, without retaining their values. Run once, by one thread; any thread may read
 * the hits.
 */
final class Search implements TreeSink {
    /** The search stops at this many hits, which is more than a user would go through. */
    static final int MAX_HITS = 10_000;
    /** The number of keys that path completion reads in its first page. */
    static final int FIRST_KEYS = PageSize.FIRST_KEYS;
    /**
     * The maximum number of extra range requests during path completion. Each one starts after a large directory, to
     * find that directory's siblings.
     */
    static final int MAX_SKIPS = 16;
    /**
     * Path completion stops once the ranges that it has requested contain this many keys in total. This limits the load
     * on etcd, which walks the whole range of each request even if it returns only one page.
     */
    private static final long MAX_WALKED_KEYS = 500_000;

    /**
     * The maximum number of directories that a search remembers. It needs them to recognize a v3 key that has the same
     * path as a directory.
     */
    private static final int MAX_DIRECTORIES = 50_000;

    sealed interface End {
        /**
         * All keys were scanned.
         *
         * @param deniedCount the number of v2 directories or v3 ranges that the user may not read
         */
        record Done(int deniedCount) implements End {}

        /** Only the first page of the keys that start with the typed path was read. */
        record FirstPage() implements End {}

        /** The search stopped at {@link #MAX_HITS} hits. */
        record Full() implements End {}

        /** Matching timed out on this key. */
        record TooSlow(TreePath key) implements End {}
    }

    private final Query query;
    private final TreePath directory;
    private final Optional<Bytes> prefix;
    private final SearchRange range;
    private final Runnable progressed;
    private final NavigableMap<TreePath, Hit> found = new ConcurrentSkipListMap<>();
    private final Set<TreePath> directories = ConcurrentHashMap.newKeySet();
    /** The v3 keys that are known to be e3w's markers, and so are listed as directories. */
    private final Set<TreePath> markers = ConcurrentHashMap.newKeySet();
    /** The new versions of hits, until they have been matched again. Such a hit keeps its old mod revision. */
    private final NavigableMap<TreePath, KeyNode> modified = new ConcurrentSkipListMap<>();

    private final AtomicLong scanned = new AtomicLong();
    private final AtomicLong encrypted = new AtomicLong();
    private long maxKeys = Long.MAX_VALUE;
    private long oldestIndex;
    private Bytes last = Bytes.EMPTY;
    /** Whether the hits include every possible completion of the last segment of the typed path. */
    private volatile boolean hasAllSegments;
    /**
     * The directory of the last scanned v3 key. It and its parents have already been tested against the query, so the
     * next key skips them. Absent in v2, where the scan itself reports directories.
     */
    private volatile Optional<TreePath> openDirectory = Optional.empty();

    /**
     * Creates a search below a directory.
     *
     * @param prefix if present, the search ignores the query and finds the keys with this prefix
     */
    Search(Query query, TreePath directory, Optional<Bytes> prefix, Runnable progressed) {
        this.query = query;
        this.directory = directory;
        this.prefix = prefix;
        this.progressed = progressed;
        Bytes start = prefix.orElse(query.prefix());
        range = new SearchRange(start.startsWith(directory.prefix()) ? start : directory.prefix(), query.separator());
    }

    SearchRange range() {
        return range;
    }

    /** Whether the text was matched only from the start of each name. */
    boolean isAnchored() {
        return isByPrefix() || !query.prefix().isEmpty();
    }

    /**
     * Returns the hits in key order. During path completion, the hits that only complete the last typed segment come
     * before deeper keys.
     */
    synchronized List<Hit> hits() {
        int typed = prefix.map(Bytes::size).orElse(Integer.MAX_VALUE);
        return found.values().stream()
                .sorted(Comparator.comparing(hit -> hit.key().bytes().indexOf(query.separator(), typed) >= 0))
                .toList();
    }

    /**
     * Returns the text to which the typed path can be completed: the longest common prefix of the hits. Returns empty
     * if the search may have missed a completion of the path's last segment.
     */
    Optional<Bytes> completion() {
        if (!hasAllSegments) {
            return Optional.empty();
        }
        return found.values().stream()
                .map(hit -> hit.isDirectory() ? hit.key().prefix() : hit.key().bytes())
                .reduce(Search::commonPrefix)
                .filter(common -> common.startsWith(prefix.orElseThrow()));
    }

    /** Returns the longest common prefix that does not split a UTF-8 character. */
    private static Bytes commonPrefix(Bytes first, Bytes second) {
        int mismatch = Arrays.mismatch(first.toArray(), second.toArray());
        Bytes common = mismatch < 0 ? first : first.slice(0, mismatch);
        while (!common.isText() && first.isText()) {
            common = common.slice(0, common.size() - 1);
        }
        return common;
    }

    long scannedKeys() {
        return scanned.get();
    }

    long encryptedValues() {
        return encrypted.get();
    }

    boolean isByPrefix() {
        return prefix.isPresent();
    }

    /**
     * Scans all keys of the range. Uses the name cache if the query needs no values. Blocks; interruption cancels
     * it.
     */
    End run(KeyAccess keys, NameCache names) throws EtcdException, InterruptedException {
        if (!range.prefix().startsWith(query.prefix())) {
            // The pattern lies outside the searched directory.
            return new End.Done(0);
        }
        return read(
                keys,
                () -> (query.wantsValues()
                                ? range.read(keys, /* wantsValues= */ true, Bytes.EMPTY, this)
                                : names.scan(this))
                        .unreadable()
                        .size());
    }

    /**
     * Completes a typed path by finding the keys that start with it. Reads pages until {@code limit} keys have been
     * scanned. Blocks; interruptible.
     */
    End complete(KeyAccess keys, KeyTree known, long limit) throws EtcdException, InterruptedException {
        Bytes start = prefix.orElseThrow();
        TreePath parent = TreePath.of(start, query.separator()).parent();
        if (keys.revisions().isEmpty()) {
            return read(keys, () -> {
                if (known.directory(parent).isEmpty()) {
                    listedAt(keys.list(parent, new V2Children()).revision());
                }
                matchLoaded(known, parent, _ -> true);
                hasAllSegments = true;
                return 0;
            });
        }
        maxKeys = limit;
        End end = read(
                keys,
                () -> keys.scan(
                                Scan.keysOnly(start, Bytes.EMPTY),
                                compose(entry -> KeyRow.of(entry, query.separator())))
                        .unreadable()
                        .size());
        hasAllSegments = end instanceof End.Done;
        if (end instanceof End.FirstPage) {
            // One large directory may have filled the first page and crowded out its sibling directories. Add the
            // siblings that the key tree has already loaded.
            matchLoaded(known, parent, child -> child.isDirectory() && found.size() < MAX_HITS);
            progressed.run();
            hasAllSegments = lastSubdirectory().isPresent() && new Siblings().readAll(keys);
        }
        return end;
    }

    /**
     * Returns the directory that completes the typed path and contains the last key read. For the typed path
     * {@code /a/b} and the key {@code /a/bc/d/e}, that is {@code /a/bc}.
     */
    private Optional<TreePath> lastSubdirectory() {
        int end = last.indexOf(query.separator(), prefix.orElseThrow().size());
        return end <= 0 ? Optional.empty() : Optional.of(TreePath.of(last.slice(0, end), query.separator()));
    }

    private void matchLoaded(KeyTree known, TreePath parent, Predicate<TreeEntry> isWanted) {
        known.directory(parent)
                .ifPresent(loaded -> loaded.children().forEach(child -> {
                    if (isWanted.test(child) && child.key().bytes().startsWith(prefix.orElseThrow())) {
                        add(Hit.named(child.key(), child.isDirectory(), child.modRevision()));
                    }
                }));
    }

    private End read(KeyAccess keys, Retries.Call<Integer> scan) throws EtcdException, InterruptedException {
        openDirectory = keys.revisions().map(_ -> directory);
        try {
            return new End.Done(scan.call());
        } catch (LimitException limit) {
            return limit.end;
        } catch (Query.TooSlowException slow) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return new End.TooSlow(slow.key());
        }
    }

    @Override
    public void entry(KeyRow entry) {
        if (!range.contains(entry.path())) {
            return;
        }
        if (openDirectory.isPresent()) {
            // Match the key's parent prefixes too, because the tree shows them as directories.
            TreePath parent = entry.path().parent();
            for (TreePath above = parent; !openDirectory.get().isAtOrBelow(above); above = above.parent()) {
                match(new DirectoryNode(above));
            }
            openDirectory = Optional.of(parent);
        }
        match(shown(entry));
        last = entry.path().bytes();
        scanned.incrementAndGet();
        if (query.cannotRead(entry)) {
            encrypted.incrementAndGet();
        }
    }

    @Override
    public boolean wantsDirectory(TreePath path) {
        return range.contains(path);
    }

    @Override
    public void directory(DirectoryNode child) {
        match(child);
    }

    @Override
    public void listedAt(long index) {
        oldestIndex = oldestIndex == 0 ? index : Math.min(oldestIndex, index);
    }

    /** The oldest index at which a v2 directory was listed; 0 if none was. */
    long oldestIndex() {
        return oldestIndex;
    }

    @Override
    public boolean wantsTtl(KeyRow entry) {
        return query.wantsTtl() && query.hitIgnoringTtl(entry).isPresent();
    }

    @Override
    public void pageEnded(Scan.Page page) {
        if (!page.isLast() && scanned.get() >= maxKeys) {
            throw new LimitException(new End.FirstPage());
        }
        progressed.run();
    }

    /** Returns the directory that a marker stands for, or else the node itself. */
    private KeyNode shown(KeyNode node) {
        if (openDirectory.isEmpty() || !(node instanceof KeyRow key && KeyEntry.isMarker(key))) {
            return node;
        }
        noteMarker(key.path().asPlainPath(), key.modRevision());
        return new DirectoryNode(key.path().asPlainPath(), key.modRevision());
    }

    /** Lists a key as a directory, because it was a marker at this mod revision. A newer hit stays. */
    synchronized void noteMarker(TreePath path, long modRevision) {
        noteDirectory(path);
        if (markers.size() < MAX_DIRECTORIES) {
            markers.add(path);
        }
        Hit own = found.get(path.asOwnKey());
        if (own != null && own.modRevision() > modRevision) {
            return;
        }
        if (found.remove(path.asOwnKey()) != null && !query.wantsValues()) {
            found.putIfAbsent(path, Hit.named(path, true, modRevision));
        }
    }

    boolean isMarker(TreePath path) {
        return markers.contains(path);
    }

    private void match(KeyNode node) {
        if (node instanceof DirectoryNode) {
            noteDirectory(node.path());
        }
        Optional<Hit> match = prefix.isPresent()
                ? prefix.filter(node.path().bytes()::startsWith).map(_ -> Hit.of(node, ""))
                : query.hit(node);
        match.ifPresent(this::add);
    }

    private synchronized void add(Hit hit) {
        if (found.size() >= MAX_HITS) {
            throw new LimitException(new End.Full());
        }

        if (hit.isDirectory()) {
            noteDirectory(hit.key());
        }
        Hit listed = !hit.isDirectory() && isDirectory(hit.key()) ? hit.asOwnKey() : hit;
        found.put(listed.key(), listed);
    }

    /**
     * Records that the path is a directory. If a v3 key with the same path is a hit, moves that hit inside the
     * directory, which is where the key tree shows it. Thread-safe.
     */
    synchronized void noteDirectory(TreePath path) {
        if (openDirectory.isEmpty()) {
            return;
        }
        if (directories.size() < MAX_DIRECTORIES) {
            directories.add(path);
        }
        Hit hit = found.get(path);
        if (hit != null && !hit.isDirectory()) {
            found.remove(path);
            found.put(path.asOwnKey(), hit.asOwnKey());
        }
    }

    private boolean isDirectory(TreePath path) {
        Hit hit = found.get(path);
        return openDirectory.isPresent()
                && (directories.contains(path)
                        || found.containsKey(path.asOwnKey())
                        || (hit != null && hit.isDirectory()));
    }

    /**
     * Applies a watch event to the hits of a finished search.
     *
     * @param addsHits whether to add the changed key if it matches; pass true only if the query is cheap to evaluate
     *     and does not search values
     * @return false if the hits may now be stale
     */
    boolean apply(Event event, boolean addsHits) {
        TreePath key = event.node().path();
        boolean wasMarker = markers.remove(key);
        if (event.isDelete() && event.node() instanceof DirectoryNode) {
            found.tailMap(key).keySet().stream()
                    .takeWhile(hit -> hit.bytes().startsWith(key.bytes()))
                    .filter(hit -> hit.isAtOrBelow(key))
                    .forEach(found::remove);
            directories.remove(key);
            return true;
        }
        if (event.isDelete()) {
            found.remove(key.asOwnKey());
            found.computeIfPresent(key, (_, hit) -> hit.isDirectory() ? hit : null);
            return true;
        }
        key.ancestors().forEach(this::noteDirectory);
        KeyNode node = shown(event.node());
        TreePath listed = node instanceof KeyRow && isDirectory(key) ? key.asOwnKey() : key;
        if (!range.contains(key)) {
            return true;
        }
        if (addsHits && found.size() < MAX_HITS) {
            match(node.withPath(listed));
            return matchParents(key);
        }
        if (query.wantsValues()) {
            if (found.containsKey(listed)) {
                modified.put(listed, node);
            }
        } else {
            // The new revision makes the list read the value again.
            found.computeIfPresent(
                    listed, (_, hit) -> hit.withModRevision(event.node().modRevision()));
        }
        return !query.wantsValues() && query.filter().changedAfter() == 0 && event.isUpdate() && !wasMarker;
    }

    boolean hasModifiedHits() {
        return !modified.isEmpty();
    }

    /** Updates the hits whose keys have changed, and removes those that no longer match. Blocks, but sends no request. */
    void rematchModified() {
        for (TreePath path : List.copyOf(modified.keySet())) {
            KeyNode node = modified.remove(path);
            if (node != null && !Thread.currentThread().isInterrupted()) {
                found.computeIfPresent(
                        path, (_, hit) -> rematch(hit, node.withPath(path)).orElse(null));
            }
        }
    }

    private Optional<Hit> rematch(Hit old, KeyNode now) {
        if (now.modRevision() < old.modRevision()) {
            return Optional.of(old);
        }
        if (query.wantsTtl() && !now.expires()) {
            return Optional.empty();
        }
        try {
            return query.hitIgnoringTtl(now).map(hit -> hit.replacing(old));
        } catch (Query.TooSlowException _) {
            return Optional.empty();
        }
    }

    /** Matches the directories that a new key may have created. Returns false if the list of hits is full. */
    private boolean matchParents(TreePath key) {
        for (TreePath above = key.parent(); !directory.isAtOrBelow(above); above = above.parent()) {
            if (found.size() >= MAX_HITS) {
                return false;
            }
            if (!found.containsKey(above)) {
                match(new DirectoryNode(above));
            }
        }
        return true;
    }

    boolean listsDirectory(TreePath path) {
        Hit hit = found.get(path);
        return hit != null && hit.isDirectory();
    }

    /** Removes the hit of a v3 directory that has lost its last key. The key of its name gets its plain path. */
    synchronized void noteEmptied(TreePath path) {
        directories.remove(path);
        found.computeIfPresent(path, (_, hit) -> hit.isDirectory() ? null : hit);
        Hit own = found.remove(path.asOwnKey());
        if (own != null) {
            found.put(path, own.at(path));
        }
    }

    int hitCount() {
        return found.size();
    }

    /**
     * Finds the completions of a typed path that lie beyond the first page of keys. Only the name of a directory is
     * needed, so each request starts after the last directory found.
     */
    private final class Siblings implements Scan.Sink<KeyEntry> {
        private static final Bytes HIGHEST_BYTE = Bytes.of(new byte[] {-1});
        private Bytes after = Bytes.EMPTY;
        private long walkedKeys;

        /** Reads the remaining completions of the typed path. Returns false if a limit stopped the read early. */
        boolean readAll(KeyAccess keys) throws EtcdException, InterruptedException {
            for (int skips = 0; skips < MAX_SKIPS && walkedKeys < MAX_WALKED_KEYS; skips++) {
                after = lastSubdirectory()
                        .map(skipped -> skipped.prefix().concat(HIGHEST_BYTE))
                        .filter(end -> end.compareTo(last) > 0)
                        .orElse(last);
                Scan rest = new Scan(KeyRange.withPrefix(range.prefix()), /* wantsValues= */ false, after);
                End end = read(keys, () -> keys.scan(rest, this).unreadable().size());
                if (!(end instanceof End.FirstPage)) {
                    return end instanceof End.Done;
                }
                progressed.run();
            }
            return false;
        }

        @Override
        public void entry(KeyEntry entry) {
            last = entry.key().bytes();
            match(lastSubdirectory().<KeyNode>map(DirectoryNode::new).orElse(KeyRow.of(entry, query.separator())));
        }

        @Override
        public void pageEnded(Scan.Page page) {
            if (!page.isLast() && last.compareTo(after) > 0) {
                walkedKeys += page.knownKeys();
                throw new LimitException(new End.FirstPage());
            }
        }
    }

    /** Completes a path by listing its directory, because the v2 API has no range requests. */
    private final class V2Children implements Listing {
        @Override
        public void begin() {}

        @Override
        public void child(KeyNode child) {
            match(child);
        }
    }

    private static final class LimitException extends RuntimeException {
        private final transient End end;

        LimitException(End end) {
            super("limit reached", null, false, false);
            this.end = end;
        }
    }
}
