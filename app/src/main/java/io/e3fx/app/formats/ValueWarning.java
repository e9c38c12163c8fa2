package io.e3fx.app.formats;

import io.e3fx.launcher.client.Bytes;
import java.util.Optional;

/** Something about a value that has to be said before it is written. Immutable. */
public sealed interface ValueWarning {

    /**
     * Where bytes were that are no UTF-8, the API shows U+FFFD, and to write the value back destroys what they were.
     *
     * @param replacementCount how many U+FFFD are in the value
     */
    record LostBytes(int replacementCount) implements ValueWarning {

        private static final char REPLACEMENT = '\uFFFD';

        /** The warning, if the value has such characters. */
        public static Optional<LostBytes> of(Bytes value) {
            int count = (int) value.text().chars().filter(c -> c == REPLACEMENT).count();
            return count == 0 || !value.isText() ? Optional.empty() : Optional.of(new LostBytes(count));
        }
    }

    /** The value breaks the rules of its format, and the one that it replaces does not. */
    record Broken(Format format, FormatCheck.Invalid error) implements ValueWarning {

        /** The window waits for the check of a value: longer ones are not looked at. */
        private static final int MOST_JSON = 2_000_000;

        /** The readers of the other formats take many times as long. */
        private static final int MOST_OTHER = 50_000;

        private static Optional<Broken> of(String before, String value) {
            Format format = Format.atFirstSight(before);
            int most = format == Format.JSON ? MOST_JSON : MOST_OTHER;
            return Math.max(before.length(), value.length()) <= most
                            && Formats.check(format, value) instanceof FormatCheck.Invalid error
                            && Formats.check(format, before) instanceof FormatCheck.Valid
                            && Format.of(value, format) == format
                    ? Optional.of(new Broken(format, error))
                    : Optional.empty();
        }
    }

    /** What is to be said, if anything, when the value replaces the one before. */
    static Optional<ValueWarning> of(Bytes before, Bytes value) {
        return LostBytes.of(value)
                .<ValueWarning>map(warning -> warning)
                .or(() -> Broken.of(before.text(), value.text()));
    }
}
