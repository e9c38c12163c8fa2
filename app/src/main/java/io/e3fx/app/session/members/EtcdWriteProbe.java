package io.e3fx.app.session.members;

import io.e3fx.app.session.connection.Clients;
import io.e3fx.client.ClientException;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends write probes through the v3 API even for a v2 session, because both APIs share one Raft log. Connects on first
 * use.
 */
public final class EtcdWriteProbe implements WriteProbe, AutoCloseable {

    private final ClientOptions options;
    private final ClusterIdentity cluster;
    private volatile List<Endpoint> endpoints;
    private @Nullable V3Client client;
    private boolean isClosed;

    /**
     * Creates the probe.
     *
     * @param options the client options, without the session's cluster identity. That identity may track v2 indexes,
     *     which must not be mixed with the v3 revisions that the probe receives.
     */
    public EtcdWriteProbe(List<Endpoint> endpoints, ClientOptions options, ClusterIdentity cluster) {
        this.endpoints = endpoints;
        this.options = options;
        this.cluster = cluster;
    }

    public void useEndpoints(List<Endpoint> all) {
        endpoints = all;
    }

    /** Omits the members that have rejected a probe as learners, because the v2 API does not tell them from voters. */
    @Override
    public synchronized List<Endpoint> endpoints() {
        List<Endpoint> voters = endpoints.stream()
                .filter(address -> client == null || !client.calls().learners().isAt(address))
                .toList();
        return voters.isEmpty() ? endpoints : voters;
    }

    @Override
    public Duration send(Endpoint endpoint) throws EtcdException, InterruptedException {
        V3Client member = client().via(endpoint);
        // Check the cluster ID, because another cluster may now be listening on this port.
        Optional<String> id = member.members().clusterId();
        if (id.isEmpty() || !id.equals(cluster.id())) {
            throw new ClientException(Reason.OTHER_CLUSTER, endpoint.toString());
        }
        long startNanos = options.scheduler().nanoTime();
        member.commitNoOp();
        return options.scheduler().since(startNanos);
    }

    private synchronized V3Client client() throws InterruptedException {
        if (isClosed) {
            throw new InterruptedException("the session is closed");
        }
        if (client == null) {
            client = Clients.v3(endpoints, options);
        }
        return client;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (client != null) {
            client.close();
        }
    }
}
