package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import io.e3fx.snapshot.BoltReader.Entry;
import io.e3fx.snapshot.BoltReader.Page;
import io.e3fx.snapshot.BoltWriter.Pair;
import io.e3fx.snapshot.recovery.RecoveryListing.Revisions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What is left of a member's database: the best tree that any root page leads to, and the leaves outside of it. It needs
 * no meta page, and the file may be truncated or missing. Confined to one thread.
 */
public final class DamagedDatabase implements Closeable {
    private static final int MAX_TRIED_ROOTS = 6;

    /** The page sizes of the systems that etcd runs on. */
    private static final List<Integer> PAGE_SIZES = List.of(4 << 10, 16 << 10, 64 << 10);

    /**
     * A row of the key bucket.
     *
     * @param leaf identifies its leaf
     * @param isTorn whether its value has lost a page
     */
    public record Row(Change change, long leaf, boolean isTorn) {}

    /** A page that lists the buckets, and the last entry that its commit had applied. */
    record Root(long page, Map<String, Entry> buckets, long index) {}

    private final DatabaseFile file;
    private final BoltReader reader;
    private final BitSet keyLeaves = new BitSet();
    private final Map<String, List<Pair>> rows = new HashMap<>();
    private final Set<String> damagedBuckets = new HashSet<>();
    private Optional<BucketPages> tree = Optional.empty();

    private DamagedDatabase(DatabaseFile file) {
        this.file = file;
        reader = new BoltReader(file);
    }

    /** Opens a file, and prefers the commits whose index the WAL continues. */
    public static DamagedDatabase open(Path path, LongPredicate isInWal) throws IOException, InterruptedException {
        return open(path, isInWal, MAX_TRIED_ROOTS);
    }

    /**
     * Visits the rows of all leaves, used or not, in any order.
     *
     * @param wantsLongRow whether to visit a revision's row that continues beyond the first page of its leaf. The other
     *     pages of an unused leaf may have been overwritten unnoticed.
     */
    public static void forEachCopy(Path path, LongPredicate wantsLongRow, Consumer<Change> visitor)
            throws IOException, InterruptedException {
        try (DamagedDatabase database = open(path, _ -> true, 0)) {
            for (int number : database.keyLeaves.stream().toArray()) {
                for (Entry entry : database.reader.entries(database.reader.page(number))) {
                    database.visitCopy(entry, wantsLongRow, visitor);
                }
            }
        }
    }

    /** Returns all roots of a file, the newest first. */
    static List<Root> roots(DatabaseFile file, LongPredicate isInWal) throws IOException, InterruptedException {
        return new DamagedDatabase(file).scan(List.of(), isInWal);
    }

    private void visitCopy(Entry entry, LongPredicate wantsLongRow, Consumer<Change> visitor) throws IOException {
        boolean isInFirstPage = entry.valueOffset() + entry.valueBytes()
                <= entry.page().start() + file.meta().pageBytes();
        try {
            boolean isWanted = isInFirstPage || wantsLongRow.test(Buckets.revision(entry.key()));
            if (isWanted && !BucketPages.hasLostPage(file, entry)) {
                Buckets.change(entry.key(), entry.value()).ifPresent(visitor);
            }
        } catch (SnapshotException _) {
            // An unused page may hold anything.
        }
    }

    private static DamagedDatabase open(Path path, LongPredicate isInWal, int maxRoots)
            throws IOException, InterruptedException {
        byte[] head = Files.notExists(path) ? new byte[0] : DatabaseFile.head(path);
        List<BoltMeta> metas = BoltMeta.valid(ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN));
        Iterator<Integer> sizes =
                (metas.isEmpty() ? PAGE_SIZES : List.of(metas.getFirst().pageBytes())).iterator();
        while (true) {
            DamagedDatabase database = new DamagedDatabase(new DatabaseFile(path, sizes.next()));
            try {
                List<Root> roots =
                        database.scan(metas.stream().map(BoltMeta::rootPage).toList(), isInWal);
                database.select(roots.subList(0, Math.min(maxRoots, roots.size())));
            } catch (IOException | InterruptedException | RuntimeException e) {
                database.close();
                throw e;
            }
            if (!database.keyLeaves.isEmpty() || !sizes.hasNext()) {
                return database;
            }
            database.close();
        }
    }

    /** Finds all leaves with keys, and returns all roots, the newest first. */
    private List<Root> scan(List<Long> current, LongPredicate isInWal) throws IOException, InterruptedException {
        List<Root> roots = new ArrayList<>();
        for (long number : current) {
            root(number).ifPresent(roots::add);
        }
        for (long number = 2; number < file.meta().pageCount(); number++) {
            DatabaseFile.checkInterrupted();
            Optional<byte[]> first = firstKey(number);
            if (first.isPresent() && Buckets.mayHold(Buckets.KEY, first.get())) {
                keyLeaves.set((int) number, BoltReader.isLeaf(reader.page(number)));
            } else if (first.isPresent() && !current.contains(number)) {
                root(number).ifPresent(roots::add);
            }
        }
        // After a restore, unused pages still have the former cluster's roots, with higher indexes.
        if (roots.stream().anyMatch(root -> isInWal.test(root.index()))) {
            roots.removeIf(root -> !isInWal.test(root.index()));
        }
        roots.sort(Comparator.comparingLong(Root::index).reversed());
        return roots;
    }

    private Optional<byte[]> firstKey(long number) throws IOException, InterruptedException {
        if (file.read(number * file.meta().pageBytes(), Long.BYTES).getLong() != number) {
            return Optional.empty();
        }
        try {
            Page page = reader.page(number);
            return BoltReader.isLeaf(page)
                    ? reader.entries(page).stream().findFirst().map(Entry::key)
                    : Optional.of(BoltReader.children(page).getFirst().key());
        } catch (SnapshotException _) {
            return Optional.empty();
        }
    }

    /** Ignores a root without an index, which is all that etcd's failed start leaves. */
    private Optional<Root> root(long number) throws IOException, InterruptedException {
        try {
            Map<String, Entry> buckets = new HashMap<>();
            reader.forEach(reader.page(number), _ -> {}, entry -> {
                if (!entry.isBucket()) {
                    throw SnapshotException.corrupt("not a root");
                }
                buckets.put(new String(entry.key(), StandardCharsets.UTF_8), entry);
            });
            Entry meta = buckets.get(Buckets.META);
            if (meta == null || !buckets.containsKey(Buckets.KEY)) {
                return Optional.empty();
            }
            long index = Buckets.info(Map.of(Buckets.META, SnapshotFile.pairs(reader, reader.root(meta))), 0)
                    .raftIndex();
            return index > 0 ? Optional.of(new Root(number, buckets, index)) : Optional.empty();
        } catch (SnapshotException _) {
            return Optional.empty();
        }
    }

    /** Takes the newest root, unless an older one reaches clearly more rows, as when the newest has lost a branch. */
    private void select(List<Root> roots) throws IOException, InterruptedException {
        Map<String, Entry> buckets = Map.of();
        for (Root root : roots) {
            BucketPages keys =
                    new BucketPages(file, Objects.requireNonNull(root.buckets().get(Buckets.KEY)));
            if (tree.isEmpty() || keys.rowCount() * 9 / 10 > tree.get().rowCount()) {
                tree = Optional.of(keys);
                buckets = root.buckets();
            }
            if (keyLeaves.stream().filter(keys::uses).count() > keyLeaves.cardinality() * 9L / 10) {
                break;
            }
        }
        for (Map.Entry<String, Entry> bucket : buckets.entrySet()) {
            if (!bucket.getKey().equals(Buckets.KEY)) {
                read(bucket.getKey(), new BucketPages(file, bucket.getValue()));
            }
        }
    }

    private void read(String bucket, BucketPages pages) throws IOException, InterruptedException {
        List<Pair> sound = new ArrayList<>();
        pages.forEach(_ -> {}, entry -> {
            Pair row = new Pair(entry.key(), ByteString.copyFrom(entry.value()).toByteArray());
            try {
                var _ = Buckets.info(Map.of(bucket, List.of(row)), 0);
                sound.add(row);
            } catch (SnapshotException _) {
                damagedBuckets.add(bucket);
            }
        });
        pages.firstProblem().ifPresent(_ -> damagedBuckets.add(bucket));
        rows.put(bucket, sound);
    }

    /** Returns what the other buckets hold. Without a root they are empty, and the index is 0. */
    public SnapshotInfo info(long lastRowRevision) throws SnapshotException {
        return Buckets.info(rows, lastRowRevision);
    }

    public long finishedCompaction() {
        return Buckets.finishedCompaction(rows.getOrDefault(Buckets.META, List.of()));
    }

    public Map<Long, EtcdMember> members() {
        try {
            return SnapshotFile.members(rows.getOrDefault("members", List.of()));
        } catch (SnapshotException _) {
            return Map.of();
        }
    }

    public boolean hasDamagedLeases() {
        return isDamaged(Buckets.LEASE);
    }

    public boolean hasDamagedAccounts() {
        return Stream.of(Buckets.AUTH, Buckets.USERS, Buckets.ROLES).anyMatch(this::isDamaged);
    }

    private boolean isDamaged(String bucket) {
        return !rows.containsKey(bucket) || damagedBuckets.contains(bucket);
    }

    /** Visits the rows of the tree in order, and returns the revisions of those that are lost. The last may be unbounded. */
    public List<Revisions> forEachRow(DoubleConsumer progress, Consumer<Row> visitor)
            throws IOException, InterruptedException {
        if (tree.isEmpty()) {
            return List.of(new Revisions(1, Long.MAX_VALUE));
        }
        BucketPages keys = tree.get();
        List<Revisions> holes = new ArrayList<>();
        for (BucketPages.Gap gap : keys.gaps()) {
            holes.add(new Revisions(
                    gap.first().length == 0 ? 1 : Buckets.revision(gap.first()), revisionBefore(gap.end())));
        }
        keys.forEach(progress, entry -> {
            try {
                Buckets.change(entry.key(), entry.value())
                        .ifPresent(change ->
                                visitor.accept(new Row(change, entry.page().start(), keys.isTorn(entry))));
            } catch (SnapshotException _) {
                holes.add(new Revisions(Buckets.revision(entry.key()), Buckets.revision(entry.key())));
            }
        });
        return List.copyOf(holes);
    }

    private static long revisionBefore(byte[] key) throws SnapshotException {
        if (key.length == 0) {
            return Long.MAX_VALUE;
        }
        boolean startsRevision = ByteBuffer.wrap(key).getLong(Long.BYTES + 1) == 0;
        return Buckets.revision(key) - (startsRevision ? 1 : 0);
    }

    /** Visits the rows of the leaves outside the tree, in any order. Compaction may have removed any of them since. */
    public void forEachSpareRow(Consumer<Change> visitor) throws IOException, InterruptedException {
        for (int number = keyLeaves.nextSetBit(0); number >= 0; number = keyLeaves.nextSetBit(number + 1)) {
            for (Entry entry : isUsed(number) ? List.<Entry>of() : reader.entries(reader.page(number))) {
                long pageBytes = file.meta().pageBytes();
                boolean isOverwritten = LongStream.rangeClosed(
                                number, (entry.valueOffset() + entry.valueBytes() - 1) / pageBytes)
                        .anyMatch(this::isUsed);
                try {
                    if (!isOverwritten && !BucketPages.hasLostPage(file, entry)) {
                        Buckets.change(entry.key(), entry.value()).ifPresent(visitor);
                    }
                } catch (SnapshotException _) {
                    // An unused page may hold anything.
                }
            }
        }
    }

    private boolean isUsed(long page) {
        return tree.isPresent() && tree.get().uses(page);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
