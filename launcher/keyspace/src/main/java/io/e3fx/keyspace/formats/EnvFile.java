package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.IOException;
import java.io.Writer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes keys as variables in a shell-compatible {@code .env} file. Values with shell metacharacters are
 * single-quoted; values that contain a single quote are double-quoted and escaped instead. Stateless.
 */
final class EnvFile {

    private static final Pattern SAFE = Pattern.compile("[\\w./:@%+,-]*");

    private static final Pattern START = Pattern.compile("\\s*(?:export\\s+)?([^\\s=#'\"]+)[ \\t]*=([ \\t]*)");

    /** As in a shell, a comment starts only after whitespace. */
    private static final Pattern COMMENT = Pattern.compile("\\s#.*", Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile("\\\\([nrt\\\\\"$`])");

    private static final Pattern NOT_VARIABLE = Pattern.compile("\\W|^(?=\\d|$)");

    private EnvFile() {}

    /** Converts a key name to a variable name, replacing invalid characters with underscores. */
    static String variable(String name) {
        return NOT_VARIABLE.matcher(name).replaceAll("_");
    }

    static void write(Iterable<FileEntry> entries, Writer out) throws IOException {
        for (FileEntry entry : entries) {
            out.write(entry.name().text() + "=" + quoted(entry.value().text()) + "\n");
        }
    }

    private static String quoted(String value) {
        if (SAFE.matcher(value).matches()) {
            return value;
        }
        return value.indexOf('\'') < 0 ? "'" + value + "'" : '"' + value.replaceAll("[\\\\\"$`]", "\\\\$0") + '"';
    }

    static FileContents read(String text) throws InvalidFileException {
        EntryCollector entries = new EntryCollector();
        int at = 0;
        int line = 1;
        while (at < text.length()) {
            int end = endOfLine(text, at);
            String content = text.substring(at, end).strip();
            if (!content.isEmpty() && !content.startsWith("#")) {
                end = readVariable(text, at, line, entries);
            }
            line += lineFeeds(text, at, end) + 1;
            at = end + 1;
        }
        return entries.contents();
    }

    /** Reads the assignment at this position and returns the end of its last line. */
    private static int readVariable(String text, int at, int line, EntryCollector entries) throws InvalidFileException {
        int end = endOfLine(text, at);
        Matcher start = START.matcher(text).region(at, end);
        if (!start.lookingAt()) {
            throw new InvalidFileException(Fault.NO_NAME, line);
        }
        String name = start.group(1);
        char quote = start.end() < end ? text.charAt(start.end()) : ' ';
        if (quote != '\'' && quote != '"') {
            String value = COMMENT.matcher(text.substring(start.start(2), end)).replaceFirst("");
            entries.add(new FileEntry(name, value.strip()), line);
            return end;
        }
        int close = close(text, start.end(), line);
        end = endOfLine(text, close);
        String rest = text.substring(close + 1, end).strip();
        if (!rest.isEmpty() && !rest.startsWith("#")) {
            throw new InvalidFileException(Fault.UNCLOSED, line);
        }
        String value = text.substring(start.end() + 1, close);
        entries.add(new FileEntry(name, quote == '"' ? unescaped(value) : value), line);
        // Most dotenv readers expand these escapes, but a shell does not.
        if (quote == '"' && ESCAPE.matcher(value).results().anyMatch(escape -> "nrt".contains(escape.group(1)))) {
            entries.lose(Loss.ESCAPES, name);
        }
        return end;
    }

    /** Returns the index of the quote that closes the one at {@code open}. */
    private static int close(String lines, int open, int line) throws InvalidFileException {
        char quote = lines.charAt(open);
        for (int i = open + 1; i < lines.length(); i++) {
            char c = lines.charAt(i);
            if (c == quote) {
                return i;
            }
            if (c == '\\' && quote == '"') {
                i++;
            }
        }
        throw new InvalidFileException(Fault.UNCLOSED, line);
    }

    private static String unescaped(String value) {
        return ESCAPE.matcher(value).replaceAll(escape -> switch (escape.group(1)) {
            case "n" -> "\n";
            case "r" -> "\r";
            case "t" -> "\t";
            default -> Matcher.quoteReplacement(escape.group(1));
        });
    }

    private static int endOfLine(String lines, int from) {
        int end = lines.indexOf('\n', from);
        return end < 0 ? lines.length() : end;
    }

    private static int lineFeeds(String text, int from, int to) {
        return (int) text.substring(from, to).chars().filter(c -> c == '\n').count();
    }
}
