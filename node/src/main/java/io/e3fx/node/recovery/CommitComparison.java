package io.e3fx.node.recovery;

import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares two commits of a database. The WAL or a compaction must explain every difference. The older tree
 * is not always the better one, because an interrupted commit overwrites its pages. Immutable.
 */
final class CommitComparison {
    /** A commit, and its state as it is stored. */
    record Commit(StartingPoint point, Stores stores) {}

    /**
     * The rows that only the other commit has.
     *
     * @param revisions those of the rows, in order
     */
    record Loss(Commit commit, NavigableSet<Long> revisions) {
        /** A branch that has taken the place of the top one leaves only a part of the tree. A stale leaf cannot do that. */
        boolean isBeyondTree() {
            if (revisions.isEmpty()) {
                return false;
            }
            List<KeyValue> rows = commit.stores().store().keyspace().log();
            if (rows.isEmpty()) {
                return true;
            }
            return revisions.first() < rows.getFirst().modRevision()
                    || revisions.last() > rows.getLast().modRevision();
        }
    }

    private final Loss earlier;
    private final Loss later;

    private CommitComparison(Commit earlier, Commit later) {
        this.earlier = new Loss(earlier, new TreeSet<>());
        this.later = new Loss(later, new TreeSet<>());
    }

    /** Returns empty if the commits agree, or cannot be compared. */
    static Optional<CommitComparison> difference(Commit one, Commit other) throws IOException, InterruptedException {
        CommitComparison comparison = one.point().index() <= other.point().index()
                ? new CommitComparison(one, other)
                : new CommitComparison(other, one);
        comparison.compare();
        return comparison.disputedRevisions().isEmpty() ? Optional.empty() : Optional.of(comparison);
    }

    /** Brings the earlier commit as close to the later as the WAL allows, and takes the later one back the rest of the way. */
    private void compare() throws IOException, InterruptedException {
        StartingPoint start = earlier.commit().point();
        long laterIndex = later.commit().point().index();
        Replay replay = Replay.of(start, earlier.commit().stores())
                .until(Math.min(laterIndex, start.lastIndex()), Long.MAX_VALUE, (_, _) -> {}, _ -> {});
        Stores expected = replay.stores();
        Stores found = later.commit().stores();
        if (expected.isUncertain() || found.isUncertain()) {
            return;
        }
        if (replay.index() < laterIndex && found.revision() > expected.revision()) {
            if (found.store().keyspace().compactedRevision() > expected.revision()) {
                return;
            }
            found = found.rolledBack(expected.revision());
        }
        if (expected.revision() < found.revision()) {
            earlier.revisions().add(found.revision());
        } else if (expected.revision() > found.revision()) {
            later.revisions().add(expected.revision());
        }
        addLosses(expected.store().keyspace(), earlier, found.store().keyspace(), later);
        addLosses(found.store().keyspace(), later, expected.store().keyspace(), earlier);
    }

    /** Looks only at live rows, which no compaction removes. Their values are left to {@link ValueCheck}. */
    private static void addLosses(Keyspace own, Loss ownLoss, Keyspace other, Loss otherLoss) {
        RowCursor shared = new RowCursor(other.live(), Comparator.comparing(KeyValue::key));
        for (KeyValue row : own.live()) {
            if (shared.find(row).isPresent()) {
                continue;
            }
            Optional<KeyValue> successor = other.next(row.key(), row.modRevision());
            if (successor.isPresent()) {
                ownLoss.revisions().add(successor.get().modRevision());
            } else if (other.next(row.key(), row.modRevision() - 1).isEmpty()) {
                otherLoss.revisions().add(row.modRevision());
            }
        }
    }

    /** The revisions of which only one commit has a row. */
    Set<Long> disputedRevisions() {
        Set<Long> all = new TreeSet<>(earlier.revisions());
        all.addAll(later.revisions());
        return all;
    }

    /** Returns the commit that is wrong. Empty if one may have lost a key, or the other may have revived it. */
    Optional<StartingPoint> culprit() throws IOException, InterruptedException {
        if (hasRowOfLaterEntry(earlier.commit())) {
            return Optional.of(earlier.commit().point());
        }
        if (earlier.isBeyondTree() == later.isBeyondTree()) {
            return Optional.empty();
        }
        return Optional.of((earlier.isBeyondTree() ? earlier : later).commit().point());
    }

    /** Whether a later commit has reused one of the commit's pages. */
    private static boolean hasRowOfLaterEntry(Commit commit) throws IOException, InterruptedException {
        Optional<WalRun> run = commit.point().run();
        if (run.isEmpty()) {
            return false;
        }
        NavigableMap<Long, Long> anchors = new WalIndex(run.get())
                .anchors(commit.stores().store().keyspace().log());
        return anchors.higherKey(commit.point().index()) != null;
    }
}
