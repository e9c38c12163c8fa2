package io.e3fx.testkit;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.lease.Lessor;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.LeaseTimes;
import io.e3fx.node.machine.NotPossibleException;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.machine.RaftDetails;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.v3.V3Request;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A fake for Raft. Elections are instant. Commits are instant too, as long as a majority is connected. The
 * {@link Consensus} methods of this class, unlike those of a {@code Replica}, act directly on the leader's state and
 * need no quorum. Thread-safe.
 */
final class ReplicatedLog implements Consensus {

    /** The default request timeout of etcd and of our members. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(7);

    /** A state skips a batch that is older than its last one. All logs share this, because a twin's state can be restored. */
    private static final AtomicLong SEQUENCE = new AtomicLong();

    private static final Duration TICK = Duration.ofMillis(500);

    enum Link {
        CONNECTED,
        /** The member follows the leader and votes, but applies no entries. */
        LAGGING,
        DISCONNECTED
    }

    private record Entry(Applied applied, StateListener.Changes changes) {}

    private final VirtualScheduler clock;
    private final Origin origin;
    private final Lessor lessor;
    private final List<Replica> replicas = new ArrayList<>();
    private volatile Applied committed;
    private volatile Leadership leadership;

    ReplicatedLog(State start, MemberId leader, VirtualScheduler clock) {
        this.clock = clock;
        origin = new Origin(leader, 1);
        committed = new Applied(start, 1, 1);
        leadership = new Leadership(Leadership.Role.LEADER, Optional.of(leader), clock.instant(), 1);
        lessor = new Lessor(this, clock, clock::nanoTime);
        tick();
    }

    synchronized Replica join(MemberId id) {
        replicas.add(new Replica(id));
        return replicas.getLast();
    }

    @Override
    public Applied applied() {
        return committed;
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public CompletableFuture<Applied> readBarrier() {
        return CompletableFuture.completedFuture(committed);
    }

    @Override
    public <R> CompletableFuture<Committed<R>> propose(Command<R> command) {
        return CompletableFuture.completedFuture(commit(command));
    }

    synchronized <R> Committed<R> commit(Command<R> command) {
        Committed<R> result = append(command);
        while (committed.state().v3().keyspace().needsSweep()) {
            append(new Command.Barrier(clock.instant()));
        }
        if (command instanceof Command.V3Operation<?> v3 && v3.request() instanceof V3Request.LeaseGrant) {
            lessor.tick();
        }
        return result;
    }

    @SuppressWarnings("unchecked") // The batch has one command, so its only outcome has type R.
    private <R> Committed<R> append(Command<R> command) {
        long raftIndex = committed.raftIndex() + 1;
        Batch batch = new Batch(origin, SEQUENCE.incrementAndGet(), List.of(command));
        State.BatchTransition step = committed.state().apply(batch);
        committed = new Applied(step.next(), raftIndex, leadership.raftTerm());
        Entry entry = new Entry(committed, StateListener.Changes.of(batch.commands(), step.outcomes(), step.applied()));
        replicas.forEach(replica -> replica.unapplied.add(entry));
        replicas.forEach(Replica::apply);
        return new Committed<>((R) step.outcomes().getFirst(), entry.applied());
    }

    /** Replaces the state of all replicas. The caller must stop all members first. */
    synchronized void reset(State state) {
        committed = new Applied(state, committed.raftIndex(), committed.raftTerm());
        for (Replica replica : replicas) {
            replica.unapplied.clear();
            replica.applied = committed;
        }
    }

    synchronized void elect(MemberId leader) {
        leadership =
                new Leadership(Leadership.Role.LEADER, Optional.of(leader), clock.instant(), leadership.raftTerm() + 1);
        commit(new Command.Barrier(clock.instant()));
        lessor.tick();
    }

    private void checkLeader() {
        List<MemberId> voters = committed.state().membership().voters().stream()
                .map(ClusterMember::id)
                .toList();
        List<MemberId> connected = replicas.stream()
                .filter(replica -> replica.link != Link.DISCONNECTED)
                .map(replica -> replica.id)
                .filter(voters::contains)
                .toList();
        if (2 * connected.size() <= voters.size()) {
            leadership =
                    new Leadership(Leadership.Role.CANDIDATE, Optional.empty(), clock.instant(), leadership.raftTerm());
        } else if (leadership.leader().filter(connected::contains).isEmpty()) {
            elect(connected.getFirst());
        }
    }

    private synchronized void tick() {
        Instant now = clock.instant();
        lessor.tick();
        boolean isDue = committed
                .state()
                .v2()
                .store()
                .nextExpiration()
                .filter(due -> !due.isAfter(now))
                .isPresent();
        if (isDue && leadership.leader().isPresent()) {
            commit(new Command.Expire(now));
        }
        clock.schedule(TICK, this::tick);
    }

    /** One member's view of the log. */
    final class Replica implements Consensus, Administration, LeaseTimes {
        private final MemberId id;
        private final Queue<Entry> unapplied = new ArrayDeque<>();
        private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
        private Optional<StateListener> listener = Optional.empty();
        private volatile Applied applied = committed;
        private volatile Link link = Link.CONNECTED;

        private Replica(MemberId id) {
            this.id = id;
        }

        void listen(StateListener next) {
            synchronized (ReplicatedLog.this) {
                listener = Optional.of(next);
                next.replaced(applied);
            }
        }

        Link link() {
            return link;
        }

        void setLink(Link next) {
            synchronized (ReplicatedLog.this) {
                link = next;
                checkLeader();
                replicas.forEach(Replica::apply);
                replicas.forEach(Replica::resume);
            }
        }

        /** Discards the requests that are waiting for a quorum, to simulate that the process was killed. */
        void discardRequests() {
            synchronized (ReplicatedLog.this) {
                waiting.clear();
            }
        }

        private void apply() {
            while (link == Link.CONNECTED && !unapplied.isEmpty()) {
                Entry entry = unapplied.remove();
                applied = entry.applied();
                listener.ifPresent(known -> known.changed(entry.applied(), entry.changes()));
            }
        }

        private void resume() {
            while (link == Link.CONNECTED && leadership.leader().isPresent() && !waiting.isEmpty()) {
                waiting.remove().complete(null);
            }
        }

        private CompletableFuture<Void> quorum() {
            CompletableFuture<Void> quorum = new CompletableFuture<>();
            synchronized (ReplicatedLog.this) {
                waiting.add(quorum);
                resume();
            }
            if (!quorum.isDone()) {
                clock.schedule(
                        REQUEST_TIMEOUT, () -> quorum.completeExceptionally(new CommitUnknownException("no quorum")));
            }
            return quorum;
        }

        @Override
        public Applied applied() {
            return applied;
        }

        @Override
        public <R> CompletableFuture<Committed<R>> propose(Command<R> command) {
            return quorum().thenApply(_ -> commit(command));
        }

        @Override
        public CompletableFuture<Applied> readBarrier() {
            return quorum().thenApply(_ -> applied);
        }

        @Override
        public Leadership leadership() {
            Leadership known = leadership;
            if (link == Link.DISCONNECTED || known.leader().isEmpty()) {
                return new Leadership(Leadership.Role.CANDIDATE, Optional.empty(), known.since(), applied.raftTerm());
            }
            return known.leader().get().equals(id)
                    ? known
                    : new Leadership(Leadership.Role.FOLLOWER, known.leader(), known.since(), known.raftTerm());
        }

        @Override
        public RaftDetails details() {
            long raftIndex = applied.raftIndex();
            return new RaftDetails(
                    new RaftDetails.Log(1, raftIndex, raftIndex, raftIndex, raftIndex, -1),
                    new RaftDetails.Proposals(0, 0),
                    applied.raftTerm(),
                    List.of());
        }

        @Override
        public CompletableFuture<Leadership> makeLeader(MemberId member) {
            synchronized (ReplicatedLog.this) {
                if (replicas.stream()
                        .noneMatch(replica -> replica.id.equals(member) && replica.link == Link.CONNECTED)) {
                    return CompletableFuture.failedFuture(new NotPossibleException("the member has not caught up"));
                }
            }
            return quorum().thenRun(() -> elect(member)).thenApply(_ -> leadership());
        }

        @Override
        public CompletableFuture<Administration.Snapshot> takeSnapshot() {
            return CompletableFuture.failedFuture(new IOException("this member has no disk"));
        }

        @Override
        public CompletableFuture<Reclaimed> reclaimDisk() {
            return CompletableFuture.completedFuture(new Reclaimed(Optional.empty(), false));
        }

        @Override
        public CompletableFuture<Optional<Duration>> renew(long lease) {
            return quorum().thenCompose(_ -> lessor.renew(lease));
        }

        @Override
        public CompletableFuture<Optional<Duration>> remainingTtl(long lease) {
            return quorum().thenCompose(_ -> lessor.remainingTtl(lease));
        }
    }
}
