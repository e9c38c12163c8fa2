package io.e3fx.node.raft.settings;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MovedPeers;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.tls.PeerTls;
import io.e3fx.text.Durations;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A member's Raft settings.
 *
 * @param heap the process's heap size, from which queue and cache limits are derived
 */
public record RaftSettings(Self self, Cluster cluster, Port port, Storage storage, Timing timing, Heap heap) {
    /**
     * The peer port.
     *
     * @param listen at least one address
     * @param tls empty if peers do not use TLS
     * @param faults empty unless fault injection is enabled
     */
    public record Port(List<InetSocketAddress> listen, Optional<PeerTls> tls, Optional<Faults> faults) {
        public Port {
            listen = List.copyOf(listen);
            if (listen.isEmpty()) {
                throw new IllegalArgumentException("at least one peer listen address is required");
            }
        }
    }

    /**
     * This member's identity.
     *
     * @param origin the member ID and incarnation
     * @param dataId the data directory ID
     * @param entry how the member entered the cluster
     */
    public record Self(Origin origin, DataId dataId, Entry entry) {
        public MemberId member() {
            return origin.member();
        }
    }

    /** How a member gets into its cluster. */
    public enum Entry {
        /** An initial member, which is a voter from the start. */
        INITIAL,
        /** A member added later, which becomes a voter once it has caught up. */
        JOINED
    }

    /**
     * The cluster settings.
     *
     * @param initialMembers determines the cluster ID and the initial state
     */
    public record Cluster(InitialMembers initialMembers, Reconfiguration reconfiguration, MovedPeers movedPeers) {}

    /** Which changes of the membership are allowed ({@code --strict-reconfig-check}). */
    public enum Reconfiguration {
        /** Allows only the membership changes that do not endanger the quorum, by etcd's rules. */
        STRICT,
        /** Allows every membership change except the removal of the last voter. */
        ANY
    }

    /**
     * The storage settings.
     *
     * @param log the log directory (etcd's WAL directory)
     * @param snapshots the snapshot directory
     * @param peers the file with the last known membership
     * @param snapshotEntries the number of commands after which a snapshot is always due
     * @param retainedSnapshots the number of snapshots to retain; at least 1
     */
    public record Storage(Path log, Path snapshots, Path peers, long snapshotEntries, int retainedSnapshots) {}

    /**
     * The Raft timeouts.
     *
     * @param heartbeatInterval the leader's heartbeat interval
     * @param electionTimeout the minimum election timeout; the actual timeout is random, up to twice this value
     */
    public record Timing(Duration heartbeatInterval, Duration electionTimeout) {
        public Duration maxElectionTimeout() {
            return Durations.times(electionTimeout, 2);
        }

        /** Returns Ratis's request timeout, which is also used for leadership transfers and stepping down. */
        public Duration appendTimeout() {
            return maxElectionTimeout();
        }

        /**
         * Returns how long a linearizable read waits for a peer's response. After that time the peer is probably down,
         * so the read commits a no-op entry instead.
         */
        public Duration readIndexTimeout() {
            return Duration.ofMillis(electionTimeout.toMillis() / 2);
        }

        /** Returns the request timeout: 5 s plus two election timeouts, as in etcd. */
        public Duration requestTimeout() {
            return Duration.ofSeconds(5).plus(maxElectionTimeout());
        }
    }
}
