package io.e3fx.node;

import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.rpc.Rpcs;
import io.e3fx.node.api.http.server.ApiServer;
import io.e3fx.node.api.http.server.ApiSettings;
import io.e3fx.node.api.http.server.ApiSettings.Listener;
import io.e3fx.node.api.http.server.ApiSettings.Protocols;
import io.e3fx.node.config.NodeConfig;
import io.e3fx.node.config.NodeUrl;
import io.e3fx.node.stats.Metrics;
import io.e3fx.node.tls.ServerTls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the configured client and metrics URLs into listeners. */
record ClientListeners(NodeConfig config) {
    private static final Logger LOG = LoggerFactory.getLogger(ClientListeners.class);

    /**
     * Returns the settings of the client listeners.
     *
     * @throws IOException with a one-line message if the TLS files are unusable
     */
    ApiSettings forClients() throws IOException {
        List<Listener> listeners = new ArrayList<>();
        for (NodeUrl url : config.urls().listenClient()) {
            listeners.add(listener(url, Protocols.ALL));
        }
        for (NodeUrl url : config.urls().listenClientHttp()) {
            listeners.add(listener(url, Protocols.HTTP_1));
        }
        return settings(listeners);
    }

    /**
     * Starts a server for each metrics URL. An unusable URL only causes a warning, so that a configuration that earlier
     * releases accepted still starts.
     */
    List<ApiServer> serveMetrics(Metrics metrics, Api api) {
        List<ApiServer> servers = new ArrayList<>();
        for (NodeUrl url : config.urls().listenMetrics()) {
            try {
                ApiSettings settings = settings(List.of(listener(url, Protocols.HTTP_1)));
                ApiServer server = new ApiServer(settings, ApiLimits.DEFAULT, metrics, List.of(api), Rpcs.NONE);
                server.start("metrics");
                servers.add(server);
            } catch (IOException e) {
                LOG.warn("--listen-metrics-urls: cannot listen on {}: {}", url, e.getMessage());
            }
        }
        return servers;
    }

    private Listener listener(NodeUrl url, Protocols protocols) throws IOException {
        Optional<ServerTls> tls = url.scheme().isSecure()
                ? Optional.of(ServerTls.open(config.access().clientTls().orElseThrow()))
                : Optional.empty();
        return new Listener(url.address(), tls, protocols, config.access().isOfLocalCluster());
    }

    private ApiSettings settings(List<Listener> listeners) {
        return new ApiSettings(
                listeners,
                ConfiguredIdentity.memberUrls(config.urls().advertiseClient()),
                new ApiSettings.Access(
                        Set.copyOf(config.access().cors()),
                        Set.copyOf(config.access().hostWhitelist())));
    }
}
