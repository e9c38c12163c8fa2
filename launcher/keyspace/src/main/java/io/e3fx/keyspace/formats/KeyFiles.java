package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.Formats;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads keys from files and folders. Blocks on disk I/O. Stateless. */
public final class KeyFiles {

    private KeyFiles() {}

    /** Reads a file, or all files in a folder. */
    public static FileContents read(Path path, char separator) throws InvalidFileException {
        EntryCollector entries = new EntryCollector(Optional.empty());
        read(path, separator, entries);
        return entries.contents();
    }

    static void read(Path path, char separator, EntryCollector entries) throws InvalidFileException {
        if (Files.isDirectory(path)) {
            readFolder(path, "", separator, entries);
        } else if (entries.isBounded() || !Files.isRegularFile(path)) {
            // Read the whole file into memory, which enforces the size limit. A pipe needs this too, because it can be
            // read only once.
            byte[] bytes = UserFiles.bytes(path);
            read(path, () -> new ByteArrayInputStream(bytes), separator, entries);
        } else {
            read(path, () -> Files.newInputStream(path), separator, entries);
        }
    }

    public static FileContents read(String fileName, byte[] bytes, char separator) throws InvalidFileException {
        EntryCollector entries = new EntryCollector(Optional.empty());
        read(Path.of(fileName), () -> new ByteArrayInputStream(bytes), separator, entries);
        return entries.contents();
    }

    private static void read(Path file, TextFile.Source source, char separator, EntryCollector entries)
            throws InvalidFileException {
        try {
            TextFile text = new TextFile(source);
            try (BufferedReader in = text.open()) {
                switch (format(file.getFileName().toString(), text)) {
                    case YAML ->
                        YamlReader.read(in, checked(Format.YAML, text, entries).length(), separator, entries);
                    case PROPERTIES -> PropertiesFile.read(in, entries);
                    case CSV -> CsvFile.read(text, entries);
                    case ENV -> EnvFile.read(in, entries);
                    case NESTED_JSON, FLAT_JSON, ETCDCTL, FOLDER ->
                        JsonFile.read(checked(Format.JSON, text, entries), separator, entries);
                }
            }
        } catch (IOException e) {
            throw UserFiles.unreadable(file, e);
        }
    }

    /** Selects the format by the file's name, or else by its content. */
    private static FileFormat format(String fileName, TextFile text) throws IOException, InvalidFileException {
        String name = fileName.toLowerCase(Locale.ROOT);
        Optional<FileFormat> named = FileFormat.ofName(name);
        if (named.isPresent() || text.startsWith('{')) {
            return named.orElse(FileFormat.NESTED_JSON);
        }
        // Accept a .txt file that has a CSV header, because spreadsheets save UTF-16 tables with that extension.
        if (name.endsWith(".tsv") || (name.endsWith(".txt") && CsvFile.hasHeader(text))) {
            return FileFormat.CSV;
        }
        throw new InvalidFileException(Fault.UNKNOWN, fileName);
    }

    private static TextFile checked(Format format, TextFile text, EntryCollector entries) throws InvalidFileException {
        if (entries.isBounded() && text.length() > FileLimits.MAX_CHARACTERS) {
            throw new InvalidFileException(Fault.TOO_LONG, FileLimits.MAX_CHARACTERS);
        }
        UserFiles.require(Formats.checkStream(format, text::open));
        return text;
    }

    private static void readFolder(Path folder, String prefix, char separator, EntryCollector entries)
            throws InvalidFileException {
        if (prefix.chars().filter(c -> c == separator).count() > Formats.MAX_DEPTH) {
            throw new InvalidFileException(Fault.TOO_DEEP, Formats.MAX_DEPTH);
        }
        for (Path file : list(folder, entries.isBounded() ? 2 * FileLimits.MAX_KEYS : Integer.MAX_VALUE)) {
            String name = prefix + file.getFileName();
            if (UserFiles.isMetadata(file.getFileName().toString())) {
                entries.addLoss(Loss.METADATA, name);
            } else if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                readFolder(file, name + separator, separator, entries);
            } else {
                entries.add(new FileEntry(Bytes.of(name), Bytes.of(UserFiles.bytes(file))), 0);
            }
        }
    }

    private static List<Path> list(Path folder, int maxFiles) throws InvalidFileException {
        // Fail if the folder has too many files. Truncating the list could lose keys silently: skipped files and empty
        // folders yield no keys, so the truncated list might stay within the key limit.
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
