package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the entries of a file, rejecting duplicate names and entries beyond the limit. Confined to one thread. */
final class EntryCollector {

    private final List<FileEntry> entries = new ArrayList<>();
    private final Set<Bytes> names = new HashSet<>();
    private final Losses.Collector losses = new Losses.Collector();

    /** Adds an entry that starts on the given line. The line is 0 for an entry that was read from a folder. */
    void add(FileEntry entry, int line) throws InvalidFileException {
        if (!names.add(entry.name())) {
            throw new InvalidFileException(Fault.DUPLICATE_KEY, entry.name().toString(), line);
        }
        if (entries.size() == FileLimits.MAX_KEYS) {
            throw new InvalidFileException(Fault.TOO_MANY, FileLimits.MAX_KEYS);
        }
        entries.add(entry);
    }

    void lose(Loss loss, String name) {
        losses.add(loss, name);
    }

    FileContents contents() {
        return new FileContents(entries, losses.losses());
    }
}
