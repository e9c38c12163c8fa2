package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Sorted entries that consist of consecutive parts, none of which is empty. Immutable. */
final class EntryBranch implements SortedEntries {
    private final List<SortedEntries> parts;

    /** The index of each part's first entry, followed by the total size. */
    private final int[] starts;

    private final long earliestExpirationMillis;

    private EntryBranch(List<SortedEntries> parts) {
        this.parts = List.copyOf(parts);
        starts = new int[parts.size() + 1];
        long earliest = NEVER;
        for (int i = 0; i < parts.size(); i++) {
            starts[i + 1] = starts[i] + parts.get(i).size();
            earliest = Math.min(earliest, parts.get(i).earliestExpirationMillis());
        }
        earliestExpirationMillis = earliest;
    }

    /** Joins any number of consecutive parts, none of which is empty. */
    static SortedEntries join(List<SortedEntries> parts) {
        if (parts.size() <= 1) {
            return parts.isEmpty() ? EntryPage.EMPTY : parts.getFirst();
        }
        List<SortedEntries> branches = new ArrayList<>();
        for (int from = 0; from < parts.size(); from += MAX_WIDTH) {
            branches.add(new EntryBranch(parts.subList(from, Math.min(from + MAX_WIDTH, parts.size()))));
        }
        return join(branches);
    }

    @Override
    public int size() {
        return starts[parts.size()];
    }

    @Override
    public TreeEntry get(int index) {
        int part = partAt(index);
        return parts.get(part).get(index - starts[part]);
    }

    /** Returns the part that has this index. The index after the last entry belongs to the last part. */
    private int partAt(int index) {
        int found = Arrays.binarySearch(starts, 0, parts.size(), index);
        return found >= 0 ? found : -found - 2;
    }

    @Override
    public int search(byte[] bytes, TreePath key) {
        int low = 0;
        int high = parts.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (parts.get(middle).firstPage().compare(0, bytes, key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        int index = parts.get(low).search(bytes, key);
        return index < 0 ? index - starts[low] : index + starts[low];
    }

    @Override
    public EntryPage firstPage() {
        return parts.getFirst().firstPage();
    }

    @Override
    public long earliestExpirationMillis() {
        return earliestExpirationMillis;
    }

    @Override
    public List<SortedEntries> replace(int from, int to, Optional<TreeEntry> entry) {
        int part = partAt(from);
        List<SortedEntries> next = new ArrayList<>(parts);
        next.addAll(part, next.remove(part).replace(from - starts[part], to - starts[part], entry));
        if (next.isEmpty()) {
            return List.of();
        }
        if (next.size() <= MAX_WIDTH) {
            return List.of(new EntryBranch(next));
        }
        int middle = next.size() / 2;
        return List.of(new EntryBranch(next.subList(0, middle)), new EntryBranch(next.subList(middle, next.size())));
    }

    @Override
    public void forEach(Consumer<? super TreeEntry> action) {
        parts.forEach(part -> part.forEach(action));
    }

    @Override
    public void forEachExpired(long beforeMillis, Consumer<? super TreeEntry> action) {
        if (earliestExpirationMillis < beforeMillis) {
            parts.forEach(part -> part.forEachExpired(beforeMillis, action));
        }
    }
}
