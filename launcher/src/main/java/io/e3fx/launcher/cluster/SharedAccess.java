package io.e3fx.launcher.cluster;

import io.e3fx.client.ApiVersion;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a container or another machine needs in order to connect to a running local cluster now. Immutable.
 *
 * @param networks empty if the machine is offline
 * @param containerEndpoints the comma-separated URLs that name a container's host, if the members listen on all addresses
 * @param mayAdmitGuests whether a client may need neither a password nor a certificate
 */
public record SharedAccess(
        List<Network> networks,
        Optional<String> containerEndpoints,
        LocalAccess access,
        RootLogin login,
        boolean mayAdmitGuests) {

    /** The members' comma-separated URLs on one network interface. */
    public record Network(String name, String endpoints) {
        public String firstEndpoint() {
            return endpoints.split(",", 2)[0];
        }
    }

    public SharedAccess {
        networks = List.copyOf(networks);
    }

    /** Asks the system and the members; empty if they listen only on loopback. Adds a new address to their certificate. */
    public static Optional<SharedAccess> read(KnownCluster cluster) throws ClusterException, InterruptedException {
        ClusterStatus status = cluster.readStatus();
        ClusterLayout own = cluster.addresses(status).own();
        Optional<ListenAddress> exposed = own.settings().exposedAddress();
        if (exposed.isEmpty()) {
            return Optional.empty();
        }
        try {
            List<Network> networks = networks(own);
            new ClusterSecrets(own.access()).renew(Instant.now());
            return Optional.of(new SharedAccess(
                    networks,
                    exposed.filter(ListenAddress::isWildcard).map(own::endpointsAt),
                    own.access(),
                    new AuthRecord(cluster.folder()).login(status, ApiVersion.values()),
                    own.settings().admitsOtherMachines() && lacksAuth(status)));
        } catch (IOException e) {
            throw new ClusterException(ClusterException.reason(e), e);
        }
    }

    /** Returns the networks on which the cluster listens, beginning with that of the default route. Blocks. */
    public static List<Network> networks(ClusterLayout cluster) throws IOException {
        List<Network> networks = new ArrayList<>();
        Optional<ListenAddress> exposed = cluster.settings().exposedAddress();
        if (exposed.isPresent()) {
            exposed.get()
                    .networkAddresses(DefaultRoute.find())
                    .forEach((address, name) -> networks.add(new Network(name, cluster.endpointsAt(address))));
        }
        return networks;
    }

    private static boolean lacksAuth(ClusterStatus status) throws InterruptedException {
        return GuestAccess.lacksAuthSetup(status.layout())
                || GuestAccess.isAuthDisabled(status.layout(), status.awakeEndpoints());
    }
}
