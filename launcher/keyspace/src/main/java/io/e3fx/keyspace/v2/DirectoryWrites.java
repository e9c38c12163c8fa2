package io.e3fx.keyspace.v2;

import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v2.ErrorCode;
import io.e3fx.client.v2.V2Names;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds writes to v2 directories, and interprets their failures. A method that builds a write returns empty if its
 * node is a key rather than a directory.
 */
public final class DirectoryWrites {
    private static final int BAD_REQUEST = 400;

    private DirectoryWrites() {}

    public static Optional<Write> create(Stored node, Ttl ttl) {
        return path(node).map(path -> new DirectoryWrite.Create(path, ttl));
    }

    public static Optional<Write> update(Stored node, Ttl ttl) {
        return path(node).map(path -> new DirectoryWrite.Update(path, ttl));
    }

    public static Optional<Write> refresh(Stored node, Ttl.Seconds ttl) {
        return path(node).map(path -> new Write.SetTtl(path, ttl, Guard.NONE));
    }

    /** Returns the write that deletes a directory. It succeeds only if the directory is empty. */
    public static Optional<Write> delete(Stored node) {
        return path(node).map(DirectoryWrite.Delete::new);
    }

    /** Returns such a write for each directory that the subtree stores, except the root. */
    public static List<Write> deletesIn(Subtree tree) {
        return DirectoryTree.storedDirectories(tree)
                .filter(directory -> !directory.path().isRoot())
                .flatMap(directory -> delete(directory).stream())
                .toList();
    }

    private static Optional<Key> path(Stored node) {
        return node instanceof DirectoryNode ? Optional.of(node.key()) : Optional.empty();
    }

    /** Converts an error that only v2 reports to a failure; empty for any other outcome. */
    public static Optional<TaskFailure> failure(Mutation.Step failed) {
        return errorCode(failed.outcome()) == ErrorCode.KEY_EXISTS
                ? Optional.of(new TaskFailure.Exists(failed.write().key()))
                : Optional.empty();
    }

    static boolean isNotEmpty(WriteOutcome outcome) {
        return errorCode(outcome) == ErrorCode.DIRECTORY_NOT_EMPTY;
    }

    /** Whether the write tried to delete a directory that no longer exists. */
    static boolean isAlreadyDeleted(Mutation.Step failed) {
        boolean deletesDirectory =
                failed.write() instanceof DirectoryWrite && failed.write().isDelete();
        return deletesDirectory
                && failed.outcome() instanceof WriteOutcome.Conflict conflict
                && conflict.current().isEmpty();
    }

    /** Whether a write was rejected because a directory or another key already occupies the target path. */
    public static boolean isOccupied(WriteOutcome outcome) {
        int code = errorCode(outcome);
        return code == ErrorCode.KEY_EXISTS || code == ErrorCode.NOT_A_FILE;
    }

    /**
     * Returns a failure if the node is a v3 directory, and otherwise empty. A v3 directory is only a prefix and has no
     * TTL, so a TTL write would change the key of the same name instead.
     */
    public static Optional<TaskFailure> ttlRejection(KeyAccess keys, KeyNode node) {
        return node instanceof DirectoryNode && keys.revisions().isPresent()
                ? Optional.of(ttlUnsupported(node.path().key(), node.path().separator()))
                : Optional.empty();
    }

    public static TaskFailure ttlUnsupported(Key directory, char separator) {
        String message =
                "the v3 API supports a TTL only on keys, not on the directory " + directory.toString(separator);
        return TaskFailure.rejected(
                directory,
                new RejectedException(EtcdError.of(
                        EtcdException.Reason.REJECTED, FailureCause.DIRECTORY_TTL_UNSUPPORTED, BAD_REQUEST, message)));
    }

    /** Reads the key or the v2 directory that has this name. Blocks. */
    public static Optional<Stored> occupant(KeyAccess keys, Key key) throws EtcdException, InterruptedException {
        return keys.getAt(keys.locate(key)).map(KeyNode::stored);
    }

    /** Returns the directories above a v2 key. */
    public static Stream<Key> ancestors(Key key) {
        return V2Names.path(key).ancestors().stream().map(TreePath::key);
    }

    private static int errorCode(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Rejected(RejectedException rejected)
                ? ErrorCode.of(rejected.error())
                : 0;
    }

    /**
     * Whether a write to {@code written} may have changed {@code key}, that is, whether {@code key} is at or below that
     * path.
     */
    public static boolean covers(Key written, Key key) {
        return V2Names.path(key).isAtOrBelow(V2Names.path(written));
    }
}
