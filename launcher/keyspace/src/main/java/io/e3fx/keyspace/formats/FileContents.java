package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import java.util.List;

/**
 * The keys in a file. Immutable.
 *
 * @param entries the keys in file order
 * @param naming whether names are absolute or relative to a directory
 * @param losses content that could not be represented as entries
 * @param lists the names of the outermost lists that became keys
 */
public record FileContents(List<FileEntry> entries, Naming naming, Losses losses, List<Bytes> lists) {

    public enum Naming {
        /** Names are relative to a directory. */
        RELATIVE,
        /** Relative names, in a flat layout that an export of release 1.0 may have written. */
        FLAT,
        /** Relative names, some below an empty name at the top, as in a nested export of release 1.0. */
        BELOW_EMPTY_NAME,
        /** Each name in the file is a complete key. */
        WHOLE
    }

    public FileContents {
        entries = List.copyOf(entries);
        lists = List.copyOf(lists);
    }
}
