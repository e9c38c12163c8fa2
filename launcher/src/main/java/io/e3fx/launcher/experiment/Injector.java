package io.e3fx.launcher.experiment;

import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RunningCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.experiment.ExperimentEvent.Action;
import io.e3fx.launcher.experiment.Progress.CancelledException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Injects faults through the cluster's owner, and heals them. The cluster recovers even if this process is killed:
 * network faults expire, and the owner (if any) restarts stopped members after a delay. Confined to one thread.
 */
final class Injector {

    /**
     * How long after its planned end a fault expires if nothing heals it. This margin lets the measurements finish
     * while the fault is still active.
     */
    static final Duration GRACE = Duration.ofSeconds(30);

    /** The time limit for healing. It is long enough for a member to start and fetch a snapshot on a busy machine. */
    private static final Duration HEAL_DEADLINE = Duration.ofMinutes(2);

    private static final Duration RETRY = Duration.ofMillis(100);

    private final KnownCluster cluster;
    private final NodeRuntime runtime;
    private final ClusterLayout layout;
    private final Progress progress;
    private final Duration expiry;

    /**
     * The injected faults by member. Each is recorded before its command is sent, because a command that fails may
     * still have taken effect.
     */
    private final Map<String, Fault> faults = new LinkedHashMap<>();

    private record Fault(Action action, Duration at) {}

    Injector(KnownCluster cluster, NodeRuntime runtime, ClusterLayout layout, Progress progress, Duration hold) {
        this.cluster = cluster;
        this.runtime = runtime;
        this.layout = layout;
        this.progress = progress;
        this.expiry = hold.plus(GRACE);
    }

    /** Injects a fault. Returns the time of the request, relative to the start of the experiment. */
    Duration inject(Action action, String member) throws ClusterException, CancelledException, InterruptedException {
        progress.checkCancelled();
        ClusterCommand command = switch (action) {
            case KILL -> new ClusterCommand.Kill(member);
            case STOP -> new ClusterCommand.Stop(member);
            case PARTITION -> new ClusterCommand.Isolate(member, expiry);
            case DELAY -> new ClusterCommand.Slow(member, Experiment.DELAY, expiry);
            case WIPE -> new ClusterCommand.Wipe(member);
            case START, HEAL -> throw new IllegalArgumentException("not a fault: " + action);
        };
        boolean endsProcess = action == Action.KILL || action == Action.STOP;
        if (endsProcess && cluster.readStatus().ownership() == ClusterStatus.Ownership.OWNED) {
            var _ = new RunningCluster(cluster).execute(new ClusterCommand.StartAfter(member, expiry), runtime);
        }
        progress.actionStarted(action, member);
        Duration at = progress.elapsed();
        faults.put(member, new Fault(action, at));
        var _ = new RunningCluster(cluster).execute(command, runtime);
        return at;
    }

    /** The members that have not recovered from a fault. */
    List<String> affected() {
        return List.copyOf(faults.keySet());
    }

    /**
     * Heals all faults, and waits until the members have caught up. Cannot be cancelled, but gives up after
     * {@code HEAL_DEADLINE} or if the cluster stops.
     *
     * @return whether all members have recovered
     */
    boolean heal() throws InterruptedException {
        Duration start = progress.elapsed();
        faults.forEach((member, fault) -> {
            if (fault.action() != Action.WIPE) {
                progress.actionStarted(needsStart(fault) ? Action.START : Action.HEAL, member);
            }
        });
        Set<String> undone = new HashSet<>();
        try (Probes probes = new Probes(layout, Probes.SHORT_TIMEOUT)) {
            while (!faults.isEmpty()
                    && isClusterRunning()
                    && progress.since(start).compareTo(HEAL_DEADLINE) < 0) {
                // Undo all faults first, because a member cannot catch up without a quorum.
                for (Map.Entry<String, Fault> fault : faults.entrySet()) {
                    if (!undone.contains(fault.getKey()) && undo(fault.getKey(), fault.getValue())) {
                        undone.add(fault.getKey());
                    }
                }
                for (String member : affected()) {
                    if (undone.contains(member) && probes.write(member)) {
                        Fault fault = Objects.requireNonNull(faults.remove(member));
                        Duration after = progress.since(fault.action() == Action.WIPE ? fault.at() : start);
                        progress.observed(new Observation.CaughtUp(member, after), true);
                    }
                }
                Thread.sleep(faults.isEmpty() ? Duration.ZERO : RETRY);
            }
        }
        return faults.isEmpty();
    }

    boolean isClusterRunning() {
        try {
            return cluster.readStatus().isRunning();
        } catch (ClusterException _) {
            return false;
        }
    }

    /**
     * Reverts a fault by sending a Start or Heal command. Both are safe to repeat. If wiping the member's data failed
     * halfway, Start also finishes the wipe.
     */
    private boolean undo(String member, Fault fault) throws InterruptedException {
        try {
            var _ = new RunningCluster(cluster)
                    .execute(
                            needsStart(fault)
                                    ? new ClusterCommand.Start(List.of(member))
                                    : new ClusterCommand.Heal(Optional.of(member)),
                            runtime);
            return true;
        } catch (ClusterException | NoSuchElementException _) {
            // The command can fail because the cluster's owner is exiting or the member was removed. Pause before the
            // caller retries, so that a member that keeps crashing is not restarted in a tight loop.
            Thread.sleep(Duration.ofSeconds(1));
            return false;
        }
    }

    private static boolean needsStart(Fault fault) {
        return fault.action() != Action.PARTITION && fault.action() != Action.DELAY;
    }
}
