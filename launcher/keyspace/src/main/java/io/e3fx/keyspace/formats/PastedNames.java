package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;

/** Whether the names of a pasted text are whole keys, or go into the selected directory. Immutable. */
public sealed interface PastedNames {

    record Full() implements PastedNames {}

    record Relative() implements PastedNames {}

    /** Only the user knows, because the keys around the directory have no leading separator. */
    record Unclear(Bytes example) implements PastedNames {}

    /** Reads the names. Those of an invalid text count as full. Blocks. */
    static PastedNames of(ImportSource source, TreePath directory, ReadOptions options) {
        if (directory.isRoot()) {
            return new Full();
        }
        try (ReadAttempt keys =
                new ReadAttempt(entries -> KeyFiles.read(source, directory.separator(), entries), options)) {
            return of(keys, directory);
        }
    }

    private static PastedNames of(ReadAttempt keys, TreePath directory) {
        char separator = directory.separator();
        if (!keys.givesKeys() || keys.hasFullNames()) {
            return new Full();
        }
        if (keys.findName(name -> name.has(0, separator)).isPresent()) {
            return new Full();
        }
        if (directory.bytes().has(0, separator)) {
            return new Relative();
        }
        Bytes prefix = directory.prefix();
        Bytes outermost = prefix.slice(0, prefix.indexOf(separator, 0) + 1);
        if (keys.findName(name -> !name.startsWith(outermost)).isEmpty()) {
            return new Full();
        }
        Optional<Bytes> path = keys.findName(name -> name.indexOf(separator, 0) >= 0 || name.has(0, TreePath.SLASH));
        return path.isPresent() ? new Unclear(path.get()) : new Relative();
    }
}
