package io.e3fx.app.session.activity;

/**
 * The number and size of the writes in a period of time.
 *
 * @param bytes the size of the keys and the new values
 */
public record WriteCounts(int puts, int deletes, long bytes) {

    static final WriteCounts NONE = new WriteCounts(0, 0, 0);

    public enum Measure {
        PUTS,
        DELETES,
        BYTES
    }

    public long get(Measure measure) {
        return switch (measure) {
            case PUTS -> puts;
            case DELETES -> deletes;
            case BYTES -> bytes;
        };
    }

    WriteCounts plus(WriteCounts other) {
        return new WriteCounts(puts + other.puts, deletes + other.deletes, bytes + other.bytes);
    }

    WriteCounts minus(WriteCounts other) {
        return new WriteCounts(puts - other.puts, deletes - other.deletes, bytes - other.bytes);
    }
}
