package io.e3fx.node.recovery;

import io.e3fx.messages.AlarmMember;
import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.machine.EtcdSnapshots;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.snapshot.EtcdMember;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.WalRun;
import io.e3fx.snapshot.recovery.RecoveryReport.Source;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.UnaryOperator;

/**
 * A state from which the WAL might be replayed. Only {@link #load} shows whether it is sound.
 *
 * @param name the file's name, for reports of damage
 * @param file absent for the empty store, and for a {@link Salvage}
 * @param run the entries that continue it
 */
record StartingPoint(
        Source source,
        String name,
        Optional<SnapshotFile> file,
        Optional<SnapshotInfo> info,
        Map<Long, EtcdMember> members,
        Optional<WalRun> run) {

    StartingPoint(
            Source source,
            String name,
            Optional<SnapshotFile> file,
            Map<Long, EtcdMember> members,
            Optional<WalRun> run) {
        this(source, name, file, file.map(SnapshotFile::info), members, run);
    }

    /** The index of the last entry that the state reflects. */
    long index() {
        return info.map(SnapshotInfo::raftIndex).orElse(0L);
    }

    /** The term of that entry; 0 if unknown, as with etcd 3.4. */
    long term() {
        return info.map(StartingPoint::termOf).orElse(0L);
    }

    /** etcd 3.4 never updates a term that came with a restored snapshot. */
    static long termOf(SnapshotInfo info) {
        return info.clusterVersion().matches("3\\.[0-4]\\..*") ? 0 : info.raftTerm();
    }

    /** Whether this is the tree of one of the database's two meta pages. */
    boolean isCommit() {
        return source == Source.DATABASE || source == Source.OTHER_META_PAGE;
    }

    long revision() {
        return info.map(SnapshotInfo::revision).orElse(1L);
    }

    long oldestRevision() {
        return Math.max(1, info.map(SnapshotInfo::compactedRevision).orElse(0L));
    }

    /** The index of the last entry that a replay from here reaches. */
    long lastIndex() {
        return run.map(WalRun::lastIndex).orElse(index());
    }

    /**
     * Reads the whole state.
     *
     * @throws IOException if it is not sound
     */
    Stores load(DoubleConsumer progress) throws IOException, InterruptedException {
        return load(progress, row -> row);
    }

    /** Reads the whole state, and shares the rows that another has too, so that they take no more memory. */
    Stores loadBeside(Stores other) throws IOException, InterruptedException {
        RowCursor known =
                new RowCursor(other.store().keyspace().log(), Comparator.comparingLong(KeyValue::modRevision));
        return load(_ -> {}, row -> known.find(row).orElse(row));
    }

    private Stores load(DoubleConsumer progress, UnaryOperator<KeyValue> share)
            throws IOException, InterruptedException {
        if (file.isEmpty()) {
            return Stores.EMPTY;
        }
        if (source != Source.BASE) {
            file.get().verifyPages();
        }
        List<KeyValue> rows = new ArrayList<>();
        file.get().forEachChange(progress, change -> rows.add(share.apply(EtcdSnapshots.version(change))));
        if (source != Source.BASE
                && !Audit.leftovers(rows, file.get().finishedCompaction()).isEmpty()) {
            throw new IOException("it has a page from before its last compaction");
        }
        Stores stores = Stores.of(rows, file.get().info());
        requireEveryRevision(stores.store().keyspace());
        if (source != Source.BASE && Audit.lacksKeptVersion(stores.store().keyspace())) {
            throw new IOException("it lacks rows that its last compaction has kept");
        }
        for (AlarmMember stored : file.get().alarms()) {
            for (var alarm : LoggedRequest.alarm(stored).stream().toList()) {
                stores = stores.apply(new LoggedRequest.AlarmChange(alarm, true));
            }
        }
        // A file that e3fx wrote has neither members nor alarms.
        boolean needsLog = term() == 0 || members.isEmpty();
        return needsLog && run.isPresent() ? LaggingIndex.rewound(stores, index(), run.get()) : stores;
    }

    /** Each revision changes a key, so a revision without a row shows that a page is damaged or was reused. */
    private void requireEveryRevision(Keyspace keyspace) throws IOException {
        long previous = oldestRevision();
        for (KeyValue change : keyspace.changes(previous + 1)) {
            if (change.modRevision() > previous + 1) {
                break;
            }
            previous = change.modRevision();
        }
        if (previous != keyspace.revision()) {
            throw new IOException("its history lacks revision " + (previous + 1));
        }
    }
}
