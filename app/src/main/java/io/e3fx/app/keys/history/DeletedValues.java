package io.e3fx.app.keys.history;

import io.e3fx.app.session.history.Deletion.DeletedKey;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Reads the values of deleted keys. Each key is read at the last revision before its deletion. */
final class DeletedValues {

    /**
     * The maximum total size of the values in one restore. The size is limited because the values stay in memory for
     * undo.
     */
    static final int MAX_RESTORE_MIB = 256;

    /** The maximum number of keys to read in one transaction, which is etcd's default {@code --max-txn-ops}. */
    private static final int MAX_BATCH_KEYS = 128;

    /** The maximum total size of the values that one request reads. A larger value is read in a request of its own. */
    static final int MAX_BATCH_BYTES = 2 << 20;

    private DeletedValues() {}

    /**
     * Reads all values or none. Blocks.
     *
     * @param progress receives the number of keys read so far
     * @return absent if the cluster did not return every key, for example because a permission was revoked
     */
    static Optional<List<KeyEntry>> read(PastRevisions revisions, List<DeletedKey> keys, IntConsumer progress)
            throws EtcdException, InterruptedException {
        List<KeyEntry> nodes = new ArrayList<>();
        while (nodes.size() < keys.size()) {
            List<DeletedKey> rest = keys.subList(nodes.size(), keys.size());
            List<Key> batch = nextBatch(rest);
            List<KeyEntry> found =
                    revisions.keysAt(rest.getFirst().lastRevision()).readAll(batch);
            if (found.size() != batch.size()) {
                return Optional.empty();
            }
            nodes.addAll(found);
            progress.accept(nodes.size());
        }
        return Optional.of(nodes);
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
            batch.add(next.key().key());
        }
        return batch;
    }
}
