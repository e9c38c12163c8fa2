package io.e3fx.app.keys.history;

import io.e3fx.app.session.history.Deletion.DeletedKey;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.keyspace.destination.KeyEntryCodec;
import io.e3fx.keyspace.disk.DiskLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Reads the values of deleted keys. Each key is read at the last revision before its deletion. */
final class DeletedValues {

    /** The maximum number of keys to read in one request. The client would split a larger one. */
    private static final int MAX_BATCH_KEYS = 64;

    /** The maximum total size of the values that one request reads. A larger value is read in a request of its own. */
    static final int MAX_BATCH_BYTES = 2 << 20;

    private record Batch(long revision, List<Key> keys) {}

    private DeletedValues() {}

    /**
     * Reads all values or none. Blocks.
     *
     * @param progress receives the number of keys read so far, on any thread
     * @return absent if the cluster did not return every key, for example because a permission was revoked
     */
    static Optional<List<KeyEntry>> read(
            PastRevisions revisions, List<DeletedKey> keys, DiskLists files, IntConsumer progress)
            throws EtcdException, InterruptedException {
        if (keys.isEmpty()) {
            return Optional.of(List.of());
        }
        List<KeyEntry> nodes = files.create(new KeyEntryCodec());
        BulkReads<KeyAccess> bulk =
                revisions.keysAt(keys.getFirst().lastRevision()).inBulk();
        AtomicInteger readCount = new AtomicInteger();
        for (int planned = 0; planned < keys.size(); planned = nodes.size()) {
            List<Batch> round = nextRound(keys.subList(planned, keys.size()));
            List<List<KeyEntry>> found = bulk.map(round, batch -> {
                List<KeyEntry> entries =
                        revisions.keysAt(batch.revision()).inBulk().keys().readAll(batch.keys());
                progress.accept(readCount.addAndGet(entries.size()));
                return entries;
            });
            for (int i = 0; i < round.size(); i++) {
                if (found.get(i).size() != round.get(i).keys().size()) {
                    return Optional.empty();
                }
                nodes.addAll(found.get(i));
            }
        }
        return Optional.of(nodes);
    }

    /** Returns the first batches, which are read concurrently. Together they have about the size of one full batch. */
    private static List<Batch> nextRound(List<DeletedKey> keys) {
        List<Batch> round = new ArrayList<>();
        long bytes = 0;
        for (int taken = 0; taken < keys.size() && bytes < MAX_BATCH_BYTES; ) {
            List<DeletedKey> rest = keys.subList(taken, keys.size());
            List<Key> batch = nextBatch(rest);
            round.add(new Batch(rest.getFirst().lastRevision(), batch));
            bytes += rest.stream()
                    .limit(batch.size())
                    .mapToLong(DeletedKey::valueBytes)
                    .sum();
            taken += batch.size();
        }
        return round;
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
