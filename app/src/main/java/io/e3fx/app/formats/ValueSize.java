package io.e3fx.app.formats;

import io.e3fx.launcher.client.Bytes;

/**
 * How large a value is. Immutable.
 *
 * @param byteCount as it is stored
 * @param lineCount a line feed at the very end begins no other line
 */
public record ValueSize(int byteCount, int lineCount) {

    /** Of this value. */
    public static ValueSize of(Bytes value) {
        int lines = 0;
        for (int start = 0; start < value.size(); lines++) {
            int feed = value.indexOf('\n', start);
            start = feed < 0 ? value.size() : feed + 1;
        }
        return new ValueSize(value.size(), lines);
    }
}
