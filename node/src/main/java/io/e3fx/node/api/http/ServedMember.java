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
 * The member behind the APIs: the parts that all of them need.
 *
 * @param self its identity
 * @param consensus takes writes and serves reads
 * @param administration the operations beyond etcd's API, and the state of Raft
 * @param stats its counters
 * @param readiness until then only version, health, metrics and administration answer
 * @param clock stamps requests
 * @param passwordThreads for {@link Bcrypt}
 */
public record ServedMember(
        Self self,
        Consensus consensus,
        Administration administration,
        MemberCounters stats,
        Readiness readiness,
        InstantSource clock,
        ThreadFactory passwordThreads) {
    /** The release of etcd that a member says it is. */
    public static final String ETCD_VERSION = "3.5.30";

    /** Whether this member is a learner, as far as it has applied the log. */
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
     * @param id its ID
     * @param name its name
     * @param startedAt when its process started
     * @param commandLine the command that started it, for {@code /debug/vars}
     */
    public record Self(MemberId id, String name, Instant startedAt, List<String> commandLine) {
        /** Keeps a copy. */
        public Self {
            commandLine = List.copyOf(commandLine);
        }
    }
}
