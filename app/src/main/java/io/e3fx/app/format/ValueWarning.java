package io.e3fx.app.format;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.kubernetes.Protobuf;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
            // Many ordinary lines happen to parse. A real message nearly always has a tag or a length below 32.
            boolean hasControl = before.text().chars().anyMatch(c -> c < ' ');
            if (!hasControl || !Protobuf.isText(old) || !Protobuf.hasStringField(old)) {
                return Optional.empty();
            }
            // The end of a string that has grown may parse as a further field.
            ByteString now = ByteString.copyFrom(value.toArray());
            boolean isIntact = Protobuf.fieldNumbers(now).equals(Protobuf.fieldNumbers(old));
            return isIntact ? Optional.empty() : Optional.of(new BrokenMessage());
        }
    }

    /**
     * The new value is invalid in its key's format, whereas the old one, if there is one, was not.
     *
     * @param title see {@link KeyFormat#titleOf}
     */
    record Broken(Format format, String title, FormatCheck.Invalid error) implements ValueWarning {

        public static Optional<Broken> of(String before, String value) {
            KeyFormat key = new KeyFormat(Optional.empty(), before, "");
            return key.newError(key.detect(value, Format.PLAIN), value);
        }
    }

    /**
     * The new value sets a name more often than the old one, and more than once.
     *
     * @param path as {@link FieldPath} prints it
     */
    record Repeated(String path) implements ValueWarning {

        /** Spring divides a properties file into documents with this line, and a profile's document overrides the first. */
        static final Pattern DOCUMENT_BREAK = Pattern.compile("(?m)^[#!]---$");

        static Optional<Repeated> of(Syntax syntax, String before, String value) {
            List<String> repeats = repeats(syntax, value);
            if (repeats.isEmpty()) {
                return Optional.empty();
            }
            Map<String, Integer> allowed = new HashMap<>();
            repeats(syntax, before).forEach(path -> allowed.merge(withoutIndexes(path), 1, Integer::sum));
            for (String path : repeats) {
                if (allowed.merge(withoutIndexes(path), -1, Integer::sum) < 0) {
                    return Optional.of(new Repeated(path));
                }
            }
            return Optional.empty();
        }

        private static List<String> repeats(Syntax syntax, String text) {
            Stream<String> documents =
                    syntax == Syntax.PROPERTIES ? DOCUMENT_BREAK.splitAsStream(text) : Stream.of(text);
            return documents
                    .flatMap(document -> Outline.of(syntax, document).stream())
                    .flatMap(outline -> outline.repeats().stream())
                    .map(repeat -> FieldPath.of(repeat.again()))
                    .toList();
        }

        /** An old repeat moves when an element or a document is inserted before it. */
        private static String withoutIndexes(String path) {
            return path.replaceAll("^\\[\\d+]\\.?|\\[\\d+]", "");
        }
    }

    /** A text with blocks, such as nginx's configuration, had as many closing braces as opening ones outside comment lines, and no longer has. */
    record UnpairedBrace() implements ValueWarning {

        static Optional<UnpairedBrace> of(String before, String value) {
            boolean hasBlocks =
                    before.lines().anyMatch(line -> line.stripTrailing().endsWith("{"));
            return hasBlocks && isPaired(before) && !isPaired(value)
                    ? Optional.of(new UnpairedBrace())
                    : Optional.empty();
        }

        private static boolean isPaired(String text) {
            String code = text.lines()
                    .filter(line -> !line.stripLeading().startsWith("#"))
                    .collect(Collectors.joining());
            return code.chars().filter(c -> c == '{').count()
                    == code.chars().filter(c -> c == '}').count();
        }
    }

    /**
     * Returns the warning, if any, for replacing {@code before} with {@code value}. Text must be in UTF-8.
     *
     * @param selected the format that the user has selected for the key
     */
    static Optional<ValueWarning> of(TreePath key, Optional<Format> selected, Bytes before, Bytes value) {
        return of(new KeyFormat(selected, KeyFormat.textOf(before), key.toString()), Format.PLAIN, before, value);
    }

    /** Like {@link #of(TreePath, Optional, Bytes, Bytes)}, for a text that has been {@linkplain KeyFormat#detect typed as} a format. */
    static Optional<ValueWarning> of(KeyFormat format, Format typedAs, Bytes before, Bytes value) {
        return LostBytes.of(value)
                .<ValueWarning>map(warning -> warning)
                .or(() -> BrokenMessage.of(before, value))
                .or(() -> ByteKind.of(value).isText() ? format.warning(value.text(), typedAs) : Optional.empty());
    }
}
