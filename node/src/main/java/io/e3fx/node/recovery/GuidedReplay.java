package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.recovery.Version.Origin;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.SpaceQuota;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;

/**
 * Replays a whole WAL over a history with gaps. Where the database has a revision, its rows count; elsewhere the request
 * is applied. An {@linkplain WalIndex#anchors anchor} confirms the requests before it if they have made the right number
 * of revisions. Used once, by one thread.
 *
 * <p>The WAL has no revisions, so it is aligned with the rows by values that were put only once.
 */
final class GuidedReplay {
    /** The TTL of a lease of which only the ID is left. */
    private static final long LOST_TTL_SECONDS = 3600;

    /** What stays the same for each attempt to find the revision at which the WAL begins. */
    record Evidence(Remains remains, WalRun run, WalIndex wal, NavigableMap<Long, Long> anchors) {}

    private final Remains remains;
    private final Evidence evidence;
    private final List<Version> rows;
    private final KnownKeys keys;
    private final long startRevision;
    private final boolean hasOlderHoles;
    private final Stores stored;
    private final List<Version> inferred = new ArrayList<>();
    private final List<Version> unconfirmed = new ArrayList<>();
    private final Map<Long, Deletions.Author> authors = new HashMap<>();

    /** The leases, accounts and alarms, without keys. */
    private Stores rest;

    private long index;
    private long revision;
    private int nextRow;

    /** Since the last anchor: the requests that may have failed, and those for which no revision was left. */
    private int guessCount;

    private int excessCount;
    private OptionalLong startError = OptionalLong.empty();
    private long appliedRevision;
    private long committedRevision;
    private boolean hasV2Writes;

    GuidedReplay(Evidence evidence, long startRevision, NavigableMap<ByteString, KeyValue> spares) {
        this.evidence = evidence;
        this.startRevision = startRevision;
        remains = evidence.remains();
        rows = remains.versions();
        keys = new KnownKeys(spares);
        hasOlderHoles = !remains.holes().upTo(startRevision).isEmpty();
        stored = Stores.of(new ArrayList<>(), remains.info());
        rest = withLeases(Stores.EMPTY, initialLeases());
        index = evidence.run().firstIndex() - 1;
        advanceTo(startRevision);
        evidence.wal().lowestGuards().forEach((key, guard) -> {
            if (guard <= startRevision && !remains.isComplete(guard)) {
                keys.assume(key, guard);
            }
        });
        rows.stream()
                .skip(nextRow)
                .map(Version::row)
                .filter(row -> !row.isDeletion() && row.createRevision() <= startRevision)
                .forEach(row -> keys.assume(row.key(), row.createRevision()));
        finishEntry();
    }

    private V3Leases initialLeases() {
        Map<Long, V3Lease> known = stored.store().leases().byId();
        V3Leases leases = V3Leases.NONE;
        for (long id : evidence.wal()
                .initialLeases(Stream.concat(
                        known.keySet().stream(),
                        rows.stream().map(version -> version.row().lease())))) {
            V3Lease lease = known.get(id);
            leases = leases.granted(id, lease == null ? LOST_TTL_SECONDS : lease.ttlSeconds());
        }
        return leases;
    }

    private static Stores withLeases(Stores stores, V3Leases leases) {
        return new Stores(new V3Store(stores.store().keyspace(), leases, SpaceQuota.FREE), stores.auth(), false);
    }

    /** Replays up to the first known revision, and returns by how much the start revision was too low. */
    long measureStart() throws IOException, InterruptedException {
        while (startError.isEmpty() && index < evidence.run().lastIndex()) {
            next();
        }
        return startError.orElse(0);
    }

    /** Replays the remaining entries, and returns the versions that the WAL adds. */
    List<Version> finish(DoubleConsumer progress) throws IOException, InterruptedException {
        WalRun run = evidence.run();
        while (index < run.lastIndex()) {
            next();
            progress.accept((double) (index - run.firstIndex()) / (run.lastIndex() + 1 - run.firstIndex()));
        }
        return Stream.of(keys.assumed(), inferred, unconfirmed)
                .flatMap(List::stream)
                .toList();
    }

    private void next() throws IOException, InterruptedException {
        LoggedRequest logged = LoggedRequest.of(evidence.run().entry(++index));
        Long anchor = evidence.anchors().get(index);
        if (anchor != null) {
            confirm(anchor - 1);
        }
        if (logged instanceof LoggedRequest.Store write) {
            follow(write);
        }
        boolean isInStoredAuth =
                logged instanceof LoggedRequest.Auth && index <= remains.info().raftIndex();
        if (!isInStoredAuth && !(logged instanceof LoggedRequest.Store(V3Request.Op<?> _, var _))) {
            rest = rest.apply(logged);
        }
        hasV2Writes |= logged == LoggedRequest.Other.V2_WRITE;
        advanceTo(anchor == null ? revision : anchor);
        finishEntry();
    }

    private void finishEntry() {
        SnapshotInfo info = remains.info();
        // Earlier accounts are unknown, so earlier requests count as permitted.
        if (index == Math.max(evidence.run().firstIndex() - 1, evidence.wal().lastAuthChange(info.raftIndex()))) {
            rest = new Stores(rest.store(), stored.auth(), false);
        }
        if (index == info.raftIndex()) {
            boolean isOnlyKnownRevision =
                    evidence.anchors().isEmpty() && !remains.holes().contains(Long.MAX_VALUE);
            if (revision <= info.revision() || isOnlyKnownRevision) {
                confirm(info.revision());
            }
            appliedRevision = revision;
        }
        committedRevision =
                index <= Math.max(info.raftIndex(), evidence.run().commitIndex()) ? revision : committedRevision;
    }

    private void follow(LoggedRequest.Store write) {
        V3Request<?> request = write.request();
        if (!(request instanceof V3Request.Op<?> || request instanceof V3Request.LeaseRevoke)) {
            return;
        }
        Map.Entry<Long, Long> anchor = evidence.anchors().ceilingEntry(index);
        boolean isNextFree = anchor == null || revision + 1 < anchor.getValue() || anchor.getKey() == index;
        boolean isStored = remains.isComplete(revision + 1);
        if (isStored
                && isNextFree
                && nextRow < rows.size()
                && keys.fits(request, rows.get(nextRow).row())) {
            authors.put(revision + 1, Deletions.Author.of(write));
            advanceTo(revision + 1);
        } else if (!isStored || !unconfirmed.isEmpty()) {
            apply(write, isNextFree && !isStored);
        }
    }

    /** Without a free revision, an earlier request has wrongly taken one, and this one shares the last. */
    private void apply(LoggedRequest.Store write, boolean hasRevision) {
        V3Request<?> request = write.request();
        keys.believeGuards(
                request,
                guard -> !remains.isComplete(guard) && (guard <= revision || hasOlderHoles || startError.isEmpty()));
        boolean mayHaveFailed = Requests.compares(request)
                .anyMatch(compare -> !keys.has(compare.keys().key()));
        // The request of a lost user must not count as denied.
        boolean knowsAccounts = !remains.hasDamagedAccounts() && continuesDatabase();
        Stores context = knowsAccounts ? rest : new Stores(rest.store(), Stores.EMPTY.auth(), false);
        List<KeyValue> changes = keys.changes(write, context, hasRevision ? revision : revision - 1);
        if (changes.isEmpty()) {
            return;
        }
        long guard = Requests.compares(request).mapToLong(Requests::guard).max().orElse(0);
        for (KeyValue row : changes) {
            unconfirmed.add(new Version(row, mayHaveFailed && hasOlderHoles ? Origin.GUESS : Origin.WAL));
            keys.put(unconfirmed.getLast(), Math.max(guard + 1, row.modRevision() - guessCount));
        }
        guessCount += mayHaveFailed ? 1 : 0;
        excessCount += hasRevision ? 0 : 1;
        advanceTo(changes.getFirst().modRevision());
        authors.put(revision, Deletions.Author.of(write));
    }

    private void confirm(long knownRevision) {
        long error = knownRevision - revision - excessCount;
        // The start revision is chosen to fit the first known one, which therefore confirms nothing.
        boolean isConfirmed = startError.isPresent() && error == 0 && excessCount == 0;
        startError = OptionalLong.of(startError.orElse(error));
        unconfirmed.forEach(version -> inferred.add(version.from(isConfirmed ? Origin.WAL : Origin.GUESS)));
        unconfirmed.clear();
        guessCount = 0;
        excessCount = 0;
        advanceTo(knownRevision);
    }

    private void advanceTo(long target) {
        revision = Math.max(revision, target);
        for (; nextRow < rows.size() && rows.get(nextRow).revision() <= revision; nextRow++) {
            keys.put(rows.get(nextRow), rows.get(nextRow).revision());
        }
    }

    /** Whether the WAL certainly has the requests from this revision on. */
    boolean covers(long first) {
        return first
                > evidence.anchors().values().stream()
                        .findFirst()
                        .orElse(continuesDatabase() ? remains.info().revision() : Long.MAX_VALUE);
    }

    private boolean continuesDatabase() {
        return remains.info().raftIndex() >= evidence.run().firstIndex() - 1;
    }

    long startRevision() {
        return startRevision;
    }

    /** The revision after the last entry that the database had applied. */
    long appliedRevision() {
        return appliedRevision;
    }

    Deletions.Author author(long ofRevision) {
        return authors.getOrDefault(ofRevision, Deletions.Author.UNKNOWN);
    }

    /** Returns the finished replay, with its leases and accounts but without keys. */
    Replay result(StartingPoint start) {
        long unrecorded =
                index - Math.max(remains.info().raftIndex(), evidence.run().commitIndex());
        return new Replay(start, rest, index, committedRevision, unrecorded, hasV2Writes);
    }
}
