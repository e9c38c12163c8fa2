package io.e3fx.app.format;

import io.e3fx.app.format.Setting.Kind;
import io.e3fx.app.format.Setting.Name;
import io.e3fx.keyspace.formats.Assignment;
import io.e3fx.keyspace.formats.Assignments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the settings of the line formats. The readers of imports serve properties and .env. This is the reader of INI, and of
 * lines whose dialect is unknown. INI has no standard, so a value keeps its quotes and what may be a comment after it.
 */
final class LineSettings {

    private static final Pattern SECTION = Pattern.compile("\\[\\[?\\h*+([^\\[\\]]++)]]?\\h*+(?:[#;].*)?");

    /** A name that any of the dialects can have, with its equals sign. An element of a TOML array does not match. */
    private static final Pattern ASSIGNED = Pattern.compile(
            "(?:export\\h++)?(\"[^\"]*+\"|[^\\s=:\"'{\\[][^\\s=:\"']*+(?: ++[^\\s=:\"']++){0,8}+)[ \\t]*+=[ \\t]*+");

    private static final Pattern INI_ASSIGNED = Pattern.compile("([^=:]++)[=:][ \\t]*+");

    /** A name without a value, such as MySQL's {@code skip-networking}. */
    private static final Pattern FLAG = Pattern.compile("\\w[\\w.-]*+");

    private final String text;
    private final Setting.Source source;
    private final boolean isIni;
    private final List<Setting> top = new ArrayList<>();
    private List<Setting> current = top;
    private @Nullable Name section;

    /** The current line is the range from {@code first}, which is after its indentation, to {@code end}. */
    private int first;

    private int end;
    private int indent;

    private LineSettings(String text, Syntax syntax) {
        this.text = text;
        source = new Setting.Source(text, syntax);
        isIni = syntax == Syntax.INI;
        end = text.startsWith("\uFEFF") ? 1 : 0;
    }

    static Optional<Setting> ofProperties(String text) {
        return Assignments.ofProperties(text).flatMap(all -> of(new Setting.Source(text, Syntax.PROPERTIES), all));
    }

    static Optional<Setting> ofEnv(String text) {
        return Assignments.ofEnv(text).flatMap(all -> of(new Setting.Source(text, Syntax.ENV), all));
    }

    private static Optional<Setting> of(Setting.Source source, List<Assignment> assignments) {
        List<Setting> settings = new ArrayList<>();
        for (Assignment one : assignments) {
            boolean isQuoted = source.syntax() == Syntax.ENV
                    && one.to() - one.from() > one.value().length();
            Name name = new Name(one.name(), one.start(), one.nameEnd());
            settings.add(Setting.scalar(
                    source, isQuoted ? Kind.STRING : Kind.UNTYPED, name, one.from(), one.to(), one.value()));
        }
        return root(source, settings);
    }

    private static Optional<Setting> root(Setting.Source source, List<Setting> settings) {
        int count = settings.stream().mapToInt(one -> 1 + one.children().size()).sum();
        return count > Setting.MAX_VALUES
                ? Optional.empty()
                : Optional.of(Setting.container(
                        source, Kind.OBJECT, Name.none(0), 0, source.text().length(), settings));
    }

    /** Reads {@link Syntax#INI} or {@link Syntax#LINES}. A line that is not understood leaves the text without settings. */
    static Optional<Setting> parse(String text, Syntax syntax) {
        LineSettings reader = new LineSettings(text, syntax);
        while (reader.nextLine()) {
            if (!reader.readLine()) {
                return Optional.empty();
            }
        }
        reader.endSection();
        return root(reader.source, reader.top);
    }

    /** Moves to the next line that is neither blank nor a comment. Returns false if there is none. */
    private boolean nextLine() {
        while (end < text.length()) {
            int start = end + (isBreak(end) ? 1 : 0);
            end = lineEnd(start);
            first = start;
            while (first < end && (text.charAt(first) == ' ' || text.charAt(first) == '\t')) {
                first++;
            }
            indent = first - start;
            if (first < end && text.charAt(first) != '#' && text.charAt(first) != ';') {
                return true;
            }
        }
        return false;
    }

    private boolean readLine() {
        Matcher header = inLine(SECTION);
        if (header.matches()) {
            endSection();
            String name = header.group(1).stripTrailing();
            section = new Name(name, header.start(1), header.start(1) + name.length());
            current = new ArrayList<>();
            return true;
        }
        Matcher assigned = inLine(isIni ? INI_ASSIGNED : ASSIGNED);
        if (assigned.lookingAt() && text.charAt(first) != '[') {
            String name = assigned.group(1).stripTrailing();
            return readValue(new Name(name, assigned.start(1), assigned.start(1) + name.length()), assigned.end());
        }
        String flag = text.substring(first, end).stripTrailing();
        int to = first + flag.length();
        current.add(Setting.scalar(source, Kind.NULL, new Name(flag, first, to), to, to, null));
        return FLAG.matcher(flag).matches();
    }

    private boolean readValue(Name name, int from) {
        if (isIni) {
            readIniValue(name, from);
            return true;
        }
        int to = rawEnd(from);
        if (to < 0) {
            return false;
        }
        current.add(Setting.scalar(source, Kind.UNTYPED, name, from, to, null));
        end = to;
        return true;
    }

    /** As in Python's configparser, deeper lines continue a value, and the whitespace around each line is dropped. */
    private void readIniValue(Name name, int from) {
        int ownIndent = indent;
        StringBuilder value = new StringBuilder(text.substring(from, end).stripTrailing());
        int to = from + value.length();
        int lastEnd = end;
        while (nextLine() && indent > ownIndent) {
            String line = text.substring(first, end).stripTrailing();
            long blankCount = text.substring(lastEnd, first)
                            .lines()
                            .skip(1)
                            .filter(String::isBlank)
                            .count()
                    - 1;
            value.repeat('\n', 1 + (int) blankCount).append(line);
            to = first + line.length();
            lastEnd = end;
        }
        end = lastEnd;
        current.add(Setting.scalar(source, Kind.UNTYPED, name, from, to, value.toString()));
    }

    /** Returns the end of a value with all lines that continue it in some dialect, or -1 if its quote is not closed. */
    private int rawEnd(int from) {
        int ownIndent = indent;
        if (from < end && "\"'".indexOf(text.charAt(from)) >= 0) {
            String quote = text.substring(from, from + 1);
            String delimiter = text.startsWith(quote.repeat(3), from) ? quote.repeat(3) : quote;
            int close = text.indexOf(delimiter, from + delimiter.length());
            if (close < 0) {
                return -1;
            }
            end = lineEnd(close);
        }
        while (end < text.length() && text.charAt(end - 1) == '\\') {
            end = lineEnd(end + (text.startsWith("\r\n", end) ? 2 : 1));
        }
        int to = end;
        while (nextLine() && continuesValue(ownIndent)) {
            to = end;
        }
        return to;
    }

    private boolean continuesValue(int ownIndent) {
        boolean isClosing = text.charAt(first) == ']' || text.charAt(first) == '}';
        return isClosing
                || (indent > ownIndent
                        && !inLine(ASSIGNED).lookingAt()
                        && !inLine(SECTION).matches());
    }

    private void endSection() {
        if (section != null) {
            int from = current.isEmpty() ? section.to() : current.getFirst().start;
            int to = current.isEmpty() ? from : current.getLast().to;
            top.add(Setting.container(source, Kind.OBJECT, section, from, to, current));
        }
    }

    private Matcher inLine(Pattern pattern) {
        return pattern.matcher(text).region(first, end);
    }

    private int lineEnd(int from) {
        int at = from;
        while (at < text.length() && !isBreak(at)) {
            at++;
        }
        return at;
    }

    private boolean isBreak(int at) {
        return text.charAt(at) == '\n' || text.charAt(at) == '\r';
    }
}
