package io.e3fx.app.exchange;

import io.e3fx.app.exchange.UnfitFileException.Fault;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;

/** Keys as Java's properties, read and written by Java itself. Stateless. */
final class PropertiesFile {

    private PropertiesFile() {}

    /** In ASCII, which every version of Java reads. */
    static String write(List<FileEntry> entries) {
        Properties properties = new Properties();
        entries.forEach(entry ->
                properties.setProperty(entry.name().text(), entry.value().text()));
        StringWriter text = new StringWriter();
        try {
            properties.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString().lines().skip(1).map(line -> ascii(line) + "\n").collect(Collectors.joining());
    }

    private static String ascii(String line) {
        return line.chars()
                .mapToObj(c -> c >= ' ' && c <= '~' ? String.valueOf((char) c) : "\\u%04X".formatted(c))
                .collect(Collectors.joining());
    }

    static FileContents read(String text) throws UnfitFileException {
        Listed listed = new Listed();
        try {
            listed.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new UnfitFileException(Fault.SYNTAX, 1, 1, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        EntryCollector entries = new EntryCollector();
        for (FileEntry entry : listed.entries) {
            entries.add(entry);
        }
        return entries.contents();
    }

    /** Java keeps only the last of two that have the same name. */
    private static final class Listed extends Properties {
        private static final long serialVersionUID = 1;

        private final transient List<FileEntry> entries = new ArrayList<>();

        @Override
        public synchronized Object put(Object name, Object value) {
            entries.add(new FileEntry((String) name, (String) value));
            return value;
        }
    }
}
