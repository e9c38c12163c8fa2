package io.e3fx.node.config;

import io.e3fx.node.tls.SelfSignedCertificate;
import io.e3fx.node.tls.TlsSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * All settings of a member, checked. Immutable.
 *
 * @param name the member's name
 * @param urls where it listens and where it is reached
 * @param storage the places of its data
 * @param cluster how it takes part in a cluster
 * @param access its clients, and how it serves them
 * @param operation how its process behaves
 */
public record NodeConfig(String name, Urls urls, Storage storage, Cluster cluster, Access access, Operation operation) {

    /**
     * URLs, each list sorted, without doubles and with at least one. Those to listen on for peers are all http or all https;
     * hosts to listen on are {@code localhost} or IP literals, so that nothing has to be resolved.
     *
     * @param listenPeer where other members connect
     * @param listenClient where clients connect
     * @param advertisePeer the URLs that this member tells other members
     * @param advertiseClient the URLs that it tells clients
     * @param listenClientHttp where clients connect that do not use gRPC; may be empty
     * @param listenMetrics where only metrics and health checks are served; may be empty
     */
    public record Urls(
            List<NodeUrl> listenPeer,
            List<NodeUrl> listenClient,
            List<NodeUrl> advertisePeer,
            List<NodeUrl> advertiseClient,
            List<NodeUrl> listenClientHttp,
            List<NodeUrl> listenMetrics) {
        /** Keeps copies of the lists. */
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
     * The places of the data.
     *
     * @param dataDir the data directory; may be relative and needn't exist
     * @param walDir where the log is, when it isn't inside the data directory
     * @param snapshotCount entries between two snapshots, from 1 on
     * @param keptSnapshots so many of the newest snapshots are kept, from 1 on
     * @param initialSnapshot the file that a new cluster begins with, if any
     * @param forcesNewCluster whether the data becomes that of a cluster of one member
     */
    public record Storage(
            Path dataDir,
            Optional<Path> walDir,
            long snapshotCount,
            int keptSnapshots,
            Optional<Path> initialSnapshot,
            boolean forcesNewCluster) {}

    /**
     * How the member takes part in a cluster.
     *
     * @param initial the founding members, as they were given; see {@link InitialCluster#peerUrlsByName()}
     * @param token the initial cluster token, part of every ID; may be empty
     * @param state whether the cluster is there already when this member starts for the first time
     * @param reconfiguration which changes of membership are taken
     * @param heartbeatInterval time between two heartbeats, from 1 ms on
     * @param electionTimeout time without one before an election begins, at least five heartbeats, at most 50 s
     * @param maxLearners how many learners the cluster may have after this member adds one
     * @param checkpointsLeases whether this member records the remaining TTL of leases while it leads
     * @param corruptionChecks when it compares its data with that of its peers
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
            CorruptionChecks corruptionChecks) {}

    /**
     * When members compare the hashes of their v3 keys.
     *
     * @param atStart whether at each start but the first
     * @param interval between the leader's checks of the current revision; zero for none
     * @param compactionInterval between its checks of the last compaction; zero for none
     */
    public record CorruptionChecks(boolean atStart, Duration interval, Duration compactionInterval) {}

    /**
     * The clients of the member, and how it serves them.
     *
     * @param cors origins whose pages may send requests, lower-case, or {@code *} alone or among them
     * @param hostWhitelist host names that requests may ask for, or {@code *} alone or among them
     * @param clientTls how the https URLs among those to listen on for clients or metrics speak TLS; empty when there is none
     * @param peerTls how members speak TLS with each other; empty when their URLs are http
     * @param v2Api whether the v2 API is served
     * @param v3Api how the v3 API is served
     * @param grpc the settings of gRPC connections
     * @param auth the settings of v3 logins
     * @param selfSigned the certificates to create before {@code clientTls} and {@code peerTls} are opened
     */
    public record Access(
            List<String> cors,
            List<String> hostWhitelist,
            Optional<TlsSettings> clientTls,
            Optional<TlsSettings> peerTls,
            V2Api v2Api,
            V3Api v3Api,
            Grpc grpc,
            Auth auth,
            List<SelfSignedCertificate> selfSigned) {
        /** Keeps copies of the lists. */
        public Access {
            cors = List.copyOf(cors);
            selfSigned = List.copyOf(selfSigned);
            hostWhitelist = List.copyOf(hostWhitelist);
        }
    }

    /**
     * The settings of gRPC connections.
     *
     * @param maxStreams open calls on one connection, from 1 on
     * @param keepaliveInterval the silence after which a client is pinged; zero for no pings
     * @param keepaliveTimeout how long its response may take; zero for no pings
     * @param keepaliveMinTime the shortest time between the pings of a client; zero for no limit
     */
    public record Grpc(
            int maxStreams, Duration keepaliveInterval, Duration keepaliveTimeout, Duration keepaliveMinTime) {}

    /**
     * The settings of v3 logins.
     *
     * @param simpleTokenTtl the time after its last use at which a simple token expires
     * @param bcryptCost of new passwords, 4 to 31
     * @param jwt empty for simple tokens
     */
    public record Auth(Duration simpleTokenTtl, int bcryptCost, Optional<Jwt> jwt) {}

    /**
     * The settings of JSON web tokens.
     *
     * @param method an algorithm of RFC 7518, such as RS256, or EdDSA
     * @param publicKey verifies tokens
     * @param privateKey signs them; the shared secret of an HMAC
     * @param ttl the time after a login at which its token expires
     */
    public record Jwt(String method, Optional<Path> publicKey, Optional<Path> privateKey, Duration ttl) {}

    /** Which changes of membership are taken. */
    public enum Reconfiguration {
        /** Only changes that keep the quorum safe. */
        STRICT,
        /** All. */
        ANY
    }

    /** Whether the v2 API is served. */
    public enum V2Api {
        /** The API is served. */
        SERVED,
        /** Requests for it are answered with 404. */
        OFF
    }

    /**
     * How the v3 API is served.
     *
     * @param gateway whether as JSON, too
     * @param maxTxnOps how long each list of a transaction may be
     * @param maxRequestBytes the configured limit of a request, which may exceed what the member supports
     * @param quotaBytes how much room keys and history may take; 0 for all that there is
     * @param retention how much history is kept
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
        /** The gateway is served. */
        SERVED,
        /** The v3 API is served over gRPC alone. */
        OFF
    }

    /**
     * How the process behaves.
     *
     * @param standardInput whether it ends with its standard input
     * @param faultOrders whether it may be told to make things go wrong
     * @param logging what it logs, and where
     */
    public record Operation(StandardInput standardInput, FaultOrders faultOrders, Logging logging) {}

    /** Whether faults may be injected. */
    public enum FaultOrders {
        /** They may. */
        TAKEN,
        /** They may not. */
        REFUSED
    }

    /**
     * The log.
     *
     * @param level the least severe lines that it has
     * @param outputs each line goes to all of them; at least one, each once
     */
    public record Logging(LogLevel level, List<LogOutput> outputs) {
        /** Keeps a copy of the list. */
        public Logging {
            outputs = List.copyOf(outputs);
            if (outputs.isEmpty()) {
                throw new IllegalArgumentException("at least one log output is required");
            }
        }
    }

    /** The level: the log has its lines, and those of the levels behind it. */
    public enum LogLevel {
        /** Lines for the search of a fault. */
        DEBUG,
        /** Changes of life. */
        INFO,
        /** Problems that an operator should look at. */
        WARN,
        /** Failures that end the process. */
        ERROR
    }

    /** A place that the log goes to. */
    public sealed interface LogOutput {
        /** The streams that a process begins with. */
        enum Standard implements LogOutput {
            /** Standard error. */
            ERROR,
            /** Standard output. */
            OUTPUT
        }

        /**
         * The end of a file, which is made when it is missing.
         *
         * @param path the file
         */
        record File(Path path) implements LogOutput {}
    }

    /** The meaning of the end of standard input. */
    public sealed interface StandardInput {
        /** Nothing: it is never looked at. */
        record Ignored() implements StandardInput {}

        /**
         * The starter of this node is gone, and the node ends, too.
         *
         * @param unless the node stays while this file exists
         */
        record EndsNode(Optional<Path> unless) implements StandardInput {}
    }
}
