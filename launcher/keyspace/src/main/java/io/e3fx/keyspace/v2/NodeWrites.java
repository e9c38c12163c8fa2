package io.e3fx.keyspace.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v2.ErrorCode;
import io.e3fx.keyspace.task.MutationTask;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.Optional;

/** Builds guarded writes for a key or a v2 directory, and interprets their failures. Stateless. */
public final class NodeWrites {
    private NodeWrites() {}

    public static Write create(KeyNode node, Ttl ttl) {
        return node instanceof DirectoryNode
                ? new DirectoryWrite.Create(node.key(), ttl)
                : Write.create(node.key(), node.value().orElse(Bytes.EMPTY), ttl);
    }

    /** Returns the write that updates an entry. For a directory, the value is ignored and the write is unguarded. */
    public static Write update(KeyNode current, Bytes value, Ttl ttl) {
        return current instanceof DirectoryNode
                ? new DirectoryWrite.Update(current.key(), ttl)
                : new Write.Put(current.key(), value, ttl, unchanged(current));
    }

    /** Returns the write that deletes an entry. A directory is deleted only if it is empty. */
    public static Write delete(KeyNode current) {
        return current instanceof DirectoryNode
                ? new DirectoryWrite.Delete(current.key())
                : new Write.Delete(current.key(), unchanged(current));
    }

    /**
     * Returns a guard that holds while the entry is unchanged. Returns {@link Guard#NONE} for a directory, which v2
     * cannot guard.
     */
    public static Guard unchanged(KeyNode current) {
        return current instanceof DirectoryNode ? Guard.NONE : Guard.modRevision(current.modRevision());
    }

    /** Like {@link MutationTask#failure}, but also interprets v2 errors. */
    public static TaskFailure failure(Mutation.Step failed, Optional<KeyNode> wanted) {
        Key key = failed.write().key();
        return switch (errorCode(failed.outcome())) {
            case ErrorCode.KEY_EXISTS -> new TaskFailure.Exists(key);
            case ErrorCode.DIRECTORY_NOT_EMPTY -> new TaskFailure.HiddenKeysRemain(key);
            default -> MutationTask.failure(failed, wanted);
        };
    }

    /** Whether a write was rejected because a directory or another key already occupies the target path. */
    public static boolean isOccupied(WriteOutcome outcome) {
        int code = errorCode(outcome);
        return code == ErrorCode.KEY_EXISTS || code == ErrorCode.NOT_A_FILE;
    }

    private static int errorCode(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Rejected(RejectedException rejected)
                ? rejected.error().errorCode().orElse(0)
                : 0;
    }
}
