package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.syntax.Formats;

/** Size limits for imports. */
public final class FileLimits {

    /** The maximum length of a text file, which equals the limit of the syntax check. */
    static final int MOST_CHARACTERS = Formats.MOST_CHARACTERS;

    /** Also the maximum number of keys in a plan. */
    public static final int MOST_KEYS = 10_000;

    private FileLimits() {}
}
