package io.e3fx.node.recovery;

import io.e3fx.snapshot.recovery.RecoveryListing.Revisions;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Ranges of revisions, which are joined where they touch. Not thread-safe. */
final class Holes {
    private final NavigableMap<Long, Long> lastByFirst = new TreeMap<>();

    void add(long first, long last) {
        if (first > last) {
            return;
        }
        long from = contains(first - 1) ? Objects.requireNonNull(lastByFirst.floorKey(first - 1)) : first;
        Map<Long, Long> touched = lastByFirst.subMap(from, true, last == Long.MAX_VALUE ? last : last + 1, true);
        long to = touched.values().stream().reduce(last, Math::max);
        touched.clear();
        lastByFirst.put(from, to);
    }

    boolean contains(long revision) {
        Map.Entry<Long, Long> hole = lastByFirst.floorEntry(revision);
        return hole != null && revision <= hole.getValue();
    }

    /** Returns the parts of the ranges that do not exceed a revision. */
    List<Revisions> upTo(long revision) {
        return lastByFirst.headMap(revision, true).entrySet().stream()
                .map(hole -> new Revisions(hole.getKey(), Math.min(revision, hole.getValue())))
                .toList();
    }
}
