package io.e3fx.node.recovery;

import io.e3fx.node.machine.EtcdSnapshots;
import io.e3fx.node.recovery.Version.Origin;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.snapshot.DamagedDatabase;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.recovery.RecoveryListing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of a damaged database, with its holes filled from unused pages and an old backup. Confined to one thread. */
final class Remains {
    private final DamagedDatabase database;
    private final Optional<SnapshotFile> oldBase;
    private final Holes holes = new Holes();
    private final SnapshotInfo info;
    private List<Version> versions = new ArrayList<>();

    Remains(DamagedDatabase database, Optional<SnapshotFile> oldBase, DoubleConsumer progress)
            throws IOException, InterruptedException {
        this.database = database;
        this.oldBase = oldBase;
        List<Long> leaves = new ArrayList<>();
        database.forEachRow(progress, row -> {
                    versions.add(new Version(
                            EtcdSnapshots.version(row.change()), row.isTorn() ? Origin.CORRUPT : Origin.TREE));
                    leaves.add(row.leaf());
                })
                .forEach(hole -> holes.add(hole.first(), hole.last()));
        info = withLostAccounts(
                database.info(versions.isEmpty() ? 0 : versions.getLast().revision()));
        Set<KeyValue> leftovers = Audit.leftovers(rows(), database.finishedCompaction());
        Set<Long> stale = IntStream.range(0, versions.size())
                .filter(i -> leftovers.contains(versions.get(i).row()))
                .mapToObj(leaves::get)
                .collect(Collectors.toSet());
        long previous = Math.max(1, info.compactedRevision());
        for (int i = 0; i < versions.size(); i++) {
            Version version = versions.get(i);
            // Each revision since the compaction has a row.
            holes.add(previous + 1, version.revision() - 1);
            previous = Math.max(previous, version.revision());
            if (stale.contains(leaves.get(i))) {
                versions.set(i, version.from(Origin.SPARE));
                holes.add(
                        version.revision(),
                        i + 1 < versions.size() ? versions.get(i + 1).revision() : version.revision());
            }
        }
    }

    /** Takes the accounts from the old backup if the database's are damaged. Those that it still has take precedence. */
    private SnapshotInfo withLostAccounts(SnapshotInfo found) {
        if (!hasDamagedAccounts() || oldBase.isEmpty()) {
            return found;
        }
        SnapshotInfo.Auth old = oldBase.get().info().auth();
        SnapshotInfo.Auth left = found.auth();
        var auth = new SnapshotInfo.Auth(
                old.isEnabled() || left.isEnabled(),
                Math.max(old.revision(), left.revision()),
                Stream.concat(old.users().stream(), left.users().stream()).toList(),
                Stream.concat(old.roles().stream(), left.roles().stream()).toList());
        return new SnapshotInfo(
                found.revision(),
                found.compactedRevision(),
                found.leases(),
                auth,
                found.raftIndex(),
                found.raftTerm(),
                found.clusterVersion());
    }

    boolean hasDamagedAccounts() {
        return database.hasDamagedAccounts();
    }

    /** The state of the tree, whose revision is that of its last row. */
    SnapshotInfo info() {
        return info;
    }

    Holes holes() {
        return holes;
    }

    List<Version> versions() {
        return versions;
    }

    List<KeyValue> rows() {
        return versions.stream().map(Version::row).toList();
    }

    /** Whether the tree has all rows of a revision. */
    boolean isComplete(long revision) {
        return revision > info.compactedRevision() && !isLost(revision);
    }

    /** Whether rows of the revision may be missing for another reason than compaction. */
    boolean isLost(long revision) {
        return revision > info.revision() || holes.contains(revision);
    }

    /**
     * Adds holes that no bad page shows, and distrusts the rows in them. One that is outside the tree shows that only a part
     * of the tree is left, so everything before and after that part is lost.
     */
    void suspect(Holes suspected) {
        if (versions.isEmpty()) {
            return;
        }
        long first = versions.getFirst().revision();
        long last = versions.getLast().revision();
        for (RecoveryListing.Revisions hole : suspected.upTo(Long.MAX_VALUE)) {
            holes.add(hole.first(), hole.last());
            if (hole.first() < first || hole.last() > last) {
                holes.add(1, first - 1);
                holes.add(last + 1, Math.max(info.revision(), hole.last()));
            }
        }
        versions.replaceAll(version -> version.origin() == Origin.TREE && suspected.contains(version.revision())
                ? version.from(Origin.SPARE)
                : version);
    }

    /** Marks the rows whose values differ from those that the WAL has put. */
    void compareWith(WalIndex wal, long estimatedStart) {
        long covered = WalIndex.firstCovered(wal.anchors(rows())).orElse(Long.MAX_VALUE);
        versions.replaceAll(version -> {
            boolean isInWal = version.revision() >= covered
                    || (version.revision() > estimatedStart && wal.isComparable(version.row()));
            return isInWal && wal.lacks(version.row()) ? version.from(Origin.CORRUPT) : version;
        });
        addCorruptToHoles();
    }

    private void addCorruptToHoles() {
        versions.stream()
                .filter(version -> version.origin() == Origin.CORRUPT)
                .forEach(version -> holes.add(version.revision(), version.revision()));
    }

    /** Adds spare rows, but only within holes. Elsewhere they would revive keys, because compaction removes deletions. */
    void fillHoles() throws IOException, InterruptedException {
        addCorruptToHoles();
        Set<KeyValue> found = new HashSet<>();
        Map<ByteString, Long> replacedAt = new HashMap<>();
        forEachSpare(row -> {
            if (holes.contains(row.modRevision())) {
                found.add(row);
            }
            if (row.modRevision() <= info.compactedRevision()) {
                replacedAt.merge(row.key(), row.modRevision(), Math::max);
            }
        });
        Stream<Version> spare = found.stream().map(row -> new Version(row, Origin.SPARE));
        versions = Version.merged(Stream.concat(versions.stream(), spare)
                .filter(version -> version.origin() != Origin.SPARE
                        || version.revision() >= replacedAt.getOrDefault(version.key(), 0L)));
    }

    /** Returns the newest spare row of each key up to a revision, unless that is a deletion. */
    NavigableMap<ByteString, KeyValue> sparesAt(long revision) throws IOException, InterruptedException {
        NavigableMap<ByteString, KeyValue> newest = new TreeMap<>();
        forEachSpare(row -> {
            if (row.modRevision() <= revision) {
                newest.merge(row.key(), row, BinaryOperator.maxBy(Comparator.comparingLong(KeyValue::modRevision)));
            }
        });
        newest.values().removeIf(KeyValue::isDeletion);
        return newest;
    }

    /** Whether the old backup lacks most of the rows that the tree has from its time. */
    boolean hasForeignBase() throws IOException, InterruptedException {
        if (oldBase.isEmpty()) {
            return false;
        }
        long baseRevision = oldBase.get().info().revision();
        Set<KeyValue> expected = versions.stream()
                .filter(version -> version.origin() == Origin.TREE && version.revision() <= baseRevision)
                .map(Version::row)
                .collect(Collectors.toCollection(HashSet::new));
        int count = expected.size();
        oldBase.get().forEachChange(_ -> {}, change -> expected.remove(EtcdSnapshots.version(change)));
        return expected.size() > count / 2;
    }

    private void forEachSpare(Consumer<KeyValue> visitor) throws IOException, InterruptedException {
        database.forEachSpareRow(change -> visitor.accept(EtcdSnapshots.version(change)));
        if (oldBase.isPresent()) {
            oldBase.get().forEachChange(_ -> {}, change -> visitor.accept(EtcdSnapshots.version(change)));
        }
    }
}
