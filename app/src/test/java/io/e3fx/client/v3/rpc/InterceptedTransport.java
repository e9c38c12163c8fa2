package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A gRPC transport whose unary calls a test can drop, delay or fail one by one. */
public record InterceptedTransport(V3Transport real, Interceptor interceptor) implements V3Transport {

    public interface Send<A> {
        A send() throws IOException, GrpcException, InterruptedException;
    }

    public interface Interceptor {
        <A> A intercept(Message request, Send<A> call) throws IOException, GrpcException, InterruptedException;
    }

    public InterceptedTransport(ClientOptions options, Interceptor interceptor) {
        this(new GrpcTransport(options), interceptor);
    }

    @Override
    public <A extends Message> A call(
            Endpoint endpoint, V3Method<A> rpc, Message request, Optional<String> token, Runnable onHeaders)
            throws IOException, GrpcException, InterruptedException {
        A response = interceptor.intercept(request, () -> real.call(endpoint, rpc, request, token, () -> {}));
        onHeaders.run();
        return response;
    }

    @Override
    public <A extends Message> Responses<A> open(
            Endpoint endpoint, V3Method<A> rpc, List<? extends Message> requests, Optional<String> token)
            throws IOException, GrpcException, InterruptedException {
        return real.open(endpoint, rpc, requests, token);
    }

    @Override
    public V3Transport withLongTimeouts() {
        return new InterceptedTransport(real.withLongTimeouts(), interceptor);
    }

    @Override
    public V3Transport withMaxReplyBytes(long maxBytes) {
        return new InterceptedTransport(real.withMaxReplyBytes(maxBytes), interceptor);
    }

    @Override
    public void close() {
        real.close();
    }
}
