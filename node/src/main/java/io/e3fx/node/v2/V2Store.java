package io.e3fx.node.v2;

import io.e3fx.node.v2.KeyChange.Applied;
import io.e3fx.node.v2.TreeNode.Directory;
import io.e3fx.node.v2.TreeNode.File;
import io.e3fx.node.v2.V2Event.Action;
import io.e3fx.node.v2.V2Event.Visibility;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;

/**
 * The immutable v2 keyspace. Each operation returns a new store or an error; {@code now} is used only to compute
 * remaining TTLs. The index increases by one on success and is unchanged on error (recorded case get-index).
 *
 * @param history the recent events and the current index
 */
public record V2Store(Directory root, Expirations expirations, EventHistory history) {
    public static final V2Store EMPTY = new V2Store(Directory.ROOT, Expirations.NONE, EventHistory.EMPTY);

    /** A placeholder for the previous node, used when a TTL refresh targets a key that does not exist. */
    private static final File NOTHING = new File(Bytes.EMPTY, 0, 0, Expiry.NEVER);

    /** Restores a keyspace from a snapshot, rebuilding the expirations from the tree. */
    public static V2Store restored(Directory root, EventHistory history) {
        List<ExpiringKey> due = new ArrayList<>();
        Tree.forEachExpiring(KeyPath.ROOT, root, due::add);
        return new V2Store(root, Expirations.of(due), history);
    }

    /** Returns the index of the last successful write. */
    public long etcdIndex() {
        return history.etcdIndex();
    }

    /**
     * Advances the index by one without changing a key. etcd does the same for other changes, such as a membership
     * change (recorded case cluster-member-add-remove).
     */
    public V2Store withIndexConsumed() {
        return new V2Store(root, expirations, history.withoutEventAt(etcdIndex() + 1));
    }

    /**
     * Returns the memory used by the keys: names, values and a fixed overhead for each node and each expiration. The
     * history does not count, so deleting a key frees its space immediately.
     */
    public long bytes() {
        return root.bytes() + expirations.bytes();
    }

    /** Returns the number of files, including hidden ones. */
    public long files() {
        return root.files();
    }

    /** Returns the keys without their history, at an index that is at least {@code minIndex}. */
    public V2Store continuedAt(long minIndex) {
        long index = Math.max(minIndex, etcdIndex());
        return new V2Store(root, expirations, EventHistory.restored(List.of(), index + 1, index));
    }

    /** Trims the history to the given size, retaining at least the newest event. */
    public V2Store withHistoryWithin(long maxBytes) {
        return history.bytes() <= maxBytes ? this : new V2Store(root, expirations, history.trimToBytes(maxBytes));
    }

    public Lookup get(KeyPath path) {
        return Tree.find(root, path, etcdIndex());
    }

    /** Returns the keys that have a TTL, earliest expiration first. */
    public SortedSet<ExpiringKey> expiringKeys() {
        return expirations.keys();
    }

    public Optional<Instant> nextExpiration() {
        return expiringKeys().isEmpty()
                ? Optional.empty()
                : Optional.of(expiringKeys().first().at());
    }

    public KeyChange apply(KeyCommand command, Instant now) {
        return switch (command) {
            case KeyCommand.Set(var key, var content, var expiry) -> set(key, content, expiry, now);
            case KeyCommand.Create(var key, var content, var expiry) -> create(key, content, expiry, now);
            case KeyCommand.CreateInOrder(var directory, var content, var expiry) ->
                createInOrder(directory, content, expiry, now);
            case KeyCommand.Update(var key, var content, var expiry) -> update(key, content, expiry, now);
            case KeyCommand.CompareAndSwap(var key, var condition, var content, var expiry) ->
                compareAndSwap(key, condition, content, expiry, now);
            case KeyCommand.Delete(var key, var deletion) -> delete(key, deletion, now);
            case KeyCommand.CompareAndDelete(var key, var condition) -> compareAndDelete(key, condition, now);
        };
    }

    /** Creates a node or replaces a file; a directory is never replaced. */
    public KeyChange set(KeyPath path, Content content, Expiry expiry, Instant now) {
        return switch (get(path)) {
            case Lookup.Missing(StoreError error) ->
                mayCreate(error, content)
                        ? create(Action.SET, path, content, expiry, now)
                        : new KeyChange.Rejected(error);
            case Lookup.Found _ when path.isRoot() -> rejected(V2ErrorCode.ROOT_IS_READ_ONLY, path);
            case Lookup.Found(Directory _) -> rejected(V2ErrorCode.NOT_A_FILE, path);
            case Lookup.Found(File old) -> {
                TreeNode node = node(content, old, etcdIndex() + 1, expiry);
                yield replaced(Action.SET, path, old, node, visibility(content), now);
            }
        };
    }

    /**
     * Creates a node and any missing parents. Fails if the node exists. With {@code refresh=true}, creates a file with
     * an empty value. Watchers are notified even then, because the file is new.
     */
    public KeyChange create(KeyPath path, Content content, Expiry expiry, Instant now) {
        if (path.isRoot()) {
            return rejected(V2ErrorCode.ROOT_IS_READ_ONLY, path);
        }
        return switch (get(path)) {
            case Lookup.Missing(StoreError error)
            when error.code() == V2ErrorCode.KEY_NOT_FOUND -> create(Action.CREATE, path, content, expiry, now);
            case Lookup.Missing(StoreError error) -> new KeyChange.Rejected(error);
            case Lookup.Found _ -> rejected(V2ErrorCode.KEY_ALREADY_EXISTS, path);
        };
    }

    /** Creates a child of {@code directory} named after the new index, padded to 20 digits (v2 API, in-order keys). */
    public KeyChange createInOrder(KeyPath directory, Content content, Expiry expiry, Instant now) {
        String name = String.format(Locale.ROOT, "%020d", etcdIndex() + 1);
        return create(directory.child(Bytes.of(name)), content, expiry, now);
    }

    /** Updates an existing file's value and expiry, or an existing directory's expiry. */
    public KeyChange update(KeyPath path, Content.FileContent content, Expiry expiry, Instant now) {
        if (path.isRoot()) {
            return rejected(V2ErrorCode.ROOT_IS_READ_ONLY, path);
        }
        return switch (get(path)) {
            case Lookup.Missing(StoreError error) -> new KeyChange.Rejected(error);
            case Lookup.Found(Directory _)
            when content instanceof Content.Value(Bytes value) && !value.isEmpty() ->
                rejected(V2ErrorCode.NOT_A_FILE, path);
            case Lookup.Found(Directory old) -> {
                // As in etcd, the response shows the new modifiedIndex, but the stored directory keeps its old one
                // (recorded case update-dir).
                Directory next = old.withExpiry(expiry);
                Visibility visibility = visibility(content);
                NodeImage image = NodeImage.of(path, next, now).modifiedAt(etcdIndex() + 1);
                V2Event event =
                        new V2Event(Action.UPDATE, visibility, image, Optional.of(NodeImage.of(path, old, now)));
                yield done(Tree.put(root, path, next, 0), updatedExpirations(path, old, next), event, Directory.ROOT);
            }
            case Lookup.Found(File old) -> {
                TreeNode node = file(content, old, etcdIndex() + 1, old.createdIndex(), expiry);
                yield replaced(Action.UPDATE, path, old, node, visibility(content), now);
            }
        };
    }

    /** Changes a file (a v2 node with a value) if {@code condition} holds for it. */
    public KeyChange compareAndSwap(
            KeyPath path, V2Condition condition, Content.FileContent content, Expiry expiry, Instant now) {
        return ifHolds(path, condition, rejected(V2ErrorCode.ROOT_IS_READ_ONLY, path), old -> {
            TreeNode node = file(content, old, etcdIndex() + 1, old.createdIndex(), expiry);
            return replaced(Action.COMPARE_AND_SWAP, path, old, node, visibility(content), now);
        });
    }

    /**
     * Deletes a file if {@code condition} holds. Directories are rejected; for the root, the error's {@code cause}
     * field is empty.
     */
    public KeyChange compareAndDelete(KeyPath path, V2Condition condition, Instant now) {
        StoreError rootError = new StoreError(V2ErrorCode.NOT_A_FILE, Bytes.EMPTY, etcdIndex());
        return ifHolds(
                path,
                condition,
                new KeyChange.Rejected(rootError),
                old -> removed(Action.COMPARE_AND_DELETE, path, old, now));
    }

    /** Removes a file, or a directory if {@code deletion} allows it. */
    public KeyChange delete(KeyPath path, Deletion deletion, Instant now) {
        if (path.isRoot()) {
            return rejected(V2ErrorCode.ROOT_IS_READ_ONLY, path);
        }
        return switch (get(path)) {
            case Lookup.Missing(StoreError error) -> new KeyChange.Rejected(error);
            case Lookup.Found(Directory _) when deletion == Deletion.FILE -> rejected(V2ErrorCode.NOT_A_FILE, path);
            case Lookup.Found(Directory old)
            when deletion != Deletion.RECURSIVE && !old.children().isEmpty() ->
                rejected(V2ErrorCode.DIRECTORY_NOT_EMPTY, path);
            case Lookup.Found(TreeNode old) -> removed(Action.DELETE, path, old, now);
        };
    }

    /** Deletes all nodes that have expired by {@code now}, with one event each. Directories are deleted recursively. */
    public Expired expire(Instant now) {
        V2Store store = this;
        List<Applied> applied = new ArrayList<>();
        while (store.nextExpiration().filter(at -> !at.isAfter(now)).isPresent()) {
            KeyPath path = store.expiringKeys().first().key();
            if (!(store.get(path) instanceof Lookup.Found(TreeNode node))) {
                throw new IllegalStateException("an expiring key does not exist: " + path);
            }
            KeyChange.Done done = store.removed(Action.EXPIRE, path, node, now);
            applied.add(done.applied());
            store = done.next();
        }
        return new Expired(store, applied);
    }

    /**
     * The result of expiring keys.
     *
     * @param applied the deletions, in order
     */
    public record Expired(V2Store next, List<Applied> applied) {
        public Expired {
            applied = List.copyOf(applied);
        }
    }

    private KeyChange ifHolds(
            KeyPath path, V2Condition condition, KeyChange rootRejection, Function<File, KeyChange> action) {
        if (path.isRoot()) {
            return rootRejection;
        }
        return switch (get(path)) {
            case Lookup.Missing(StoreError error) -> new KeyChange.Rejected(error);
            case Lookup.Found(Directory _) -> rejected(V2ErrorCode.NOT_A_FILE, path);
            case Lookup.Found(File old)
            when !condition.holdsFor(old) ->
                new KeyChange.Rejected(
                        new StoreError(V2ErrorCode.COMPARE_FAILED, condition.differenceFrom(old), etcdIndex()));
            case Lookup.Found(File old) -> action.apply(old);
        };
    }

    private static boolean mayCreate(StoreError missing, Content content) {
        return missing.code() == V2ErrorCode.KEY_NOT_FOUND && visibility(content) == Visibility.NOTIFIED;
    }

    private KeyChange create(Action action, KeyPath path, Content content, Expiry expiry, Instant now) {
        long index = etcdIndex() + 1;
        TreeNode node = node(content, NOTHING, index, expiry);
        V2Event event = new V2Event(action, Visibility.NOTIFIED, NodeImage.of(path, node, now), Optional.empty());
        Expirations next = expiry.isNever() ? expirations : expirations.plus(new ExpiringKey(expiry.at(), path));
        return done(Tree.put(root, path, node, index), next, event, Directory.ROOT);
    }

    private KeyChange replaced(
            Action action, KeyPath path, File old, TreeNode node, Visibility visibility, Instant now) {
        NodeImage before = NodeImage.of(path, old, now);
        V2Event event = new V2Event(action, visibility, NodeImage.of(path, node, now), Optional.of(before));
        return done(
                Tree.put(root, path, node, etcdIndex() + 1),
                updatedExpirations(path, old, node),
                event,
                Directory.ROOT);
    }

    private KeyChange.Done removed(Action action, KeyPath path, TreeNode old, Instant now) {
        List<ExpiringKey> gone = new ArrayList<>();
        Tree.forEachExpiring(path, old, gone::add);
        NodeImage after = NodeImage.removed(path, old, etcdIndex() + 1);
        V2Event event = new V2Event(action, Visibility.NOTIFIED, after, Optional.of(NodeImage.of(path, old, now)));
        return done(Tree.remove(root, path), expirations.minusAll(gone), event, old);
    }

    private KeyChange.Done done(Directory nextRoot, Expirations nextExpirations, V2Event event, TreeNode removed) {
        return new KeyChange.Done(
                new V2Store(nextRoot, nextExpirations, history.with(event)), new Applied(event, removed));
    }

    private Expirations updatedExpirations(KeyPath path, TreeNode old, TreeNode next) {
        if (old.expiry().equals(next.expiry())) {
            return expirations;
        }
        Expirations without = old.expiry().isNever()
                ? expirations
                : expirations.minus(new ExpiringKey(old.expiry().at(), path));
        return next.expiry().isNever()
                ? without
                : without.plus(new ExpiringKey(next.expiry().at(), path));
    }

    private static TreeNode node(Content content, File old, long index, Expiry expiry) {
        return switch (content) {
            case Content.Folder(), Content.FolderInPlace() -> Directory.empty(index, expiry);
            case Content.FileContent of -> file(of, old, index, index, expiry);
        };
    }

    private static File file(
            Content.FileContent content, File old, long modifiedIndex, long createdIndex, Expiry expiry) {
        Bytes value = switch (content) {
            case Content.Value(Bytes bytes) -> bytes;
            case Content.Same() -> old.value();
        };
        return new File(value, modifiedIndex, createdIndex, expiry);
    }

    private static Visibility visibility(Content content) {
        return switch (content) {
            case Content.Same(), Content.FolderInPlace() -> Visibility.REFRESH;
            case Content.Folder(), Content.Value _ -> Visibility.NOTIFIED;
        };
    }

    private KeyChange rejected(V2ErrorCode code, KeyPath path) {
        return new KeyChange.Rejected(StoreError.at(code, path, etcdIndex()));
    }
}
