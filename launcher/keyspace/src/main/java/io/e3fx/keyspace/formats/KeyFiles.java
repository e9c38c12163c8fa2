package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.TemporaryFile;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.os.NativeText;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads keys from files and folders. Blocks on disk I/O. Stateless. */
public final class KeyFiles {

    /** Matches the response header with which etcdctl's {@code fields} and {@code protobuf} formats start. */
    private static final Pattern ETCDCTL_OUTPUT = Pattern.compile("\"ClusterID\" : \\w|\\n[\\x04-\\x3F]\\x08");

    /** Matches a comment, or an array of objects. */
    private static final Pattern JSON_START = Pattern.compile("\\s*(/[/*]|\\[\\s*[{\\]/])");

    private static final int MAX_SCRIPT_START_CHARS = 8192;

    private static final Pattern SCRIPT =
            Pattern.compile("\\A#!/|(?m)^ *(\\$ )?(\\w+=\\S* ){0,9}etcdctl (\\S+ ){0,20}(put|set) ");

    private static final int DIRECTORY_OVERHEAD_BYTES = 200;

    private KeyFiles() {}

    /** Reads all keys into memory. */
    public static FileContents read(ImportSource source, char separator, ReadOptions options)
            throws InvalidFileException {
        EntryCollector entries = new EntryCollector(Optional.empty(), options);
        read(source, separator, entries);
        FileContents contents = entries.contents();
        requireBoundedDirectories(contents.entries(), separator);
        return contents;
    }

    private static void requireBoundedDirectories(List<FileEntry> entries, char separator) throws InvalidFileException {
        long bytes = 0;
        for (FileEntry entry : entries) {
            Bytes name = entry.name();
            for (int end = name.indexOf(separator, 0); end >= 0; end = name.indexOf(separator, end + 1)) {
                bytes += end + DIRECTORY_OVERHEAD_BYTES;
            }
        }
        if (bytes > FileLimits.MAX_DIRECTORY_BYTES) {
            throw new InvalidFileException(Fault.LONG_PATHS, FileLimits.MAX_DIRECTORY_BYTES >> 20);
        }
    }

    static void read(ImportSource source, char separator, EntryCollector entries) throws InvalidFileException {
        switch (source) {
            case ImportSource.OnDisk file -> readPath(file, separator, entries);
            case ImportSource.Text text -> readText(text, separator, entries);
            case ImportSource.Parsed keys -> entries.addAll(keys);
        }
    }

    private static void readText(ImportSource.Text source, char separator, EntryCollector entries)
            throws InvalidFileException {
        try {
            parse(open(source.text()), source.format().definition(), separator, entries);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static TextFile open(String text) throws InvalidFileException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        TextFile.Source stream = () -> new ByteArrayInputStream(bytes);
        try {
            rejectEtcdctlOutput(stream);
            return new TextFile(stream);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void readPath(ImportSource.OnDisk file, char separator, EntryCollector entries)
            throws InvalidFileException {
        Path path = file.path();
        if (Files.isDirectory(path)) {
            entries.options().requireDocuments(1);
            readFolder(path, "", separator, entries);
        } else if (entries.isBounded() || !Files.isRegularFile(path)) {
            // Read the whole file into memory, which enforces the size limit. A pipe needs this too, because it can be
            // read only once.
            byte[] bytes = UserFiles.bytes(path);
            read(file, () -> new ByteArrayInputStream(bytes), separator, entries);
        } else {
            read(file, () -> Files.newInputStream(path), separator, entries);
        }
    }

    static void read(ImportSource.OnDisk file, TextFile.Source source, char separator, EntryCollector entries)
            throws InvalidFileException {
        try {
            rejectEtcdctlOutput(source);
            TextFile text = new TextFile(source);
            FileFormat format = file.format().isPresent()
                    ? file.format().get()
                    : format(file.path().getFileName().toString(), text);
            parse(text, format.definition(), separator, entries);
        } catch (IOException e) {
            throw UserFiles.unreadable(file.path(), e);
        }
    }

    /**
     * Reads a stream of any size to its end. An empty one is rejected, because that is what a failed command pipes.
     *
     * @param format absent for JSON, whose truncation is always noticed
     */
    static void read(InputStream in, Optional<FileFormat> format, char separator, EntryCollector entries)
            throws InvalidFileException {
        try (TemporaryFile copy = new TemporaryFile()) {
            OutputStream out = copy.append();
            if (in.transferTo(out) == 0) {
                throw new InvalidFileException(Fault.EMPTY_INPUT);
            }
            out.flush();
            if (PipedCsv.isTruncated(copy)) {
                throw new InvalidFileException(Fault.TRUNCATED_INPUT);
            }
            TextFile.Source source = () -> copy.readFrom(0);
            rejectEtcdctlOutput(source);
            TextFile text = new TextFile(source);
            if (format.isEmpty() && !startsLikeJson(text)) {
                throw new InvalidFileException(isScript(text) ? Fault.SCRIPT : Fault.UNKNOWN_INPUT);
            }
            parse(text, format.orElse(FileFormat.NESTED_JSON).definition(), separator, entries);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void parse(TextFile text, FormatDefinition format, char separator, EntryCollector entries)
            throws IOException, InvalidFileException {
        entries.beginFile(text.length());
        boolean isLineBased = format.traits().contains(FormatDefinition.Trait.LINES);
        if (!isLineBased && text.isBlank()) {
            throw new InvalidFileException(Fault.EMPTY_FILE);
        }
        if (!isLineBased && text.startsWith('`')) {
            throw new InvalidFileException(Fault.CODE_FENCE);
        }
        if (!format.traits().contains(FormatDefinition.Trait.DOCUMENTS)) {
            entries.options().requireDocuments(1);
        }
        format.read(text, separator, entries);
    }

    /** Whether the first of several lines is only a key, or the command itself. */
    static boolean startsLikeOutputOfGet(String content, Predicate<String> namesProgram) {
        List<String> lines = content.strip().lines().limit(2).toList();
        if (lines.size() < 2) {
            return false;
        }
        String first = lines.getFirst();
        return first.matches("[\\w/][^\\s=,;]*+(?<!:)") || (namesProgram.test(first) && first.contains(" get "));
    }

    private static void rejectEtcdctlOutput(TextFile.Source source) throws IOException, InvalidFileException {
        try (InputStream in = source.open()) {
            if (ETCDCTL_OUTPUT
                    .matcher(new String(in.readNBytes(16), StandardCharsets.ISO_8859_1))
                    .lookingAt()) {
                throw new InvalidFileException(Fault.ETCDCTL_OUTPUT);
            }
        }
    }

    /** Selects the format by the file's name, or else by its content. */
    private static FileFormat format(String fileName, TextFile text) throws IOException, InvalidFileException {
        String name = fileName.toLowerCase(Locale.ROOT);
        Optional<FileFormat> named = FileFormat.ofName(name);
        if (named.isPresent() || name.endsWith(".jsonl") || startsLikeJson(text)) {
            return named.orElse(FileFormat.NESTED_JSON);
        }
        // Accept a .txt file that has a CSV header, because spreadsheets save UTF-16 tables with that extension.
        if (name.endsWith(".tsv") || (name.endsWith(".txt") && CsvFile.hasHeader(text))) {
            return FileFormat.CSV;
        }
        if (name.endsWith(".sh") || isScript(text)) {
            throw new InvalidFileException(Fault.SCRIPT);
        }
        throw new InvalidFileException(Fault.UNKNOWN, fileName);
    }

    static boolean isScript(TextFile text) throws IOException {
        try (BufferedReader in = text.open()) {
            CharBuffer start = CharBuffer.allocate(MAX_SCRIPT_START_CHARS);
            return in.read(start) > 0 && SCRIPT.matcher(start.flip()).find();
        }
    }

    static boolean startsLikeJson(TextFile text) throws IOException {
        try (BufferedReader in = text.open()) {
            CharBuffer start = CharBuffer.allocate(100);
            return text.startsWith('{')
                    || (in.read(start) > 0 && JSON_START.matcher(start.flip()).lookingAt());
        }
    }

    static TextFile checked(TextFile text, EntryCollector entries) throws InvalidFileException {
        if (entries.isBounded() && text.length() > FileLimits.MAX_CHARACTERS) {
            throw new InvalidFileException(Fault.TOO_LONG, FileLimits.MAX_CHARACTERS);
        }
        return text;
    }

    private static void readFolder(Path folder, String prefix, char separator, EntryCollector entries)
            throws InvalidFileException {
        if (prefix.chars().filter(c -> c == separator).count() > Formats.MAX_DEPTH) {
            throw new InvalidFileException(Fault.TOO_DEEP, Formats.MAX_DEPTH);
        }
        List<Path> files = list(folder, entries.isBounded() ? 2 * FileLimits.MAX_KEYS : Integer.MAX_VALUE);
        if (files.isEmpty() && !prefix.isEmpty()) {
            entries.addLoss(Loss.EMPTY_DIRECTORY, prefix.substring(0, prefix.length() - 1));
        }
        for (Path file : UserFiles.withoutVolumeData(files)) {
            String name = prefix + file.getFileName();
            if (UserFiles.isMetadata(file.getFileName().toString())) {
                entries.addLoss(Loss.METADATA, name);
            } else if (!NativeText.hasDecodableName(file)) {
                throw new InvalidFileException(Fault.NAME_ENCODING, file);
            } else if (UserFiles.isFolder(file)) {
                readFolder(file, name + separator, separator, entries);
            } else {
                readValue(file, Bytes.of(name), entries);
            }
        }
    }

    private static void readValue(Path file, Bytes name, EntryCollector entries) throws InvalidFileException {
        // Reading a pipe would block.
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new InvalidFileException(Fault.NOT_REGULAR, file);
        }
        byte[] value = UserFiles.bytes(file, FileLimits.MAX_ENTRY_BYTES - name.size());
        entries.beginFile((long) name.size() + value.length);
        entries.add(new FileEntry(name, Bytes.of(value)), 0);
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
