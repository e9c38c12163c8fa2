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
import java.util.Properties;
import java.util.regex.Pattern;

/** Reads and writes keys as a Java properties file, using the JDK's implementation. Stateless. */
final class PropertiesFile {

    private static final Pattern NO_ENTRY = Pattern.compile("[ \\t\\f]*+([#!].*)?", Pattern.DOTALL);

    /**
     * Matches the start of a Windows path with an unescaped backslash. An import warns about it, because
     * {@code Properties} drops the backslash or reads it as an escape.
     */
    private static final Pattern WINDOWS_PATH = Pattern.compile("(?<=[\\s=:])[A-Za-z]:\\\\[^\\\\]");

    private static final Pattern QUOTED = Pattern.compile("([\"']).*\\1");

    private PropertiesFile() {}

    /** Writes only ASCII, which every Java version can read. */
    static void write(Iterable<FileEntry> entries, Writer out) throws IOException {
        for (FileEntry entry : entries) {
            Properties one = new Properties();
            one.setProperty(entry.name().text(), entry.value().text());
            StringWriter text = new StringWriter();
            one.store(text, null);
            // Skip the first line, which is the date comment that store() adds.
            String line = text.toString().lines().toList().getLast();
            for (int i = 0; i < line.length(); i++) {
                char c = line.charAt(i);
                if (i == line.length() - 1
                        && QUOTED.matcher(entry.value().text()).matches()) {
                    // Escape the closing quote, so that an import does not warn about the quotes around the value.
                    out.write('\\');
                }
                if (c >= ' ' && c <= '~') {
                    out.write(c);
                } else {
                    out.write("\\u" + HexFormat.of().withUpperCase().toHexDigits(c));
                }
            }
            out.write('\n');
        }
    }

    /**
     * Reads a properties file into {@code entries}. Each entry is parsed separately, because {@link Properties} would
     * report neither line numbers nor duplicate keys for a whole file.
     */
    static void read(TextFile text, EntryCollector entries) throws IOException, InvalidFileException {
        text.requireBoundedLines();
        try (BufferedReader in = text.open()) {
            read(in, entries);
        }
    }

    private static void read(BufferedReader text, EntryCollector entries) throws InvalidFileException {

        entries.beginFlat();
        StringBuilder entry = new StringBuilder();
        int number = 0;
        int first = 0;
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            number++;
            if (entry.isEmpty() && NO_ENTRY.matcher(line).matches()) {
                continue;
            }
            first = entry.isEmpty() ? number : first;
            FileLimits.requireEntry((long) entry.length() + line.length(), first);
            entry.append(line).append('\n');
            if (!isContinued(line) || !lines.hasNext()) {
                load(entry.toString(), first, entries);
                entry.setLength(0);
            }
        }
    }

    private static boolean isContinued(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private static void load(String entry, int line, EntryCollector entries) throws InvalidFileException {
        Properties loaded = new Properties();
        try {
            loaded.load(new StringReader(entry));
        } catch (IllegalArgumentException _) {
            throw new InvalidFileException(Fault.ESCAPE, line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (String name : loaded.stringPropertyNames()) {
            entries.add(new FileEntry(name, loaded.getProperty(name, "")), line);
            if (QUOTED.matcher(loaded.getProperty(name, "")).matches() && entry.charAt(entry.length() - 3) != '\\') {
                entries.addLoss(Loss.QUOTES, name);
            }
            if (WINDOWS_PATH.matcher(entry).find()) {
                entries.addLoss(Loss.ESCAPES, name);
            }
        }
    }
}
