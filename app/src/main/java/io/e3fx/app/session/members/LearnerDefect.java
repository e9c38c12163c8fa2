package io.e3fx.app.session.members;

import io.e3fx.client.EtcdDefect;
import io.e3fx.client.maintenance.Maintenance.Status;
import io.e3fx.client.members.ObservedCluster;

/**
 * Knows which servers list a learner as a voter once its peer URLs have changed, although Raft still treats it as a
 * learner (etcd PR 21737). Each member applies the change to its own list, and an upgrade does not repair the list.
 */
final class LearnerDefect {
    private LearnerDefect() {}

    /** Whether every member is known to keep a learner a learner. */
    static boolean isFixedIn(ObservedCluster cluster) {
        return isE3fx(cluster)
                || cluster.members().stream()
                        .allMatch(member -> member.status()
                                .filter(status -> EtcdDefect.UPDATE_PROMOTES_LEARNER.isFixedIn(status.version()))
                                .isPresent());
    }

    /**
     * Whether the members are e3fx's own, which never had the defect. They report the version 3.5.30 together with a
     * quota, which that etcd release does not report. One member tells for all, because etcd cannot join them.
     */
    static boolean isE3fx(ObservedCluster cluster) {
        return cluster.members().stream()
                .flatMap(member -> member.status().stream())
                .anyMatch(LearnerDefect::isE3fx);
    }

    static boolean isE3fx(Status status) {
        return status.version().equals("3.5.30") && status.quotaBytes().isPresent();
    }
}
