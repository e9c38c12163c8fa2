package io.e3fx.app.format;

import io.e3fx.client.Bytes;

/**
 * The size of a value. Immutable.
 *
 * @param byteCount the stored size
 * @param lineCount the number of lines; a trailing line feed does not start a new one
 */
public record ValueSize(int byteCount, int lineCount) {

    public static ValueSize of(Bytes value) {
        int lines = 0;
        for (int start = 0; start < value.size(); lines++) {
            int feed = value.indexOf('\n', start);
            start = feed < 0 ? value.size() : feed + 1;
        }
        return new ValueSize(value.size(), lines);
    }
}
