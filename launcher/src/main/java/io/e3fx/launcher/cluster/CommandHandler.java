package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.FaultFile;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Executes commands on a cluster that this process owns. Thread-safe. */
final class CommandHandler implements ClusterCommand.Receiver, ClusterCommand.Resolver {

    /** The response to a {@code down} command. */
    static final String ALL_STOPPED = "all members are stopped; the data is kept";

    /** Long enough for a member to start and replay its log on a slow, busy machine. Starting usually takes seconds. */
    private static final Duration READY_DEADLINE = Duration.ofMinutes(2);

    /** Returns a cluster to its initial state. */
    @FunctionalInterface
    interface ResetAction {
        /** Blocks until the cluster is reset, and returns a sentence for the user. May be called concurrently. */
        String run() throws ClusterException, InterruptedException;
    }

    private final OwnedMembers cluster;
    private final MemberChanges changes;
    private final CountDownLatch down = new CountDownLatch(1);
    private final Map<String, Thread> delayedStarts = new ConcurrentHashMap<>();

    private final CommandGate gate = new CommandGate();

    private final MemberAdmins admins = new MemberAdmins();
    private volatile Optional<ResetAction> reset = Optional.empty();

    CommandHandler(OwnedMembers cluster, MemberChanges changes) {
        this.cluster = cluster;
        this.changes = changes;
    }

    void allowReset(ResetAction action) {
        reset = Optional.of(action);
    }

    /** Releases the threads that are waiting in {@code awaitDown}, and the connections to the members. */
    void close() {
        down.countDown();
        admins.close();
    }

    /** Waits until a {@code down} command has completed or this handler is closed. */
    void awaitDown() throws InterruptedException {
        down.await();
    }

    /** Waits until the cluster is down or this handler is closed. Returns false if the timeout expires first. */
    boolean awaitDown(Duration timeout) throws InterruptedException {
        return down.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Lets the commands in flight complete within the timeout, and then rejects all further ones. */
    void drain(Duration timeout) {
        gate.drain(timeout);
    }

    /**
     * Ends {@link #awaitDown} if no member is running or about to be started, and returns whether it has. A cluster that
     * allows a reset belongs to a test suite, which may restart its members at any time.
     */
    boolean releaseIfIdle() {
        boolean isReleased = gate.closeIf(() -> reset.isEmpty() && delayedStarts.isEmpty() && cluster.retireIfIdle());
        if (isReleased) {
            down.countDown();
        }
        return isReleased;
    }

    private FaultFile lastFault(String member) {
        return new FaultFile(cluster.layout().folder(), member);
    }

    /**
     * Returns the process that a fault command, such as kill or pause, acts on. If the process is running, records the
     * command and the time as the member's last fault.
     */
    private NodeProcess target(String member, ClusterCommand fault) {
        NodeProcess process = cluster.member(member);
        process.status().processId().ifPresent(pid -> lastFault(member).write(pid, fault));
        return process;
    }

    @Override
    public String resolveMember(ClusterCommand command, String word) throws ClusterException, InterruptedException {
        return new MemberRoles(status()).resolve(word, MemberRoles.Need.of(command), admins);
    }

    private ClusterStatus status() {
        ClusterLayout layout = cluster.layout();
        return new ClusterStatus(
                layout,
                ClusterStatus.Ownership.OWNED,
                OptionalLong.of(ProcessHandle.current().pid()),
                layout.members().stream()
                        .map(member -> new ClusterStatus.ObservedMember(member, cluster.observe(member.name())))
                        .toList());
    }

    @Override
    public String executeCommand(ClusterCommand command) throws ClusterException, InterruptedException {
        gate.enter();
        try {
            return execute(command);
        } finally {
            gate.leave();
        }
    }

    private String execute(ClusterCommand command) throws ClusterException, InterruptedException {
        return switch (command) {
            case ClusterCommand.Start(var names) -> start(names);
            case ClusterCommand.StartAfter(var member, var delay) -> {
                startAfter(member, delay);
                yield member + " starts in " + TimeSpan.format(delay);
            }
            case ClusterCommand.Stop(var member) -> {
                target(member, command).stop(MembersShutdown.DEADLINE);
                yield member + " is stopped";
            }
            case ClusterCommand.Kill(var member) -> {
                NodeProcess process = target(member, command);
                boolean wasRunning = process.isRunning();
                process.kill();
                yield member + (wasRunning ? " was killed" : " is not running");
            }
            case ClusterCommand.Pause(var member) -> {
                target(member, command).pause();
                yield member + " is paused";
            }
            case ClusterCommand.Resume(var member) -> {
                NodeProcess process = cluster.member(member);
                boolean wasPaused = process.observe() instanceof ProcessState.Paused;
                process.resume();
                lastFault(member).clear();
                yield member + (wasPaused ? " was resumed" : " is not paused");
            }
            case ClusterCommand.Admin admin -> new AdminCommands(status(), admins, cluster::emit).execute(admin);
            case ClusterCommand.Reset() ->
                reset.orElseThrow(() -> new ClusterException(
                                "only a cluster of 'e3fx run' can be reset: this one keeps its data"))
                        .run();
            case ClusterCommand.Add(var name, var isLearner) -> {
                cluster.runtime().requireNotUpgraded();
                String member = changes.add(name, isLearner);
                yield member + " is ready at " + cluster.layout().member(member).endpoint()
                        + (isLearner ? " as a learner" : "");
            }
            case ClusterCommand.Promote(var member) ->
                member + (changes.promote(member) ? " was promoted to a voter" : " is already a voter");
            case ClusterCommand.Remove(var member) -> {
                changes.remove(member);
                lastFault(member).clear();
                yield member + " was removed and its data deleted";
            }
            case ClusterCommand.Wipe(var member) -> {
                cluster.runtime().requireNotUpgraded();
                changes.wipe(member);
                yield member + " was wiped and has rejoined as a new member";
            }
            case ClusterCommand.Down() -> {
                cluster.stopWithOwner();
                cluster.stop();
                down.countDown();
                yield ALL_STOPPED;
            }
        };
    }

    private void startAfter(String name, Duration delay) {
        // Rejects an unknown member now, while the caller can still be notified.
        var _ = cluster.member(name);
        Thread timer = Thread.ofPlatform().daemon().name("delayed-start").unstarted(() -> {
            try {
                if (!awaitDown(delay) && Thread.currentThread().equals(delayedStarts.get(name))) {
                    var _ = executeCommand(new ClusterCommand.Start(List.of(name)));
                }
            } catch (ClusterException e) {
                // Report the exception only if it left a membership change incomplete. If the process failed to start,
                // the process reports that itself.
                changes.reportIfUnfinished(name, e);
            } catch (NoSuchElementException | InterruptedException _) {
                // The member was removed, or the cluster was closed.
            } finally {
                delayedStarts.remove(name, Thread.currentThread());
            }
        });
        delayedStarts.put(name, timer);
        timer.start();
    }

    /**
     * Starts members and completes their pending membership changes. Completing a change needs a quorum, so the members
     * without a pending change start first. If they are too few for a quorum, members with a pending change start along
     * with them.
     */
    private String start(List<String> names) throws ClusterException, InterruptedException {
        List<String> unfinished = new ArrayList<>();
        List<NodeProcess> started = new ArrayList<>();
        for (String name : names) {
            cluster.layout().requireNotRemoved(name);
        }
        for (String name : names) {
            if (!cluster.member(name).isRunning()) {
                lastFault(name).clear();
            }
            delayedStarts.remove(name);
            if (changes.isUnfinished(name)) {
                unfinished.add(name);
            } else {
                started.add(cluster.startOnFreePort(name));
            }
        }
        for (String name : unfinished) {
            NodeProcess process = cluster.member(name);
            if (!cluster.quorum().hasMajority() && changes.mayRun(process.member())) {
                process.start();
                started.add(process);
            }
        }
        cluster.awaitStart(started, READY_DEADLINE, READY_DEADLINE);
        for (String name : unfinished) {
            changes.finish(name);
        }
        List<String> outcomes = new ArrayList<>();
        for (String name : names) {
            outcomes.add(outcome(name));
        }
        return String.join(", ", outcomes)
                + (cluster.quorum().hasMajority() ? "" : "; " + cluster.quorum().message());
    }

    /**
     * Describes a member's state after it was started, or throws if the member is not ready. A member that is only
     * waiting for a quorum is reported as running.
     */
    private String outcome(String name) throws ClusterException {
        if (!cluster.record().has(name)) {
            return name + " is no longer a member";
        }
        NodeProcess process = cluster.member(name);
        if (process.isStarting() && !cluster.quorum().hasMajority()) {
            return name + " is running";
        }
        Optional<String> problem = process.notReadyReason();
        if (problem.isPresent()) {
            throw new ClusterException(problem.get());
        }
        if (new ClusterSetup(cluster.layout().folder()).isPending()) {
            return name + " is running, but the cluster is not ready yet";
        }
        return name + " is ready at " + process.member().endpoint();
    }
}
