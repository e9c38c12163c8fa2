package io.e3fx.launcher.cluster;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.LocalPorts;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.os.Sockets;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * The client addresses of a local cluster at one moment; see {@link KnownCluster#addresses}. Immutable.
 *
 * @param own the layout without the members in {@code taken}
 * @param taken the members that have no process, and on whose client port another program listens
 */
public record ClusterAddresses(ClusterLayout own, List<MemberLayout> taken) {

    private static final int CONNECT_TIMEOUT_MILLIS = 200;

    public ClusterAddresses {
        taken = List.copyOf(taken);
    }

    static ClusterAddresses probe(ClusterStatus status) {
        ClusterLayout layout = status.layout();
        List<MemberLayout> own = new ArrayList<>();
        List<MemberLayout> taken = new ArrayList<>();
        for (ClusterStatus.ObservedMember observed : status.members()) {
            boolean isTaken = observed.state().processId().isEmpty()
                    && hasListener(layout, observed.member().ports().clientPort());
            if (isTaken) {
                taken.add(observed.member());
            } else if (!observed.member().isLearner()) {
                // A learner rejects most requests, so its address is not for clients.
                own.add(observed.member());
            }
        }
        return new ClusterAddresses(new ClusterLayout(layout.folder(), own, layout.settings()), taken);
    }

    private static boolean hasListener(ClusterLayout layout, int port) {
        return accepts(ListenAddress.HOME, port)
                || layout.settings()
                        .listen()
                        .filter(address -> !address.isWildcard() && accepts(address, port))
                        .isPresent();
    }

    /** Does not try to bind the port, which could take it from a member that is being started. */
    private static boolean accepts(ListenAddress address, int port) {
        try {
            address.requirePresent();
            return Sockets.accepts(new InetSocketAddress(address.ip(), port), CONNECT_TIMEOUT_MILLIS);
        } catch (ClusterException _) {
            return false;
        }
    }

    /** Returns the endpoints that clients may use. */
    public List<Endpoint> endpoints() {
        return own.endpoints();
    }

    /** Returns one line for each omitted address. */
    public List<String> warnings() {
        return taken.stream()
                .map(member -> "omitted " + member.endpoint() + ": " + member.name()
                        + " is not running, and another program has its port")
                .toList();
    }

    /**
     * Returns options that treat the taken ports as closed, because the member list still advertises them.
     *
     * @param former further addresses to treat as closed
     */
    public ClientOptions guard(ClientOptions options, List<Endpoint> former) {
        if (taken.isEmpty() && former.isEmpty()) {
            return options;
        }
        LocalPorts vacated = new LocalPorts(
                own.folder().toString(),
                taken.stream()
                        .map(MemberLayout::advertisedClientUrl)
                        .map(Endpoint::new)
                        .toList());
        vacated.vacate(taken.stream().map(MemberLayout::endpoint).toList());
        vacated.vacate(former);
        return options.withEnvironment(options.environment().following(vacated));
    }
}
