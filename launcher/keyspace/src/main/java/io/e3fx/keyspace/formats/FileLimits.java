package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.syntax.Formats;

/** Size limits for imports. */
public final class FileLimits {

    /** The maximum length of a JSON or YAML file whose keys are held in memory. */
    static final int MAX_CHARACTERS = Formats.MAX_CHARACTERS;

    /** The maximum number of keys in a file or a plan that is held in memory, as for v2. */
    public static final int MAX_KEYS = 10_000;

    /**
     * The maximum size of a key with its value, and of the text that spells them. The lower bound is the largest request
     * size that etcd recommends, which every parser handles within a heap of 256 MiB. The upper bound fits the largest
     * value that an export can read, in base64.
     */
    static final int MAX_ENTRY_BYTES = Math.clamp(Runtime.getRuntime().maxMemory() / (50 << 20), 10, 48) << 20;

    /** The maximum size of all keys and values that are held in memory. */
    static final int MAX_TOTAL_BYTES = 32 << 20;

    /**
     * How many times larger than their file spooled keys and values may be, beyond {@link #MAX_TOTAL_BYTES}. Nested
     * names and YAML aliases could otherwise fill the disk.
     */
    static final int MAX_EXPANSION = 100;

    /**
     * The maximum size of the directories above keys that are held in memory, counted for each key. A plan names them,
     * which is quadratic in a key's depth.
     */
    static final int MAX_DIRECTORY_BYTES = 64 << 20;

    /**
     * The maximum number of values in a file's lists that become keys. Longer lists are data rather than settings, and
     * creating keys needs no confirmation.
     */
    static final int MAX_LIST_KEYS = 100_000;

    /** The maximum number of cells in a CSV row, as in Excel. */
    static final int MAX_COLUMNS = 16_384;

    /** The maximum number of unknown fields of a dump that are reported. */
    static final int MAX_IGNORED_FIELDS = 1_000;

    /** The maximum number of YAML nodes that are held in memory for aliases. */
    static final int MAX_ANCHORED_NODES = 200_000;

    private FileLimits() {}

    /** Rejects an entry of this many bytes or characters, if it exceeds {@link #MAX_ENTRY_BYTES}. */
    static void requireEntry(long size, int line) throws InvalidFileException {
        if (size > MAX_ENTRY_BYTES) {
            throw entryTooLarge(line);
        }
    }

    static InvalidFileException entryTooLarge(int line) {
        return new InvalidFileException(Fault.ENTRY_TOO_LARGE, line, MAX_ENTRY_BYTES >> 20);
    }
}
