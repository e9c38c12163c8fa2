package io.e3fx.client.connect;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import java.util.List;

/** Creates the client for an API version. */
public final class ClusterClients {

    private ClusterClients() {}

    /** Returns a client that connects on its first request. The caller must close it. */
    public static ClusterClient open(ApiVersion api, List<Endpoint> endpoints, ClientOptions options) {
        return switch (api) {
            case V2 -> new V2Client(endpoints, options);
            case V3 -> new V3Client(endpoints, options);
        };
    }
}
