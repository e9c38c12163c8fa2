package io.e3fx.launcher.bench;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The training workload that a member runs while its JVM records profiles for the AOT cache.
 *
 * @param timePerLoad how long each kind of request is sent
 */
public record Training(Duration timePerLoad) {
    private static final int CONNECTIONS = 16;

    /**
     * Runs the training workloads against {@code member}, which may be the leader or a follower.
     *
     * @throws IOException if a request fails or times out; continuing would make the JVM profile error paths
     */
    public void run(Endpoint member, Endpoint leader) throws IOException, InterruptedException {
        var v3 = new MeasuredV3(leader, Optional.of(member), ClientOptions.defaults());
        send(v3.prepare(Load.PUT, CONNECTIONS));
        send(v3.prepare(Load.PUT, 1));
        send(v3.prepare(Load.PUT_FOLLOWER, 1));
        send(v3.prepare(Load.QUORUM_GET_FOLLOWER, CONNECTIONS));
        send(MeasuredV3.gatewayPuts(member, MeasuredCluster.KEYS));
        if (member.equals(leader)) {
            send(v3.prepare(Load.TXN, CONNECTIONS));
            send(v3.prepare(Load.WATCH, CONNECTIONS));
            send(v3.renewals(leader, CONNECTIONS, CONNECTIONS));
            send(new MeasuredV2(leader, Optional.empty(), ClientOptions.defaults()).prepare(Load.PUT, 1));
        }
    }

    void send(Generator load) throws IOException, InterruptedException {
        try (load) {
            var _ = load.send(timePerLoad);
        }
    }
}
