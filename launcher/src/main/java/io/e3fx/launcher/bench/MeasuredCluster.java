package io.e3fx.launcher.bench;

import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.MemberStats;
import io.e3fx.launcher.client.connect.ClusterClients;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cluster whose leader and followers were found among its endpoints. All keys of the loads are below one prefix. */
public abstract sealed class MeasuredCluster permits MeasuredV2, MeasuredV3 {

    /** The prefix of all written keys. */
    public static final String PREFIX = "/e3fx-bench/";

    static final int KEYS = 10_000;
    static final String VALUE = "x".repeat(64);

    private final Endpoint leader;
    private final Optional<Endpoint> follower;

    MeasuredCluster(Endpoint leader, Optional<Endpoint> follower) {
        this.leader = leader;
        this.follower = follower;
    }

    /**
     * Asks each endpoint for its part in the cluster.
     *
     * @throws EtcdException when one does not answer
     * @throws IOException when none leads
     */
    public static MeasuredCluster find(ApiVersion api, List<Endpoint> endpoints)
            throws EtcdException, IOException, InterruptedException {
        Optional<Endpoint> leader = Optional.empty();
        List<Endpoint> followers = new ArrayList<>();
        try (ClusterClient client = ClusterClients.open(api, endpoints, ClientOptions.defaults())) {
            for (Endpoint endpoint : endpoints) {
                if (endpoint.isSecure()) {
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
            case V2 -> new MeasuredV2(leading, follower);
            case V3 -> new MeasuredV3(leading, follower);
        };
    }

    /** The member that leads. */
    public final Endpoint leader() {
        return leader;
    }

    /** Whether there is a member for this load. */
    public final boolean has(Load load) {
        return !load.asksFollower() || follower.isPresent();
    }

    final Endpoint memberFor(Load load) {
        return load.asksFollower() ? follower.orElseThrow() : leader;
    }

    /** Writes what the load needs, and connects. */
    public abstract Generator prepare(Load load, int connections) throws IOException, InterruptedException;

    /** Removes all that was written. */
    public abstract void clean() throws IOException, InterruptedException;
}
