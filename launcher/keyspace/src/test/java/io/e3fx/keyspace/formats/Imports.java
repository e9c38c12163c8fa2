package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads a file both as the app and as the command do. */
final class Imports {
    private Imports() {}

    /** Returns the keys and values, after checking that the app and the command agree. */
    static Map<Bytes, Bytes> of(Path file, String directory, char separator) throws InvalidFileException {
        return of(file, directory, separator, ReadOptions.DEFAULT);
    }

    static Map<Bytes, Bytes> of(Path file, String directory, char separator, ReadOptions options)
            throws InvalidFileException {
        Map<Bytes, Bytes> command = new TreeMap<>();
        try (SpooledFile keys = new SpooledFile(file, directory, separator, options)) {
            add(keys.entries(Instant.EPOCH).toList(), command);
        }
        KeyNaming naming = new KeyNaming(false, separator);
        Bytes prefix = naming.prefix(directory);
        FileContents contents = KeyFiles.read(ImportSource.of(file), separator, ReadOptions.DEFAULT);
        SourceDirectory source = SourceDirectory.of(contents, contents.entries(), prefix, separator, options);
        Map<Bytes, Bytes> app = new TreeMap<>();
        add(
                naming.wanted(contents, source, prefix, naming.top(prefix), Instant.EPOCH)
                        .subtree()
                        .entries(),
                app);
        assertThat(app).as("the app's keys for %s in %s", file, directory).isEqualTo(command);
        return command;
    }

    private static void add(List<KeyEntry> entries, Map<Bytes, Bytes> keys) {
        entries.forEach(entry -> keys.put(entry.key().bytes(), entry.value().orElseThrow()));
    }

    /** Reads a file with this name and content. */
    static FileContents read(String fileName, byte[] bytes, char separator) throws InvalidFileException {
        EntryCollector entries = new EntryCollector(Optional.empty(), ReadOptions.DEFAULT);
        ImportSource.OnDisk file = new ImportSource.OnDisk(Path.of(fileName), Optional.empty());
        KeyFiles.read(file, () -> new ByteArrayInputStream(bytes), separator, entries);
        return entries.contents();
    }
}
