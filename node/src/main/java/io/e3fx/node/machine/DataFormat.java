package io.e3fx.node.machine;

import java.util.Arrays;

/**
 * A version of the log and snapshot format. Each release reads all formats up to its own, and writes the cluster's
 * current format.
 */
public enum DataFormat {
    /** The format of the first release, which had only the v2 API. */
    ONE(1),
    /** Adds the v3 store. */
    TWO(2),
    /**
     * Adds a configurable learner limit and lease checkpoints. A cluster upgrades to this format when a command first
     * needs it.
     */
    THREE(3);

    /** The newest format that this release supports. */
    public static final DataFormat NEWEST = THREE;

    private final int number;

    DataFormat(int number) {
        this.number = number;
    }

    /** Returns the version number stored in encoded data. */
    public int number() {
        return number;
    }

    /**
     * Returns the format with the given version number.
     *
     * @throws CorruptDataException if the number is unknown, as in data from a later release
     */
    public static DataFormat of(int number) {
        return Arrays.stream(values())
                .filter(format -> format.number == number)
                .findFirst()
                .orElseThrow(() -> new CorruptDataException("unsupported data format " + number
                        + "; this release supports formats up to " + NEWEST.number));
    }

    /** Returns the newer of the two formats. */
    DataFormat max(DataFormat other) {
        return compareTo(other) < 0 ? other : this;
    }
}
