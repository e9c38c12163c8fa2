package io.e3fx.node.machine;

import java.util.Arrays;

/** A form of the log and of snapshots. Each release reads all forms, and writes the one of its cluster. */
public enum DataFormat {
    /** The form of the first release: the v2 API alone. */
    ONE(1),
    /** With the store of the v3 API. */
    TWO(2),
    /** With a limit of learners other than one, and lease checkpoints. The first command that needs it raises the format. */
    THREE(3);

    /** The newest that this program knows. */
    public static final DataFormat NEWEST = THREE;

    private final int number;

    DataFormat(int number) {
        this.number = number;
    }

    /** The number that stands in the data. */
    public int number() {
        return number;
    }

    /**
     * The form with a number.
     *
     * @throws CorruptDataException if a later release has written it
     */
    public static DataFormat of(int number) {
        return Arrays.stream(values())
                .filter(format -> format.number == number)
                .findFirst()
                .orElseThrow(() -> new CorruptDataException("unsupported data format " + number
                        + "; this release supports formats up to " + NEWEST.number));
    }

    /** The one of both that comes later. */
    DataFormat orLater(DataFormat other) {
        return compareTo(other) < 0 ? other : this;
    }
}
