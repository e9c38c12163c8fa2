package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import java.util.ArrayList;
import java.util.List;

/** Writes key paths as nested mappings and lists. */
interface NestedWriter {

    /** Stands for a separator that stays inside a name, instead of starting a level. No exported name has a NUL. */
    char JOINT = '\0';

    /** An open mapping or list. */
    record Level(String name, boolean isList) {}

    /** Names the next value of a mapping. */
    void name(String name);

    void value(Bytes value);

    void start(boolean isList);

    void end(boolean isList);

    /** Splits a name into levels. Leading separators belong to the first level, so that its name is not empty. */
    static String[] split(String name, char separator) {
        List<String> levels = new ArrayList<>();
        int start = 0;
        for (int end = firstSplit(name, separator); end >= 0; end = name.indexOf(separator, start)) {
            levels.add(name.substring(start, end));
            start = end + 1;
        }
        levels.add(name.substring(start));
        return levels.stream().map(level -> level.replace(JOINT, separator)).toArray(String[]::new);
    }

    /** Returns the index of the separator after the first level, or -1. */
    static int firstSplit(String name, char separator) {
        int start = 0;
        while (start < name.length() && name.charAt(start) == separator) {
            start++;
        }
        return name.indexOf(separator, start);
    }

    /** Writes the entries into a mapping of this name, or at the top level if the name is empty. */
    default void write(Iterable<Spool.Item<FileEntry>> entries, String top, char separator) {
        if (top.isEmpty()) {
            write(entries, separator);
            return;
        }
        name(top);
        start(false);
        write(entries, separator);
        end(false);
    }

    /** Writes the entries. Their names are those of {@link NestedNames}, and those of a directory are adjacent. */
    private void write(Iterable<Spool.Item<FileEntry>> entries, char separator) {
        List<Level> open = new ArrayList<>();
        for (Spool.Item<FileEntry> item : entries) {
            FileEntry entry = item.entry();
            String[] names = split(entry.name().text(), separator);
            int shared = 0;
            while (shared < Math.min(open.size(), names.length - 1)
                    && open.get(shared).name().equals(names[shared])) {
                shared++;
            }
            while (open.size() > shared) {
                end(open.removeLast().isList());
            }
            for (int depth = shared; depth < names.length; depth++) {
                if (open.isEmpty() || !open.getLast().isList()) {
                    name(names[depth]);
                }
                if (depth < names.length - 1) {
                    open.add(new Level(names[depth], ExportLists.isList(item, depth)));
                    start(open.getLast().isList());
                }
            }
            value(entry.value());
        }
        open.reversed().forEach(level -> end(level.isList()));
    }
}
