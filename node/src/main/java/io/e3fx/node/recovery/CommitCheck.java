package io.e3fx.node.recovery;

import io.e3fx.node.recovery.CommitComparison.Commit;
import io.e3fx.snapshot.EarlierCommits;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.recovery.RecoveryReport.Source;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Finds another commit of a database that can confirm or contradict a loaded one. Confined to one thread. */
final class CommitCheck {
    sealed interface Verdict {
        /** No sound commit contradicts the loaded one. */
        record Agreement() implements Verdict {}

        record Wrong(StartingPoint commit) implements Verdict {}

        /** Neither meta page can be trusted with the rows of these revisions. */
        record Dispute(Set<Long> revisions) implements Verdict {}
    }

    private final Path database;
    private final Wal wal;
    private final WalCheck walCheck;
    private final Commit own;

    CommitCheck(Path database, Wal wal, Commit own) {
        this.database = database;
        this.wal = wal;
        this.own = own;
        // What another commit lacks is no hole of the loaded one.
        walCheck = new WalCheck(wal, new Holes());
    }

    /** @param other the commit of the other meta page */
    Verdict against(Optional<StartingPoint> other) throws IOException, InterruptedException {
        Optional<Commit> loaded = other.isPresent() ? load(other.get()) : Optional.empty();
        if (loaded.isEmpty()) {
            return againstUnusedRoots();
        }
        Optional<CommitComparison> difference = CommitComparison.difference(own, loaded.get());
        if (difference.isEmpty()) {
            return mayShareTree(loaded.get().point()) ? againstUnusedRoots() : new Verdict.Agreement();
        }
        if (!agreesWithWal(loaded.get())) {
            return againstUnusedRoots();
        }
        Optional<StartingPoint> culprit = difference.get().culprit();
        return culprit.isPresent()
                ? new Verdict.Wrong(culprit.get())
                : new Verdict.Dispute(difference.get().disputedRevisions());
    }

    /** A commit without a new revision, such as the one at a shutdown, may keep the tree, and so repeat its damage. */
    private boolean mayShareTree(StartingPoint other) {
        return other.revision() == own.point().revision();
    }

    /** An unused root page is weaker evidence than a meta page, so it counts only if it shows a whole part of the tree lost. */
    private Verdict againstUnusedRoots() throws IOException, InterruptedException {
        // After a restore, the former cluster's roots have indexes of another WAL.
        if (wal.isRestored() || wal.isMissing()) {
            return new Verdict.Agreement();
        }
        EarlierCommits commits = EarlierCommits.of(
                database,
                own.point().file().orElseThrow(),
                index -> wal.runAfter(index).isPresent());
        if (!commits.lostRevisions().isEmpty()) {
            return new Verdict.Dispute(commits.lostRevisions());
        }
        for (long page : commits.rootPages()) {
            try (SnapshotFile file = SnapshotFile.openAtRootPage(database, page)) {
                var point = new StartingPoint(
                        Source.OTHER_META_PAGE,
                        "",
                        Optional.of(file),
                        file.members(),
                        wal.runAfter(file.info().raftIndex()));
                Optional<Commit> earlier = load(point);
                if (earlier.isEmpty()) {
                    continue;
                }
                Optional<CommitComparison> difference = CommitComparison.difference(own, earlier.get());
                if (difference.isEmpty()) {
                    break;
                }
                if (isConfirmedByWal(earlier.get())
                        && difference.get().culprit().equals(Optional.of(own.point()))) {
                    return new Verdict.Dispute(difference.get().disputedRevisions());
                }
            } catch (SnapshotException _) {
                // A later commit has reused its pages.
            }
        }
        return new Verdict.Agreement();
    }

    /** A commit that is unsound by itself is no evidence. */
    private Optional<Commit> load(StartingPoint point) throws InterruptedException {
        try {
            return Optional.of(new Commit(point, point.loadBeside(own.stores())));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private boolean isConfirmedByWal(Commit commit) throws IOException, InterruptedException {
        return walCheck.compare(commit.point(), commit.stores()) == HistoryCheck.Result.AGREES && agreesWithWal(commit);
    }

    private boolean agreesWithWal(Commit commit) throws InterruptedException {
        try {
            return walCheck.agrees(commit.point(), commit.stores());
        } catch (IOException _) {
            return false;
        }
    }
}
