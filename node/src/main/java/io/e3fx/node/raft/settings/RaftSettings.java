package io.e3fx.node.raft.settings;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.Founders;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.tls.PeerTls;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of one member's part in the consensus.
 *
 * @param self this life of this member
 * @param cluster which cluster
 * @param port where and how other members connect
 * @param storage where log and snapshots are kept
 * @param timing how long things may take
 * @param heap the memory of this process, which bounds what is queued and kept
 */
public record RaftSettings(Self self, Cluster cluster, Port port, Storage storage, Timing timing, Heap heap) {
    /**
     * The peer port.
     *
     * @param listen where it listens; at least one address
     * @param tls how members speak TLS with each other; empty when they do not
     * @param faults the faults between members; empty when this member takes no such orders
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
     * This member.
     *
     * @param origin this life of it
     * @param data the number of its data directory
     * @param entry how it got into the cluster
     */
    public record Self(Origin origin, DataId data, Entry entry) {
        /** Its ID. */
        public MemberId member() {
            return origin.member();
        }
    }

    /** How a member gets into its cluster. */
    public enum Entry {
        /** The member is a founder, and has a vote from the beginning. */
        FOUNDED,
        /** The member was added, and gets a vote once it is up to date. */
        JOINED
    }

    /**
     * The cluster.
     *
     * @param founders the founders: its ID and its first state follow from them
     * @param reconfiguration which changes of the membership are allowed
     */
    public record Cluster(Founders founders, Reconfiguration reconfiguration) {}

    /** Which changes of the membership are allowed ({@code --strict-reconfig-check}). */
    public enum Reconfiguration {
        /** Changes that keep the quorum safe, by etcd's rules. */
        STRICT,
        /** All changes but the removal of the last member. */
        ANY
    }

    /**
     * Where things are kept.
     *
     * @param log folder of the log, which etcd calls the WAL
     * @param snapshots folder of the snapshots
     * @param peers the file with what this member knows of the others
     * @param snapshotEntries a snapshot is taken after this many entries
     * @param keptSnapshots how many of the newest snapshots are kept, from 1 on
     */
    public record Storage(Path log, Path snapshots, Path peers, long snapshotEntries, int keptSnapshots) {}

    /**
     * How long things may take.
     *
     * @param heartbeat the leader's interval
     * @param election a follower stands for election when it has heard nothing for this time, or up to twice this time
     */
    public record Timing(Duration heartbeat, Duration election) {
        /** The longest time that a follower waits for a word of a leader before it stands for election. */
        public Duration longestElection() {
            // Not multipliedBy: it loads BigDecimal, which takes a tenth of a member's start.
            return election.plus(election);
        }

        /** How long the answer to an append request or heartbeat may take; a later one counts as lost. */
        public Duration append() {
            return longestElection();
        }

        /**
         * How long a read waits for another member's answer. A member that answers later is probably lost, and the way
         * through the log is no slower.
         */
        public Duration question() {
            return Duration.ofMillis(election.toMillis() / 2);
        }

        /** How long a request may take; a longer one is answered as timed out (etcd: 5 s and two election timeouts). */
        public Duration request() {
            return Duration.ofSeconds(5).plus(longestElection());
        }
    }
}
