package io.e3fx.app.session.changes;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file of one log: a line with the format's version, and then JSON lines, oldest first. A change has a line when it
 * begins, and another when it ends; the last one counts. Blocks.
 *
 * @param name the file's name without its extension
 */
record ChangeLogFile(Path folder, String name) {

    static final String EXTENSION = ".jsonl";
    static final String FORMAT_1_EXTENSION = ".tsv";

    /** A file that would exceed this size loses its older half. A full file of format 1 fits. */
    static final int MAX_BYTES = 4 << 20;

    private static final int VERSION = 2;
    private static final int MAX_HEADER_BYTES = 200;

    static final String HEADER = JsonObject.EMPTY
            .with("format", "e3fx changes")
            .with("version", VERSION)
            .toString();

    /** Thrown for a file of a later release, which is neither read nor changed. */
    static final class NewerFormatException extends IOException {
        private static final long serialVersionUID = 1;
    }

    record Content(List<ChangeRecord> changes, int corruptCount) {}

    Path path() {
        return folder.resolve(name + EXTENSION);
    }

    private Path format1Path() {
        return folder.resolve(name + FORMAT_1_EXTENSION);
    }

    /** Includes the changes in a file of format 1 that has not been migrated. */
    Content read() throws IOException {
        requireKnownFormat();
        Content former = read(format1Path(), Format1.HEADER, Format1::parse);
        Content current = read(path(), HEADER, (line, _) -> ChangeJson.parse(line));
        return new Content(latest(former.changes(), current.changes()), former.corruptCount() + current.corruptCount());
    }

    private static Content read(Path file, String header, BiFunction<String, Integer, Optional<ChangeRecord>> parser)
            throws IOException {
        if (!Files.exists(file)) {
            return new Content(List.of(), 0);
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - MAX_BYTES));
            bytes = in.readNBytes(MAX_BYTES);
        }
        List<String> lines = new String(bytes, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isEmpty() && !line.equals(header))
                .toList();
        List<ChangeRecord> changes = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            parser.apply(lines.get(i), i).ifPresent(changes::add);
        }
        return new Content(changes, lines.size() - changes.size());
    }

    static List<ChangeRecord> latest(List<ChangeRecord> earlier, List<ChangeRecord> later) {
        return ChangeRecord.latest(
                Stream.concat(earlier.stream(), later.stream()).toList());
    }

    /** Replaces a file of format 1, if there is one. It is deleted only after its changes are on disk again. */
    void migrate() throws IOException {
        if (Files.exists(format1Path())) {
            merge(List.of());
        }
    }

    void append(List<ChangeRecord> added) throws IOException {
        migrate();
        requireKnownFormat();
        byte[] bytes = text(added).getBytes(StandardCharsets.UTF_8);
        long size = Files.exists(path()) ? Files.size(path()) : 0;
        if (size > 0 && size + bytes.length <= MAX_BYTES) {
            Files.write(path(), bytes, StandardOpenOption.APPEND);
            return;
        }
        replace(latest(read().changes(), added), MAX_BYTES / 2);
    }

    /** Adds changes that may be older than those in the file. */
    void merge(List<ChangeRecord> added) throws IOException {
        replace(latest(read().changes(), added), MAX_BYTES);
    }

    void delete() throws IOException {
        Files.deleteIfExists(path());
        Files.deleteIfExists(format1Path());
    }

    private void replace(List<ChangeRecord> all, int maxBytes) throws IOException {
        int first = all.size();
        int size = HEADER.length();
        while (first > 0) {
            size += text(all.subList(first - 1, first)).getBytes(StandardCharsets.UTF_8).length;
            if (size > maxBytes) {
                break;
            }
            first--;
        }
        Folders.createPrivate(folder);
        AtomicFile.writeSecret(path(), HEADER + text(all.subList(first, all.size())));
        Files.deleteIfExists(format1Path());
    }

    /** Each line starts with its line break, so that it never continues one that a crash has cut off. */
    private static String text(List<ChangeRecord> changes) {
        return changes.stream().map(change -> "\n" + ChangeJson.line(change)).collect(Collectors.joining());
    }

    private void requireKnownFormat() throws IOException {
        if (!Files.exists(path())) {
            return;
        }
        try (InputStream in = Files.newInputStream(path())) {
            String start = new String(in.readNBytes(MAX_HEADER_BYTES), StandardCharsets.UTF_8);
            if (start.lines().limit(1).anyMatch(ChangeLogFile::isNewerHeader)) {
                throw new NewerFormatException();
            }
        }
    }

    private static boolean isNewerHeader(String line) {
        try {
            return JsonObject.parse(line).number("version") > VERSION;
        } catch (IOException | NumberFormatException _) {
            // It counts as a corrupt line.
            return false;
        }
    }
}
