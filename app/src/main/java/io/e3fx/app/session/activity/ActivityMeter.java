package io.e3fx.app.session.activity;

import io.e3fx.client.Bytes;
import io.e3fx.client.v3.range.WriteWatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Counts the changes of one watch by key and by prefix, and reports when they exceed a limit. Thread-safe. */
public final class ActivityMeter {

    /**
     * The maximum number of changes in the 10-second sliding window. A measurement stops if the window exceeds this
     * limit or {@link #MAX_BYTES}.
     */
    public static final int MAX_CHANGES = 200_000;

    public static final long MAX_BYTES = 100 << 20;
    static final int MAX_LAG_SECONDS = 5;
    private static final long MAX_HEAP_BYTES = 64 << 20;
    private static final int MAX_DEPTH = 8;

    /** Why a measurement has stopped. */
    public enum Stop {
        TRAFFIC,
        MEMORY,
        BEHIND,
        DISCONNECTED
    }

    /**
     * The prefixes and keys with the highest write rates, computed once a second.
     *
     * @param prefixes the rows for the watched prefix and for the directories below it
     * @param isRestricted whether the rates omit keys that the user may not read
     */
    public record Rates(List<TopWrites.Row> prefixes, List<TopWrites.Row> keys, boolean isRestricted) {

        public static final Rates NONE = new Rates(List.of(), List.of(), false);
    }

    private final Bytes prefix;
    private final char separator;
    private final boolean isRestricted;
    private final TopWrites prefixes = new TopWrites();
    private final TopWrites keys = new TopWrites();
    private final Deque<Long> clusterRevisions = new ArrayDeque<>();
    private long overdueRevision;

    ActivityMeter(Bytes prefix, char separator, boolean isRestricted) {
        this.prefix = prefix;
        this.separator = separator;
        this.isRestricted = isRestricted;
    }

    /**
     * Counts a change. Returns the reason to stop measuring if the lag, the traffic or the memory use is now over its
     * limit.
     */
    synchronized Optional<Stop> add(WriteWatch.Change change) {
        if (change.revision() <= overdueRevision) {
            return Optional.of(Stop.BEHIND);
        }
        Bytes key = change.key();
        WriteCounts counts = new WriteCounts(change.isDelete() ? 0 : 1, change.isDelete() ? 1 : 0, change.bytes());
        keys.add(key, counts);
        prefixes.add(prefix, counts);
        // Skip a leading separator. As in the key tree, it does not form a directory of its own.
        int end = key.indexOf(separator, Math.max(1, prefix.size()));
        for (int depth = 0; end >= 0 && depth < MAX_DEPTH; depth++) {
            prefixes.add(key.slice(0, end + 1), counts);
            end = key.indexOf(separator, end + 1);
        }
        WriteCounts total = prefixes.counts(prefix);
        if (total.puts() + total.deletes() > MAX_CHANGES || total.bytes() > MAX_BYTES) {
            return Optional.of(Stop.TRAFFIC);
        }
        return keys.heapBytes() + prefixes.heapBytes() > MAX_HEAP_BYTES ? Optional.of(Stop.MEMORY) : Optional.empty();
    }

    /**
     * Ends the current one-second interval and returns the rates.
     *
     * @param clusterRevision the cluster's current revision. If the watch takes more than {@link #MAX_LAG_SECONDS} to
     *     deliver the changes up to this revision, {@link #add} reports {@link Stop#BEHIND}.
     */
    synchronized Rates endSecond(long clusterRevision) {
        clusterRevisions.add(clusterRevision);
        if (clusterRevisions.size() > MAX_LAG_SECONDS) {
            overdueRevision = clusterRevisions.remove();
        }
        return new Rates(prefixes.endSecond(), keys.endSecond(), isRestricted);
    }
}
