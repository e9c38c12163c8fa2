package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads and writes keys as a Java properties file, using the JDK's implementation. Stateless. */
final class PropertiesFile implements FormatDefinition {

    private static final Pattern NO_ENTRY = Pattern.compile("[ \\t\\f]*+([#!].*)?", Pattern.DOTALL);

    /** The characters that {@link Properties#store} writes after a backslash, apart from a space. */
    private static final String ESCAPED = "\\=:#!utnrf";

    private static final String CONTROL_ESCAPES = "tnrf";

    private static final Pattern QUOTED = Pattern.compile("([\"']).*\\1");

    @Override
    public String name() {
        return "properties";
    }

    @Override
    public List<String> extensions() {
        return List.of("properties");
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.LINES);
    }

    @Override
    public boolean explains(Sample sample) {
        return sample.keys().failsWith(Fault.ESCAPE) || sample.keys().failsWith(Fault.DUPLICATE_KEY);
    }

    /** Writes only ASCII, which every Java version can read. */
    @Override
    public void write(Output keys, Writer out) throws IOException {
        for (FileEntry entry : keys.entries()) {
            out.write(line(entry.name().text(), entry.value().text()));
        }
    }

    private static String line(String name, String value) throws IOException {
        Properties one = new Properties();
        one.setProperty(name, value);
        StringWriter text = new StringWriter();
        one.store(text, null);
        // Skip the first line, which is the date comment that store() adds.
        String stored = text.toString().lines().toList().getLast();
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < stored.length(); i++) {
            char c = stored.charAt(i);
            if (i == stored.length() - 1 && QUOTED.matcher(value).matches()) {
                // Escape the closing quote, so that an import does not warn about the quotes around the value.
                line.append('\\');
            }
            if (c >= ' ' && c <= '~') {
                line.append(c);
            } else {
                line.append("\\u").append(HexFormat.of().withUpperCase().toHexDigits(c));
            }
        }
        return line.append('\n').toString();
    }

    /**
     * Reads a properties file into {@code entries}. Each entry is parsed separately, because {@link Properties} would
     * report neither line numbers nor duplicate keys for a whole file.
     */
    @Override
    public void read(TextFile text, char separator, EntryCollector entries) throws IOException, InvalidFileException {
        read(text, false, entries);
    }

    /** Reads only {@code name=value} entries, and rejects a text with others. Without this, any prose is properties. */
    @Override
    public void tryRead(TextFile text, char separator, EntryCollector entries)
            throws IOException, InvalidFileException {
        entries.beginFile(text.length());
        read(text, true, entries);
    }

    private static void read(TextFile text, boolean needsEqualsSigns, EntryCollector entries)
            throws IOException, InvalidFileException {
        text.requireBoundedLines();
        try (BufferedReader in = text.open()) {
            read(in, needsEqualsSigns, entries);
        }
    }

    private static void read(BufferedReader text, boolean needsEqualsSigns, EntryCollector entries)
            throws IOException, InvalidFileException {
        entries.beginFlat();
        read(text.lines().iterator(), (entry, first, _) -> add(entry, first, needsEqualsSigns, entries));
    }

    /** Receives each entry's lines, which end with LF, and their 1-based numbers. */
    interface Listener {
        void accept(String entry, int firstLine, int lastLine) throws IOException, InvalidFileException;
    }

    static void read(Iterator<String> lines, Listener listener) throws IOException, InvalidFileException {
        StringBuilder entry = new StringBuilder();
        int number = 0;
        int first = 0;
        while (lines.hasNext()) {
            String line = lines.next();
            number++;
            if (entry.isEmpty() && NO_ENTRY.matcher(line).matches()) {
                continue;
            }
            first = entry.isEmpty() ? number : first;
            FileLimits.requireEntry((long) entry.length() + line.length(), first);
            entry.append(line).append('\n');
            if (!endsInEscape(line) || !lines.hasNext()) {
                listener.accept(entry.toString(), first, number);
                entry.setLength(0);
            }
        }
    }

    /** Whether the last backslash has nothing to escape. */
    static boolean endsInEscape(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private static void add(String entry, int line, boolean needsEqualsSign, EntryCollector entries)
            throws IOException, InvalidFileException {
        Properties loaded = load(entry, line);
        for (String name : loaded.stringPropertyNames()) {
            if (needsEqualsSign && !isAssignment(entry, name, line)) {
                throw new InvalidFileException(Fault.NO_NAME, line);
            }
            String value = loaded.getProperty(name, "");
            entries.add(new FileEntry(name, value), line);
            if (QUOTED.matcher(value).matches() && entry.charAt(entry.length() - 3) != '\\') {
                entries.addLoss(Loss.QUOTES, name);
            }
            if (entry.contains("\\")) {
                reportBackslashes(entry, name, value, entries);
            }
        }
    }

    static Properties load(String entry, int line) throws InvalidFileException {
        Properties loaded = new Properties();
        try {
            loaded.load(new StringReader(entry));
        } catch (IllegalArgumentException _) {
            throw new InvalidFileException(Fault.ESCAPE, line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return loaded;
    }

    /** Whether the value starts after the first equals sign that is not part of the name. */
    private static boolean isAssignment(String entry, String name, int line) throws InvalidFileException {
        int sign = entry.indexOf('=');
        for (long inName = count('=', name); inName > 0 && sign >= 0; inName--) {
            sign = entry.indexOf('=', sign + 1);
        }
        return "".equals(load(entry.substring(0, sign + 1), line).getProperty(name));
    }

    /** Reports the backslashes that the author may have meant literally. */
    private static void reportBackslashes(String entry, String name, String value, EntryCollector entries)
            throws IOException {
        long spacesToEscape = count(' ', name) + (value.startsWith(" ") ? 1 : 0);
        Set<String> dropped = new LinkedHashSet<>();
        boolean hasControlEscape = false;
        // The entry ends with a line break, so a character follows each backslash.
        for (int i = entry.indexOf('\\'); i >= 0; i = entry.indexOf('\\', i + 2)) {
            int escaped = entry.codePointAt(i + 1);
            char next = i + 2 < entry.length() ? entry.charAt(i + 2) : 0;
            if (escaped == '\n') {
                // An indented line is meant as a continuation. Any other may be the entry after "dir=logs\".
                if (!Character.isWhitespace(next)) {
                    dropped.add("\\\u21b5");
                }
            } else if (escaped == ' ' && spacesToEscape > 0) {
                spacesToEscape--;
            } else if (ESCAPED.indexOf(escaped) >= 0) {
                hasControlEscape |= CONTROL_ESCAPES.indexOf(escaped) >= 0;
            } else {
                dropped.add("\\" + Character.toString(escaped));
            }
        }
        // An export escapes a closing quote on purpose. But its line break looks like a hand-written CORP\nick.
        if (!dropped.isEmpty() && !entry.equals(line(name, value))) {
            entries.addLoss(Loss.BACKSLASHES, name + " (" + String.join(" ", dropped) + ")");
        }
        if (hasControlEscape) {
            entries.addLoss(Loss.ESCAPES, name);
        }
    }

    private static long count(char wanted, String text) {
        return text.chars().filter(c -> c == wanted).count();
    }
}
