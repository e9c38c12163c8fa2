package io.e3fx.files;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The content of a text file as editors, shells and spreadsheets save it: UTF-8 or UTF-16, with or without a byte-order
 * mark. Other encodings are not guessed, because a wrong guess would silently change characters. Immutable.
 */
public sealed interface FileText {

    /** The text without a byte-order mark. Line endings are LF, unless the file mixes them. */
    record Decoded(String text) implements FileText {
        private static final Pattern BARE_LF = Pattern.compile("(?<!\r)\n");

        /**
         * Converts line endings to LF. Text that already has a bare LF is left unchanged, because a CR in such a file
         * may be part of a value.
         */
        private static Decoded normalized(String text) {
            if (BARE_LF.matcher(text).find()) {
                return new Decoded(text);
            }
            return new Decoded(text.indexOf('\n') < 0 ? text.replace('\r', '\n') : text.replace("\r\n", "\n"));
        }
    }

    /**
     * The file is text in an unsupported encoding. {@code line} is the first line that cannot be decoded, counted from
     * 1.
     */
    record OtherEncoding(int line) implements FileText {}

    /** Not a text file. */
    record Binary() implements FileText {}

    /** Decodes a whole file. */
    static FileText decode(byte[] bytes) {
        CharBuffer out = CharBuffer.allocate(bytes.length);
        CoderResult result = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes), out, true);
        String text = out.flip().toString();
        if (text.indexOf('\0') >= 0) {
            return new Binary();
        }
        if (result.isError()) {
            return new OtherEncoding((int) (text + '?').lines().count());
        }
        return Decoded.normalized(text.startsWith("\uFEFF") ? text.substring(1) : text);
    }

    /**
     * Detects the encoding. UTF-16 without a byte-order mark is recognized by the zero byte of a leading ASCII
     * character.
     */
    static Charset charset(byte[] bytes) {
        int first = bytes.length < 2 ? -1 : bytes[0] & 0xff;
        int second = bytes.length < 2 ? -1 : bytes[1] & 0xff;
        if ((first == 0xff && second == 0xfe) || (first > 0 && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        if ((first == 0xfe && second == 0xff) || (first == 0 && second > 0)) {
            return StandardCharsets.UTF_16BE;
        }
        return StandardCharsets.UTF_8;
    }
}
