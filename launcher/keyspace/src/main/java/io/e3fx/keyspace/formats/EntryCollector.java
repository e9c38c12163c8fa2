package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.FileContents.Naming;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the entries that are parsed from an import file. Confined to one thread. */
final class EntryCollector {

    private final Optional<Spool> spool;
    private final List<FileEntry> entries = new ArrayList<>();
    private final Set<Bytes> names = new HashSet<>();
    private final Losses.Collector losses = new Losses.Collector();
    private Naming naming = Naming.RELATIVE;
    private int count;

    /**
     * Creates a collector that writes entries to the spool, if one is given. Otherwise it keeps them in memory, rejects
     * duplicate names and enforces {@code FileLimits}.
     */
    EntryCollector(Optional<Spool> spool) {
        this.spool = spool;
    }

    /** Whether {@link FileLimits} apply. */
    boolean isBounded() {
        return spool.isEmpty();
    }

    /** Adds an entry that starts on the given line. The line is 0 for an entry that was read from a folder. */
    void add(FileEntry entry, int line) throws InvalidFileException {
        count++;
        if (spool.isPresent()) {
            spool.get().add(entry.name(), line, entry);
            return;
        }
        if (!names.add(entry.name())) {
            throw new InvalidFileException(Fault.DUPLICATE_KEY, entry.name().toString(), line);
        }
        if (entries.size() == FileLimits.MAX_KEYS) {
            throw new InvalidFileException(Fault.TOO_MANY, FileLimits.MAX_KEYS);
        }
        entries.add(entry);
    }

    /** Notes that the file starts like a flat export. */
    void beginFlat() {
        naming = Naming.FLAT;
    }

    /** Notes an object or mapping below the top of a nested file. */
    void beginDirectory(String name) {
        if (name.isEmpty()) {
            naming = Naming.BELOW_EMPTY_NAME;
        } else if (naming == Naming.FLAT) {
            naming = Naming.RELATIVE;
        }
    }

    void addLoss(Loss loss, String name) {
        losses.add(loss, name);
    }

    /**
     * Finishes a file that holds a v3 range response, and marks the entry names as absolute keys.
     *
     * @param rangeCount the response's {@code count} field; if the file has fewer keys, it is reported as partial
     */
    void endRange(int rangeCount) {
        naming = Naming.WHOLE;
        if (rangeCount > count) {
            losses.add(Loss.PARTIAL, List.of(String.valueOf(count)), rangeCount);
        }
    }

    /** The result, without the entries that went to the spool. */
    FileContents contents() {
        return new FileContents(entries, naming, losses.losses());
    }
}
