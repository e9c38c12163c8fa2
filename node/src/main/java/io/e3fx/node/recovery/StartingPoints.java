package io.e3fx.node.recovery;

import io.e3fx.node.v3.KeyValue;
import io.e3fx.snapshot.Damage;
import io.e3fx.snapshot.EtcdMember;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.WalRun;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryException.Reason;
import io.e3fx.snapshot.recovery.RecoveryReport.Source;
import io.e3fx.snapshot.recovery.RecoveryRequest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.DoubleConsumer;

/** Finds a member's starting points, decides which are sound, and collects the damage. Confined to one thread. */
final class StartingPoints implements Closeable {
    private static final String DIFFERS = "its newest revisions are not those of the WAL";

    private final Wal wal;
    private final List<StartingPoint> points = new ArrayList<>();
    private final List<SnapshotFile> files = new ArrayList<>();
    private final SequencedSet<Damage> damage = new LinkedHashSet<>();
    private boolean isWalElsewhere;
    private boolean isBaseVerified;
    private long appliedIndex;
    private Optional<SnapshotFile> oldBase = Optional.empty();

    StartingPoints(Wal wal) {
        this.wal = wal;
    }

    /** Opens the candidates, without reading their keys. A base is checked completely, even if it is not needed. */
    void find(RecoveryRequest request) throws IOException, InterruptedException {
        Path database = Path.of(request.database());
        isWalElsewhere = !Path.of(request.wal())
                .normalize()
                .equals(database.resolveSibling("../wal").normalize());
        addDatabase(database);
        for (String received : request.receivedDatabases()) {
            add(Source.RECEIVED_DATABASE, Path.of(received), 0);
        }
        damage.addAll(wal.damage());
        wal.runs().stream()
                .filter(this::isWhole)
                .forEach(run -> points.add(
                        new StartingPoint(Source.EMPTY_STORE, "", Optional.empty(), Map.of(), Optional.of(run))));
        if (!request.base().isEmpty()) {
            addBase(Path.of(request.base()));
        }
        points.sort(
                Comparator.comparingLong(StartingPoint::lastIndex).reversed().thenComparing(StartingPoint::source));
    }

    /** A restore marks its log between the entries of term 1 and 2. A run that spans them cannot have lost the mark. */
    private boolean isWhole(WalRun run) {
        return !wal.isRestored() && run.contains(1) && run.term(run.lastIndex()) > 1;
    }

    /** Whether the base's history shows that it belongs to the WAL, and not to a cluster with the same IDs. */
    boolean isBaseVerified() {
        return isBaseVerified;
    }

    /** The last entry that the member is known to have applied, also by a database that has proved unsound. */
    long appliedIndex() {
        return appliedIndex;
    }

    /** Returns the candidates that have not proved unsound, with those that reach furthest first. */
    List<StartingPoint> bestFirst() {
        return List.copyOf(points);
    }

    /** A base that is too old for the WAL, and so can only fill holes. */
    Optional<SnapshotFile> oldBase() {
        return oldBase;
    }

    List<Damage> damage() {
        return List.copyOf(damage);
    }

    private void addDatabase(Path database) throws IOException, InterruptedException {
        String name = String.valueOf(database.getFileName());
        if (Files.notExists(database)) {
            damage.add(new Damage(name, "it is missing"));
            return;
        }
        try {
            if (SnapshotFile.metaPageCount(database) == 1) {
                damage.add(new Damage(name, "one of its two meta pages is invalid"));
                add(Source.OTHER_META_PAGE, database, 0);
            } else {
                add(Source.DATABASE, database, 0);
                add(Source.OTHER_META_PAGE, database, 1);
            }
        } catch (SnapshotException e) {
            damage.add(new Damage(name, e.detail()));
        }
    }

    private void add(Source source, Path path, int age) throws IOException, InterruptedException {
        String name = String.valueOf(path.getFileName());
        StartingPoint point;
        try {
            point = point(source, name, SnapshotFile.openAtMetaPage(path, age));
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            // The older tree of a sound database is often overwritten, which is no damage.
            if (age == 0) {
                damage.add(new Damage(name, detail(e)));
            }
            return;
        }
        if (age > 0 && points.stream().anyMatch(newer -> newer.index() < point.index())) {
            // A restore has reset the index, so the older tree belongs to the former cluster.
            return;
        }
        if (point.index() == 0) {
            // etcd creates an empty database in place of a missing one.
            if (age == 0) {
                damage.add(new Damage(name, "it has applied no entry of the WAL"));
            }
        } else if (!isForeign(point)) {
            appliedIndex = Math.max(appliedIndex, point.index());
            points.add(point);
        } else if (isWalElsewhere) {
            throw mismatch("the database and the WAL belong to different clusters");
        } else {
            damage.add(new Damage(name, "it has none of the members that the WAL names"));
        }
    }

    private StartingPoint point(Source source, String name, SnapshotFile file)
            throws IOException, InterruptedException {
        files.add(file);
        long index = file.info().raftIndex();
        long term = StartingPoint.termOf(file.info());
        // An entry that is not known to be committed may belong to a log that the database's leader has replaced.
        Optional<WalRun> run = wal.runAfter(index)
                .filter(log -> term == 0
                        || !log.contains(index)
                        || log.term(index) == term
                        || (source == Source.DATABASE && index <= log.commitIndex()));
        return new StartingPoint(source, name, Optional.of(file), file.members(), run);
    }

    /** Whether a database knows no member that the WAL names. A removed member's own database no longer lists it. */
    boolean isForeign(StartingPoint point) throws IOException {
        Set<Long> logged = new HashSet<>();
        for (WalRun run : wal.runs()) {
            for (WalRun.Entry change : run.membershipChanges()) {
                logged.add(EtcdMember.idOf(change));
            }
        }
        boolean wasRemoved = logged.contains(wal.memberId()) && !loggedMembers().containsKey(wal.memberId());
        logged.add(wal.memberId());
        return wal.memberId() != 0
                && !point.members().isEmpty()
                && !wasRemoved
                && Collections.disjoint(logged, point.members().keySet());
    }

    private void addBase(Path path) throws IOException, InterruptedException {
        StartingPoint base;
        try {
            base = point(Source.BASE, String.valueOf(path.getFileName()), SnapshotFile.open(path, _ -> {}));
        } catch (SnapshotException e) {
            throw mismatch("the base cannot be read: " + e.getMessage());
        }
        if (isForeign(base)) {
            throw mismatch("the base is a backup of another cluster: it has none of this cluster's members");
        }
        if (base.run().isEmpty()
                && !wal.runs().isEmpty()
                && base.index() < wal.runs().getLast().firstIndex()) {
            oldBase = base.file();
            return;
        }
        if (base.run().isEmpty()) {
            throw mismatch("the WAL does not continue the base, whose last entry is " + base.index()
                    + ": it is too new, or a backup of another cluster");
        }
        HistoryCheck.Result history;
        try {
            history = compare(base, base.load(_ -> {}));
        } catch (IOException e) {
            throw mismatch("the base cannot be read: " + detail(e));
        }
        if (history == HistoryCheck.Result.DIFFERS
                || (history == HistoryCheck.Result.UNKNOWN && base.members().isEmpty())) {
            throw mismatch("the base is a backup of another cluster: its newest revisions are not in the WAL");
        }
        isBaseVerified = history == HistoryCheck.Result.AGREES;
        points.add(base);
    }

    private HistoryCheck.Result compare(StartingPoint point, Stores stores) throws IOException, InterruptedException {
        Optional<WalRun> log = point.run();
        return log.isEmpty()
                ? HistoryCheck.Result.UNKNOWN
                : HistoryCheck.compare(stores, point.index(), log.get(), isWhole(log.get()));
    }

    RecoveryException mismatch(String message) {
        return new RecoveryException(Reason.MISMATCH, message, damage());
    }

    /** Loads a starting point. If it is not sound, returns empty, and drops it from the candidates. */
    Optional<Replay> load(StartingPoint point, DoubleConsumer progress) throws RecoveryException, InterruptedException {
        try {
            Stores stores = point.load(progress);
            if (point.source() == Source.BASE || agreesWithWal(point, stores)) {
                return Optional.of(Replay.of(point, stores));
            }
            if (isWalElsewhere && point.source() == Source.DATABASE) {
                throw mismatch("the database's newest revisions are not those of the WAL: they belong to different"
                        + " clusters, or the database is damaged");
            }
            if (point.source() == Source.OTHER_META_PAGE || isReplaceable(point)) {
                throw new IOException(DIFFERS);
            }
            damage.add(new Damage(point.name(), DIFFERS));
            // Replaying a log that may not be this database's could give a state that never existed.
            StartingPoint alone =
                    new StartingPoint(point.source(), point.name(), point.file(), point.members(), Optional.empty());
            return Optional.of(Replay.of(alone, stores.uncertain()));
        } catch (RecoveryException refusal) {
            throw refusal;
        } catch (IOException e) {
            points.remove(point);
            if (point.source() != Source.OTHER_META_PAGE) {
                damage.add(new Damage(point.name(), detail(e)));
            } else if (points.stream().noneMatch(other -> other.source() == Source.DATABASE)) {
                damage.add(new Damage(point.name(), "by its other meta page, " + detail(e)));
            }
            return Optional.empty();
        }
    }

    /**
     * Returns false if the database may belong to another WAL.
     *
     * @throws IOException if it belongs to this one, but has lost or altered one of its writes
     */
    private boolean agreesWithWal(StartingPoint point, Stores stores) throws IOException, InterruptedException {
        if (point.run().isEmpty() || point.file().isEmpty()) {
            return true;
        }
        boolean differs = compare(point, stores) == HistoryCheck.Result.DIFFERS;
        WalIndex puts = new WalIndex(point.run().get());
        List<KeyValue> rows = stores.store().keyspace().versions().stream()
                .sorted(Comparator.comparingLong(KeyValue::modRevision))
                .toList();
        Optional<Long> covered = WalIndex.firstCovered(puts.anchors(rows));
        if (differs && (covered.isEmpty() || isWhole(point.run().get()))) {
            return false;
        }
        for (KeyValue row : rows) {
            if (row.modRevision() >= covered.orElse(Long.MAX_VALUE) && puts.lacks(row)) {
                throw new IOException("its value of revision " + row.modRevision() + " is not that of the WAL");
            }
        }
        OptionalLong lost = new Audit(stores).lostWrite(point.run().get(), point.index());
        if (lost.isPresent()) {
            throw new IOException("it lacks the write of entry " + lost.getAsLong() + ", which it had applied");
        }
        if (differs) {
            throw new IOException(DIFFERS);
        }
        return true;
    }

    /**
     * Whether a replay from an earlier start arrives at the database's revision. If not, the database may hold keys that
     * the WAL never had, as after the WAL was deleted and etcd restarted.
     */
    private boolean isReplaceable(StartingPoint database) throws IOException, InterruptedException {
        for (StartingPoint other : points) {
            boolean isEarlier = (other.source() == Source.EMPTY_STORE || other.source() == Source.BASE)
                    && other.index() <= database.index()
                    && other.lastIndex() >= database.lastIndex();
            if (isEarlier) {
                Replay replay = Replay.of(other, other.load(_ -> {}))
                        .until(database.index(), Long.MAX_VALUE, (_, _) -> {}, _ -> {});
                return replay.stores().revision() == database.revision();
            }
        }
        return false;
    }

    /** Returns the cluster's newest known members, by ID. */
    Map<Long, EtcdMember> members(StartingPoint point) throws IOException {
        boolean hasWholeLog = wal.runs().stream().anyMatch(run -> run.contains(1) && run.lastIndex() >= point.index());
        return hasWholeLog ? loggedMembers() : withChanges(point.members(), point.index());
    }

    private Map<Long, EtcdMember> loggedMembers() throws IOException {
        return withChanges(Map.of(), 0);
    }

    private Map<Long, EtcdMember> withChanges(Map<Long, EtcdMember> initial, long afterIndex) throws IOException {
        Map<Long, EtcdMember> members = new HashMap<>(initial);
        for (WalRun run : wal.runs()) {
            for (WalRun.Entry change : run.membershipChanges()) {
                if (change.index() > afterIndex) {
                    EtcdMember.apply(change, change.index() <= run.commitIndex(), members);
                }
            }
        }
        return members;
    }

    private static String detail(IOException failure) {
        return failure instanceof SnapshotException known ? known.detail() : String.valueOf(failure.getMessage());
    }

    @Override
    public void close() throws IOException {
        for (SnapshotFile file : files) {
            file.close();
        }
    }
}
