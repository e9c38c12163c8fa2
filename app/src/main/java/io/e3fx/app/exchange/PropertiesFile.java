package io.e3fx.app.exchange;

import io.e3fx.app.exchange.UnfitFileException.Fault;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;

/** Keys as Java's properties, read and written by Java itself. Stateless. */
final class PropertiesFile {

    private PropertiesFile() {}

    /** In ASCII, which every version of Java reads. */
    static void write(Iterable<FileEntry> entries, Writer out) throws IOException {
        for (FileEntry entry : entries) {
            Properties one = new Properties();
            one.setProperty(entry.name().text(), entry.value().text());
            StringWriter text = new StringWriter();
            one.store(text, null);
            // The first line is the date.
            String line = text.toString().lines().toList().getLast();
            for (int i = 0; i < line.length(); i++) {
                char c = line.charAt(i);
                if (c >= ' ' && c <= '~') {
                    out.write(c);
                } else {
                    out.write("\\u" + HexFormat.of().withUpperCase().toHexDigits(c));
                }
            }
            out.write('\n');
        }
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
