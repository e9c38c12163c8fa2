package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Revisions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Gatherers;

/**
 * Finds the empty mappings of a file that have keys below them, in the file or in a v3 cluster. They need no key of their
 * own, and nested formats could not export one. Used once, by one thread.
 */
final class EmptyMappings {
    private static final int RANGES_PER_REQUEST = 128;
    private static final int MAX_UNCOUNTED = 4096;
    private static final KeyCount CERTAINLY_NONE = new KeyCount(0, KeyCount.Precision.EXACT);

    private record Mapping(int position, Bytes key) {}

    private final BulkReads<?> destination;
    private final Bytes separator;
    private final List<Mapping> uncounted = new ArrayList<>();
    private final BitSet filled = new BitSet();

    EmptyMappings(BulkReads<?> destination, char separator) {
        this.destination = destination;
        this.separator = Bytes.of(String.valueOf(separator));
    }

    /**
     * Returns the positions of the mappings that have keys below them, or may have unreadable ones. Blocks.
     *
     * @param keys all keys of the file, sorted
     * @param mappings the positions of those that stand for empty mappings
     */
    BitSet findFilled(Iterator<KeyEntry> keys, BitSet mappings) throws EtcdException, InterruptedException {
        // A subtree need not follow its key directly: "a-b" sorts between "a" and "a/b".
        Deque<Mapping> open = new ArrayDeque<>();
        for (int position = 0; keys.hasNext(); position++) {
            Bytes key = keys.next().key().bytes();
            while (!open.isEmpty() && !key.startsWith(open.element().key())) {
                open.pop();
            }
            if (!open.isEmpty() && key.startsWith(prefix(open.element()))) {
                filled.set(open.pop().position());
            }
            if (mappings.get(position)) {
                open.push(new Mapping(position, key));
                uncounted.add(open.element());
            }
            if (uncounted.size() == MAX_UNCOUNTED || !keys.hasNext()) {
                countAtDestination();
            }
        }
        return filled;
    }

    private void countAtDestination() throws EtcdException, InterruptedException {
        Revisions revisions = destination.keys().revisions().orElseThrow();
        List<List<List<KeyRange>>> requests = uncounted.stream()
                .map(mapping -> List.of(KeyRange.withPrefix(prefix(mapping))))
                .gather(Gatherers.windowFixed(RANGES_PER_REQUEST))
                .toList();
        List<KeyValues.Counted> counts = destination.map(requests, revisions::countEach).stream()
                .flatMap(List::stream)
                .toList();
        for (int i = 0; i < counts.size(); i++) {
            if (!counts.get(i).count().equals(CERTAINLY_NONE)) {
                filled.set(uncounted.get(i).position());
            }
        }
        uncounted.clear();
    }

    private Bytes prefix(Mapping mapping) {
        return mapping.key().concat(separator);
    }
}
