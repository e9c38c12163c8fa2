package io.e3fx.node.recovery;

import io.e3fx.node.v3.KeyValue;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The rules by which a database must agree with the WAL. Confined to one thread. */
final class WalCheck {
    static final String DIFFERS = "its newest revisions are not those of the WAL";

    private final Wal wal;
    private final Holes suspectedHoles;

    /** @param suspectedHoles receives the revisions that a tree may have lost without a bad page */
    WalCheck(Wal wal, Holes suspectedHoles) {
        this.wal = wal;
        this.suspectedHoles = suspectedHoles;
    }

    /** A restore marks its log between the entries of term 1 and 2. A run that spans them cannot have lost the mark. */
    boolean isWhole(WalRun run) {
        return !wal.isRestored() && run.contains(1) && run.term(run.lastIndex()) > 1;
    }

    HistoryCheck.Result compare(StartingPoint point, Stores stores) throws IOException, InterruptedException {
        Optional<WalRun> log = point.run();
        return log.isEmpty()
                ? HistoryCheck.Result.UNKNOWN
                : HistoryCheck.compare(stores, point.index(), log.get(), isWhole(log.get()));
    }

    /**
     * Returns false if the database may belong to another WAL.
     *
     * @throws IOException if it belongs to this one, but has lost or altered one of its writes
     */
    boolean agrees(StartingPoint point, Stores stores) throws IOException, InterruptedException {
        if (point.file().isEmpty()) {
            return true;
        }
        if (point.run().isEmpty()) {
            if (endsBefore(point)) {
                requireGuardedKeys(wal.runs().getLast(), point, stores);
            }
            return true;
        }
        WalRun run = point.run().get();
        boolean differs = compare(point, stores) == HistoryCheck.Result.DIFFERS;
        WalIndex puts = new WalIndex(run);
        List<KeyValue> rows = stores.store().keyspace().versions().stream()
                .sorted(Comparator.comparingLong(KeyValue::modRevision))
                .toList();
        Optional<Long> covered = WalIndex.firstCovered(puts.anchors(rows));
        if (differs && (covered.isEmpty() || isWhole(run))) {
            return false;
        }
        requireLoggedValues(rows, covered.orElse(Long.MAX_VALUE), puts);
        requireGuardedKeys(run, point, stores);
        requireAppliedWrites(run, point, stores);
        if (differs) {
            throw new IOException(DIFFERS);
        }
        return true;
    }

    private boolean endsBefore(StartingPoint point) {
        return !wal.runs().isEmpty() && wal.runs().getLast().lastIndex() < point.index();
    }

    private static void requireLoggedValues(List<KeyValue> rows, long firstCovered, WalIndex puts) throws IOException {
        for (KeyValue row : rows) {
            if (row.modRevision() >= firstCovered && puts.lacks(row)) {
                throw new IOException("its value of revision " + row.modRevision() + " is not that of the WAL");
            }
        }
    }

    private void requireGuardedKeys(WalRun run, StartingPoint point, Stores stores)
            throws IOException, InterruptedException {
        OptionalLong lost = new Guards(stores.store().keyspace()).lostRevision(run, point.index());
        if (lost.isPresent()) {
            suspectedHoles.add(lost.getAsLong(), lost.getAsLong());
            throw new IOException("it lacks the key that a client has read at revision " + lost.getAsLong());
        }
    }

    private static void requireAppliedWrites(WalRun run, StartingPoint point, Stores stores)
            throws IOException, InterruptedException {
        OptionalLong lost = new Audit(stores).lostWrite(run, point.index());
        if (lost.isPresent()) {
            throw new IOException("it lacks the write of entry " + lost.getAsLong() + ", which it had applied");
        }
    }
}
