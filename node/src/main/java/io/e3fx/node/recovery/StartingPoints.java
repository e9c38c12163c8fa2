package io.e3fx.node.recovery;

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
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.DoubleConsumer;

/**
 * Finds a member's starting points, decides which are sound, and collects the damage. A database is sound if every page
 * has the keys that its branch expects, its history lacks no revision, and it passes the {@link WalCheck} and the {@link
 * CommitCheck}. Clusters with the same flags have the same IDs, so only the history shows that a base belongs to the WAL.
 * Confined to one thread.
 */
final class StartingPoints implements Closeable {
    private static final String LACKS_ROWS = "its tree does not have the rows that its other commit and the WAL show";

    private final Path database;
    private final Wal wal;
    private final List<StartingPoint> points = new ArrayList<>();
    private final List<SnapshotFile> files = new ArrayList<>();
    private final SequencedSet<Damage> damage = new LinkedHashSet<>();
    private final Holes suspectedHoles = new Holes();
    private final WalCheck walCheck;
    private boolean hasComparedCommits;
    private boolean isWalElsewhere;
    private boolean isBaseVerified;
    private long appliedIndex;
    private Optional<SnapshotFile> oldBase = Optional.empty();
    private Optional<SnapshotFile> baseFile = Optional.empty();

    StartingPoints(Path database, Wal wal) {
        this.database = database;
        this.wal = wal;
        walCheck = new WalCheck(wal, suspectedHoles);
    }

    /** Opens the candidates, without reading their keys. A base is checked completely, even if it is not needed. */
    void find(RecoveryRequest request) throws IOException, InterruptedException {

        isWalElsewhere = !Path.of(request.wal())
                .normalize()
                .equals(database.resolveSibling("../wal").normalize());
        addDatabase();
        for (String received : request.receivedDatabases()) {
            add(Source.RECEIVED_DATABASE, Path.of(received), 0);
        }
        damage.addAll(wal.damage());
        wal.runs().stream()
                .filter(walCheck::isWhole)
                .forEach(run -> points.add(
                        new StartingPoint(Source.EMPTY_STORE, "", Optional.empty(), Map.of(), Optional.of(run))));
        if (!request.base().isEmpty()) {
            addBase(Path.of(request.base()));
        }
        points.sort(
                Comparator.comparingLong(StartingPoint::lastIndex).reversed().thenComparing(StartingPoint::source));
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

    /** The base, whatever its age. */
    Optional<SnapshotFile> base() {
        return baseFile;
    }

    /** The revisions whose rows the database may have lost or revived, although its pages are valid. */
    Holes suspectedHoles() {
        return suspectedHoles;
    }

    List<Damage> damage() {
        return List.copyOf(damage);
    }

    private void addDatabase() throws IOException, InterruptedException {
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
        if (age > 0 && isFromBeforeRestore(point)) {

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

    /** A restore resets the index, so the older tree has the higher one. So it has if the newer root page is stale. */
    private boolean isFromBeforeRestore(StartingPoint older) {
        boolean mayBeRestored = wal.isRestored() || older.run().isEmpty();
        return mayBeRestored && points.stream().anyMatch(newer -> newer.index() < older.index());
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
        baseFile = base.file();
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
            history = walCheck.compare(base, base.load(_ -> {}));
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

    RecoveryException mismatch(String message) {
        return new RecoveryException(Reason.MISMATCH, message, damage());
    }

    /** Loads a starting point. If it is not sound, returns empty, and drops it from the candidates. */
    Optional<Replay> load(StartingPoint point, DoubleConsumer progress) throws RecoveryException, InterruptedException {
        if (!points.contains(point)) {
            return Optional.empty();
        }
        try {
            Stores stores = point.load(progress);
            boolean agrees = point.source() == Source.BASE || walCheck.agrees(point, stores);
            requireAgreementOfCommits(point, stores);
            if (agrees) {
                return Optional.of(Replay.of(point, stores));
            }
            if (isWalElsewhere && point.source() == Source.DATABASE) {
                throw mismatch("the database's newest revisions are not those of the WAL: they belong to different"
                        + " clusters, or the database is damaged");
            }
            if (point.source() == Source.OTHER_META_PAGE || isReplaceable(point)) {
                throw new IOException(WalCheck.DIFFERS);
            }
            damage.add(new Damage(point.name(), WalCheck.DIFFERS));
            // Replaying a log that may not be this database's could give a state that never existed.
            StartingPoint alone =
                    new StartingPoint(point.source(), point.name(), point.file(), point.members(), Optional.empty());
            return Optional.of(Replay.of(alone, stores.uncertain()));
        } catch (RecoveryException refusal) {
            throw refusal;
        } catch (IOException e) {
            drop(point, detail(e));
            return Optional.empty();
        }
    }

    private void drop(StartingPoint point, String detail) {
        points.remove(point);
        if (point.source() != Source.OTHER_META_PAGE) {
            damage.add(new Damage(point.name(), detail));
        } else if (points.stream().noneMatch(other -> other.source() == Source.DATABASE)) {
            damage.add(new Damage(point.name(), "by its other meta page, " + detail));
        }
    }

    /**
     * Compares the database's commits when the first is loaded, and drops those that are wrong.
     *
     * @throws IOException if this one is wrong, or may be
     */
    private void requireAgreementOfCommits(StartingPoint point, Stores stores)
            throws IOException, InterruptedException {
        if (hasComparedCommits || !point.isCommit()) {
            return;
        }
        hasComparedCommits = true;
        Optional<StartingPoint> other = points.stream()
                .filter(candidate -> candidate.isCommit() && !candidate.equals(point))
                .findAny();
        switch (new CommitCheck(database, wal, new CommitComparison.Commit(point, stores)).against(other)) {
            case CommitCheck.Verdict.Agreement _ -> {}
            case CommitCheck.Verdict.Wrong(var wrong) when wrong.equals(point) -> throw new IOException(LACKS_ROWS);
            case CommitCheck.Verdict.Wrong(var wrong) -> drop(wrong, LACKS_ROWS);
            case CommitCheck.Verdict.Dispute(var revisions) -> {
                revisions.forEach(revision -> suspectedHoles.add(revision, revision));
                other.ifPresent(points::remove);
                throw new IOException("its commits differ in rows that neither the WAL nor a compaction explains");
            }
        }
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
