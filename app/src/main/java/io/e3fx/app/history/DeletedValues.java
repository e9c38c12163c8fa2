package io.e3fx.app.history;

import io.e3fx.app.session.Deletion.DeletedKey;
import io.e3fx.app.session.PastRevisions;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.Result;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** The values of deleted keys, read at the revision before each deletion. Immutable. */
sealed interface DeletedValues {

    /** The values of one restore stay in memory so that it can be undone. */
    int MAX_RESTORE_MIB = 256;

    /** etcd's default {@code --max-txn-ops}. */
    int MAX_BATCH_KEYS = 128;

    /** A larger value gets a request of its own. */
    int MAX_BATCH_BYTES = 2 << 20;

    /** All keys were read. */
    record Read(List<KeyNode> nodes) implements DeletedValues {}

    /** The cluster did not return every key, for example because a permission was revoked. */
    record Incomplete() implements DeletedValues {}

    /** A request failed. */
    record Failed(Problem problem) implements DeletedValues {}

    /**
     * Reads all values or none. Blocks.
     *
     * @param progress receives the number of keys read so far
     */
    static DeletedValues read(PastRevisions revisions, List<DeletedKey> keys, IntConsumer progress)
            throws InterruptedException {
        List<KeyNode> nodes = new ArrayList<>();
        while (nodes.size() < keys.size()) {
            List<DeletedKey> rest = keys.subList(nodes.size(), keys.size());
            List<Key> batch = nextBatch(rest);
            switch (revisions.keysAt(rest.getFirst().lastRevision()).readAll(batch)) {
                case Result.Done<List<KeyNode>>(List<KeyNode> found) -> {
                    if (found.size() != batch.size()) {
                        return new Incomplete();
                    }
                    nodes.addAll(found);
                }
                case Result.Failed<List<KeyNode>>(Problem problem) -> {
                    return new Failed(problem);
                }
            }
            progress.accept(nodes.size());
        }
        return new Read(nodes);
    }

    private static List<Key> nextBatch(List<DeletedKey> keys) {
        List<Key> batch = new ArrayList<>();
        long bytes = 0;
        for (DeletedKey next : keys) {
            bytes += next.key().bytes().size() + next.valueBytes();
            boolean isFull = batch.size() == MAX_BATCH_KEYS || (bytes > MAX_BATCH_BYTES && !batch.isEmpty());
            if (isFull || next.deletedRevision() != keys.getFirst().deletedRevision()) {
                break;
            }
            batch.add(next.key());
        }
        return batch;
    }
}
