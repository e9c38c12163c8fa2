package io.e3fx.app.session.members;

import io.e3fx.client.ClientException;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.ClusterIdentity.Rollback;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.FailureRank;
import io.e3fx.client.Key;
import io.e3fx.client.Reconnector;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.RolledBackException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v3.tree.ChangeStream;
import io.e3fx.client.v3.tree.V3Tree;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Watches a directory recursively. After a disconnect, waits for a member with a quorum and resumes from the last
 * revision seen. If the missed events are unavailable, reports {@link WatchUpdate.Reload}. The loop pauses until {@link
 * #restart()} if the credentials are rejected, and exits if the cluster is rolled back.
 * A v3 watch that exceeds its {@link WatchBudget} gives way to a {@link NarrowWatch}.
 * Runs on its own thread; the other methods are thread-safe.
 */
public final class WatchLoop implements Runnable, AutoCloseable {

    /** The progress of a new session's first attempt at its {@link StandIns}. */
    enum StandInSearch {
        RUNNING,
        /** The watch has yet to try them. */
        FOUND,
        OVER
    }

    /** An outage is reported again when this changes, as when a restarted member rejects the certificate. */
    private record Diagnosis(Reason reason, FailureRank rank) {}

    private final ClusterClient client;
    private final TreePath directory;
    private final ClusterIdentity cluster;
    private final Semaphore restarts = new Semaphore(0);
    private final Semaphore retries = new Semaphore(0);
    private final Consumer<? super WatchUpdate> sink;
    private final Scheduler clock;
    private final PollPace pace;
    private volatile @Nullable WatchStream current;
    private volatile Optional<EtcdException> reasonToLeave = Optional.empty();
    private volatile boolean isLeaderless;
    private volatile boolean isSuspended;
    private volatile boolean closed;

    /** Whether the loop is in its longest pause between attempts, which a hidden tab extends. */
    private volatile boolean isLongPause;

    private volatile StandInSearch search = StandInSearch.OVER;

    private volatile long nextIndex;
    /** Where the watcher of the v3 key with the directory's name resumes. */
    private long nextOwnKeyIndex;

    private boolean wasOpen;
    private final Reconnector reconnector = new Reconnector(this::recover);
    private Optional<Diagnosis> reported = Optional.empty();
    private final WatchBudget budget = new WatchBudget();
    private final Interests interests = new Interests();
    private final LastPut lastPut = new LastPut();

    /** Measures the watch on all keys. It outlasts a reconnect, because an overloaded link can cause one. */
    private WatchBudget.Meter meter;

    /** Present from the moment that the watch exceeds its budget until all keys are watched again. */
    private @Nullable NarrowWatch narrow;

    /**
     * The revision of each key's latest change that a narrow watch has recently delivered. Such a change arrives again
     * if ranges overlap, or when the next stream starts.
     */
    private final Map<Key, Long> delivered = new ConcurrentHashMap<>();

    /**
     * Whether all members were unreachable at some point since the last watch. The cluster may have been restored from
     * a snapshot during that time, so the next watch requests a reload.
     */
    private boolean wasDown;

    /**
     * The current stream once it has caught up, and otherwise null. This field and the next three are guarded by
     * {@code this}.
     */
    private @Nullable WatchStream caughtUp;

    private boolean isBehind;
    private boolean isOverdue;
    private long dueRevision;

    public WatchLoop(
            ClusterClient client,
            TreePath directory,
            ClusterIdentity cluster,
            Consumer<? super WatchUpdate> sink,
            Scheduler clock) {
        this.client = client;
        this.directory = directory;
        this.cluster = cluster;
        this.sink = sink;
        this.clock = clock;
        this.pace = new PollPace(clock);
        this.meter = budget.full(clock.instant());
    }

    public Interests interests() {
        return interests;
    }

    /** The pace of the session's polls, which a failure of this watch interrupts. */
    public PollPace pace() {
        return pace;
    }

    /** Sets whether the tab is hidden, which makes its budget much smaller and its pace slower. */
    public void setHidden(boolean isHidden) {
        boolean isRestored = pace.isHidden() && !isHidden;
        budget.setHidden(isHidden);
        pace.setHidden(isHidden);
        if (isRestored && isLongPause) {
            retryNow();
        }
    }

    @Override
    public void run() {
        try {
            var _ = reconnector.run(() -> {
                if (closed) {
                    return true;
                }
                wasOpen = false;
                boolean knowsStandIns = search == StandInSearch.FOUND;
                EtcdException failure = watchOnce();
                if (knowsStandIns || wasOpen) {
                    search = StandInSearch.OVER;
                }
                throw failure;
            });
        } catch (EtcdException _) {
            // The loop was closed, or has reported a rollback.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean recover(EtcdException failure, Duration pause) throws InterruptedException {
        restarts.drainPermits();
        interests.interrupted();
        if (narrow != null) {
            narrow.interrupted();
        }
        if (closed) {
            return false;
        }
        wasDown |= !wasOpen && failure.is(Reason.UNREACHABLE);
        isSuspended = failure.mayNeedLogin();
        Optional<Diagnosis> kind = Optional.of(new Diagnosis(failure.reason(), FailureRank.of(failure)));
        if (wasOpen || isSuspended || !reported.equals(kind)) {
            sink.accept(new WatchUpdate.Stale(failure, clock.instant()));
            reported = kind.filter(_ -> !isSuspended);
            if (wasOpen) {
                pace.wake();
            }
        }
        if (failure.is(Reason.ROLLED_BACK)) {
            return false;
        }
        if (isSuspended) {
            restarts.acquire();
            isSuspended = false;
        } else {
            awaitRetry(pause);
        }
        return true;
    }

    private void awaitRetry(Duration pause) throws InterruptedException {
        // Set before the pace is read, so that a tab that is being shown cannot miss the long pause.
        isLongPause = pause.equals(Reconnector.MAX_PAUSE);
        var _ = clock.await(
                isLongPause && pace.isHidden() ? PollPace.HIDDEN : pause,
                nanos -> retries.tryAcquire(nanos, TimeUnit.NANOSECONDS) ? Optional.of(true) : Optional.empty());
        isLongPause = false;
    }

    /**
     * Reopens the watch, possibly at another member. Also resumes a loop that was suspended because the cluster denied
     * the watch.
     */
    public void restart() {
        restarts.release();
        closeStream();
    }

    void setSearch(StandInSearch progress) {
        search = progress;
    }

    /** Whether a failure so far says nothing about the remembered members, because they are still being tried. */
    public boolean isTryingStandIns() {
        return search != StandInSearch.OVER;
    }

    /** Skips the current or the next pause between attempts. */
    public void retryNow() {
        retries.release();
    }

    /**
     * Whether the loop has paused because the cluster denied the watch. While it is paused, the credentials must not be
     * resent automatically.
     */
    boolean isSuspended() {
        return isSuspended;
    }

    /**
     * Closes the current stream, so that the loop opens a new one. This also revalidates the credentials, which members
     * check only when a watch is opened.
     */
    void closeStream() {
        WatchStream stream = current;
        if (stream != null) {
            stream.close();
        }
    }

    /**
     * Closes the watch if the member that serves it has lost contact with the leader, because such a member has stale
     * data.
     *
     * @param observedStates the state of the member at each usable endpoint
     */
    public void onMemberStates(Map<Endpoint, ObservedState> observedStates) {
        boolean wasLeaderless = isLeaderless;
        isLeaderless = observedStates.containsValue(ObservedState.LEADERLESS);
        WatchStream stream = current;
        if (stream == null) {
            if (wasLeaderless && !isLeaderless) {
                retryNow();
            }
            return;
        }
        Endpoint endpoint = stream.start().endpoint();
        ObservedState observedState = observedStates.getOrDefault(endpoint, ObservedState.FOLLOWER);
        if (!observedState.isConnected()) {
            String details = endpoint + ": " + observedState;
            reasonToLeave = Optional.of(new ClientException(
                    observedState == ObservedState.LEADERLESS ? Reason.NO_QUORUM : Reason.UNREACHABLE, details));
            stream.close();
        }
    }

    /**
     * Records the cluster revision from the latest poll. The watch is reported as lagging if it has not yet reached the
     * revision from the previous poll. A lagging watch is not reopened, because that would add load to a busy cluster.
     */
    synchronized void polled(long revision) {
        budget.polled(clock.instant(), revision);
        WatchStream stream = caughtUp;
        OptionalLong received = stream == null ? OptionalLong.empty() : stream.receivedRevision();
        isOverdue = received.isPresent() && received.getAsLong() < dueRevision;
        dueRevision = revision;
        reportLag();
    }

    private synchronized void reportLag() {
        WatchStream stream = caughtUp;
        if (stream != null && isBehind != (isOverdue || stream.hasBacklog())) {
            isBehind = !isBehind;
            Endpoint endpoint = stream.start().endpoint();
            sink.accept(
                    isBehind ? new WatchUpdate.CatchingUp(endpoint) : new WatchUpdate.Live(endpoint, nextIndex - 1));
        }
    }

    private synchronized void setCaughtUp(@Nullable WatchStream stream) {
        caughtUp = stream;
        isBehind = false;
        isOverdue = false;
        dueRevision = 0;
    }

    @Override
    public void close() {
        closed = true;
        restart();
    }

    private EtcdException watchOnce() throws InterruptedException {
        try {
            return watch(client.confirm());
        } catch (EtcdException failure) {
            if (failure.is(Reason.OTHER_CLUSTER)) {
                return cluster.retireIfRolledBack()
                        .<EtcdException>map(RolledBackException::new)
                        .orElse(failure);
            }
            // Without a quorum, etcd may let a linearizable read time out, which makes the member look unreachable. So
            // if any member has no leader, report the failure as a lost quorum.
            return isLeaderless && failure.is(Reason.UNREACHABLE)
                    ? new ClientException(Reason.NO_QUORUM, failure.details())
                    : failure;
        } finally {
            current = null;
        }
    }

    /**
     * Resumes the watch where the previous one ended. If that is impossible, requests a reload and watches from the
     * current revision.
     */
    private EtcdException watch(Reply<?> confirmed) throws EtcdException, InterruptedException {
        ClusterClient member = client.via(confirmed.endpoint());
        long newestIndex = confirmed.etcdIndex().orElse(0);
        requireSameHistory(member, newestIndex);
        try {
            return follow(member, newestIndex);
        } catch (RejectedException rejected) {
            if (nextIndex == 0 || !rejected.is(Reason.COMPACTED)) {
                throw rejected;
            }
            nextIndex = 0;
            return follow(member, newestIndex);
        }
    }

    /** v2 keeps no history to compare with. */
    private void requireSameHistory(ClusterClient member, long newestIndex) throws EtcdException, InterruptedException {
        Optional<Revisions> history = member.keys().revisions();
        if (history.isEmpty()) {
            return;
        }
        OptionalLong lost = lastPut.lostRevision(history.get());
        if (lost.isPresent()) {
            Rollback rollback = new Rollback(lost.getAsLong(), newestIndex);
            cluster.retire(member.endpoints().getFirst(), rollback);
            throw new RolledBackException(rollback);
        }
    }

    /** Alternates between watching all keys and watching only the interests, until a stream fails. */
    private EtcdException follow(ClusterClient member, long newestIndex) throws EtcdException, InterruptedException {
        if (nextIndex == 0) {
            interests.interrupted();
        }
        if (meter.excess().isEmpty()) {
            read(followAll(member.keys()), newestIndex);
        }
        while (!closed && meter.excess().isPresent() && member.keys() instanceof V3Tree tree) {
            if (!watchNarrowly(tree)) {
                break;
            }
            narrow = null;
            meter = budget.full(clock.instant());
            long since = nextIndex;
            // If this attempt fails, the next one must still reload.
            nextIndex = 0;
            read(tree.follow(directory, since, fromRevision(since)), since - 1);
        }
        Endpoint endpoint = member.endpoints().getFirst();
        return reasonToLeave.orElseGet(
                () -> new ClientException(Reason.UNREACHABLE, endpoint + ": the watch was closed"));
    }

    private WatchStream followAll(KeyAccess keys) throws EtcdException, InterruptedException {
        return keys instanceof V3Tree tree
                ? tree.follow(directory, nextIndex, nextOwnKeyIndex)
                : keys.follow(directory, nextIndex);
    }

    private Map<KeyRange, Long> fromRevision(long since) {
        return directory.ranges().stream().collect(Collectors.toMap(range -> range, _ -> since));
    }

    /** Returns true when all keys may be watched again from {@link #nextIndex} on, and false if the stream has ended. */
    private boolean watchNarrowly(V3Tree member) throws EtcdException, InterruptedException {
        boolean hasGap = narrow == null && !member.isResumable(directory);
        NarrowWatch watch = narrow != null ? narrow : startNarrowing();
        if (hasGap) {
            interests.interrupted();
        }
        if (nextIndex == 0 || wasDown || hasGap) {
            long now = cluster.newestIndex();
            watch.skipTo(now);
            nextIndex = now + 1;
            wasDown = false;
            sink.accept(new WatchUpdate.Reload(now));
        }
        NarrowWatch.End end = NarrowWatch.End.RANGES_CHANGED;
        while (end == NarrowWatch.End.RANGES_CHANGED && !closed) {
            end = watch.run(member, this::opened);
        }
        nextIndex = watch.position() + 1;
        return end == NarrowWatch.End.FULL_WATCH_ALLOWED;
    }

    private NarrowWatch startNarrowing() {
        narrow = new NarrowWatch(
                directory, nextIndex - 1, budget, interests, this::publishNarrowed, this::refresh, clock);
        return narrow;
    }

    private void refresh(WatchUpdate.Narrowed update) {
        if (narrow != null) {
            long position = narrow.position();
            delivered.values().removeIf(change -> change <= position);
        }
        long revision = Math.max(update.etcdIndex(), cluster.newestIndex());
        sink.accept(new WatchUpdate.Narrowed(update.endpoint(), revision, update.dropped()));
    }

    private void opened(WatchStream stream) {
        reasonToLeave = Optional.empty();
        current = stream;
        wasOpen = true;
        reconnector.connected();
    }

    /** Delivers the changes of a watch on all keys, until it ends or exceeds its budget. */
    private void read(WatchStream opened, long newestIndex) throws EtcdException, InterruptedException {
        try (WatchStream stream = opened) {
            opened(stream);
            if (stream instanceof ChangeStream changes) {
                changes.limit((_, bytes, revision) -> {
                    cluster.committed(revision);
                    return meter.admits(clock.instant(), bytes, revision);
                });
            }
            Endpoint endpoint = stream.start().endpoint();
            long startedAt = stream.start().etcdIndex().orElse(0);
            if (nextIndex == 0 || wasDown) {
                nextOwnKeyIndex = startedAt + 1;
                sink.accept(new WatchUpdate.Reload(startedAt));
            }
            wasDown = false;
            if (nextIndex != 0 && startedAt < newestIndex) {
                sink.accept(new WatchUpdate.CatchingUp(endpoint));
            }
            if (stream.catchUp(newestIndex, this::publish)) {
                long reached = Math.max(nextIndex - 1, Math.max(startedAt, newestIndex));
                nextIndex = reached + 1;
                sink.accept(new WatchUpdate.Live(endpoint, reached));
                setCaughtUp(stream);
                try {
                    deliver(stream);
                } finally {
                    setCaughtUp(null);
                }
            }
        }
    }

    private void deliver(WatchStream stream) throws EtcdException, InterruptedException {
        for (Optional<Event> event = stream.next(); event.isPresent(); event = stream.next()) {
            publish(event.get());
            // Watchers that have caught up get their events in order, but one revision's can come in either order.
            nextOwnKeyIndex = Math.max(nextOwnKeyIndex, event.get().revision());
            reportLag();
        }
    }

    private void publish(Event event) {
        cluster.committed(event.revision());
        if (isOwnKey(event)) {
            nextOwnKeyIndex = event.revision() + 1;
        } else {
            nextIndex = event.revision() + 1;
        }
        lastPut.record(event);
        if (!isRepeated(event)) {
            interests.changed(event);
            sink.accept(new WatchUpdate.Changed(event));
        }
    }

    private boolean isOwnKey(Event event) {
        return event.node().path().equals(directory)
                && client.keys().revisions().isPresent();
    }

    private void publishNarrowed(Event event) {
        publish(event);
        if (event.node() instanceof KeyRow row) {
            delivered.merge(row.path().key(), event.revision(), Math::max);
        }
    }

    private boolean isRepeated(Event event) {
        return event.node() instanceof KeyRow row
                && event.revision() <= delivered.getOrDefault(row.path().key(), 0L);
    }
}
