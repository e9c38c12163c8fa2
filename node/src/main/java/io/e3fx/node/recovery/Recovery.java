package io.e3fx.node.recovery;

import com.google.protobuf.ByteString;
import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.machine.EtcdSnapshots;
import io.e3fx.snapshot.EtcdMember;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotStream;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.recovery.KubernetesFindings;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryException.Reason;
import io.e3fx.snapshot.recovery.RecoveryListing;
import io.e3fx.snapshot.recovery.RecoveryListing.Cause;
import io.e3fx.snapshot.recovery.RecoveryListing.Revisions;
import io.e3fx.snapshot.recovery.RecoveryReport;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import io.e3fx.snapshot.recovery.RecoveryReport.Source;
import io.e3fx.snapshot.recovery.RecoveryRequest;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.stream.Collectors;

/**
 * Carries out one {@link RecoveryRequest}. It only reads the member's files. Blocks; confined to one thread.
 *
 * <p>{@link StartingPoints} ranks the databases, the empty store and the base. The WAL's entries are then applied to a
 * member's own {@link Stores}. A database is sound only if its pages, the {@link WalCheck} and the {@link CommitCheck}
 * show nothing lost. Otherwise, or before its compaction, {@link Salvage} takes over. The {@link ValueCheck} comes last.
 */
public final class Recovery {
    private static final int BUFFER_BYTES = 1 << 20;

    private final Path databaseFile;
    private final Wal wal;
    private final StartingPoints points;
    private final DoubleConsumer progress;

    private Recovery(Path databaseFile, Wal wal, StartingPoints points, DoubleConsumer progress) {
        this.databaseFile = databaseFile;
        this.wal = wal;
        this.points = points;
        this.progress = progress;
    }

    /**
     * Returns a {@link RecoveryReport} or a {@link RecoveryListing}, as the request's goal says.
     *
     * @param progress receives a share from 0 to 1, very often; it goes back if a starting point proves unsound
     * @throws RecoveryException if the request is refused
     */
    public static Serializable run(RecoveryRequest request, DoubleConsumer progress)
            throws IOException, InterruptedException {
        Wal wal = Wal.read(Path.of(request.wal()), share -> progress.accept(share / 10));
        try (StartingPoints points = new StartingPoints(Path.of(request.database()), wal)) {
            points.find(request);
            Recovery recovery = new Recovery(Path.of(request.database()), wal, points, progress);
            return switch (request.goal()) {
                case RecoveryRequest.Listing(var prefix) -> recovery.list(new Deletions(prefix));
                case RecoveryRequest.Snapshot(var file, long revision) -> recovery.write(Path.of(file), revision);
            };
        }
    }

    private RecoveryReport write(Path file, long revision) throws IOException, InterruptedException {
        ValueCheck values = new ValueCheck(revision == 0 ? newest() : atRevision(revision));
        Recovered result = values.run(databaseFile, points.base());
        Replay replay = result.replay();
        Stores stores = replay.stores();
        SnapshotStream in = EtcdSnapshots.write(stores.store(), stores.auth(), replay.index(), replay.term());
        try (OutputStream out = new FileOutputStream(file.toFile())) {
            byte[] buffer = new byte[BUFFER_BYTES];
            long written = 0;
            for (int count; (count = in.readNBytes(buffer, 0, buffer.length)) > 0; written += count) {
                out.write(buffer, 0, count);
                stage(0.7, 1).accept((double) written / in.databaseBytes());
            }
        }
        boolean isSalvaged = replay.start().source() == Source.SALVAGE;
        return report(
                result,
                revision != 0,
                new Volumes(stores.store().keyspace(), values.corruptObjects()).findings(isSalvaged));
    }

    private Recovered newest() throws IOException, InterruptedException {
        for (StartingPoint point : points.bestFirst()) {
            // A state from before the WAL may be months old, and only a salvage can apply the WAL across the gap.
            boolean isBeforeWal =
                    point.run().isEmpty() && wal.runs().stream().anyMatch(run -> run.firstIndex() > point.index());
            Optional<Salvage> later = isBeforeWal
                    ? salvage(Long.MAX_VALUE).filter(found -> found.lastIndex() > point.index())
                    : Optional.empty();
            if (later.isPresent()) {
                return later.get().at(later.get().lastRevision());
            }
            Optional<Replay> replay = replay(point, Long.MAX_VALUE);
            if (replay.isPresent()) {
                return new Recovered(replay.get());
            }
        }
        Salvage salvage = salvage(Long.MAX_VALUE).orElseThrow(this::noStartingPoint);
        return salvage.at(salvage.lastRevision());
    }

    private Optional<Salvage> salvage(long oldestWanted) throws IOException, InterruptedException {
        return Salvage.of(databaseFile, points, wal, oldestWanted, stage(0.1, 0.7));
    }

    /** Prefers a replay to a database's history, which has no earlier leases and accounts. */
    private Recovered atRevision(long revision) throws IOException, InterruptedException {
        for (StartingPoint point : points.bestFirst()) {
            Optional<Replay> replay = point.revision() <= revision ? replay(point, revision) : Optional.empty();
            if (replay.isPresent() && replay.get().stores().revision() == revision) {
                return new Recovered(
                        agreesWithDatabase(replay.get())
                                ? replay.get()
                                : replay.get().with(replay.get().stores().uncertain()));
            }
        }
        for (StartingPoint point : points.bestFirst()) {
            boolean hasRevision = point.oldestRevision() <= revision && revision < point.revision();
            Optional<Replay> loaded = hasRevision ? points.load(point, stage(0.1, 0.7)) : Optional.empty();
            if (loaded.isPresent()) {
                return new Recovered(loaded.get().with(loaded.get().stores().rolledBack(revision)));
            }
        }
        RecoveryListing listing = list(new Deletions(ByteString.EMPTY));
        if (listing.reach().getFirst().first() <= revision && revision <= listing.lastSalvaged()) {
            return salvage(revision).orElseThrow(this::noStartingPoint).at(revision);
        }
        String reach = listing.reach().stream()
                .map(range -> range.first() + " to " + range.last())
                .collect(Collectors.joining(" and "));
        throw new RecoveryException(
                Reason.REVISION_OUT_OF_REACH,
                "revision " + revision + " cannot be recovered, only the revisions " + reach,
                points.damage());
    }

    private Optional<Replay> replay(StartingPoint point, long maxRevision) throws IOException, InterruptedException {
        Optional<Replay> loaded = points.load(point, stage(0.1, 0.5));
        return loaded.isEmpty()
                ? loaded
                : Optional.of(loaded.get()
                        .until(loaded.get().start().lastIndex(), maxRevision, (_, _) -> {}, stage(0.5, 0.7)));
    }

    /** Whether the replay, if continued, arrives at the revision of the member's own database. */
    private boolean agreesWithDatabase(Replay replay) throws IOException, InterruptedException {
        Optional<StartingPoint> later = database()
                .filter(database -> database.index() > replay.index()
                        && database.index() <= replay.start().lastIndex());
        return later.isEmpty()
                || replay.until(later.get().index(), Long.MAX_VALUE, (_, _) -> {}, _ -> {})
                                .stores()
                                .revision()
                        == later.get().revision();
    }

    private Optional<StartingPoint> database() {
        return points.bestFirst().stream()
                .filter(point -> point.source() == Source.DATABASE)
                .findAny();
    }

    private RecoveryListing list(Deletions deletions) throws IOException, InterruptedException {
        List<Revisions> reach = new ArrayList<>();
        long lastSalvaged = listSalvaged(deletions, reach);
        long coveredIndex = -1;
        List<StartingPoint> oldestFirst = points.bestFirst().stream()
                .sorted(Comparator.comparingLong(StartingPoint::oldestRevision)
                        .thenComparing(point -> point.source() != Source.EMPTY_STORE && point.source() != Source.BASE))
                .toList();
        for (StartingPoint point : oldestFirst) {
            Optional<Replay> loaded =
                    point.lastIndex() > coveredIndex ? points.load(point, stage(0.1, 0.5)) : Optional.empty();
            if (loaded.isEmpty()) {
                continue;
            }
            for (long revision = point.oldestRevision() + 1; revision <= point.revision(); revision++) {
                deletions.add(loaded.get().stores().store().keyspace(), revision, Cause.UNKNOWN, "");
            }
            Replay replay = loaded.get()
                    .until(
                            loaded.get().start().lastIndex(),
                            Long.MAX_VALUE,
                            (request, after) -> add(request, after, deletions),
                            stage(0.5, 1));
            boolean joins = !reach.isEmpty() && reach.getLast().last() + 1 >= point.oldestRevision();
            long first = joins ? reach.removeLast().first() : point.oldestRevision();
            reach.add(new Revisions(first, replay.stores().revision()));
            coveredIndex = point.lastIndex();
        }
        if (reach.isEmpty()) {
            throw noStartingPoint();
        }
        return new RecoveryListing(points.damage(), reach, deletions.largestFirst(), lastSalvaged);
    }

    /** Lists what precedes the oldest sound starting point, and returns the last such revision, or 0. */
    private long listSalvaged(Deletions deletions, List<Revisions> reach) throws IOException, InterruptedException {
        long sound = Long.MAX_VALUE;
        for (StartingPoint point : points.bestFirst().reversed()) {
            if (point.oldestRevision() < sound
                    && points.load(point, stage(0.1, 0.5)).isPresent()) {
                sound = point.oldestRevision();
            }
        }
        Optional<Salvage> salvage = sound > 1 ? salvage(1) : Optional.empty();
        if (salvage.isEmpty() || salvage.get().firstRevision() >= sound) {
            return 0;
        }
        salvage.get().list(deletions, sound);
        reach.add(new Revisions(
                salvage.get().firstRevision(), Math.min(sound - 1, salvage.get().lastRevision())));
        return reach.getLast().last();
    }

    private static void add(LoggedRequest logged, Stores after, Deletions deletions) {
        if (logged instanceof LoggedRequest.Store write) {
            deletions.add(
                    Deletions.changes(after.store().keyspace(), after.revision()),
                    after.revision(),
                    Deletions.Author.of(write));
        }
    }

    private RecoveryException noStartingPoint() {
        String log = wal.isMissing()
                ? "there is no WAL"
                : wal.isRestored()
                        ? "the WAL starts at a restored snapshot (restore that again with the same flags, and use its member/snap/db as the base)"
                        : "the WAL does not reach back to the cluster's first entry";
        return new RecoveryException(
                Reason.NO_STARTING_POINT,
                "there is no sound starting point: the database is unusable, and " + log
                        + (points.oldBase().isPresent() ? ", nor to the base, which is too old" : ""),
                points.damage());
    }

    private RecoveryReport report(Recovered result, boolean isAtRevision, KubernetesFindings kubernetes)
            throws IOException {
        Replay replay = result.replay();
        StartingPoint start = replay.start();
        Map<Long, EtcdMember> members = points.members(start);
        int voterCount = (int)
                members.values().stream().filter(member -> !member.isLearner()).count();
        // Without a WAL, only a sole member can be identified.
        Optional<EtcdMember> own = wal.memberId() == 0 && members.size() == 1
                ? members.values().stream().findAny()
                : Optional.ofNullable(members.get(wal.memberId()));
        boolean isSoleVoter =
                voterCount == 1 && own.filter(member -> !member.isLearner()).isPresent();
        // A sole voter commits every entry in its log.
        long unknownCount = isSoleVoter ? 0 : replay.unrecordedCount();
        long revision = replay.stores().revision();
        long certainRevision = isSoleVoter ? revision : replay.certainRevision();
        Set<Caveat> caveats = EnumSet.noneOf(Caveat.class);
        caveats.addAll(result.caveats());
        if (!isAtRevision) {
            addIf(!isSoleVoter, Caveat.OTHER_MEMBERS, caveats);
            addIf(wal.isMissing(), Caveat.NO_WAL, caveats);
            boolean endsEarly = start.run().filter(wal::endsWith).isEmpty() || replay.index() < points.appliedIndex();
            addIf(!wal.isMissing() && endsEarly, Caveat.WAL_INCOMPLETE, caveats);
        }
        addIf(unknownCount > 0, Caveat.UNKNOWN_COMMIT, caveats);
        addIf(replay.stores().isUncertain(), Caveat.UNCERTAIN_REPLAY, caveats);
        addIf(start.source() == Source.BASE && !points.isBaseVerified(), Caveat.UNVERIFIED_BASE, caveats);
        addIf(revision < start.revision(), Caveat.LATER_LEASES, caveats);
        addIf(replay.hasV2Writes(), Caveat.V2_KEYS, caveats);
        long before = start.source() == Source.SALVAGE
                ? start.run().map(run -> run.firstIndex() - 1).orElse(start.index())
                : start.index();
        return new RecoveryReport(
                points.damage(),
                new RecoveryReport.Start(start.source(), start.index(), start.revision()),
                replay.index() - before,
                unknownCount,
                certainRevision,
                revision,
                replay.stores().store().keyspace().live().size(),
                List.copyOf(caveats),
                new RecoveryReport.Member(
                        own.map(EtcdMember::name).orElse(""),
                        own.map(EtcdMember::peerUrls).orElse(List.of()),
                        voterCount),
                database()
                        .flatMap(StartingPoint::file)
                        .map(SnapshotFile::databaseBytes)
                        .orElse(0L),
                result.doubts(),
                kubernetes);
    }

    private static void addIf(boolean applies, Caveat caveat, Set<Caveat> caveats) {
        if (applies) {
            caveats.add(caveat);
        }
    }

    private DoubleConsumer stage(double from, double to) {
        return share -> progress.accept(from + (to - from) * share);
    }
}
