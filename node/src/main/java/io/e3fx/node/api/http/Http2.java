package io.e3fx.node.api.http;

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

/** HTTP/2 as gRPC's clients need it. */
final class Http2 {
    /** 0 would time out everything at once. */
    private static final long NEVER = -1;

    private Http2() {}

    /**
     * Without TLS, beside HTTP/1.1 on one port: clients begin with HTTP/2 at once, by a request {@code PRI *} that has to reach
     * this factory unchanged.
     */
    static ConnectionFactory inPlainText(HttpConfiguration configuration, RpcLimits limits) {
        return configured(new AtOnce(configuration), limits);
    }

    /** Behind TLS, before HTTP/1.1: the handshake chooses one of them (ALPN). */
    static List<ConnectionFactory> chosenByTls(HttpConfiguration configuration, RpcLimits limits) {
        var choice = new ALPNServerConnectionFactory();
        choice.setDefaultProtocol(HttpVersion.HTTP_1_1.asString());
        return List.of(choice, configured(new HTTP2ServerConnectionFactory(configuration), limits));
    }

    /**
     * Does not let a request over HTTP/1.1 change to HTTP/2: etcd does not either, Java's own client asks for it each time,
     * and no client gains by it.
     */
    private static final class AtOnce extends HTTP2CServerConnectionFactory {
        AtOnce(HttpConfiguration configuration) {
            super(configuration);
        }

        @Override
        public @Nullable Connection upgradeConnection(
                Connector connector, EndPoint endPoint, MetaData.Request request, HttpFields.Mutable answer) {
            return HttpMethod.PRI.is(request.getMethod())
                    ? super.upgradeConnection(connector, endPoint, request, answer)
                    : null;
        }
    }

    private static ConnectionFactory configured(AbstractHTTP2ServerConnectionFactory factory, RpcLimits limits) {
        factory.setStreamIdleTimeout(NEVER);
        factory.setMaxConcurrentStreams(limits.streams());
        factory.setRateControlFactory(new Rates(limits));
        return factory;
    }

    /** Go's clients send a ping for each burst of data, to measure the line: those do not count. */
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
