package io.e3fx.node.recovery;

import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.node.recovery.Version.Origin;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.SpaceQuota;
import io.e3fx.node.v3.V3Store;
import io.e3fx.snapshot.DamagedDatabase;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.Wal;
import io.e3fx.snapshot.WalRun;
import io.e3fx.snapshot.recovery.Doubts;
import io.e3fx.snapshot.recovery.Doubts.Reason;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import io.e3fx.snapshot.recovery.RecoveryReport.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The history that can be pieced together where no starting point leads: from a damaged database, or before its
 * compaction. Its results are always partial. For the newest state, unused pages fill only holes, because
 * elsewhere they would revive deleted keys. Confined to one thread.
 */
final class Salvage {
    private static final int MAX_START_ATTEMPTS = 4;

    private final Remains remains;
    private final StartingPoint start;
    private final Set<Caveat> caveats = EnumSet.noneOf(Caveat.class);
    private Optional<GuidedReplay> replay = Optional.empty();
    private List<Version> history = List.of();

    private Salvage(DamagedDatabase database, Remains remains, Wal wal) {
        this.remains = remains;
        long index = remains.info().raftIndex();
        Optional<WalRun> run = wal.runAfter(index);
        if (run.isEmpty()
                && !wal.runs().isEmpty()
                && index < wal.runs().getLast().firstIndex()) {
            run = Optional.of(wal.runs().getLast());
            remains.holes().add(remains.info().revision() + 1, Long.MAX_VALUE);
            caveats.addAll(List.of(Caveat.DAMAGED_ACCOUNTS, Caveat.DAMAGED_LEASES));
        }
        start = new StartingPoint(
                Source.SALVAGE, "", Optional.empty(), Optional.of(remains.info()), database.members(), run);
        if (database.hasDamagedAccounts()) {
            caveats.add(Caveat.DAMAGED_ACCOUNTS);
        }
        if (database.hasDamagedLeases()) {
            caveats.add(Caveat.DAMAGED_LEASES);
        }
    }

    /**
     * Reads what is left. Returns empty if that is no row at all, or another cluster's database.
     *
     * @param oldestWanted if this revision is compacted, unused pages are also searched for compacted values
     */
    static Optional<Salvage> of(Path file, StartingPoints points, Wal wal, long oldestWanted, DoubleConsumer progress)
            throws IOException, InterruptedException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (DamagedDatabase database =
                DamagedDatabase.open(file, index -> wal.runAfter(index).isPresent())) {
            Remains remains = new Remains(database, points.oldBase(), share -> progress.accept(share / 2));
            if (remains.hasForeignBase()) {
                throw points.mismatch("the base is a backup of another cluster: it lacks the database's older keys");
            }
            Salvage salvage = new Salvage(database, remains, wal);
            remains.suspect(points.suspectedHoles());
            remains.fillHoles();
            if (remains.versions().isEmpty() || points.isForeign(salvage.start)) {
                return Optional.empty();
            }
            salvage.history = remains.versions();
            if (salvage.start.run().isPresent()) {
                salvage.replay(salvage.start.run().get(), oldestWanted, share -> progress.accept((1 + share) / 2));
            }
            return Optional.of(salvage);
        }
    }

    private void replay(WalRun run, long oldestWanted, DoubleConsumer progress)
            throws IOException, InterruptedException {
        WalIndex wal = new WalIndex(run);
        var evidence = new GuidedReplay.Evidence(remains, run, wal, wal.anchors(remains.rows()));
        long first = startRevision(evidence, new TreeMap<>());
        boolean goesBack = Math.max(first, oldestWanted) < remains.info().compactedRevision();
        NavigableMap<ByteString, KeyValue> spares = goesBack ? remains.sparesAt(first) : new TreeMap<>();
        // With the spare rows, more deletes find keys, and so make a revision.
        first = spares.isEmpty() ? first : startRevision(evidence, spares);
        remains.compareWith(wal, first);
        GuidedReplay done = new GuidedReplay(evidence, first, spares);
        history = Version.merged(Stream.concat(remains.versions().stream(), done.finish(progress).stream()));
        remains.holes().add(remains.info().revision() + 1, done.appliedRevision());
        replay = Optional.of(done);
    }

    /** Finds the revision before the WAL's first entry, by counting back from the first one that is known. */
    private long startRevision(GuidedReplay.Evidence evidence, NavigableMap<ByteString, KeyValue> spares)
            throws IOException, InterruptedException {
        Map.Entry<Long, Long> known = Objects.requireNonNullElse(
                evidence.anchors().firstEntry(), Map.entry(remains.info().raftIndex(), lastRevision()));
        long revision = Math.max(
                1,
                known.getValue()
                        - Math.max(0, known.getKey() + 1 - evidence.run().firstIndex()));
        long error = 1;
        for (int attempt = 0; attempt < MAX_START_ATTEMPTS && error != 0; attempt++) {
            error = new GuidedReplay(evidence, revision, spares).measureStart();
            revision = Math.max(1, revision + error);
        }
        return revision;
    }

    long firstRevision() {
        return Math.min(
                start.oldestRevision(), replay.map(GuidedReplay::startRevision).orElse(Long.MAX_VALUE));
    }

    long lastRevision() {
        return Math.max(remains.info().revision(), history.getLast().revision());
    }

    long lastIndex() {
        return start.lastIndex();
    }

    /** Adds the revisions after {@link #firstRevision}, up to the given one. */
    void list(Deletions deletions, long lastRevision) {
        history.stream()
                .filter(version -> version.revision() > firstRevision() && version.revision() <= lastRevision)
                .map(Version::row)
                .collect(Collectors.groupingBy(KeyValue::modRevision, TreeMap::new, Collectors.toList()))
                .forEach((revision, rows) -> deletions.add(
                        rows,
                        revision,
                        replay.map(done -> done.author(revision)).orElse(Deletions.Author.UNKNOWN)));
    }

    Recovered at(long revision) {
        SnapshotInfo info = remains.info();
        boolean isCompacted = revision < info.compactedRevision();
        List<KeyValue> rows = new ArrayList<>();
        Map<ByteString, Version> newest = new HashMap<>();
        Map<ByteString, Reason> doubtful = new TreeMap<>();
        long compacted = Math.min(revision, info.compactedRevision());
        long previous = 1;
        for (Version version : history) {
            Optional<Version> earlier = Optional.ofNullable(newest.get(version.key()));
            if (version.revision() > revision) {
                break;
            }
            if (!isCompacted && isOverruled(version, earlier)) {
                earlier.filter(kept -> !kept.row().value().equals(version.row().value()))
                        .ifPresent(kept -> doubtful.put(kept.key(), Reason.MAYBE_OUTDATED));
                continue;
            }
            newest.put(version.key(), version);
            doubtful.compute(
                    version.key(),
                    (_, _) -> doubt(version, earlier, isCompacted).orElse(null));
            if (!version.hasLostValue()) {
                // A history with gaps must not be watched.
                compacted = version.revision() > previous + 1 ? Math.max(compacted, version.revision()) : compacted;
                previous = version.revision();
                rows.add(version.row());
            }
        }
        var state = new SnapshotInfo(
                revision, previous < revision ? revision : compacted, info.leases(), info.auth(), 0, 0, "");
        return new Recovered(withRest(Stores.of(rows, state)), doubts(doubtful, revision), caveats(revision));
    }

    /** Whether a guess contradicts the tree where that has lost nothing. A row from before the WAL is certainly older. */
    private boolean isOverruled(Version version, Optional<Version> earlier) {
        boolean isGuess = version.origin() == Origin.GUESS || version.origin() == Origin.NAME;
        return isGuess
                && !remains.isLost(version.revision())
                && earlier.filter(other -> other.origin() != Origin.TREE || other.revision() < firstRevision())
                        .isEmpty();
    }

    private Optional<Reason> doubt(Version version, Optional<Version> earlier, boolean isCompacted) {
        boolean hadValue = earlier.filter(other -> !other.row().isDeletion() && !other.hasLostValue())
                .isPresent();
        if (version.hasLostValue()) {
            return Optional.of(hadValue ? Reason.MAYBE_OUTDATED : Reason.NO_VALUE);
        }
        boolean isPut = !version.row().isDeletion();
        boolean contradictsTree = !isCompacted
                && !remains.isLost(version.revision())
                && (isPut
                        || earlier.filter(other -> other.origin() == Origin.TREE)
                                .isPresent());
        return switch (version.origin()) {
            case TREE, NAME -> Optional.empty();
            case WAL -> Optional.of(Reason.MAYBE_NEVER_WRITTEN).filter(_ -> contradictsTree);
            case SPARE -> Optional.of(Reason.MAYBE_OUTDATED).filter(_ -> isPut);
            case GUESS ->
                Optional.of(Reason.MAYBE_NEVER_WRITTEN)
                        .filter(_ -> isPut || contradictsTree || remains.isLost(version.revision()));
            case CORRUPT -> Optional.of(Reason.CORRUPT_VALUE);
        };
    }

    private Replay withRest(Stores keys) {
        Replay done = replay.map(guided -> guided.result(start)).orElseGet(() -> Replay.of(start, keys));
        Stores rest = done.stores();
        return done.with(new Stores(
                new V3Store(keys.store().keyspace(), rest.store().leases(), SpaceQuota.FREE), rest.auth(), false));
    }

    private Doubts doubts(Map<ByteString, Reason> doubtful, long revision) {
        return doubts(
                remains.holes().upTo(revision).stream()
                        .map(hole -> new Doubts.Hole(
                                hole.first(),
                                hole.last(),
                                replay.filter(done -> done.covers(hole.first())).isPresent()))
                        .toList(),
                doubtful,
                0);
    }

    static Doubts doubts(List<Doubts.Hole> holes, Map<ByteString, Reason> doubtful, long unnamedCount) {
        return new Doubts(
                holes,
                doubtful.entrySet().stream()
                        .limit(Doubts.MAX_KEYS)
                        .map(key -> new Doubts.Key(
                                UnsafeByteOperations.unsafeWrap(key.getKey().unsafeArray()), key.getValue()))
                        .toList(),
                doubtful.size() + unnamedCount);
    }

    private Set<Caveat> caveats(long revision) {
        Set<Caveat> all =
                EnumSet.of(revision < remains.info().compactedRevision() ? Caveat.COMPACTED : Caveat.SALVAGED);
        all.addAll(caveats);
        return all;
    }
}
