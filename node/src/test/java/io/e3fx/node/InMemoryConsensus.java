package io.e3fx.node;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A single-member, in-memory cluster that applies commands serially on the proposing thread. */
public final class InMemoryConsensus implements Consensus {
    private final Instant since = Instant.now();
    private final MemberId self;
    private final StateListener listener;
    private volatile Applied applied;
    private volatile Optional<Exception> failure = Optional.empty();
    private volatile boolean hasLeader = true;
    private long batches;

    public InMemoryConsensus(MemberId self, State start, StateListener listener) {
        this.self = self;
        this.listener = listener;
        this.applied = new Applied(start, 1, 1);
    }

    /** Makes all later proposals and read barriers fail. */
    public void failWith(Exception newFailure) {
        failure = Optional.of(newFailure);
    }

    public void loseLeader() {
        hasLeader = false;
    }

    /** Simulates installing another member's snapshot. */
    public synchronized void replaceWith(State state) {
        applied = new Applied(state, applied.raftIndex() + 100, applied.raftTerm());
        listener.replaced(applied);
    }

    @Override
    public Applied applied() {
        return applied;
    }

    @Override
    public <R> CompletableFuture<Committed<R>> propose(Command<R> command) {
        return failure.isPresent()
                ? CompletableFuture.failedFuture(failure.get())
                : CompletableFuture.completedFuture(apply(command));
    }

    @SuppressWarnings("unchecked") // The only outcome comes from this Command<R>, so it is an R.
    private synchronized <R> Committed<R> apply(Command<R> command) {
        return new Committed<>((R) applyTogether(List.of(command)).getFirst(), applied);
    }

    /** Applies the commands as one log entry, so that intermediate states are not visible. */
    public synchronized List<?> applyTogether(List<Command<?>> commands) {
        batches++;
        Batch batch = new Batch(new Origin(self, 1), batches, commands);
        State.BatchTransition transition = applied.state().apply(batch);
        applied = new Applied(transition.next(), applied.raftIndex() + 1, applied.raftTerm());
        listener.changed(
                applied,
                StateListener.Changes.of(batch.commands(), transition.outcomes(), List.copyOf(transition.applied())));
        return transition.outcomes();
    }

    @Override
    public CompletableFuture<Applied> readBarrier() {
        return failure.isPresent()
                ? CompletableFuture.failedFuture(failure.get())
                : CompletableFuture.completedFuture(applied);
    }

    @Override
    public Leadership leadership() {
        return hasLeader
                ? new Leadership(Leadership.Role.LEADER, Optional.of(self), since, 1)
                : new Leadership(Leadership.Role.CANDIDATE, Optional.empty(), since, 2);
    }
}
