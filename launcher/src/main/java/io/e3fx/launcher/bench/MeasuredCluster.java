package io.e3fx.launcher.bench;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cluster under benchmark, with a known leader and an optional follower. All workloads share one key prefix. */
public abstract sealed class MeasuredCluster permits MeasuredV2, MeasuredV3 {

    /** The prefix of all written keys. */
    public static final String PREFIX = "/e3fx-bench/";

    static final int KEYS = 10_000;
    static final String VALUE = "x".repeat(64);

    final ClientOptions options;
    private final Endpoint leader;
    private final Optional<Endpoint> follower;

    MeasuredCluster(Endpoint leader, Optional<Endpoint> follower, ClientOptions options) {
        this.options = options;
        this.leader = leader;
        this.follower = follower;
    }

    /**
     * Finds the leader and a follower among the endpoints.
     *
     * @throws EtcdException if an endpoint does not respond
     * @throws IOException if no endpoint is the leader
     */
    public static MeasuredCluster find(ApiVersion api, List<Endpoint> endpoints, ClientOptions options)
            throws EtcdException, IOException, InterruptedException {
        Optional<Endpoint> leader = Optional.empty();
        List<Endpoint> followers = new ArrayList<>();
        try (ClusterClient client = ClusterClients.open(api, endpoints, options)) {
            for (Endpoint endpoint : endpoints) {
                if (endpoint.isSecure() && options.tls().isEmpty()) {
                    throw new IOException(endpoint + ": endpoints with TLS cannot be benchmarked");
                }
                if (client.via(endpoint).stats().value().role() == MemberStats.Role.LEADER) {
                    leader = Optional.of(endpoint);
                } else {
                    followers.add(endpoint);
                }
            }
        }
        Endpoint leading = leader.orElseThrow(
                () -> new IOException("none of these endpoints is the leader; specify all members: " + endpoints));
        Optional<Endpoint> follower = followers.stream().findFirst();
        return switch (api) {
            case V2 -> new MeasuredV2(leading, follower, options);
            case V3 -> new MeasuredV3(leading, follower, options);
        };
    }

    public final Endpoint leader() {
        return leader;
    }

    /** Returns false if the workload needs a follower and there is none. */
    public final boolean supports(Load load) {
        return !load.targetsFollower() || follower.isPresent();
    }

    final Endpoint memberFor(Load load) {
        return load.targetsFollower() ? follower.orElseThrow() : leader;
    }

    /** Writes the data that the workload needs, and opens the connections. */
    public abstract Generator prepare(Load load, int connections) throws IOException, InterruptedException;

    /** Deletes all data that the benchmark wrote. */
    public abstract void clean() throws IOException, InterruptedException;
}
