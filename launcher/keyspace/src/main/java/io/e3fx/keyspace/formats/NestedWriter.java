package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import java.util.ArrayList;
import java.util.List;

/** Writes key paths as nested directories. */
interface NestedWriter {

    void startDirectory(String name);

    void key(String name, Bytes value);

    void endDirectory();

    /** Splits a name into levels. Leading separators belong to the first level, so that its name is not empty. */
    static String[] split(String name, char separator) {
        List<String> levels = new ArrayList<>();
        int start = 0;
        for (int end = firstSplit(name, separator); end >= 0; end = name.indexOf(separator, start)) {
            levels.add(name.substring(start, end));
            start = end + 1;
        }
        levels.add(name.substring(start));
        return levels.toArray(String[]::new);
    }

    /** Returns the index of the separator after the first level, or -1. */
    static int firstSplit(String name, char separator) {
        int start = 0;
        while (start < name.length() && name.charAt(start) == separator) {
            start++;
        }
        return name.indexOf(separator, start);
    }

    /** Writes the entries. No key may also be a directory, and the entries of each directory must be adjacent. */
    default void write(Iterable<FileEntry> entries, char separator) {
        List<String> open = new ArrayList<>();
        for (FileEntry entry : entries) {
            String[] names = split(entry.name().text(), separator);
            int shared = 0;
            while (shared < Math.min(open.size(), names.length - 1)
                    && open.get(shared).equals(names[shared])) {
                shared++;
            }
            while (open.size() > shared) {
                open.removeLast();
                endDirectory();
            }
            for (int depth = shared; depth < names.length - 1; depth++) {
                open.add(names[depth]);
                startDirectory(names[depth]);
            }
            key(names[names.length - 1], entry.value());
        }
        open.forEach(_ -> endDirectory());
    }
}
