package io.e3fx.app.format;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.kubernetes.Protobuf;
import java.util.Optional;

/** A warning to show before a value is written. Immutable. */
public sealed interface ValueWarning {

    /**
     * Warns that writing the value may destroy data. The v2 API returns U+FFFD in place of bytes that are not valid
     * UTF-8, so writing the value back would lose those bytes.
     *
     * @param replacementCount the number of U+FFFD characters in the value
     */
    record LostBytes(int replacementCount) implements ValueWarning {

        private static final char REPLACEMENT = '\uFFFD';

        /** Returns the warning if the value contains replacement characters. */
        public static Optional<LostBytes> of(Bytes value) {
            String text = value.text();
            int count = 0;
            for (int at = text.indexOf(REPLACEMENT); at >= 0; at = text.indexOf(REPLACEMENT, at + 1)) {
                count++;
            }
            return count == 0 || !value.isText() ? Optional.empty() : Optional.of(new LostBytes(count));
        }
    }

    /** The old value is both text and a protobuf message, and the new one's lengths no longer fit its strings. */
    record BrokenMessage() implements ValueWarning {

        public static Optional<BrokenMessage> of(Bytes before, Bytes value) {
            ByteString old = ByteString.copyFrom(before.toArray());
            if (!Protobuf.isText(old) || !Protobuf.hasStringField(old)) {
                return Optional.empty();
            }
            // The end of a string that has grown may parse as a further field.
            ByteString now = ByteString.copyFrom(value.toArray());
            boolean isIntact = Protobuf.fieldNumbers(now).equals(Protobuf.fieldNumbers(old));
            return isIntact ? Optional.empty() : Optional.of(new BrokenMessage());
        }
    }

    /** The new value is invalid, whereas the old one, if there is one, could be parsed. */
    record Broken(Format format, FormatCheck.Invalid error) implements ValueWarning {

        /** The maximum length of a JSON value that is validated. It is limited because validation blocks the UI. */
        private static final int MAX_JSON_CHARS = 2_000_000;

        /**
         * The maximum length at which a non-JSON value is still validated. It is smaller than the JSON limit, because
         * the other parsers are many times slower.
         */
        private static final int MAX_OTHER_CHARS = 50_000;

        private static int maxChars(Format format) {
            return format == Format.JSON ? MAX_JSON_CHARS : MAX_OTHER_CHARS;
        }

        public static Optional<Broken> of(String before, String value) {
            Format format = Format.guess(before);
            return Math.max(before.length(), value.length()) <= maxChars(format)
                            && Formats.check(format, value) instanceof FormatCheck.Invalid error
                            && Formats.checkSyntax(format, before) instanceof FormatCheck.Valid
                            && Format.of(value, format) == format
                    ? Optional.of(new Broken(format, error))
                    : Optional.empty();
        }
    }

    /** Returns the warning, if any, for replacing {@code before} with {@code value}. */
    static Optional<ValueWarning> of(Bytes before, Bytes value) {
        return LostBytes.of(value)
                .<ValueWarning>map(warning -> warning)
                .or(() -> BrokenMessage.of(before, value))
                .or(() -> Broken.of(before.text(), value.text()));
    }

    /**
     * Returns the warning, if any, for a value that was entered in a dialog.
     *
     * @param selected the format that the user selected
     * @param detected the format that was detected before the latest edits
     */
    static Optional<ValueWarning> ofNew(EncodedText value, Optional<Format> selected, Format detected) {
        if (!value.isText()) {
            return Optional.empty();
        }
        String text = value.text();
        Format before = Format.startsLikeJson(text) ? Format.JSON : detected;
        boolean isLarge = text.length() > Broken.MAX_OTHER_CHARS;
        Format format = selected.orElseGet(() -> isLarge ? before : Format.of(text, before));
        if (text.length() <= Broken.maxChars(format)
                && Formats.check(format, text) instanceof FormatCheck.Invalid error) {
            return Optional.of(new Broken(format, error));
        }
        return LostBytes.of(value.bytes()).map(warning -> warning);
    }
}
