package io.e3fx.keyspace.formats;

import java.util.List;

/**
 * The keys in a file. Immutable.
 *
 * @param entries the keys in file order
 * @param naming whether names are absolute or relative to a directory
 * @param losses content that could not be represented as entries
 */
public record FileContents(List<FileEntry> entries, Naming naming, Losses losses) {

    public enum Naming {
        /** Names are relative to a directory. */
        RELATIVE,
        /** Each name in the file is a complete key. */
        WHOLE
    }

    public FileContents {
        entries = List.copyOf(entries);
    }

    FileContents(List<FileEntry> entries, Losses losses) {
        this(entries, Naming.RELATIVE, losses);
    }
}
