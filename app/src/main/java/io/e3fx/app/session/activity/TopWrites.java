package io.e3fx.app.session.activity;

import io.e3fx.app.session.activity.WriteCounts.Measure;
import io.e3fx.client.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Ranks keys or prefixes by their writes in a sliding window. The ranking is exact, because each of them has its own
 * counter. Memory use is therefore unbounded, so the caller must limit {@link #heapBytes}. Not thread-safe.
 */
public final class TopWrites {

    public static final int WINDOW_SECONDS = 10;
    public static final int HISTORY_SECONDS = 60;

    /** The maximum number of rows in each ranking: by puts, by deletes and by bytes. */
    public static final int MAX_ROWS = 100;

    private static final int COUNTER_BYTES = 160;

    /**
     * The writes to one key or prefix.
     *
     * @param counts the writes in the sliding window
     * @param history the writes per second, oldest first; it starts with the sliding window in which the row entered
     *     the ranking
     */
    public record Row(Bytes name, WriteCounts counts, List<WriteCounts> history) {

        public double perSecond(Measure measure) {
            return (double) counts.get(measure) / Math.min(history.size(), WINDOW_SECONDS);
        }
    }

    private final Deque<Map<Bytes, WriteCounts>> seconds = new ArrayDeque<>();
    private final Map<Bytes, WriteCounts> window = new HashMap<>();
    private Map<Bytes, WriteCounts> current = new HashMap<>();
    private Map<Bytes, Row> listed = Map.of();
    private long heapBytes;

    TopWrites() {}

    void add(Bytes name, WriteCounts counts) {
        heapBytes += current.containsKey(name) ? 0 : name.size() + COUNTER_BYTES;
        current.merge(name, counts, WriteCounts::plus);
        window.merge(name, counts, WriteCounts::plus);
    }

    /** Returns the writes to a key or prefix in the sliding window, which includes the current second. */
    WriteCounts counts(Bytes name) {
        return window.getOrDefault(name, WriteCounts.NONE);
    }

    /** Returns the estimated memory use of the counters. */
    long heapBytes() {
        return heapBytes;
    }

    /**
     * Finishes counting the current second, and returns the rows to show, ordered by name. These are the top rows by
     * puts, by deletes and by bytes.
     *
     * <p>If there are fewer than {@code MAX_ROWS} top rows, rows from the previous result fill the list. Such a row is
     * dropped once its history contains no write.
     */
    List<Row> endSecond() {
        seconds.add(current);
        Map<Bytes, Row> rows = new TreeMap<>();
        for (Measure measure : Measure.values()) {
            top(measure).forEach(name -> rows.computeIfAbsent(name, this::row));
        }
        listed.keySet().stream()
                .filter(name -> !rows.containsKey(name))
                .map(this::row)
                .filter(row -> !row.history().stream().allMatch(WriteCounts.NONE::equals))
                .limit(Math.max(0, MAX_ROWS - rows.size()))
                .forEach(row -> rows.put(row.name(), row));
        listed = rows;
        current = new HashMap<>();
        if (seconds.size() == WINDOW_SECONDS) {
            seconds.remove().forEach(this::expire);
        }
        return List.copyOf(rows.values());
    }

    private void expire(Bytes name, WriteCounts counts) {
        heapBytes -= name.size() + COUNTER_BYTES;
        window.computeIfPresent(name, (_, total) -> total.equals(counts) ? null : total.minus(counts));
    }

    private Stream<Bytes> top(Measure measure) {
        var top = new PriorityQueue<Map.Entry<Bytes, Long>>(Map.Entry.comparingByValue());
        window.forEach((name, counts) -> {
            if (counts.get(measure) > (top.size() < MAX_ROWS ? 0 : top.element().getValue())) {
                top.add(Map.entry(name, counts.get(measure)));
            }
            if (top.size() > MAX_ROWS) {
                top.remove();
            }
        });
        return top.stream().map(Map.Entry::getKey);
    }

    private Row row(Bytes name) {
        Row before = listed.get(name);
        Stream<WriteCounts> history = before == null
                ? seconds.stream().map(second -> second.getOrDefault(name, WriteCounts.NONE))
                : Stream.concat(before.history().stream(), Stream.of(current.getOrDefault(name, WriteCounts.NONE)))
                        .skip(before.history().size() < HISTORY_SECONDS ? 0 : 1);
        return new Row(name, counts(name), history.toList());
    }
}
