package io.e3fx.app.session.connection;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.snapshot.SnapshotIndex;
import java.util.List;

/** The only place where the app opens connections to a cluster. The caller closes the client. */
public final class Clients {

    private Clients() {}

    /** Opens a client for the connection's API version. */
    public static ClusterClient open(ConnectionSettings access, ClientOptions options) {
        return ClusterClients.open(access.api(), access.endpoints(), options);
    }

    /** Opens a v2 client, which can also send arbitrary HTTP/1.1 requests. */
    public static V2Client v2(List<Endpoint> endpoints, ClientOptions options) {
        return new V2Client(endpoints, options);
    }

    public static V3Client ofSnapshot(SnapshotIndex index, ClientOptions options) {
        return new V3Client(index, options);
    }

    public static V3Client v3(List<Endpoint> endpoints, ClientOptions options) {
        return new V3Client(endpoints, options);
    }
}
