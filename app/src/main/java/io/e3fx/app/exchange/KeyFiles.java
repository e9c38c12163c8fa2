package io.e3fx.app.exchange;

import io.e3fx.app.exchange.UnfitFileException.Fault;
import io.e3fx.launcher.client.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/** Reads files and folders with keys; waits for the disk. Stateless. */
final class KeyFiles {

    private KeyFiles() {}

    /** Reads a file, or all files in a folder. */
    static FileContents read(Path place, char separator) throws UnfitFileException {
        try {
            if (Files.isDirectory(place)) {
                EntryCollector entries = new EntryCollector();
                readFolder(place, "", separator, entries);
                return entries.contents();
            }
            return read(place.getFileName().toString(), bytes(place), separator);
        } catch (IOException e) {
            throw new UnfitFileException(Fault.UNREADABLE, String.valueOf(e.getMessage()));
        }
    }

    /** What a file of this name has. */
    static FileContents read(String fileName, byte[] bytes, char separator) throws UnfitFileException {
        String name = fileName.toLowerCase(Locale.ROOT);
        if (FileText.isPacked(bytes)) {
            throw new UnfitFileException(Fault.NO_TEXT);
        }
        String text = FileText.decode(bytes);
        if (name.endsWith(".yaml") || name.endsWith(".yml")) {
            return YamlFile.read(text, separator);
        }
        if (name.endsWith(".properties")) {
            return PropertiesFile.read(text);
        }
        if (name.endsWith(".csv") || name.endsWith(".tsv")) {
            return CsvFile.read(text);
        }
        if (name.endsWith(".env") || name.startsWith(".env")) {
            return EnvFile.read(text);
        }
        if (name.endsWith(".json") || text.stripLeading().startsWith("{")) {
            return JsonFile.read(text, separator);
        }
        if (name.endsWith(".txt")) {
            // Spreadsheets call a table in UTF-16 so.
            return CsvFile.read(text);
        }
        throw new UnfitFileException(Fault.UNKNOWN, fileName);
    }

    private static byte[] bytes(Path file) throws IOException, UnfitFileException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(FileLimits.MOST_BYTES + 1);
            if (bytes.length > FileLimits.MOST_BYTES) {
                throw new UnfitFileException(Fault.TOO_LARGE, FileLimits.MOST_BYTES);
            }
            return bytes;
        }
    }

    private static void readFolder(Path folder, String above, char separator, EntryCollector entries)
            throws IOException, UnfitFileException {
        if (above.chars().filter(c -> c == separator).count() > FileLimits.DEEPEST_FOLDER) {
            throw new UnfitFileException(Fault.TOO_MANY, FileLimits.MOST_KEYS);
        }
        try (Stream<Path> inside = Files.list(folder)) {
            for (Path file : inside.limit(FileLimits.MOST_KEYS + 1L).sorted().toList()) {
                String name = above + file.getFileName();
                if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                    readFolder(file, name + separator, separator, entries);
                } else {
                    entries.add(new FileEntry(Bytes.of(name), Bytes.of(bytes(file))));
                }
            }
        }
    }
}
