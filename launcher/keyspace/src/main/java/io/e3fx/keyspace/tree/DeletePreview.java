package io.e3fx.keyspace.tree;

import io.e3fx.client.Key;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.plan.DeleteCount;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlannedDeletes;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.v2.CountedDirectories;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The keys that a delete removes, of which the user can clear some. Only reading a key blocks. Immutable. */
public final class DeletePreview implements AutoCloseable {
    private final List<Write> deletes;
    private final DeleteCount count;
    private final List<Write> keys;

    /** For each key, the index of the delete that covers it. */
    private final int[] owners;

    private final int[] keyCounts;
    private final BitSet prefixes = new BitSet();
    private final DiskLists files;
    private final long keyBytes;
    private final boolean isLarge;
    private final CountedDirectories directories;

    DeletePreview(
            List<Write> deletes,
            DeleteCount count,
            List<Write> keys,
            IntStream owners,
            long keyBytes,
            boolean isLarge,
            CountedDirectories directories,
            DiskLists files) {
        this.keyBytes = keyBytes;
        this.isLarge = isLarge;
        this.directories = directories;
        this.deletes = deletes;
        this.count = count;
        this.keys = keys;
        this.owners = owners.toArray();
        this.files = files;
        keyCounts = new int[deletes.size()];
        for (int owner : this.owners) {
            keyCounts[owner]++;
        }
        for (int i = 0; i < deletes.size(); i++) {
            prefixes.set(i, deletes.get(i) instanceof Write.DeletePrefix);
        }
    }

    /** Returns the preview of deletes of single keys. Does not block. */
    public static DeletePreview ofKeys(List<Write> deletes) {
        return new DeletePreview(
                deletes,
                new DeleteCount.Exact(deletes.size(), 0, true),
                deletes,
                IntStream.range(0, deletes.size()),
                deletes.stream()
                        .mapToLong(delete -> delete.key().bytes().size())
                        .sum(),
                false,
                CountedDirectories.NONE,
                new DiskLists());
    }

    static DeletePreview ofV2(List<Write> keys, DeleteCount.Exact count, CountedDirectories directories) {
        return new DeletePreview(
                keys, count, keys, IntStream.range(0, keys.size()), 0, false, directories, new DiskLists());
    }

    static DeletePreview unlisted(List<Write> deletes, DeleteCount count) {
        return new DeletePreview(
                deletes, count, List.of(), IntStream.empty(), 0, false, CountedDirectories.NONE, new DiskLists());
    }

    /** Whether the directories are so large that they are deleted in batches by default. */
    public boolean isLarge() {
        return isLarge;
    }

    public DeleteCount count() {
        return count;
    }

    /** Returns the keys; none if a directory is partly unreadable, or its v2 keys cannot be listed. */
    public List<Key> keys() {
        return new LazyList<>(keys.size(), i -> keys.get(i).key());
    }

    /** Returns the plan that keeps the keys with these indexes. Their directories are deleted key by key. */
    public Plan planWithout(BitSet cleared) {
        BitSet kept = cleared.get(0, owners.length);
        if (count instanceof DeleteCount.Exact exact && !directories.paths().isEmpty()) {
            return planV2(
                    exact,
                    kept,
                    directories.deletesKeeping(
                            kept.stream().mapToObj(row -> keys.get(row).key())));
        }
        BitSet whole = prefixes.get(0, deletes.size());
        kept.stream().forEach(row -> whole.clear(owners[row]));
        int total = owners.length - kept.cardinality();
        Growth growth = Growth.ofDeletes(total, keyBytes / Math.max(1, owners.length));
        if (kept.isEmpty()) {
            int prefixCount = whole.cardinality();
            return Plan.deleting(
                    new PlannedDeletes(
                            () -> deletes,
                            deletes.size() - prefixCount,
                            prefixCount,
                            Optional.of(count),
                            growth,
                            false,
                            List.of()),
                    List.of(),
                    files);
        }

        int singles = total - whole.stream().map(owner -> keyCounts[owner]).sum();
        Optional<DeleteCount> rest = Optional.of(new DeleteCount.Exact(total, 0, true));
        List<Write.DeletePrefix> emptied = prefixes.stream()
                .filter(owner -> !whole.get(owner))
                .mapToObj(owner -> (Write.DeletePrefix) deletes.get(owner))
                .filter(Write::isGuarded)
                .toList();
        return Plan.deleting(
                new PlannedDeletes(
                        () -> writes(whole, kept), singles, whole.cardinality(), rest, growth, false, List.of()),
                emptied,
                files);
    }

    /** Whether this deletes v2 directories that list no keys, so that only hidden keys can be in them. */
    public boolean hasOnlyDirectories() {
        return keys.isEmpty() && !directories.paths().isEmpty();
    }

    /** Returns the plan that also deletes the hidden keys of v2 directories, which cannot be undone. */
    public Plan planWithHiddenKeys() {
        return planV2((DeleteCount.Exact) count, new BitSet(), directories.deletesWithHiddenKeys());
    }

    private Plan planV2(DeleteCount.Exact all, BitSet kept, List<Write> removals) {
        List<Write> selected = IntStream.range(0, keys.size())
                .filter(row -> !kept.get(row))
                .mapToObj(keys::get)
                .toList();
        List<Write> writes = Stream.concat(selected.stream(), removals.stream()).toList();
        Set<Key> removed = removals.stream().map(Write::key).collect(Collectors.toSet());
        Set<TreePath> counted = Set.copyOf(directories.paths());
        int subdirectories = (int) counted.stream()
                .filter(path -> counted.contains(path.parent()) && removed.contains(path.key()))
                .count();
        DeleteCount rest = new DeleteCount.Exact(selected.size(), subdirectories, all.fitsHistory());
        return Plan.deleting(
                new PlannedDeletes(
                        () -> writes,
                        selected.size(),
                        removals.size(),
                        Optional.of(rest),
                        Growth.NONE,
                        false,
                        List.of()),
                List.of(),
                files);
    }

    private List<Write> writes(BitSet whole, BitSet kept) {
        List<Write> first = LazyList.of(whole.stream(), deletes::get);
        List<Write> rest = LazyList.of(
                IntStream.range(0, owners.length).filter(row -> !kept.get(row) && !whole.get(owners[row])), keys::get);
        return new LazyList<>(
                first.size() + rest.size(), i -> i < first.size() ? first.get(i) : rest.get(i - first.size()));
    }

    /** Releases the files, which the plans share. Blocks. */
    @Override
    public void close() {
        files.close();
    }
}
