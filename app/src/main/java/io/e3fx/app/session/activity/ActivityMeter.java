package io.e3fx.app.session.activity;

import io.e3fx.client.Bytes;
import java.util.List;
import java.util.Optional;

/** Counts changes by key and by prefix, in bounded memory. Thread-safe. */
public final class ActivityMeter {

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

    ActivityMeter(Bytes prefix, char separator, boolean isRestricted) {
        this.prefix = prefix;
        this.separator = separator;
        this.isRestricted = isRestricted;
    }

    /** Counts a change. Returns the reason to stop measuring if the memory use is now over its limit. */
    synchronized Optional<Stop> add(Bytes key, WriteCounts counts) {
        keys.add(key, counts);
        prefixes.add(prefix, counts);
        // Skip a leading separator. As in the key tree, it does not form a directory of its own.
        int end = key.indexOf(separator, Math.max(1, prefix.size()));
        for (int depth = 0; end >= 0 && depth < MAX_DEPTH; depth++) {
            prefixes.add(key.slice(0, end + 1), counts);
            end = key.indexOf(separator, end + 1);
        }
        return keys.heapBytes() + prefixes.heapBytes() > MAX_HEAP_BYTES ? Optional.of(Stop.MEMORY) : Optional.empty();
    }

    /** Ends the current one-second interval and returns the rates. */
    synchronized Rates endSecond() {
        return new Rates(prefixes.endSecond(), keys.endSecond(), isRestricted);
    }
}
