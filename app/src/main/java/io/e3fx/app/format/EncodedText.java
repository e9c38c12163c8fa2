package io.e3fx.app.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.client.Bytes;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A value and its text in a charset. Both directions are checked by converting back, because some charsets map two
 * characters to the same bytes, or the reverse. Immutable.
 *
 * @param missingAt the offset of the first character that the charset lacks. If there is one, the bytes are the
 *     text in UTF-8, so that a draft loses nothing, and must not be written to the key
 */
public record EncodedText(Bytes bytes, Charset charset, String text, OptionalInt missingAt) {

    /** Reads a value as UTF-8, with U+FFFD for invalid bytes. */
    public static EncodedText of(Bytes value) {
        return new EncodedText(value, UTF_8, value.text(), OptionalInt.empty());
    }

    /** Reads a value; empty unless saving the text would give the same bytes. */
    public static Optional<EncodedText> decode(Bytes value, Charset charset) {
        byte[] bytes = value.toArray();
        String text = new String(bytes, charset);
        return Arrays.equals(text.getBytes(charset), bytes)
                ? Optional.of(new EncodedText(value, charset, text, OptionalInt.empty()))
                : Optional.empty();
    }

    public static EncodedText encode(String text, Charset charset) {
        if (charset.equals(UTF_8)) {
            return new EncodedText(Bytes.of(text), charset, text, OptionalInt.empty());
        }
        byte[] bytes = text.getBytes(charset);
        int mismatch = Arrays.mismatch(text.toCharArray(), new String(bytes, charset).toCharArray());
        if (mismatch >= 0) {
            return new EncodedText(Bytes.of(text), charset, text, OptionalInt.of(mismatch));
        }
        return new EncodedText(Bytes.of(bytes), charset, text, OptionalInt.empty());
    }

    /** Converts a value from this charset to UTF-8. A value that is not valid in the charset is returned as it is. */
    public static Bytes toUtf8(Bytes value, Charset charset) {
        return charset.equals(UTF_8)
                ? value
                : decode(value, charset).map(decoded -> Bytes.of(decoded.text)).orElse(value);
    }

    /** Whether the text stands for every byte of the value. */
    public boolean isText() {
        return !charset.equals(UTF_8) || bytes.isText();
    }

    public ByteKind kind() {
        return charset.equals(UTF_8) ? ByteKind.of(bytes) : ByteKind.TEXT;
    }
}
