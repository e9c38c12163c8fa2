package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Writes key paths as nested directories. */
interface NestedWriter {

    void startDirectory(String name);

    void key(String name, Bytes value);

    void endDirectory();

    /** Writes the entries. No key may also be a directory, and the entries of each directory must be adjacent. */
    default void write(Iterable<FileEntry> entries, char separator) {
        Pattern separated = Pattern.compile(Pattern.quote(String.valueOf(separator)));
        List<String> open = new ArrayList<>();
        for (FileEntry entry : entries) {
            String[] names = separated.split(entry.name().text(), -1);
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
