package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes keys as variables in a {@code .env} file, which a shell and docker compose read alike. A value with
 * metacharacters is single-quoted if it can be, and otherwise double-quoted and escaped. Stateless.
 */
final class EnvFile {

    private static final Pattern SAFE = Pattern.compile("[\\w./:@%+,-]*");

    private static final Pattern START = Pattern.compile("\\s*(?:export\\s+)?([^\\s=#'\"]+)[ \\t]*=([ \\t]*)");

    /** Matches a trailing comment. As in a shell, {@code #} starts a comment only after whitespace. */
    private static final Pattern COMMENT = Pattern.compile("\\s#.*", Pattern.DOTALL);

    /** Matches what looks like a comment, but follows a space that a shell does not recognize, or an invisible character. */
    private static final Pattern APPARENT_COMMENT = Pattern.compile("[\\p{IsWhite_Space}\\p{Cf}]#");

    /** The closing quote has ended the value, so any kind of space may precede a comment. */
    private static final Pattern AFTER_QUOTE = Pattern.compile("[\\p{IsWhite_Space}\\p{Cf}]*(#|$)");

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
        return fitsSingleQuotes(value) ? "'" + value + "'" : '"' + value.replaceAll("[\\\\\"$`]", "\\\\$0") + '"';
    }

    /** In double quotes, a shell needs a backslash before a backtick, and docker compose keeps that backslash. */
    static boolean canQuote(String value) {
        return fitsSingleQuotes(value) || !value.contains("`");
    }

    /** For docker compose, an odd number of backslashes escapes the closing quote. */
    private static boolean fitsSingleQuotes(String value) {
        return !value.contains("'") && !PropertiesFile.endsInEscape(value);
    }

    static void read(Reader in, EntryCollector entries) throws IOException, InvalidFileException {
        int line = 1;
        for (StringBuilder text = new StringBuilder(); appendLine(in, text, line); text.setLength(0)) {
            String content = text.toString().strip();
            if (!content.isEmpty() && !content.startsWith("#")) {
                readVariable(in, text, line, entries);
            }
            line += (int) text.chars().filter(c -> c == '\n').count();
        }
    }

    /**
     * Reads the variable assignment whose first line is in {@code text}. If a quoted value spans several lines, reads
     * those lines from {@code in} and appends them to {@code text}.
     */
    private static void readVariable(Reader in, StringBuilder text, int line, EntryCollector entries)
            throws IOException, InvalidFileException {
        Matcher start = START.matcher(text);
        if (!start.lookingAt()) {
            throw new InvalidFileException(Fault.NO_NAME, line);
        }
        String name = start.group(1);
        char quote = start.end() < text.length() ? text.charAt(start.end()) : ' ';
        if (quote == '`') {
            // Node's dotenv reads a quote, docker compose an ordinary character, and a shell a command.
            throw new InvalidFileException(Fault.BACKTICKS, line);
        }
        if (quote != '\'' && quote != '"') {
            String value = COMMENT.matcher(text.substring(start.start(2))).replaceFirst("");
            entries.add(new FileEntry(name, value.strip()), line);
            if (APPARENT_COMMENT.matcher(value).find()) {
                entries.addLoss(Loss.APPARENT_COMMENT, name);
            }
            return;
        }
        int close = findClosingQuote(in, text, start.end(), line);
        if (!AFTER_QUOTE.matcher(text.substring(close + 1).strip()).lookingAt()) {
            throw new InvalidFileException(Fault.UNCLOSED, line);
        }
        String value = text.substring(start.end() + 1, close);
        entries.add(new FileEntry(name, quote == '"' ? unescaped(value) : value), line);
        // Warn that \n, \r and \t are ambiguous: most dotenv readers expand these escapes, but a shell does not.
        if (quote == '"' && ESCAPE.matcher(value).results().anyMatch(escape -> "nrt".contains(escape.group(1)))) {
            entries.addLoss(Loss.ESCAPES, name);
        }
    }

    /** Returns the index of the quote that closes the one at {@code open}. */
    private static int findClosingQuote(Reader in, StringBuilder lines, int open, int line)
            throws IOException, InvalidFileException {
        char quote = lines.charAt(open);
        for (int i = open + 1; i < lines.length() || appendLine(in, lines, line); i++) {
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

    /** Appends a line with its LF; a CR is an ordinary character. Returns false at the end of the file. */
    private static boolean appendLine(Reader in, StringBuilder text, int line)
            throws IOException, InvalidFileException {
        int length = text.length();
        for (int c = in.read(); c >= 0; c = c == '\n' ? -1 : in.read()) {
            FileLimits.requireEntry(text.append((char) c).length(), line);
        }
        return text.length() > length;
    }
}
