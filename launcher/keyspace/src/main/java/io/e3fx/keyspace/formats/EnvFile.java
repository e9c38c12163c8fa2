package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes keys as variables in a {@code .env} file, which a shell and docker compose read alike. A value with
 * metacharacters is single-quoted if it can be, and otherwise double-quoted and escaped. Stateless.
 */
final class EnvFile implements FormatDefinition {

    private static final Pattern SAFE = Pattern.compile("[\\w./:@%+,-]*");

    private static final Pattern START = Pattern.compile("\\s*(?:export\\s+)?([^\\s=#'\"]+)[ \\t]*=([ \\t]*)");

    /** Matches a trailing comment. As in a shell, {@code #} starts a comment only after whitespace. */
    private static final Pattern COMMENT = Pattern.compile("\\s#.*", Pattern.DOTALL);

    /** Matches what looks like a comment, but follows a space that a shell does not recognize, or an invisible character. */
    private static final Pattern APPARENT_COMMENT = Pattern.compile("[\\p{IsWhite_Space}\\p{Cf}]#");

    /** The closing quote has ended the value, so any kind of space may precede a comment. */
    private static final Pattern AFTER_QUOTE = Pattern.compile("[\\p{IsWhite_Space}\\p{Cf}]*(#|$)");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([nrt\\\\\"$`])");

    private static final Pattern REFERENCE = Pattern.compile("\\$(\\{?)([A-Za-z_]\\w*+)");

    private static final Pattern NOT_VARIABLE = Pattern.compile("\\W|^(?=\\d|$)");

    @Override
    public String name() {
        return "env";
    }

    @Override
    public List<String> extensions() {
        return List.of("env");
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.LINES);
    }

    @Override
    public boolean isUsualName(String fileName) {
        return fileName.startsWith(".env");
    }

    @Override
    public Claim claim(Sample sample) {
        // The reader takes all that precedes an equals sign for a name, also most of a URL.
        boolean hasStrayColon = sample.separator() != ':' && sample.keys().hasName(name -> name.contains(":"));
        return sample.keys().givesKeys() && !hasStrayColon ? Claim.POSSIBLE : Claim.NONE;
    }

    @Override
    public boolean explains(Sample sample) {
        return hasWrongQuote(sample.keys()) || sample.keys().failsWith(Fault.DUPLICATE_KEY);
    }

    static boolean hasWrongQuote(ReadAttempt attempt) {
        return attempt.failsWith(Fault.UNCLOSED) || attempt.failsWith(Fault.BACKTICKS);
    }

    static boolean startsWithAssignment(String text) {
        Matcher start = START.matcher(text);
        return start.lookingAt() && !start.group(1).contains(":");
    }

    static boolean isUpperCaseVariable(String name) {
        return variable(name).toUpperCase(Locale.ROOT).equals(name);
    }

    @Override
    public String validName(String name, char separator) {
        return variable(name);
    }

    /** Converts a key name to a variable name, replacing invalid characters with underscores. */
    static String variable(String name) {
        return NOT_VARIABLE.matcher(name).replaceAll("_");
    }

    @Override
    public void write(Output keys, Writer out) throws IOException {
        for (FileEntry entry : keys.entries()) {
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
    @Override
    public Optional<Loss> misfit(Bytes value) {
        if (!value.isText() || value.indexOf('\0', 0) >= 0) {
            return Optional.of(Loss.BYTES);
        }
        boolean canQuote = fitsSingleQuotes(value.text()) || value.indexOf('`', 0) < 0;
        return canQuote ? Optional.empty() : Optional.of(Loss.UNQUOTABLE);
    }

    /** For docker compose, an odd number of backslashes escapes the closing quote. */
    private static boolean fitsSingleQuotes(String value) {
        return !value.contains("'") && !PropertiesFile.endsInEscape(value);
    }

    @Override
    public void read(TextFile text, char separator, EntryCollector entries) throws IOException, InvalidFileException {
        try (Reader in = text.open()) {
            read(in, entries);
        }
    }

    private static void read(Reader in, EntryCollector entries) throws IOException, InvalidFileException {
        Set<Integer> assigned = new HashSet<>();
        read(in, (variable, spelling, line) -> add(variable, spelling, line, assigned, entries));
    }

    /** Receives each variable, with the text from its equals sign to the end of its value. */
    interface Listener {
        void accept(Assignment variable, String spelling, int line) throws InvalidFileException;
    }

    static void read(Reader in, Listener listener) throws IOException, InvalidFileException {
        int line = 1;
        int offset = 0;
        for (StringBuilder text = new StringBuilder(); appendLine(in, text, line); text.setLength(0)) {
            String content = text.toString().strip();
            if (!content.isEmpty() && !content.startsWith("#")) {
                Assignment variable = readVariable(in, text, line);
                listener.accept(variable.movedBy(offset), spelling(variable, text), line);
            }
            line += (int) text.chars().filter(c -> c == '\n').count();
            offset += text.length();
        }
    }

    private static String spelling(Assignment variable, StringBuilder text) {
        return text.substring(text.indexOf("=", variable.nameEnd()) + 1, variable.to());
    }

    /**
     * Reads the variable assignment whose first line is in {@code text}. If a quoted value spans several lines, reads
     * those lines from {@code in} and appends them to {@code text}.
     */
    private static Assignment readVariable(Reader in, StringBuilder text, int line)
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
            String padded = COMMENT.matcher(text.substring(start.start(2))).replaceFirst("");
            String value = padded.strip();
            int from = start.start(2) + padded.indexOf(value);
            return new Assignment(name, start.start(1), start.end(1), value, from, from + value.length());
        }
        int close = findClosingQuote(in, text, start.end(), line);
        if (!AFTER_QUOTE.matcher(text.substring(close + 1).strip()).lookingAt()) {
            throw new InvalidFileException(Fault.UNCLOSED, line);
        }
        String content = text.substring(start.end() + 1, close);
        String value = quote == '"' ? unescaped(content) : content;
        return new Assignment(name, start.start(1), start.end(1), value, start.end(), close + 1);
    }

    /**
     * Adds a variable, and reports what other readers may read differently.
     *
     * @param assigned the hash codes of the first names, which bounds the memory
     */
    private static void add(
            Assignment variable, String spelling, int line, Set<Integer> assigned, EntryCollector entries)
            throws InvalidFileException {
        String name = variable.name();
        if (assigned.size() < FileLimits.MAX_KEYS) {
            assigned.add(name.hashCode());
        }
        entries.add(new FileEntry(name, variable.value()), line);
        boolean isUnquoted = spelling.strip().equals(variable.value());
        if (isUnquoted) {
            reportReference(name, spelling, assigned, entries);
            if (APPARENT_COMMENT.matcher(spelling).find()) {
                entries.addLoss(Loss.APPARENT_COMMENT, name);
            }
        } else if (spelling.endsWith("\"")) {
            reportReference(name, ESCAPE.matcher(spelling).replaceAll(" "), assigned, entries);
            // Warn that \n, \r and \t are ambiguous: most dotenv readers expand these escapes, but a shell does not.
            if (ESCAPE.matcher(spelling).results().anyMatch(escape -> "nrt".contains(escape.group(1)))) {
                entries.addLoss(Loss.ESCAPES, name);
            }
        }
    }

    /** Without braces, a dollar sign is often part of a password, so it counts only before a name of this file. */
    private static void reportReference(String name, String value, Set<Integer> assigned, EntryCollector entries) {
        boolean hasReference = REFERENCE
                .matcher(value)
                .results()
                .anyMatch(found -> !found.group(1).isEmpty()
                        || assigned.contains(found.group(2).hashCode()));
        if (hasReference) {
            entries.addLoss(Loss.VARIABLE, name);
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
