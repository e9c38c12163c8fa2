package io.e3fx.app.format;

import java.util.HexFormat;

/**
 * Formats bytes as a hex dump: the offset, 16 bytes and their ASCII characters on each line. The bytes are in pairs, as
 * in xxd, so that a line fits beside the tree and Details on a laptop. Stateless.
 */
public final class HexDump {

    /**
     * The maximum number of bytes to dump. Every 16 bytes take a 65-character line, so a longer dump would be too long
     * to read.
     */
    public static final int MAX_BYTES = 256 * 1024;

    private static final int BYTES_PER_LINE = 16;
    private static final int OFFSET_DIGITS = 6;

    private HexDump() {}

    /** Returns the dump. Long input is truncated, with a final line that counts the omitted bytes. */
    public static String of(byte[] bytes) {
        HexFormat format = HexFormat.of();
        int end = Math.min(bytes.length, MAX_BYTES);
        StringBuilder out = new StringBuilder(end * 5);
        for (int at = 0; at < end; at += BYTES_PER_LINE) {
            int to = Math.min(end, at + BYTES_PER_LINE);
            out.append(format.toHexDigits(at, OFFSET_DIGITS)).append(':');
            for (int offset = at; offset < at + BYTES_PER_LINE; offset++) {
                out.append(offset % 2 == 0 ? " " : "").append(offset < to ? format.toHexDigits(bytes[offset]) : "  ");
            }
            out.append("  ");
            for (int offset = at; offset < to; offset++) {
                out.append(printableChar(bytes[offset]));
            }
            out.append('\n');
        }
        if (end < bytes.length) {
            out.append("\u2026 +").append(bytes.length - end).append('\n');
        }
        return out.toString();
    }

    private static char printableChar(byte value) {
        return value >= ' ' && value < 127 ? (char) value : '.';
    }
}
