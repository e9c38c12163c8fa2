package io.e3fx.keyspace.destination;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Scan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Looks up many single v3 keys in a few round trips. Immutable. */
public record KeyLookup(BulkReads<?> bulk) {

    /** The number of keys read in one transaction. It is the most that etcd's default {@code --max-txn-ops} allows. */
    private static final int BATCH_KEYS = 128;

    /** Limits the total size of the values, because they are kept in memory. */
    private static final long MAX_VALUE_BYTES = 256L << 20;

    /** The size of the values that are expected in memory at once. */
    private static final long STEP_BYTES = 8 << 20;

    private static final int FIRST_STEP_KEYS = 64;
    private static final int MAX_STEP_KEYS = 4096;

    /**
     * Omits items whose range certainly holds no readable key, without making the member load a value. The ranges are
     * counted in batches, so an item is kept if any range of its batch holds a key. Blocks.
     */
    public <T> List<T> withoutEmpty(List<T> items, Function<T, KeyRange> range)
            throws EtcdException, InterruptedException {
        List<List<T>> batches =
                items.stream().gather(Gatherers.windowFixed(BATCH_KEYS)).toList();
        List<Long> counts = bulk.map(
                batches,
                batch -> bulk.keys()
                        .count(batch.stream().map(range).toList())
                        .count()
                        .keys());
        return IntStream.range(0, batches.size())
                .filter(i -> counts.get(i) > 0)
                .mapToObj(batches::get)
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Reads those of the keys that exist and are readable, without their TTLs. Blocks.
     *
     * @throws TooLargeException if the values are too large to keep in memory
     */
    public Map<Key, KeyEntry> read(List<Key> keys) throws EtcdException, InterruptedException {
        Map<Key, KeyEntry> found = new HashMap<>();
        AtomicLong bytes = new AtomicLong();
        read(keys, entry -> {
            found.put(entry.key(), entry);
            if (bytes.addAndGet(entry.valueBytes()) > MAX_VALUE_BYTES) {
                throw new TooLargeException(found.size());
            }
        });
        return found;
    }

    /** Streams those of the keys that exist and are readable, in the given order and without their TTLs. Blocks. */
    public void read(List<Key> keys, Scan.Sink<KeyEntry> sink) throws EtcdException, InterruptedException {
        int stepKeys = FIRST_STEP_KEYS;
        for (int done = 0; done < keys.size(); ) {
            List<Key> step = keys.subList(done, Math.min(keys.size(), done + stepKeys));
            long largestBytes = 1;
            for (KeyEntry entry : bulk.keys().readAll(step)) {
                sink.entry(entry);
                largestBytes = Math.max(largestBytes, entry.valueBytes());
            }
            done += step.size();
            sink.pageEnded(new Scan.Page(keys.size(), done == keys.size()));
            stepKeys = Math.clamp(STEP_BYTES / largestBytes, 1, MAX_STEP_KEYS);
        }
    }
}
