package io.e3fx.kubernetes;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.emitter.Emitter;
import org.snakeyaml.engine.v2.events.DocumentEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.ImplicitTuple;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.events.StreamStartEvent;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Writes a tree of maps, lists, strings, {@code ByteString}s and other scalars as YAML, with kubectl's key order and
 * quoting. Unlike kubectl, it does not fold long lines, because a search would miss a phrase that is split across
 * lines.
 */
public final class YamlWriter {

    /** A scalar that is written without quotes. */
    public record Literal(String text) {}

    static final Literal NULL = new Literal("null");

    private static final int MAX_CHARS = 16_000_000;

    /** Strings that YAML 1.1, YAML 1.2 or kubectl would read as null, a boolean, a number or a timestamp. */
    private static final Pattern NOT_A_STRING = Pattern.compile("""
            (?x) | ~ | << | = | null|Null|NULL | [yYnN] | yes|Yes|YES | no|No|NO | on|On|ON | off|Off|OFF
            | true|True|TRUE | false|False|FALSE | [-+]?\\.(?:inf|Inf|INF|nan|NaN|NAN)
            | [-+]?(?:\\.[0-9][0-9_]*+ | [0-9][0-9_]*+(?:\\.[0-9_]*+)?)(?:[eE][-+]?[0-9]++)?
            | [-+]?0(?:[xX][0-9a-fA-F_]++ | [oO][-+]?[0-7_]++ | [bB][-+]?[01_]++)
            | [-+]?[0-9][0-9_]*+(?::[0-5]?[0-9]){1,20}(?:\\.[0-9_]*+)?
            | [0-9]{4}-[0-9]{1,2}-[0-9]{1,2}(?:(?:[Tt]|\\x20++)[0-9]{1,2}:[0-9]{1,2}:[-+0-9:.,Z\\x20]++)?
            """);

    private final StringBuilder out = new StringBuilder();
    private final Emitter emitter =
            new Emitter(DumpSettings.builder().setSplitLines(false).build(), new StreamDataWriter() {
                @Override
                public void write(String text) {
                    write(text, 0, text.length());
                }

                @Override
                public void write(String text, int offset, int length) {
                    if (out.append(text, offset, offset + length).length() > MAX_CHARS) {
                        throw new UndecodableException();
                    }
                }
            });

    private YamlWriter() {}

    /** Writes the tree as one YAML document. Throws {@link UndecodableException} if the document would be too long. */
    public static String write(Object tree) {
        YamlWriter writer = new YamlWriter();
        writer.emitter.emit(new StreamStartEvent());
        writer.emitter.emit(new DocumentStartEvent(false, Optional.empty(), Map.of()));
        writer.node(tree);
        writer.emitter.emit(new DocumentEndEvent(false));
        writer.emitter.emit(new StreamEndEvent());
        return completeEscapes(writer.out.toString());
    }

    /**
     * Escapes what SnakeYAML's emitter leaves raw: DEL and the byte order mark, which parsers may reject, and the separators
     * that YAML 1.1 reads as line breaks. These characters must occur only in double quotes.
     */
    public static String completeEscapes(String emitted) {
        return emitted.replace("\177", "\\x7f")
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029")
                .replace("\ufeff", "\\ufeff");
    }

    private void node(Object node) {
        switch (node) {
            case Map<?, ?> map -> {
                emitter.emit(new MappingStartEvent(Optional.empty(), Optional.empty(), true, FlowStyle.BLOCK));
                map.entrySet().stream()
                        .sorted((a, b) ->
                                compareKeys(a.getKey().toString(), b.getKey().toString()))
                        .forEachOrdered(entry -> {
                            node(entry.getKey());
                            node(entry.getValue());
                        });
                emitter.emit(new MappingEndEvent());
            }
            case List<?> list -> {
                emitter.emit(new SequenceStartEvent(Optional.empty(), Optional.empty(), true, FlowStyle.BLOCK));
                list.forEach(this::node);
                emitter.emit(new SequenceEndEvent());
            }
            case ByteString bytes ->
                emitter.emit(new ScalarEvent(
                        Optional.empty(),
                        Optional.of(Tag.BINARY.getValue()),
                        new ImplicitTuple(false, false),
                        Base64.getEncoder().encodeToString(bytes.toByteArray()),
                        ScalarStyle.PLAIN));
            case String text -> scalar(text, style(text));
            case Literal(String text) -> scalar(text, ScalarStyle.PLAIN);
            default -> scalar(node.toString(), ScalarStyle.PLAIN);
        }
    }

    /** Returns the preferred YAML style for the text. The emitter uses quotes if that style cannot represent it. */
    private static ScalarStyle style(String text) {
        if (readsAsAnotherType(text) || text.chars().anyMatch(YamlWriter::needsEscape)) {
            return ScalarStyle.DOUBLE_QUOTED;
        }
        return text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.PLAIN;
    }

    private static boolean readsAsAnotherType(String text) {
        if (NOT_A_STRING.matcher(text).matches()) {
            return true;
        }
        // kubectl removes all underscores before it parses a number.
        boolean startsLikeNumber = "+-.0123456789".indexOf(text.charAt(0)) >= 0;
        return startsLikeNumber && NOT_A_STRING.matcher(text.replace("_", "")).matches();
    }

    private static boolean needsEscape(int c) {
        return (Character.isISOControl(c) && c != '\n') || c == 0x2028 || c == 0x2029 || c == 0xFEFF;
    }

    private void scalar(String text, ScalarStyle style) {
        emitter.emit(new ScalarEvent(Optional.empty(), Optional.empty(), new ImplicitTuple(true, true), text, style));
    }

    /** Compares keys in go-yaml's natural order: punctuation, then numbers by value, then letters. */
    private static int compareKeys(String a, String b) {
        int i = 0;
        while (i < a.length() && i < b.length()) {
            int order = Integer.compare(rank(a.charAt(i)), rank(b.charAt(i)));
            if (order != 0) {
                return order;
            }
            String left = token(a, i);
            String right = token(b, i);
            if (!left.equals(right)) {
                order = isDigit(a.charAt(i)) ? new BigInteger(left).compareTo(new BigInteger(right)) : 0;
                return order != 0 ? order : left.compareTo(right);
            }
            i += left.length();
        }
        return Integer.compare(a.length(), b.length());
    }

    /** Returns the sort token at {@code start}: a run of at most 20 digits, or else one character. */
    private static String token(String key, int start) {
        int end = start + 1;
        while (isDigit(key.charAt(start)) && end < Math.min(key.length(), start + 20) && isDigit(key.charAt(end))) {
            end++;
        }
        return key.substring(start, end);
    }

    private static int rank(char c) {
        return Character.isLetter(c) ? 2 : isDigit(c) ? 1 : 0;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
