package io.e3fx.keyspace.formats;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What an import reads. Immutable. */
public sealed interface ImportSource {

    /** A file, whose format is detected if it is absent, or a folder, which has none. */
    record OnDisk(Path path, Optional<FileFormat> format) implements ImportSource {}

    record Text(String text, FileFormat format) implements ImportSource {}

    /** Complete keys that the caller has parsed. */
    record Parsed(List<FileEntry> entries, Losses losses) implements ImportSource {}

    static ImportSource of(Path path) {
        return new OnDisk(path, Optional.empty());
    }
}
