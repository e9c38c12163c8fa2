package io.e3fx.app.keys.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * The entries of one directory in display order: directories first, then keys, each sorted by name. Size and index
 * lookups are fast even for very large directories. The entries are stored packed, so each read returns a new object.
 * Immutable.
 */
public final class Children implements EntryList {

    private static final Children NONE = new Children(SortedEntries.none(), SortedEntries.none());

    private final SortedEntries directories;
    private final SortedEntries keys;

    private Children(SortedEntries directories, SortedEntries keys) {
        this.directories = directories;
        this.keys = keys;
    }

    public static Children none() {
        return NONE;
    }

    /** Creates an instance from entries in any order. Their keys must be distinct. */
    public static Children of(Collection<TreeEntry> entries) {
        Builder builder = new Builder();
        entries.forEach(builder::add);
        return builder.build();
    }

    /** Collects entries with distinct keys in any order, and packs them as they arrive. Not thread-safe. */
    static final class Builder {
        private final SortedEntries.Builder directories = new SortedEntries.Builder();
        private final SortedEntries.Builder keys = new SortedEntries.Builder();
        private int size;

        void add(TreeEntry entry) {
            (entry.isDirectory() ? directories : keys).add(entry);
            size++;
        }

        int size() {
            return size;
        }

        /** Returns the entries so far. More may be added afterwards. */
        Children build() {
            return new Children(directories.build(), keys.build());
        }
    }

    @Override
    public int size() {
        return directories.size() + keys.size();
    }

    public boolean isEmpty() {
        return size() == 0;
    }

    public int directoryCount() {
        return directories.size();
    }

    public int keyCount() {
        return keys.size();
    }

    @Override
    public TreeEntry get(int index) {
        return index < directories.size() ? directories.get(index) : keys.get(index - directories.size());
    }

    public Optional<TreeEntry> find(TreePath key) {
        return directories.find(key).or(() -> keys.find(key));
    }

    @Override
    public int indexOf(TreePath key) {
        int index = directories.indexOf(key);
        if (index >= 0) {
            return index;
        }
        int among = keys.indexOf(key);
        return among < 0 ? -1 : directories.size() + among;
    }

    /** Returns the number of entries that are displayed before a key or directory, which need not exist. */
    int countBefore(TreePath path, boolean isDirectory) {
        int found = (isDirectory ? directories : keys).indexOf(path);
        return (isDirectory ? 0 : directories.size()) + (found < 0 ? -found - 1 : found);
    }

    /** Returns how many characters the entry's name shares with the start of the most similar name beside it. */
    public int sharedPrefix(TreeEntry entry) {
        return sharedPrefix(indexOf(entry.key()), size(), index -> get(index).name());
    }

    /** The same for any list of names. Returns 0 if the index is outside the list. */
    public static int sharedPrefix(int index, int size, IntFunction<String> names) {
        if (index < 0 || index >= size) {
            return 0;
        }
        char[] name = names.apply(index).toCharArray();
        int shared = 0;
        for (int other : new int[] {index - 1, index + 1}) {
            if (other >= 0 && other < size) {
                shared = Math.max(
                        shared, Arrays.mismatch(name, names.apply(other).toCharArray()));
            }
        }
        return shared;
    }

    /** Returns a copy with the entry added, replacing any entry with the same path. */
    Children plus(TreeEntry entry) {
        return entry.isDirectory()
                ? new Children(directories.plus(entry), keys.minus(entry.key()))
                : new Children(directories.minus(entry.key()), keys.plus(entry));
    }

    Children minus(TreePath key) {
        return new Children(directories.minus(key), keys.minus(key));
    }

    /** Returns the children of the directory whose names begin with the prefix. */
    List<TreeEntry> startingWith(TreePath directory, Bytes prefix) {
        TreePath first = directory.child(prefix.text());
        Predicate<TreeEntry> matches = entry -> entry.key().name().startsWith(prefix);
        List<TreeEntry> found = new ArrayList<>();
        forEachWhile(first, matches, found::add);
        return found;
    }

    /** Visits the directories and then the keys that do not sort before {@code first}, each while they match. */
    void forEachWhile(TreePath first, Predicate<TreeEntry> condition, Consumer<? super TreeEntry> action) {
        directories.forEachWhile(first, condition, action);
        keys.forEachWhile(first, condition, action);
    }

    /** Visits all entries in display order. */
    public void forEach(Consumer<? super TreeEntry> action) {
        directories.forEach(action);
        keys.forEach(action);
    }

    /** Visits the entries that expired before the given time. */
    void forEachExpired(long beforeMillis, Consumer<? super TreeEntry> action) {
        directories.forEachExpired(beforeMillis, action);
        keys.forEachExpired(beforeMillis, action);
    }

    @Override
    public String toString() {
        return size() + " children";
    }
}
