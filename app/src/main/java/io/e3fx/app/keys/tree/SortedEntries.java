package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The entries of one directory, sorted by key and stored in chunks of a few hundred. An update copies one chunk and the
 * chunk list, and shares the rest with the previous version. Lookups use binary search. Immutable.
 */
final class SortedEntries {

    /** A chunk that grows beyond this size is split in two. */
    private static final int MAX_CHUNK_SIZE = 1024;

    private static final int INITIAL_CHUNK_SIZE = 512;
    private static final long NEVER = Long.MAX_VALUE;
    private static final Comparator<TreeEntry> BY_KEY = Comparator.comparing(TreeEntry::key);
    private static final SortedEntries NONE = new SortedEntries(new Chunk[0]);

    /** A non-empty slice of the sorted entries, with up to a few hundred elements. */
    private static final class Chunk {
        private final TreeEntry[] entries;
        private final long earliestExpirationMillis;

        Chunk(TreeEntry[] entries) {
            this.entries = entries;
            long soonest = NEVER;
            for (TreeEntry entry : entries) {
                if (entry.expiration().isPresent()) {
                    soonest = Math.min(soonest, entry.expiration().get().toEpochMilli());
                }
            }
            this.earliestExpirationMillis = soonest;
        }

        int find(TreePath key) {
            int low = 0;
            int high = entries.length - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                int order = entries[middle].key().compareTo(key);
                if (order == 0) {
                    return middle;
                }
                if (order < 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return -low - 1;
        }
    }

    private final Chunk[] chunks;

    /** The index of each chunk's first entry, followed by the total size. */
    private final int[] starts;

    private final long earliestExpirationMillis;

    private SortedEntries(Chunk[] chunks) {
        this.chunks = chunks;
        this.starts = new int[chunks.length + 1];
        long soonest = NEVER;
        for (int i = 0; i < chunks.length; i++) {
            starts[i + 1] = starts[i] + chunks[i].entries.length;
            soonest = Math.min(soonest, chunks[i].earliestExpirationMillis);
        }
        this.earliestExpirationMillis = soonest;
    }

    static SortedEntries none() {
        return NONE;
    }

    /** Sorts the entries, whose keys must be distinct. */
    static SortedEntries of(Collection<TreeEntry> entries) {
        TreeEntry[] sorted = entries.toArray(TreeEntry[]::new);
        Arrays.sort(sorted, BY_KEY);
        int count = (sorted.length + INITIAL_CHUNK_SIZE - 1) / INITIAL_CHUNK_SIZE;
        Chunk[] chunks = new Chunk[count];
        for (int i = 0; i < count; i++) {
            int from = i * INITIAL_CHUNK_SIZE;
            int to = Math.min(from + INITIAL_CHUNK_SIZE, sorted.length);
            chunks[i] = new Chunk(Arrays.copyOfRange(sorted, from, to));
        }
        return new SortedEntries(chunks);
    }

    int size() {
        return starts[chunks.length];
    }

    TreeEntry get(int index) {
        int found = Arrays.binarySearch(starts, index);
        int chunk = found >= 0 ? found : -found - 2;
        return chunks[chunk].entries[index - starts[chunk]];
    }

    Optional<TreeEntry> find(TreePath key) {
        int index = indexOf(key);
        return index < 0 ? Optional.empty() : Optional.of(get(index));
    }

    /** Returns the index of the key, or {@code -(insertion point) - 1} if it is absent. */
    int indexOf(TreePath key) {
        if (chunks.length == 0) {
            return -1;
        }
        int chunk = chunkFor(key);
        int index = chunks[chunk].find(key);
        return index < 0 ? index - starts[chunk] : index + starts[chunk];
    }

    SortedEntries plus(TreeEntry entry) {
        if (chunks.length == 0) {
            return new SortedEntries(new Chunk[] {new Chunk(new TreeEntry[] {entry})});
        }
        int chunk = chunkFor(entry.key());
        TreeEntry[] before = chunks[chunk].entries;
        int index = chunks[chunk].find(entry.key());
        if (index >= 0) {
            TreeEntry[] after = before.clone();
            after[index] = entry;
            return with(chunk, new Chunk(after));
        }
        int at = -index - 1;
        TreeEntry[] after = new TreeEntry[before.length + 1];
        System.arraycopy(before, 0, after, 0, at);
        after[at] = entry;
        System.arraycopy(before, at, after, at + 1, before.length - at);
        if (after.length <= MAX_CHUNK_SIZE) {
            return with(chunk, new Chunk(after));
        }
        int middle = after.length / 2;
        return with(
                chunk,
                new Chunk(Arrays.copyOfRange(after, 0, middle)),
                new Chunk(Arrays.copyOfRange(after, middle, after.length)));
    }

    SortedEntries minus(TreePath key) {
        int index = chunks.length == 0 ? -1 : chunks[chunkFor(key)].find(key);
        if (index < 0) {
            return this;
        }
        int chunk = chunkFor(key);
        TreeEntry[] before = chunks[chunk].entries;
        if (before.length == 1) {
            return with(chunk);
        }
        TreeEntry[] after = new TreeEntry[before.length - 1];
        System.arraycopy(before, 0, after, 0, index);
        System.arraycopy(before, index + 1, after, index, after.length - index);
        return with(chunk, new Chunk(after));
    }

    void forEach(Consumer<? super TreeEntry> action) {
        for (Chunk chunk : chunks) {
            for (TreeEntry entry : chunk.entries) {
                action.accept(entry);
            }
        }
    }

    /** Visits the entries starting at {@code from} while they match the predicate. */
    void forEachWhile(TreePath from, Predicate<TreeEntry> condition, Consumer<? super TreeEntry> action) {
        int first = indexOf(from);
        int index = first < 0 ? -first - 1 : first;
        while (index < size() && condition.test(get(index))) {
            action.accept(get(index));
            index++;
        }
    }

    /** Visits the entries that expired before the given time. Cheap if there are none. */
    void forEachExpired(long beforeMillis, Consumer<? super TreeEntry> action) {
        if (earliestExpirationMillis >= beforeMillis) {
            return;
        }
        for (Chunk chunk : chunks) {
            if (chunk.earliestExpirationMillis < beforeMillis) {
                for (TreeEntry entry : chunk.entries) {
                    if (entry.expiration().isPresent()
                            && entry.expiration().get().toEpochMilli() < beforeMillis) {
                        action.accept(entry);
                    }
                }
            }
        }
    }

    /** Returns the index of the chunk in which the key belongs. */
    private int chunkFor(TreePath key) {
        int low = 0;
        int high = chunks.length - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (chunks[middle].entries[0].key().compareTo(key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private SortedEntries with(int replaced, Chunk... replacements) {
        Chunk[] next = new Chunk[chunks.length - 1 + replacements.length];
        System.arraycopy(chunks, 0, next, 0, replaced);
        System.arraycopy(replacements, 0, next, replaced, replacements.length);
        System.arraycopy(chunks, replaced + 1, next, replaced + replacements.length, chunks.length - replaced - 1);
        return new SortedEntries(next);
    }
}
