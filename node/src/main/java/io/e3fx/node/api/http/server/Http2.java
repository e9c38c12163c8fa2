package io.e3fx.node.api.http.server;

import io.e3fx.node.api.http.RpcLimits;
import java.time.Duration;
import java.util.List;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.http2.server.AbstractHTTP2ServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RateControl;
import org.eclipse.jetty.io.WindowRateControl;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.jspecify.annotations.Nullable;

/** Configures HTTP/2 for gRPC clients. */
final class Http2 {
    /** Disables the idle timeout; 0 would make every stream time out immediately. */
    private static final long NEVER = -1;

    private Http2() {}

    /**
     * Creates the factory for cleartext HTTP/2 on the same port as HTTP/1.1. Clients start with the {@code PRI *}
     * preface, which must reach this factory unchanged.
     */
    static ConnectionFactory cleartext(HttpConfiguration configuration, RpcLimits limits) {
        return configured(new PriorKnowledgeOnly(configuration), limits);
    }

    /** Creates the factories that go between TLS and HTTP/1.1. The handshake selects the protocol through ALPN. */
    static List<ConnectionFactory> negotiatedByAlpn(HttpConfiguration configuration, RpcLimits limits) {
        var choice = new ALPNServerConnectionFactory();
        choice.setDefaultProtocol(HttpVersion.HTTP_1_1.asString());
        return List.of(choice, configured(new HTTP2ServerConnectionFactory(configuration), limits));
    }

    /**
     * An HTTP/2 connection factory that ignores requests to upgrade from HTTP/1.1, as etcd does. The JDK's client
     * always asks for this upgrade, but no client benefits from it.
     */
    private static final class PriorKnowledgeOnly extends HTTP2CServerConnectionFactory {
        PriorKnowledgeOnly(HttpConfiguration configuration) {
            super(configuration);
        }

        @Override
        public @Nullable Connection upgradeConnection(
                Connector connector, EndPoint endPoint, MetaData.Request request, HttpFields.Mutable responseHeaders) {
            return HttpMethod.PRI.is(request.getMethod())
                    ? super.upgradeConnection(connector, endPoint, request, responseHeaders)
                    : null;
        }
    }

    private static ConnectionFactory configured(AbstractHTTP2ServerConnectionFactory factory, RpcLimits limits) {
        factory.setStreamIdleTimeout(NEVER);
        factory.setMaxConcurrentStreams(limits.streams());
        factory.setRateControlFactory(new Rates(limits));
        return factory;
    }

    /**
     * Limits how many HTTP/2 frames a client may send per second. Pings are exempt, because Go clients estimate
     * bandwidth by sending a ping for each burst of data.
     */
    private record Rates(RpcLimits limits) implements RateControl.Factory {
        @Override
        public RateControl newRateControl(EndPoint endPoint) {
            RateControl resets = new WindowRateControl(limits.resetsPerSecond(), Duration.ofSeconds(1));
            RateControl others = new WindowRateControl(limits.framesPerSecond(), Duration.ofSeconds(1));
            return frame ->
                    frame instanceof PingFrame || (frame instanceof ResetFrame ? resets : others).onEvent(frame);
        }
    }
}
