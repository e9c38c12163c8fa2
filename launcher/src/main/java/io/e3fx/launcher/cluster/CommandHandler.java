package io.e3fx.launcher.cluster;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Executes commands on a cluster that this process owns. Thread-safe. */
final class CommandHandler implements ClusterCommand.Receiver, ClusterCommand.Resolver {

    /** The response to a {@code down} command. */
    static final String ALL_STOPPED = "all members are stopped; the data is kept";

    /** Long enough for a member to start and replay its log on a slow, busy machine. Starting usually takes seconds. */
    private static final Duration READY_DEADLINE = Duration.ofMinutes(2);

    private final LocalCluster cluster;
    private final CountDownLatch down = new CountDownLatch(1);
    private final Map<String, Thread> delayedStarts = new ConcurrentHashMap<>();

    private final Map<String, IssuedCommand> lastFaults = new ConcurrentHashMap<>();

    private volatile Optional<LocalCluster.ResetAction> reset = Optional.empty();

    CommandHandler(LocalCluster cluster) {
        this.cluster = cluster;
    }

    void allowReset(LocalCluster.ResetAction action) {
        reset = Optional.of(action);
    }

    /** Releases the threads that are waiting in {@code awaitDown}. */
    void close() {
        down.countDown();
    }

    /** Waits until a {@code down} command has completed or this handler is closed. */
    void awaitDown() throws InterruptedException {
        down.await();
    }

    /** Waits until the cluster is down or this handler is closed. Returns false if the timeout expires first. */
    boolean awaitDown(Duration timeout) throws InterruptedException {
        return down.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    Optional<IssuedCommand> lastFault(String member) {
        return Optional.ofNullable(lastFaults.get(member));
    }

    /**
     * Returns the process that a fault command, such as kill or pause, acts on. If the process is running, records the
     * command and the time as the member's last fault.
     */
    private NodeProcess target(String member, ClusterCommand fault) {
        NodeProcess process = cluster.member(member);
        if (process.isRunning()) {
            lastFaults.put(member, new IssuedCommand(fault, Instant.now()));
        }
        return process;
    }

    @Override
    public String resolveMember(ClusterCommand command, String word) throws ClusterException, InterruptedException {
        List<MemberLayout> awake = cluster.processes().stream()
                .filter(NodeProcess::isAwake)
                .map(NodeProcess::member)
                .toList();
        return new MemberRoles(cluster.layout().members(), awake).resolve(word, MemberRoles.Need.of(command));
    }

    @Override
    public String executeCommand(ClusterCommand command) throws ClusterException, InterruptedException {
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
                cluster.member(member).resume();
                lastFaults.remove(member);
                yield member + " was resumed";
            }
            case ClusterCommand.Lead(var member) -> transferLeadership(admin(cluster.member(member)));
            case ClusterCommand.Isolate(var member, var duration) -> {
                admin(target(member, command)).isolate(duration);
                cluster.emit(new ClusterEvent.Isolated(member, duration));
                yield member + " is isolated for " + TimeSpan.format(duration);
            }
            case ClusterCommand.Slow(var member, var by, var duration) -> {
                admin(target(member, command)).slow(by, duration);
                cluster.emit(new ClusterEvent.Slowed(member, by, duration));
                yield member + " is slowed by " + TimeSpan.format(by) + " for " + TimeSpan.format(duration);
            }
            case ClusterCommand.Inject inject -> inject(inject);
            case ClusterCommand.Heal(var member) -> member.isPresent() ? heal(member.get()) : healAll();
            case ClusterCommand.Reset() ->
                reset.orElseThrow(() -> new ClusterException(
                                "only a cluster of 'e3fx run' can be reset: this one keeps its data"))
                        .run();
            case ClusterCommand.Add(var name) -> {
                String member = cluster.changes().add(name);
                yield member + " is ready at " + cluster.layout().member(member).endpoint();
            }
            case ClusterCommand.Remove(var member) -> {
                cluster.changes().remove(member);
                lastFaults.remove(member);
                yield member + " was removed and its data deleted";
            }
            case ClusterCommand.Wipe(var member) -> {
                lastFaults.remove(member);
                cluster.changes().wipe(member);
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

    static String transferLeadership(MemberAdmin admin) throws ClusterException, InterruptedException {
        admin.takeLeadership();
        return admin.member().name() + " is the leader";
    }

    private String inject(ClusterCommand.Inject command) throws ClusterException, InterruptedException {
        List<NodeProcess> targets = command.member()
                .map(name -> List.of(cluster.member(name)))
                .orElseGet(() -> cluster.processes().stream()
                        .filter(NodeProcess::isAwake)
                        .toList());
        List<String> results = new ArrayList<>();
        boolean hasFailed = false;
        for (NodeProcess process : targets) {
            try {
                String result = admin(process).inject(command.fault(), command.duration());
                cluster.emit(new ClusterEvent.Injected(process.member().name(), result));
                if (command.fault().kind() == ClientFault.Kind.EXPIRE_LEASES) {
                    // Leases belong to the cluster, so one member is enough.
                    return result;
                }
                results.add(process.member().name() + ": " + result);
            } catch (ClusterException e) {
                hasFailed = true;
                results.add(e.getMessage());
            }
        }
        if (hasFailed || targets.isEmpty()) {
            throw new ClusterException(hasFailed ? String.join("; ", results) : "all members are stopped or paused");
        }
        return String.join("; ", results);
    }

    private String heal(String member) throws ClusterException, InterruptedException {
        admin(cluster.member(member)).heal();
        lastFaults.remove(member);
        cluster.emit(new ClusterEvent.Healed(member));
        return member + " is healed";
    }

    private String healAll() throws ClusterException, InterruptedException {
        List<String> problems = new ArrayList<>();
        for (NodeProcess process : cluster.processes()) {
            if (process.isRunning()) {
                try {
                    var _ = heal(process.member().name());
                } catch (ClusterException e) {
                    problems.add(e.getMessage());
                }
            }
        }
        if (!problems.isEmpty()) {
            throw new ClusterException(String.join("; ", problems));
        }
        return "all members are healed";
    }

    private MemberAdmin admin(NodeProcess process) throws ClusterException {
        process.requireAwake();
        return MemberAdmin.of(process.member());
    }

    private void startAfter(String name, Duration delay) {
        // Rejects an unknown member now, while the caller can still be notified.
        var _ = cluster.member(name);
        Thread timer = Thread.ofPlatform().daemon().name("delayed-start").unstarted(() -> {
            try {
                if (!awaitDown(delay) && delayedStarts.remove(name, Thread.currentThread())) {
                    var _ = start(List.of(name));
                }
            } catch (ClusterException e) {
                // Report the exception only if it left a membership change incomplete. If the process failed to start,
                // the process reports that itself.
                cluster.changes().reportIfUnfinished(name, e);
            } catch (NoSuchElementException | InterruptedException _) {
                // The member was removed, or the cluster was closed.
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
            NodeProcess process = cluster.member(name);
            delayedStarts.remove(name);
            lastFaults.remove(name);
            if (cluster.changes().isUnfinished(name)) {
                unfinished.add(name);
            } else {
                process.start();
                started.add(process);
            }
        }
        for (String name : unfinished) {
            NodeProcess process = cluster.member(name);
            if (!cluster.quorum().hasMajority() && cluster.changes().mayRun(process.member())) {
                process.start();
                started.add(process);
            }
        }
        cluster.awaitStart(started, READY_DEADLINE, READY_DEADLINE);
        for (String name : unfinished) {
            cluster.changes().finish(name);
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
        return name + " is ready at " + process.member().endpoint();
    }
}
