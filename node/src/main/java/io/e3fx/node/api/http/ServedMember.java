package io.e3fx.node.api.http;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Consensus;
import io.e3fx.node.stats.MemberCounters;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/**
 * The parts of a member that all APIs need.
 *
 * @param consensus commits writes and serves reads
 * @param administration operations beyond etcd's API, and the Raft status
 * @param readiness v2 and v3 requests wait until the member is ready; monitoring and admin requests do not
 * @param clock timestamps requests
 * @param passwordThreads creates the threads of {@code Bcrypt}
 */
public record ServedMember(
        Self self,
        Consensus consensus,
        Administration administration,
        MemberCounters stats,
        Readiness readiness,
        InstantSource clock,
        ThreadFactory passwordThreads) {
    /** The etcd version that a member reports. */
    public static final String ETCD_VERSION = "3.5.30";

    /** Returns whether this member is a learner according to its applied state. */
    public boolean isLearner() {
        return consensus
                .applied()
                .state()
                .membership()
                .member(self.id())
                .filter(ClusterMember::isLearner)
                .isPresent();
    }

    /**
     * The identity of a member.
     *
     * @param startedAt when the process started
     * @param commandLine reported by {@code /debug/vars}
     */
    public record Self(MemberId id, String name, Instant startedAt, List<String> commandLine) {
        public Self {
            commandLine = List.copyOf(commandLine);
        }
    }
}
