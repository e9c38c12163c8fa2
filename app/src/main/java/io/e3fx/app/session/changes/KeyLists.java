package io.e3fx.app.session.changes;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.json.JsonObject;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.WrittenKeys;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The writes of the changes that have too many for their line: a file for each change, with a JSON line for each write. Blocks. */
record KeyLists(Path folder, long maxBytes) {

    /** Beyond this total size, the oldest lists are deleted. */
    static final long MAX_BYTES = 256 << 20;

    void write(ChangeId change, List<KeyWrite> writes) throws IOException {
        Folders.createPrivate(folder);
        AtomicFile.writeSecret(path(change), out -> {
            Writer lines = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
            for (KeyWrite write : writes) {
                lines.write(ChangeJson.json(write) + "\n");
            }
            lines.flush();
        });
        List<Path> others = new ArrayList<>(files());
        others.remove(path(change));
        others.sort(Comparator.comparingLong(file -> -file.toFile().lastModified()));
        long total = Files.size(path(change));
        for (Path file : others) {
            total += Files.size(file);
            if (total > maxBytes) {
                Files.delete(file);
            }
        }
    }

    /** Returns the keys of a change with their writes. They stay without if their list is missing, corrupt or outdated. */
    WrittenKeys read(ChangeRecord change) {
        WrittenKeys keys = change.keys();
        if (keys.count() == 0 || !keys.writes().isEmpty()) {
            return keys;
        }
        WrittenKeys.Collector collector = new WrittenKeys.Collector();
        try (BufferedReader lines = Files.newBufferedReader(path(change.id()))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                collector.add(List.of(ChangeJson.write(JsonObject.parse(line))));
            }
        } catch (IOException | IllegalArgumentException _) {
            return keys;
        }
        WrittenKeys listed = collector.collected();
        boolean isCurrent = listed.count() == keys.count()
                && listed.firstRevision().equals(keys.firstRevision())
                && listed.lastRevision().equals(keys.lastRevision());
        return isCurrent ? keys.withWrites(listed.writes()) : keys;
    }

    List<Path> files() throws IOException {
        return Files.isDirectory(folder) ? Folders.children(folder) : List.of();
    }

    /** Deletes those of the files that belong to none of these changes. */
    void retain(List<Path> files, Set<ChangeId> changes) throws IOException {
        Set<Path> used = changes.stream().map(this::path).collect(Collectors.toSet());
        for (Path file : files) {
            if (!used.contains(file)) {
                Files.deleteIfExists(file);
            }
        }
    }

    private Path path(ChangeId change) {
        return folder.resolve(change + ChangeLogFile.EXTENSION);
    }
}
