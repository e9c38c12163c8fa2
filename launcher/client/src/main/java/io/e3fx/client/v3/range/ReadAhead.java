package io.e3fx.client.v3.range;

import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeResponse;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Reads many small ranges together, so that they do not cost a round trip each. It counts their keys first, and then
 * reads as many ranges as make a page. The reader must be pinned, so that the counts stay true. Confined to one thread.
 */
final class ReadAhead {

    private static final int COUNTS_PER_REQUEST = 128;

    private final RangeReader reader;
    private final PageSize size;
    private final SequencedSet<ByteRange> expected;
    private final Map<ByteRange, Long> counts = new HashMap<>();

    /** @param expected readable ranges, in the order in which they will be needed */
    ReadAhead(RangeReader reader, char separator, List<ByteRange> expected) {
        this.reader = reader;
        this.size = new PageSize(separator);
        this.expected = new LinkedHashSet<>(expected);
    }

    /**
     * Reads the given range and the expected ones after it. Returns nothing if the range is not the next expected one,
     * or if it needs pages of its own.
     */
    Map<ByteRange, RangeResponse> readFrom(ByteRange first) throws EtcdException, InterruptedException {
        if (expected.isEmpty() || !expected.getFirst().equals(first)) {
            return Map.of();
        }
        Map<ByteRange, RangeResponse> page = new LinkedHashMap<>();
        long limit = size.limit(first.from(), true);
        long keys = 0;
        for (ByteRange range : expected) {
            keys += count(range);
            long maxKeys = range.from().startsWith(size.prefix()) ? limit : Math.min(limit, PageSize.FIRST_KEYS);
            if (keys > maxKeys || !reader.mayReadTogether(count(range))) {
                break;
            }
            page.put(range, RangeResponse.getDefaultInstance());
        }
        read(page);
        expected.remove(first);
        page.keySet().forEach(expected::remove);
        return Collections.unmodifiableMap(page);
    }

    private long count(ByteRange range) throws EtcdException, InterruptedException {
        if (!isOneKey(range) && !counts.containsKey(range)) {
            List<ByteRange> next = expected.stream()
                    .filter(each -> !isOneKey(each) && !counts.containsKey(each))
                    .limit(COUNTS_PER_REQUEST)
                    .toList();
            Iterator<RangeResponse> responses = reader.readAll(next.stream()
                            .map(each -> RangeReader.request(each).setCountOnly(true))
                            .toList())
                    .iterator();
            next.forEach(each -> counts.put(each, responses.next().getCount()));
        }
        return counts.getOrDefault(range, 1L);
    }

    private static boolean isOneKey(ByteRange range) {
        return range.equals(ByteRange.singleKey(range.from()));
    }

    private void read(Map<ByteRange, RangeResponse> page) throws EtcdException, InterruptedException {
        List<ByteRange> filled = page.keySet().stream()
                .filter(range -> counts.getOrDefault(range, 1L) > 0)
                .toList();
        // Each limit is the exact count, by which the reader divides the ranges among transactions.
        Iterator<RangeResponse> responses = reader.readAll(filled.stream()
                        .map(range -> RangeReader.request(range).setLimit(counts.getOrDefault(range, 0L)))
                        .toList())
                .iterator();
        filled.forEach(range -> page.put(range, responses.next()));
        List<KeyValue> pairs = page.values().stream()
                .flatMap(response -> response.getKvsList().stream())
                .toList();
        if (!pairs.isEmpty()) {
            size.passed(pairs.stream().map(KeyValue::getKey).toList());
            size.measured(pairs.size(), pairs);
        }
    }
}
