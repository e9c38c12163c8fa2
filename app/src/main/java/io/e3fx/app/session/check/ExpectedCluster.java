package io.e3fx.app.session.check;

import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.members.AddressSurveyor;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Optional;

/** Compares the responding cluster with the one that a saved connection remembers. */
final class ExpectedCluster {

    private ExpectedCluster() {}

    /** Whether a cluster with another ID than the expected one responds. Blocks. */
    static boolean isReplaced(ConnectionSettings access) throws InterruptedException {
        try {
            confirm(access);
            return false;
        } catch (EtcdException failure) {
            return failure.is(Reason.OTHER_CLUSTER);
        }
    }

    /** Returns the API in which a cluster with another ID responds at the address. Blocks. */
    static Optional<ApiVersion> findReplacement(ConnectionSettings access, Endpoint address)
            throws InterruptedException {
        // Try gRPC first, so that no HTTP request goes to a port that serves only gRPC.
        for (ApiVersion api : List.of(ApiVersion.V3, ApiVersion.V2)) {
            try {
                confirm(access.with(api).withEndpoints(List.of(address)));
                return Optional.empty();
            } catch (RejectedException _) {
                return Optional.empty();
            } catch (EtcdException failure) {
                if (failure.is(Reason.OTHER_CLUSTER)) {
                    return Optional.of(api);
                }
            }
        }
        return Optional.empty();
    }

    private static void confirm(ConnectionSettings access) throws EtcdException, InterruptedException {
        if (access.expectedId().isEmpty()) {
            return;
        }
        try (ClusterClient client = Clients.open(access, access.options().withLimits(AddressSurveyor.LIMITS))) {
            var _ = client.confirm();
        }
    }
}
