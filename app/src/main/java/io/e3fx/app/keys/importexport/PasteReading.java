package io.e3fx.app.keys.importexport;

import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.PastedNames;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.Readings;
import java.util.Optional;

/** One reading of a pasted text. It keeps what it has found, also if the preview then fails. Thread-safe. */
final class PasteReading {

    private final String text;
    private final TreePath directory;
    private volatile Optional<Readings> readings = Optional.empty();
    private volatile PastedNames names = new PastedNames.Full();

    /** The directory is where relative names go, or the root if the user has decided on the destination. */
    PasteReading(String text, TreePath directory) {
        this.text = text;
        this.directory = directory;
    }

    /** Returns the keys to preview. Blocks. */
    ImportSource read(ImportReader reader, ReadOptions options) throws InvalidFileException {
        Readings found = reader.readings(text, options);
        readings = Optional.of(found);
        ImportSource keys = reader.read(text, found.shown());
        names = PastedNames.of(keys, directory, options);
        return keys;
    }

    /** Absent if the text resembles no format. */
    Optional<Readings> readings() {
        return readings;
    }

    PastedNames names() {
        return names;
    }

    /** Whether the user has to choose the format or the destination, before any row may be selected. */
    boolean isInDoubt() {
        return readings.filter(Readings::differ).isPresent() || names instanceof PastedNames.Unclear;
    }
}
