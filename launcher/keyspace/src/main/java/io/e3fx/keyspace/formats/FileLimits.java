package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.syntax.Formats;

/** Size limits for imports. */
public final class FileLimits {

    /** The maximum length of a JSON or YAML file. The syntax check has the same limit. */
    static final int MAX_CHARACTERS = Formats.MAX_CHARACTERS;

    /** The maximum number of keys in a file, and also in a plan. */
    public static final int MAX_KEYS = 10_000;

    private FileLimits() {}
}
