package io.e3fx.app.cluster.health;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.HttpChannel;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Flow;

/** Simulates a proxy that blocks v2 watches and member list requests with status 405. */
record KeysOnlyProxy(Environment.Network network) implements Environment.Network {
    @Override
    public HttpChannel http() {
        HttpChannel channel = network.http();
        return new HttpChannel() {
            @Override
            public Head send(HttpChannel.Message sent, Duration timeout, Flow.Subscriber<List<ByteBuffer>> body)
                    throws IOException, InterruptedException {
                String target = sent.target().matches(".*(wait=true|/members).*") ? "/missing" : sent.target();
                Head head = channel.send(
                        new HttpChannel.Message(sent.endpoint(), sent.method(), target, sent.headers(), sent.body()),
                        timeout,
                        body);
                return target.equals(sent.target()) ? head : new Head(405, head.headers());
            }

            @Override
            public void close() {
                channel.close();
            }
        };
    }

    @Override
    public GrpcChannel grpc() {
        return network.grpc();
    }

    @Override
    public Socket connect(Endpoint member, Duration timeout) {
        return new Socket();
    }
}
