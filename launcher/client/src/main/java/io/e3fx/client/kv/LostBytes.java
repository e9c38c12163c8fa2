package io.e3fx.client.kv;

import io.e3fx.client.Bytes;

/**
 * Detects lossy values. In v2 responses, members replace invalid UTF-8 with U+FFFD, so the original bytes cannot be
 * read, and writing the value back destroys them. Stateless.
 */
public final class LostBytes {

    private static final char REPLACEMENT = '\uFFFD';

    private LostBytes() {}

    /** Whether the value contains replacement characters, which may indicate lost bytes. */
    public static boolean areIn(Bytes value) {
        return value.text().indexOf(REPLACEMENT) >= 0 && value.isText();
    }
}
