package io.e3fx.app.keys.tree;

import io.e3fx.client.tree.TreePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Entries sorted by key, in a B-tree of packed pages. An update copies one page and the branches above it, and shares
 * the rest with the previous version. Each read unpacks a new {@link TreeEntry}. Immutable.
 */
sealed interface SortedEntries permits EntryPage, EntryBranch {

    /** A page with more entries, or a branch with more parts, is split in two. */
    int MAX_WIDTH = 32;

    long NEVER = Long.MAX_VALUE;

    static SortedEntries none() {
        return EntryPage.EMPTY;
    }

    int size();

    TreeEntry get(int index);

    void forEach(Consumer<? super TreeEntry> action);

    /** Visits the entries that expired before the given time. Cheap if there are none. */
    void forEachExpired(long beforeMillis, Consumer<? super TreeEntry> action);

    /** Returns {@link #NEVER} if no entry expires. */
    long earliestExpirationMillis();

    EntryPage firstPage();

    /** Does the work of {@link #indexOf}, given the key's bytes, so that they are copied only once. */
    int search(byte[] bytes, TreePath key);

    /**
     * Replaces a range of at most one entry, and returns the parts that take the place of this one: none if it has become
     * empty, and two if it has become too wide.
     */
    List<SortedEntries> replace(int from, int to, Optional<TreeEntry> entry);

    /** Returns the index of the key, or {@code -(insertion point) - 1} if it is absent. */
    default int indexOf(TreePath key) {
        return size() == 0 ? -1 : search(key.bytes().toArray(), key);
    }

    default Optional<TreeEntry> find(TreePath key) {
        int index = indexOf(key);
        return index < 0 ? Optional.empty() : Optional.of(get(index));
    }

    default SortedEntries plus(TreeEntry entry) {
        int index = indexOf(entry.key());
        if (index >= 0) {
            return EntryBranch.join(replace(index, index + 1, Optional.of(entry)));
        }
        return EntryBranch.join(replace(-index - 1, -index - 1, Optional.of(entry)));
    }

    default SortedEntries minus(TreePath key) {
        int index = indexOf(key);
        return index < 0 ? this : EntryBranch.join(replace(index, index + 1, Optional.empty()));
    }

    /** Visits the entries starting at {@code from} while they match the predicate. */
    default void forEachWhile(TreePath from, Predicate<TreeEntry> condition, Consumer<? super TreeEntry> action) {
        int first = indexOf(from);
        for (int index = first < 0 ? -first - 1 : first; index < size(); index++) {
            TreeEntry entry = get(index);
            if (!condition.test(entry)) {
                return;
            }
            action.accept(entry);
        }
    }

    /** Collects entries with distinct keys in any order. Those that arrive in order are packed at once. */
    final class Builder {
        private final List<SortedEntries> pages = new ArrayList<>();
        private final List<TreeEntry> nextPage = new ArrayList<>();

        /** The entries that sort before one that was added earlier. */
        private final List<TreeEntry> late = new ArrayList<>();

        private @Nullable TreePath greatest;

        void add(TreeEntry entry) {
            if (greatest != null && entry.key().compareTo(greatest) < 0) {
                late.add(entry);
                return;
            }
            greatest = entry.key();
            nextPage.add(entry);
            if (nextPage.size() == MAX_WIDTH) {
                pages.add(EntryPage.of(nextPage));
                nextPage.clear();
            }
        }

        /** Returns the entries so far. More may be added afterwards. */
        SortedEntries build() {
            List<SortedEntries> all = new ArrayList<>(pages);
            if (!nextPage.isEmpty()) {
                all.add(EntryPage.of(nextPage));
            }
            SortedEntries ordered = EntryBranch.join(all);
            return late.isEmpty() ? ordered : withLate(ordered);
        }

        private SortedEntries withLate(SortedEntries ordered) {
            late.sort(Comparator.comparing(TreeEntry::key));
            Queue<TreeEntry> waiting = new ArrayDeque<>(late);
            Builder merged = new Builder();
            ordered.forEach(entry -> {
                while (!waiting.isEmpty() && waiting.element().key().compareTo(entry.key()) < 0) {
                    merged.add(waiting.remove());
                }
                merged.add(entry);
            });
            return merged.build();
        }
    }
}
