package io.e3fx.client.v3;

import io.e3fx.client.transport.Endpoint;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/** A gRPC server on loopback with only the given services. */
final class FakeEtcd implements AutoCloseable {

    private final Server server;

    FakeEtcd(BindableService... services) throws IOException {
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        List.of(services).forEach(builder::addService);
        server = builder.build().start();
    }

    Endpoint endpoint() {
        return Endpoint.parse("http://127.0.0.1:" + server.getPort());
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
