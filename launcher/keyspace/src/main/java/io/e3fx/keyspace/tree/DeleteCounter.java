package io.e3fx.keyspace.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.keyspace.destination.KeyEntryCodec;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.plan.DeleteCount.AtLeast;
import io.e3fx.keyspace.plan.DeleteCount.Exact;
import io.e3fx.keyspace.plan.DeleteCount.LostName;
import io.e3fx.keyspace.plan.DeleteCount.PartlyUnreadable;
import io.e3fx.keyspace.run.DeleteLoad;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.v2.CountedDirectories;
import io.e3fx.keyspace.v2.V2Destination;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the keys that a delete would remove from the key tree. It reads their values too, because etcd does not report
 * sizes. Once the delete turns out to be {@linkplain DeleteLoad large}, it starts over without them.
 */
public final class DeleteCounter {
    private static final class LargeDeleteException extends RuntimeException {}

    private final List<Write> deletes;
    private final boolean isLarge;
    private final Consumer<ReadProgress> progress;
    private final DeleteLoad load = new DeleteLoad();
    private int doneCount;
    private int totalCount;

    private DeleteCounter(List<Write> deletes, boolean isLarge, Consumer<ReadProgress> progress) {
        this.deletes = deletes;
        this.isLarge = isLarge;
        this.progress = progress;
    }

    /**
     * Lists the keys, except those that were written after the {@code maxRevision} of their prefix. Blocks.
     *
     * @param progress called on any thread
     */
    public static DeletePreview preview(KeyAccess access, List<Write> deletes, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException {
        DeleteCounter small = new DeleteCounter(deletes, /* isLarge= */ false, progress);
        if (access.revisions().isEmpty()) {
            return small.listV2(access);
        }
        try {
            return DiskLists.fill(files -> small.list(access.inBulk(), files));
        } catch (LargeDeleteException _) {
            DeleteCounter large = new DeleteCounter(deletes, /* isLarge= */ true, progress);
            return DiskLists.fill(files -> large.list(access.inBulk(), files));
        }
    }

    private DeletePreview list(BulkReads<KeyAccess> bulk, DiskLists files) throws EtcdException, InterruptedException {
        try (Spool<KeyEntry> found =
                new Spool<>(new KeyEntryCodec(), key -> key.key().bytes().size())) {
            Map<Boolean, List<Integer>> indexes = IntStream.range(0, deletes.size())
                    .boxed()
                    .collect(Collectors.partitioningBy(i -> deletes.get(i) instanceof Write.DeletePrefix));
            List<Integer> prefixes = indexes.getOrDefault(true, List.of());
            List<Integer> singles = indexes.getOrDefault(false, List.of());
            // Until a directory has been read, it counts as one key.
            totalCount = prefixes.size();
            for (Optional<PartlyUnreadable> denied : bulk.map(prefixes, index -> scan(bulk.keys(), index, found))) {
                if (denied.isPresent()) {
                    return DeletePreview.unlisted(deletes, denied.get());
                }
            }
            List<KeyEntry> inside = files.create(new KeyEntryCodec());
            IntStream.Builder owners = IntStream.builder();
            singles.forEach(owners::add);
            long keyBytes = singles.stream()
                    .mapToLong(i -> deletes.get(i).key().bytes().size())
                    .sum();
            for (Spool.Item<KeyEntry> item : found) {
                inside.add(item.entry());
                keyBytes += item.entry().key().bytes().size();
                owners.add((int) item.rank());
            }
            List<Write> keys = new LazyList<>(
                    singles.size() + inside.size(),
                    i -> i < singles.size()
                            ? deletes.get(singles.get(i))
                            : inside.get(i - singles.size()).deleteIfUnchanged());
            return new DeletePreview(
                    deletes,
                    new Exact(keys.size(), 0, true),
                    keys,
                    owners.build(),
                    keyBytes,
                    isLarge,
                    CountedDirectories.NONE,
                    files);
        }
    }

    private Optional<PartlyUnreadable> scan(KeyAccess keys, int index, Spool<KeyEntry> found)
            throws EtcdException, InterruptedException {
        Write.DeletePrefix delete = (Write.DeletePrefix) deletes.get(index);
        Walk walk = new Walk(List.of(TreePath.deletedBy(delete)), Walk.Mode.SUBTREE, !isLarge);
        AtomicReference<ReadProgress> last = new AtomicReference<>(new ReadProgress(ReadProgress.Stage.LOADING, 0, 1));
        SelectionScan scan = new SelectionScan(walk, false, now -> advance(last.getAndSet(now), now), (_, row) -> {
            load.addKey(row.entry().key());
            load.addValue(row.entry().valueBytes());
            if (!isLarge && load.isLarge()) {
                throw new LargeDeleteException();
            }
            if (row.modRevision() <= delete.maxRevision().orElse(Long.MAX_VALUE)) {
                found.add(row.path().bytes(), index, withoutValue(row.entry()));
            }
        });
        return scan.read(keys).unreadable().stream().findFirst().map(range -> new PartlyUnreadable(delete, range));
    }

    private static KeyEntry withoutValue(KeyEntry entry) {
        return new KeyEntry(
                entry.key(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                entry.modRevision(),
                entry.createRevision());
    }

    private synchronized void advance(ReadProgress before, ReadProgress now) {
        doneCount += now.doneCount() - before.doneCount();
        totalCount += now.totalCount() - before.totalCount();
        progress.accept(new ReadProgress(ReadProgress.Stage.LOADING, doneCount, totalCount));
    }

    /** Lists nothing if the directories have more entries than may be held in memory, or a name that is lost. */
    private DeletePreview listV2(KeyAccess access) throws EtcdException, InterruptedException {
        List<Write> keys = new ArrayList<>();
        List<TreePath> tops = new ArrayList<>();
        for (Write delete : deletes) {
            if (delete instanceof Write.DeletePrefix prefix) {
                tops.add(TreePath.deletedBy(prefix));
            } else {
                keys.add(delete);
            }
        }
        List<Subtree> trees;
        try {
            trees = new SubtreeReads(access, V2Destination.COUNTED, progress).read(tops);
        } catch (TooLargeException tooLarge) {
            return DeletePreview.unlisted(deletes, new AtLeast(keys.size() + tooLarge.count() - 1));
        }
        List<KeyEntry> inside = trees.stream()
                .flatMap(tree -> tree.entries().stream())
                .sorted(Comparator.comparing(KeyEntry::key))
                .toList();
        inside.forEach(entry -> keys.add(entry.deleteIfUnchanged()));
        List<TreePath> directories = trees.stream()
                .flatMap(DirectoryTree::storedDirectories)
                .map(DirectoryNode::path)
                .filter(path -> !path.isRoot())
                .toList();
        Optional<Key> lostName = Stream.concat(
                        inside.stream().map(KeyEntry::key), directories.stream().map(TreePath::key))
                .filter(key -> LostBytes.areIn(key.bytes()))
                .findFirst();
        if (lostName.isPresent()) {
            return DeletePreview.unlisted(deletes, new LostName(lostName.get()));
        }
        long bytes = inside.stream()
                .mapToLong(entry -> entry.key().bytes().size() + entry.valueBytes())
                .sum();
        Exact count = new Exact(
                keys.size(),
                Math.max(0, directories.size() - tops.size()),
                bytes <= JournalLimits.defaults().maxBytes());
        return DeletePreview.ofV2(keys, count, new CountedDirectories(directories));
    }
}
