package io.e3fx.node.config;

import io.e3fx.files.Revisions;
import io.e3fx.node.tls.SelfSignedCertificate;
import io.e3fx.node.tls.TlsSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The validated configuration of a member. Immutable. */
public record NodeConfig(String name, Urls urls, Storage storage, Cluster cluster, Access access, Operation operation) {

    /**
     * The member's URLs. Each list is sorted, has no duplicates and, unless noted, is not empty. Peer listen URLs are
     * either all http or all https. Listen hosts are {@code localhost} or IP literals, so that no name resolution is
     * needed.
     *
     * @param listenClientHttp for clients that do not use gRPC; may be empty
     * @param listenMetrics serve only metrics and health checks; may be empty
     */
    public record Urls(
            List<NodeUrl> listenPeer,
            List<NodeUrl> listenClient,
            List<NodeUrl> advertisePeer,
            List<NodeUrl> advertiseClient,
            List<NodeUrl> listenClientHttp,
            List<NodeUrl> listenMetrics) {
        public Urls {
            listenPeer = List.copyOf(listenPeer);
            listenClient = List.copyOf(listenClient);
            advertisePeer = List.copyOf(advertisePeer);
            advertiseClient = List.copyOf(advertiseClient);
            listenClientHttp = List.copyOf(listenClientHttp);
            listenMetrics = List.copyOf(listenMetrics);
        }
    }

    /**
     * Storage settings.
     *
     * @param dataDir may be relative and need not exist
     * @param walDir the Raft log directory, if it is outside the data directory
     * @param snapshotCount the number of entries between snapshots, at least 1
     * @param retainedSnapshots the number of snapshots to retain, at least 1
     * @param initialSnapshot the snapshot file from which to bootstrap a new cluster
     * @param initialRevisions where a new cluster's revision and v2 index start; 0 for no minimum
     * @param forcesNewCluster whether to turn the existing data into a single-member cluster
     */
    public record Storage(
            Path dataDir,
            Optional<Path> walDir,
            long snapshotCount,
            int retainedSnapshots,
            Optional<Path> initialSnapshot,
            Revisions initialRevisions,
            boolean forcesNewCluster) {}

    /**
     * Clustering settings.
     *
     * @param initial the initial members as configured; see {@link InitialCluster#peerUrlsByName()}
     * @param token the initial cluster token, from which IDs are derived; may be empty
     * @param state whether this member bootstraps or joins the cluster on its first start
     * @param reconfiguration which membership changes are accepted
     * @param heartbeatInterval at least 1 ms
     * @param electionTimeout the time without a heartbeat before an election starts; at least five heartbeat intervals,
     *     at most 50 s
     * @param maxLearners the learner limit that this member enforces when it adds one
     * @param checkpointsLeases whether this member records the remaining TTL of leases while it is the leader
     * @param corruptionChecks when this member compares its data with its peers' data
     * @param movedPeerUrls the URLs that replace the registered ones, by member ID or initial member's name
     */
    public record Cluster(
            InitialCluster initial,
            String token,
            ClusterState state,
            Reconfiguration reconfiguration,
            Duration heartbeatInterval,
            Duration electionTimeout,
            int maxLearners,
            boolean checkpointsLeases,
            CorruptionChecks corruptionChecks,
            Map<String, NodeUrl> movedPeerUrls) {}

    /**
     * When members compare the hashes of their v3 keys.
     *
     * @param atStart whether to check on every restart
     * @param interval the time between the leader's checks of the current revision; zero disables them
     * @param compactionInterval the time between the leader's checks of the last compaction; zero disables them
     */
    public record CorruptionChecks(boolean atStart, Duration interval, Duration compactionInterval) {}

    /**
     * Settings for client access and TLS.
     *
     * @param cors the allowed origins, in lower case; may contain {@code *}
     * @param hostWhitelist the allowed host names; may contain {@code *}
     * @param isOfLocalCluster whether {@code --local-cluster} is set
     * @param clientTls for client and metrics listeners; empty if none of them uses TLS
     * @param peerTls empty if the peer URLs are http
     * @param selfSigned the certificates to create before {@code clientTls} and {@code peerTls} are opened
     */
    public record Access(
            List<String> cors,
            List<String> hostWhitelist,
            boolean isOfLocalCluster,
            Optional<TlsSettings> clientTls,
            Optional<TlsSettings> peerTls,
            V2Api v2Api,
            V3Api v3Api,
            Grpc grpc,
            Auth auth,
            List<SelfSignedCertificate> selfSigned) {
        public Access {
            cors = List.copyOf(cors);
            selfSigned = List.copyOf(selfSigned);
            hostWhitelist = List.copyOf(hostWhitelist);
        }
    }

    /**
     * gRPC connection settings.
     *
     * @param maxStreams the maximum concurrent calls per connection, at least 1
     * @param keepaliveInterval the idle time after which a client is pinged; zero disables pings
     * @param keepaliveTimeout how long to wait for the ping response; zero disables pings
     * @param keepaliveMinTime the minimum time between a client's pings; zero for no limit
     */
    public record Grpc(
            int maxStreams, Duration keepaliveInterval, Duration keepaliveTimeout, Duration keepaliveMinTime) {}

    /**
     * v3 authentication settings.
     *
     * @param simpleTokenTtl how long a simple token stays valid after its last use
     * @param bcryptCost the cost for hashing new passwords, 4 to 31
     * @param jwt empty for simple tokens
     */
    public record Auth(Duration simpleTokenTtl, int bcryptCost, Optional<Jwt> jwt) {}

    /**
     * The settings of JSON web tokens.
     *
     * @param method an algorithm of RFC 7518, such as RS256, or EdDSA
     * @param publicKey verifies tokens
     * @param privateKey signs tokens; for HMAC, the shared secret
     * @param ttl how long a token is valid after the login
     */
    public record Jwt(String method, Optional<Path> publicKey, Optional<Path> privateKey, Duration ttl) {}

    /** Which membership changes are accepted. */
    public enum Reconfiguration {
        /** Only changes that do not risk quorum loss. */
        STRICT,
        ANY
    }

    /** Whether the v2 API is served. */
    public enum V2Api {
        /** The default. While only v3 has auth enabled, v2 keys require a v3 root user. */
        SERVED,
        /** Enabled explicitly. As in etcd, v3 auth does not protect the v2 keys. */
        OPEN,
        /** v2 requests get a 404 response. */
        OFF
    }

    /**
     * v3 API settings.
     *
     * @param maxTxnOps the maximum length of each list in a transaction
     * @param maxRequestBytes the configured request size limit, which may exceed what the member supports
     * @param quotaBytes the quota for keys and history; 0 derives it from the heap
     * @param retention how much history is retained
     * @param progressInterval the time between progress notifications to an idle watcher
     */
    public record V3Api(
            Gateway gateway,
            int maxTxnOps,
            long maxRequestBytes,
            long quotaBytes,
            Retention retention,
            Duration progressInterval) {}

    /** Whether the v3 API is served as JSON. */
    public enum Gateway {
        SERVED,
        /** The v3 API is served only over gRPC. */
        OFF
    }

    /**
     * Process settings.
     *
     * @param standardInput whether the process exits when standard input closes
     * @param setupFile clients are rejected until this file is deleted
     * @param faultInjection whether fault injection is allowed
     */
    public record Operation(
            StandardInput standardInput,
            Optional<Path> setupFile,
            FaultInjectionMode faultInjection,
            Logging logging) {}

    /** Whether faults may be injected. */
    public enum FaultInjectionMode {
        ENABLED,
        DISABLED
    }

    /**
     * Logging settings.
     *
     * @param level the minimum severity that is logged
     * @param outputs each receives every line; not empty and without duplicates
     */
    public record Logging(LogLevel level, List<LogOutput> outputs) {
        public Logging {
            outputs = List.copyOf(outputs);
            if (outputs.isEmpty()) {
                throw new IllegalArgumentException("at least one log output is required");
            }
        }
    }

    /** Log levels, in order of increasing severity. */
    public enum LogLevel {
        /** Details for troubleshooting. */
        DEBUG,
        /** Lifecycle events. */
        INFO,
        /** Problems that an operator should look at. */
        WARN,
        /** Errors, including those that end the process. */
        ERROR
    }

    /** A log destination. */
    public sealed interface LogOutput {
        /** The standard streams. */
        enum Standard implements LogOutput {
            ERROR,
            OUTPUT
        }

        /** A file to append to, created if it does not exist. */
        record File(Path path) implements LogOutput {}
    }

    /** What the process does when standard input closes. */
    public sealed interface StandardInput {
        /** Standard input is never read. */
        record Ignored() implements StandardInput {}

        /**
         * The node exits when standard input closes, which means that its parent process is gone.
         *
         * @param stayFile a file that keeps the node running as long as it exists
         */
        record ExitOnClose(Optional<Path> stayFile) implements StandardInput {}
    }
}
