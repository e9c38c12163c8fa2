package io.e3fx.app.format;

import io.e3fx.app.format.Setting.Kind;
import io.e3fx.app.format.Setting.Name;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlElement;
import org.tomlj.TomlEntry;
import org.tomlj.TomlKeyValue;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseOptions;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlPosition;
import org.tomlj.TomlTable;
import org.tomlj.TomlValue;

/** Reads the settings of TOML. tomlj reports where each key and value starts, and this class finds their ends. */
final class TomlSettings {

    /** The parser keeps a syntax tree, which takes far more memory than the text. This is above etcd's default limit. */
    private static final int MAX_CHARACTERS = 2_000_000;

    private static final TomlParseOptions OPTIONS =
            TomlParseOptions.sourceless().withMaxNestingDepth(Formats.MAX_DEPTH);

    private final String text;
    private final Setting.Source source;

    /** The offset of each code point, and the code point at which each line starts. The parser counts those. */
    private final int[] offsets;

    private final int[] lineStarts;

    private TomlSettings(String text) {
        this.text = text;
        source = new Setting.Source(text, Syntax.TOML);
        offsets = IntStream.range(text.startsWith("\uFEFF") ? 1 : 0, text.length())
                .filter(at -> at == 0 || !Character.isSurrogatePair(text.charAt(at - 1), text.charAt(at)))
                .toArray();
        lineStarts = IntStream.range(0, offsets.length)
                .filter(point -> point == 0 || text.charAt(offsets[point - 1]) == '\n')
                .toArray();
    }

    /** Returns the first error of the text, if it has one. */
    static FormatCheck check(String text) {
        if (text.length() > MAX_CHARACTERS) {
            return new FormatCheck.Unchecked(FormatCheck.Reason.TOO_LARGE);
        }
        return read(text).errors().stream()
                .map(TomlSettings::invalid)
                .min(Comparator.comparingInt(FormatCheck.Invalid::line))
                .map(FormatCheck.class::cast)
                .orElseGet(FormatCheck.Valid::new);
    }

    private static FormatCheck.Invalid invalid(TomlParseError error) {
        return new FormatCheck.Invalid(
                error.position().line(), error.position().column(), String.valueOf(error.getMessage()));
    }

    static Optional<Setting> parse(String text) {
        if (text.length() > MAX_CHARACTERS) {
            return Optional.empty();
        }
        TomlParseResult table = read(text);
        if (table.hasErrors()) {
            return Optional.empty();
        }
        TomlSettings reader = new TomlSettings(text);
        List<Setting> fields = reader.children(table.elements(), 0, 0);
        return Optional.of(Setting.container(reader.source, Kind.OBJECT, Name.none(0), 0, text.length(), fields));
    }

    private static TomlParseResult read(String text) {
        return Toml.parse(text.startsWith("\uFEFF") ? text.substring(1) : text, OPTIONS);
    }

    /**
     * Reads the entries of a table or an array.
     *
     * @param inHeader the number of names that precede a child's in a header
     * @param inKey the number of names that precede a child's in a dotted key
     */
    private List<Setting> children(List<TomlElement> elements, int inHeader, int inKey) {
        List<Setting> children = new ArrayList<>();
        for (TomlElement element : elements) {
            if (element instanceof TomlKeyValue field) {
                int at = offset(field.position());
                boolean isHeader = text.charAt(at) == '[';
                Name name = name(field.key(), at, isHeader ? inHeader : inKey);
                children.add(setting(field, name, inHeader + 1, isHeader ? 0 : inKey + 1));
            } else if (element instanceof TomlEntry item) {
                children.add(setting(item, Name.none(offset(item.position())), inHeader, 0));
            }
        }
        return children;
    }

    private Setting setting(TomlEntry entry, Name name, int inHeader, int inKey) {
        TomlValue value = entry.value();
        int from = offset(value.position() == null ? entry.position() : value.position());
        if (value.get() instanceof TomlTable table) {
            boolean isInline = text.charAt(from) == '{';
            List<Setting> fields = children(table.elements(), inHeader, isInline ? 0 : inKey);
            return isInline ? bracketed(Kind.OBJECT, name, from, fields) : scattered(Kind.OBJECT, name, fields);
        }
        if (value.get() instanceof TomlArray array) {
            List<Setting> items = children(array.elements(), inHeader, 0);
            boolean hasHeaders = from < name.from();
            return hasHeaders ? scattered(Kind.ARRAY, name, items) : bracketed(Kind.ARRAY, name, from, items);
        }
        return switch (value.get()) {
            case String decoded -> Setting.scalar(source, Kind.STRING, name, from, stringEnd(from), decoded);
            case Boolean _ -> Setting.scalar(source, Kind.BOOLEAN, name, from, bareEnd(from, ",]}#\r\n"), null);
            case Number _ -> Setting.scalar(source, Kind.NUMBER, name, from, bareEnd(from, ",]}#\r\n"), null);
            default -> Setting.scalar(source, Kind.UNTYPED, name, from, bareEnd(from, ",]}#\r\n"), null);
        };
    }

    private Setting bracketed(Kind kind, Name name, int from, List<Setting> children) {
        int at = children.stream().mapToInt(Setting::to).max().orElse(from + 1);
        while (text.charAt(at) != ']' && text.charAt(at) != '}') {
            at = text.charAt(at) == '#' ? text.indexOf('\n', at) : at + 1;
        }
        return Setting.container(source, kind, name, from, at + 1, children);
    }

    /** Headers and dotted keys define a container in several places. Its range includes them all. */
    private Setting scattered(Kind kind, Name name, List<Setting> children) {
        boolean isElement = name.from() == name.to();
        int own = isElement ? bareEnd(name.from(), "\r\n") : name.to();
        int from = children.stream()
                .mapToInt(child -> Math.min(child.start, child.from))
                .min()
                .orElse(own);
        int to = children.stream().mapToInt(Setting::to).max().orElse(own);
        return Setting.container(source, kind, name, isElement ? name.from() : from, to, children);
    }

    /** Finds a name in the header or the dotted key that starts at {@code keyStart}. */
    private Name name(String decoded, int keyStart, int precedingCount) {
        int from = keyStart;
        int to = keyStart;
        for (int i = 0; i <= precedingCount; i++) {
            from = to;
            while ("[. \t".indexOf(text.charAt(from)) >= 0) {
                from++;
            }
            to = "\"'".indexOf(text.charAt(from)) >= 0 ? stringEnd(from) : bareEnd(from, ".=]");
        }
        return new Name(decoded, from, to);
    }

    private int stringEnd(int from) {
        char quote = text.charAt(from);
        String triple = String.valueOf(quote).repeat(3);
        String delimiter = text.startsWith(triple, from) ? triple : String.valueOf(quote);
        int at = from + delimiter.length();
        while (at < text.length() && !text.startsWith(delimiter, at)) {
            at += quote == '"' && text.charAt(at) == '\\' ? 2 : 1;
        }
        // A multi-line string may end with quotes of its own.
        while (delimiter.length() > 1 && text.startsWith(delimiter, at + 1)) {
            at++;
        }
        return at + delimiter.length();
    }

    private int bareEnd(int from, String ends) {
        int at = from;
        while (at < text.length() && ends.indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return from + text.substring(from, at).stripTrailing().length();
    }

    private int offset(@Nullable TomlPosition position) {
        Objects.requireNonNull(position, "a parsed entry has a position");
        return offsets[lineStarts[position.line() - 1] + position.column() - 1];
    }
}
