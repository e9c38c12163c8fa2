package io.e3fx.launcher.experiment;

import io.e3fx.client.admin.RaftStatus;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.experiment.ExperimentEvent.Action;
import io.e3fx.launcher.experiment.Observation.Operation;
import io.e3fx.launcher.experiment.Progress.CancelledException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The steps and expectations of each experiment. After an exception, the caller must heal any remaining faults.
 * Confined to one thread.
 */
final class Procedure implements AutoCloseable {

    /**
     * How long to wait for an election. This is shorter than {@link Injector#GRACE}, so that the injected fault cannot
     * expire during the wait.
     */
    private static final Duration ELECTION_DEADLINE = Duration.ofSeconds(20);

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration HOLD_POLL = Duration.ofMillis(250);

    private final Baseline baseline;
    private final Injector injector;
    private final Progress progress;
    private final Duration holdDuration;
    private final Probes quickProbes;
    private final Probes slowProbes;
    private final WriteLoop writes;

    Procedure(ClusterLayout layout, Baseline baseline, Injector injector, Progress progress, Duration holdDuration) {
        this.baseline = baseline;
        this.injector = injector;
        this.progress = progress;
        this.holdDuration = holdDuration;
        this.quickProbes = new Probes(layout, Probes.SHORT_TIMEOUT);
        this.slowProbes = new Probes(layout, Probes.LONG_TIMEOUT);
        this.writes = new WriteLoop(layout);
    }

    /**
     * Runs the experiment. Returns early if an injected fault cannot be removed; {@link Injector#affected} then lists
     * the members that still have a fault.
     */
    void run(Experiment experiment) throws ClusterException, CancelledException, InterruptedException {
        progress.observed(new Observation.Leader(baseline.leader(), baseline.raftTerm()), true);
        switch (experiment) {
            case KILL_LEADER -> killLeader();
            case PARTITION_LEADER -> partitionLeader();
            case LOSE_QUORUM -> loseQuorum();
            case ROLLING_RESTART -> rollingRestart();
            case SLOW_FOLLOWER -> slowFollower();
            case WIPE_AND_REJOIN -> wipeAndRejoin();
        }
    }

    private void killLeader() throws ClusterException, CancelledException, InterruptedException {
        writes.switchTo(baseline.followers().getFirst());
        Duration start = injector.inject(Action.KILL, baseline.leader());
        observeElection(start);
        hold(start);
        observeWrites(WriteTally::isAvailable);
        if (injector.heal()) {
            observeLeader(_ -> true);
        }
    }

    private void partitionLeader() throws ClusterException, CancelledException, InterruptedException {
        boolean canRead = canRead();
        writes.switchTo(baseline.followers().getFirst());
        Duration start = injector.inject(Action.PARTITION, baseline.leader());
        observeElection(start);
        observeMinority(baseline.leader(), canRead);
        hold(start);
        observeWrites(WriteTally::isAvailable);
        if (injector.heal()) {
            observeLeader(_ -> true);
        }
    }

    private void loseQuorum() throws ClusterException, CancelledException, InterruptedException {
        boolean canRead = canRead();
        writes.switchTo(baseline.leader());
        for (String member : baseline.quorumBreakers()) {
            var _ = injector.inject(Action.PARTITION, member);
        }
        Duration start = progress.elapsed();
        Optional<Observation.Leader> leader = awaitLeader(baseline.names(), Optional::isEmpty);
        progress.observed(leader.isPresent() ? leader.get() : new Observation.NoLeader(), leader.isEmpty());
        observeMinority(baseline.leader(), canRead);
        hold(start);
        if (injector.heal()) {
            observeLeader(_ -> true);
            observeWrites(tally -> tally.isAvailable() && tally.writes().failed() > 0);
        }
    }

    private void rollingRestart() throws ClusterException, CancelledException, InterruptedException {
        for (String member : Stream.concat(baseline.followers().stream(), Stream.of(baseline.leader()))
                .toList()) {
            writes.switchTo(baseline.others(member).getFirst());
            var _ = injector.inject(Action.STOP, member);
            hold(progress.elapsed());
            if (!injector.heal()) {
                return;
            }
        }
        observeLeader(_ -> true);
        observeWrites(Procedure::hasNoFailures);
    }

    private void slowFollower() throws ClusterException, CancelledException, InterruptedException {
        String slow = baseline.target();
        writes.switchTo(baseline.leader());
        Duration start = injector.inject(Action.DELAY, slow);
        observeRequest(slowProbes, baseline.leader(), Operation.WRITE, Observation.Request::isServed);
        observeRequest(
                slowProbes,
                slow,
                Operation.WRITE,
                write -> write.isServed() && write.latency().compareTo(Experiment.DELAY) >= 0);
        announceHold(start);
        OptionalLong maxLag = OptionalLong.empty();
        do {
            // Query the leader first, so that entries committed between the two requests do not count as lag.
            Optional<RaftStatus> leader = quickProbes.status(baseline.leader());
            Optional<RaftStatus> follower = quickProbes.status(slow);
            if (leader.isPresent() && follower.isPresent()) {
                maxLag = OptionalLong.of(Math.max(
                        maxLag.orElse(0),
                        leader.get().committedIndex() - follower.get().appliedIndex()));
            }
        } while (keepsHolding(start));
        maxLag.ifPresent(entries -> progress.observed(new Observation.Lag(slow, entries), entries > 0));
        observeLeader(leader -> leader.raftTerm() == baseline.raftTerm());
        observeWrites(Procedure::hasNoFailures);
        var _ = injector.heal();
    }

    private void wipeAndRejoin() throws ClusterException, CancelledException, InterruptedException {
        String wiped = baseline.target();
        writes.switchTo(baseline.leader());
        var _ = injector.inject(Action.WIPE, wiped);
        if (injector.heal()) {
            slowProbes
                    .status(wiped)
                    .ifPresent(status -> progress.observed(new Observation.Rejoined(wiped, status.memberId()), true));
            observeLeader(_ -> true);
            observeWrites(Procedure::hasNoFailures);
        }
    }

    private static boolean hasNoFailures(WriteTally tally) {
        return tally.writes().failed() == 0;
    }

    /**
     * Logs in if the cluster has a stored password, and returns whether reads are permitted. Call this before injecting
     * the fault, so that a permission error cannot be mistaken for an outage.
     */
    private boolean canRead() throws InterruptedException {
        return slowProbes
                        .request(baseline.leader(), Operation.SERIALIZABLE_READ)
                        .isPresent()
                && quickProbes
                        .request(baseline.leader(), Operation.SERIALIZABLE_READ)
                        .isPresent();
    }

    private void observeMinority(String member, boolean canRead) throws CancelledException, InterruptedException {
        if (canRead) {
            observeRequest(quickProbes, member, Operation.SERIALIZABLE_READ, Observation.Request::isServed);
            observeRequest(quickProbes, member, Operation.LINEARIZABLE_READ, read -> !read.isServed());
        } else {
            progress.observed(new Observation.ReadsSkipped(), true);
        }
        observeRequest(quickProbes, member, Operation.WRITE, write -> !write.isServed());
    }

    private void observeRequest(
            Probes probes, String member, Operation operation, Predicate<Observation.Request> expectation)
            throws CancelledException, InterruptedException {
        progress.checkCancelled();
        probes.request(member, operation).ifPresent(request -> progress.observed(request, expectation.test(request)));
    }

    private void observeElection(Duration start) throws CancelledException, InterruptedException {
        awaitLeader(baseline.followers(), Optional::isPresent)
                .ifPresentOrElse(
                        leader -> progress.observed(
                                new Observation.Elected(leader.member(), leader.raftTerm(), progress.since(start)),
                                true),
                        () -> progress.observed(new Observation.NoLeader(), false));
    }

    private void observeLeader(Predicate<Observation.Leader> expectation)
            throws CancelledException, InterruptedException {
        baseline.names().forEach(quickProbes::disconnect);
        awaitLeader(baseline.names(), Optional::isPresent)
                .ifPresentOrElse(
                        leader -> progress.observed(leader, expectation.test(leader)),
                        () -> progress.observed(new Observation.NoLeader(), false));
    }

    private void observeWrites(Predicate<WriteTally> expectation) throws InterruptedException {
        WriteTally tally = writes.write();
        progress.observed(tally.writes(), expectation.test(tally));
    }

    /** Polls the members until the condition holds or the deadline passes, and returns the leader at that time. */
    private Optional<Observation.Leader> awaitLeader(
            List<String> members, Predicate<Optional<Observation.Leader>> condition)
            throws CancelledException, InterruptedException {
        Duration start = progress.elapsed();
        while (true) {
            Optional<Observation.Leader> leader = quickProbes.leader(members);
            if (condition.test(leader) || progress.since(start).compareTo(ELECTION_DEADLINE) > 0) {
                return leader;
            }
            pause(POLL);
        }
    }

    private void hold(Duration start) throws CancelledException, InterruptedException {
        announceHold(start);
        while (keepsHolding(start)) {
            progress.checkCancelled();
        }
    }

    private void announceHold(Duration start) {
        Duration remaining = holdDuration.minus(progress.since(start));
        if (remaining.isPositive()) {
            progress.holding(remaining);
        }
    }

    /** Waits for one poll interval, and returns whether the fault should stay in place. */
    private boolean keepsHolding(Duration start) throws CancelledException, InterruptedException {
        pause(HOLD_POLL);
        return progress.since(start).compareTo(holdDuration) < 0;
    }

    /** Waits for the given time, and cancels the experiment if the cluster has been stopped. */
    private void pause(Duration time) throws CancelledException, InterruptedException {
        progress.pause(time);
        if (!injector.isClusterRunning()) {
            throw new CancelledException();
        }
    }

    @Override
    public void close() {
        writes.close();
        quickProbes.close();
        slowProbes.close();
    }
}
