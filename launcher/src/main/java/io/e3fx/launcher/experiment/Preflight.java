package io.e3fx.launcher.experiment;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.admin.RaftStatus;
import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.StorageStatus;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.experiment.Outcome.Reason;
import io.e3fx.launcher.experiment.Outcome.Rejected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Inspects a cluster before an experiment. */
final class Preflight {

    /**
     * How many times to check that the followers have caught up. One check is not enough, because on a busy cluster a
     * follower's fsync briefly trails the commit.
     */
    private static final int MAX_SAMPLES = 5;

    private Preflight() {}

    /**
     * Returns why no experiment can start, or empty if one can. Checks the member processes, injected faults and
     * storage.
     */
    static Optional<Rejected> blocker(KnownCluster cluster, ClusterStatus clusterStatus) throws InterruptedException {
        if (!clusterStatus.isRunning()) {
            return Optional.of(new Rejected(Reason.NOT_RUNNING));
        }
        if (clusterStatus.members().stream().anyMatch(one -> one.member().isLearner())) {
            return Optional.of(new Rejected(Reason.LEARNERS));
        }
        if (clusterStatus.members().size() < Experiment.MIN_MEMBERS) {
            return Optional.of(new Rejected(Reason.TOO_SMALL));
        }
        List<String> down = new ArrayList<>();
        List<String> faulty = new ArrayList<>();
        for (ClusterStatus.ObservedMember one : clusterStatus.members()) {
            if (!(one.state() instanceof ProcessState.Up)) {
                down.add(one.member().name());
            } else if (new MemberAdmin(one.member(), ClientLimits.defaults())
                    .faults()
                    .filter(faults -> !faults.hasNoActiveFaults())
                    .isPresent()) {
                faulty.add(one.member().name());
            }
        }
        if (!down.isEmpty()) {
            return Optional.of(new Rejected(Reason.MEMBER_DOWN, down));
        }
        if (!faulty.isEmpty()) {
            return Optional.of(new Rejected(Reason.FAULT_ACTIVE, faulty));
        }
        StorageStatus storage = cluster.storage(clusterStatus);
        if (storage.isDiskFull()) {
            return Optional.of(new Rejected(Reason.DISK_FULL));
        }
        return storage.quota()
                .map(SpaceQuota::alarms)
                .filter(alarms -> !alarms.isEmpty())
                .map(alarms -> new Rejected(Reason.ALARM, alarms));
    }

    /**
     * Records the cluster's state before the experiment. Commits a write through each member to check that it works,
     * and then reads its Raft status.
     */
    static Baseline baseline(Experiment experiment, ClusterLayout layout) throws InterruptedException {
        List<String> names = layout.members().stream().map(MemberLayout::name).toList();
        try (Probes probes = new Probes(layout, Probes.LONG_TIMEOUT)) {
            Baseline baseline = new Baseline(names, statuses(probes, names));
            for (int sample = 1; sample < MAX_SAMPLES && isBehind(baseline, experiment); sample++) {
                // Some members seemed to lag behind the experiment's target, so read the statuses again. Read the
                // target's first, which gives the other members time to reach the index that it reports.
                List<String> order = new ArrayList<>(baseline.others(baseline.target()));
                order.addFirst(baseline.target());
                baseline = new Baseline(names, statuses(probes, order));
            }
            return baseline;
        }
    }

    private static boolean isBehind(Baseline baseline, Experiment experiment) {
        return baseline.blocker(experiment)
                .filter(rejected -> rejected.reason() == Reason.NOT_REPLICATED)
                .isPresent();
    }

    private static Map<String, RaftStatus> statuses(Probes probes, List<String> members) throws InterruptedException {
        Map<String, RaftStatus> statuses = new HashMap<>();
        for (String member : members) {
            if (probes.write(member)) {
                probes.status(member).ifPresent(status -> statuses.put(member, status));
            }
        }
        return statuses;
    }
}
