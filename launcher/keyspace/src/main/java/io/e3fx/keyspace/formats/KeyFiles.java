package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.syntax.Formats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Reads keys from files and folders. Blocks on disk I/O. Stateless. */
public final class KeyFiles {

    private KeyFiles() {}

    /** Reads a file, or all files in a folder. */
    public static FileContents read(Path place, char separator) throws InvalidFileException {
        if (Files.isDirectory(place)) {
            EntryCollector entries = new EntryCollector();
            readFolder(place, "", separator, entries);
            return entries.contents();
        }
        return read(place.getFileName().toString(), UserFiles.bytes(place), separator);
    }

    /** Selects the format by the file's name, or else by its content. */
    public static FileContents read(String fileName, byte[] bytes, char separator) throws InvalidFileException {
        String name = fileName.toLowerCase(Locale.ROOT);
        String text = UserFiles.text(bytes);
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "json" -> JsonFile.read(text, separator);
            case "yaml", "yml" -> YamlReader.read(text, separator);
            case "properties" -> PropertiesFile.read(text);
            case "csv", "tsv" -> CsvFile.read(text);
            case String extension when extension.equals("env") || name.startsWith(".env") -> EnvFile.read(text);
            case String _ when text.stripLeading().startsWith("{") -> JsonFile.read(text, separator);
            // Spreadsheets save a UTF-16 table as .txt.
            case String extension when extension.equals("txt") && CsvFile.hasHeader(text) -> CsvFile.read(text);
            default -> throw new InvalidFileException(Fault.UNKNOWN, fileName);
        };
    }

    private static void readFolder(Path folder, String above, char separator, EntryCollector entries)
            throws InvalidFileException {
        if (above.chars().filter(c -> c == separator).count() > Formats.MAX_DEPTH) {
            throw new InvalidFileException(Fault.TOO_DEEP, Formats.MAX_DEPTH);
        }
        for (Path file : list(folder)) {
            String name = above + file.getFileName();
            if (UserFiles.isMetadata(file.getFileName().toString())) {
                entries.lose(Loss.METADATA, name);
            } else if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                readFolder(file, name + separator, separator, entries);
            } else {
                entries.add(new FileEntry(Bytes.of(name), Bytes.of(UserFiles.bytes(file))), 0);
            }
        }
    }

    private static List<Path> list(Path folder) throws InvalidFileException {
        // Fail on an overlong list instead of truncating it. Skipped files and empty folders yield no keys, so the key
        // limit might not catch the truncation later.
        int maxFiles = 2 * FileLimits.MAX_KEYS;
        try (Stream<Path> inside = Files.list(folder)) {
            List<Path> files = inside.limit(maxFiles + 1L).sorted().toList();
            if (files.size() > maxFiles) {
                throw new InvalidFileException(Fault.TOO_MANY, FileLimits.MAX_KEYS);
            }
            return files;
        } catch (IOException e) {
            throw UserFiles.unreadable(folder, e);
        }
    }
}
