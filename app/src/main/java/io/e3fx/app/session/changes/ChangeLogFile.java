package io.e3fx.app.session.changes;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file of one log: a header with the format's version, and then a line for each change, oldest first. Blocks. */
record ChangeLogFile(Path path) {

    /** A file that would exceed this size loses its older half. */
    static final int MAX_BYTES = 1 << 20;

    static final String HEADER = "e3fx changes 1";

    private static final Pattern ANY_HEADER = Pattern.compile("e3fx changes \\d+");

    /** Thrown for a file of a later release, which is neither read nor changed. */
    static final class NewerFormatException extends IOException {
        private static final long serialVersionUID = 1;
    }

    record Content(List<LoggedChange> changes, int corruptCount) {}

    Content read() throws IOException {
        if (!exists()) {
            return new Content(List.of(), 0);
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(path)) {
            in.skipNBytes(Math.max(0, Files.size(path) - MAX_BYTES));
            bytes = in.readNBytes(MAX_BYTES);
        }
        List<String> lines = new String(bytes, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isEmpty() && !line.equals(HEADER))
                .toList();
        List<LoggedChange> changes = lines.stream()
                .flatMap(line -> LoggedChange.parse(line).stream())
                .toList();
        return new Content(changes, lines.size() - changes.size());
    }

    void append(List<LoggedChange> added) throws IOException {
        byte[] bytes = text(added).getBytes(StandardCharsets.UTF_8);
        if (exists() && Files.size(path) > 0 && Files.size(path) + bytes.length <= MAX_BYTES) {
            Files.write(path, bytes, StandardOpenOption.APPEND);
            return;
        }
        List<LoggedChange> all = new ArrayList<>(read().changes());
        all.addAll(added);
        replace(all, MAX_BYTES / 2);
    }

    /** Adds changes that may be older than those in the file. */
    void merge(List<LoggedChange> added) throws IOException {
        replace(
                Stream.concat(read().changes().stream(), added.stream())
                        .sorted(Comparator.comparing(LoggedChange::at))
                        .toList(),
                MAX_BYTES);
    }

    private void replace(List<LoggedChange> all, int maxBytes) throws IOException {
        int first = all.size();
        int size = HEADER.length();
        while (first > 0) {
            size += text(all.subList(first - 1, first)).getBytes(StandardCharsets.UTF_8).length;
            if (size > maxBytes) {
                break;
            }
            first--;
        }
        Folders.createPrivate(Objects.requireNonNull(path.getParent()));
        AtomicFile.writeSecret(path, HEADER + text(all.subList(first, all.size())));
    }

    /** Each line starts with its line break, so that it never continues one that a crash has cut off. */
    private static String text(List<LoggedChange> changes) {
        return changes.stream().map(change -> "\n" + change.stored()).collect(Collectors.joining());
    }

    /** Whether there is a file that this release may use. */
    private boolean exists() throws IOException {
        if (!Files.exists(path)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(path)) {
            String header = new String(in.readNBytes(2 * HEADER.length()), StandardCharsets.UTF_8)
                    .lines()
                    .findFirst()
                    .orElse("");
            if (ANY_HEADER.matcher(header).matches() && !header.equals(HEADER)) {
                throw new NewerFormatException();
            }
        }
        return true;
    }
}
