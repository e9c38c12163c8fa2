package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.os.ContainerHost;
import java.net.URI;
import java.nio.file.Path;

/**
 * The name, ports and files of a member of a local cluster. Immutable.
 *
 * @param name such as {@code etcd1}
 * @param ports the member's ports on 127.0.0.1
 */
public record MemberLayout(
        String name, MemberPorts ports, Origin origin, Path dataDirectory, Path logFile, LocalAccess access) {

    /** Whether a member bootstrapped the cluster or joined later, which determines the flags of its first start. */
    public enum Origin {
        INITIAL,
        JOINED,
        /** Joined as a learner, and is not known to have been promoted. */
        LEARNER
    }

    public boolean isLearner() {
        return origin == Origin.LEARNER;
    }

    MemberLayout promoted() {
        return isLearner() ? new MemberLayout(name, ports, Origin.JOINED, dataDirectory, logFile, access) : this;
    }

    public Endpoint endpoint() {
        return new Endpoint(url(ports.clientPort()));
    }

    public URI peerUrl() {
        return url(ports.peerPort());
    }

    /** Returns the value of {@code --listen-client-urls}. A wildcard includes 127.0.0.1, and cannot be bound beside it. */
    public String listenClientUrls() {
        return access.listen()
                .map(address -> (address.isWildcard() ? "" : endpoint() + ",") + clientUrl(address.urlHost()))
                .orElse(endpoint().toString());
    }

    /**
     * Returns the client URL that the member advertises. Clients that sync their endpoints use every advertised URL, so
     * a specific address, which both this machine and its containers reach, replaces 127.0.0.1.
     */
    public URI advertisedClientUrl() {
        return clientUrl(access.listen()
                .filter(address -> !address.isWildcard())
                .orElse(ListenAddress.HOME)
                .urlHost());
    }

    URI urlForContainers(ListenAddress address) {
        return clientUrl(address.isWildcard() ? ContainerHost.NAME : address.urlHost());
    }

    private URI clientUrl(String host) {
        return url(host, ports.clientPort());
    }

    URI url(int port) {
        return url(ListenAddress.HOME.urlHost(), port);
    }

    private URI url(String host, int port) {
        return URI.create(access.security().scheme() + "://" + host + ":" + port);
    }
}
