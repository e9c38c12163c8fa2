package io.e3fx.node.api.http.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.server.EchoServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;

/** A client for an {@link EchoServer}, using the grpc-java that is bundled with Ratis. */
public final class GrpcClient implements AutoCloseable {
    static final MethodDescriptor<RangeRequest, RangeResponse> ONCE = method(
            "test.Echo/Once", MethodType.UNARY, RangeRequest.getDefaultInstance(), RangeResponse.getDefaultInstance());
    static final MethodDescriptor<RangeRequest, RangeResponse> COUNT = method(
            "test.Echo/Count",
            MethodType.SERVER_STREAMING,
            RangeRequest.getDefaultInstance(),
            RangeResponse.getDefaultInstance());
    static final MethodDescriptor<WatchRequest, WatchResponse> TALK = method(
            "test.Echo/Talk",
            MethodType.BIDI_STREAMING,
            WatchRequest.getDefaultInstance(),
            WatchResponse.getDefaultInstance());

    private final ManagedChannel channel;

    public GrpcClient(int port) {
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    public static <Q extends Message, R extends Message> MethodDescriptor<Q, R> method(
            String name, MethodType type, Q request, R response) {
        return MethodDescriptor.<Q, R>newBuilder()
                .setFullMethodName(name)
                .setType(type)
                .setRequestMarshaller(new Marshaller<>(request))
                .setResponseMarshaller(new Marshaller<>(response))
                .build();
    }

    <Q, R> ClientCall<Q, R> call(MethodDescriptor<Q, R> method, CallOptions options) {
        return channel.newCall(method, options);
    }

    /** Makes a unary call, such as {@code etcdserverpb.KV/Put}. */
    public <Q extends Message, R extends Message> R unary(String name, Q request, R emptyResponse) {
        return ClientCalls.blockingUnaryCall(
                channel, method(name, MethodType.UNARY, request, emptyResponse), CallOptions.DEFAULT, request);
    }

    RangeResponse once(RangeRequest request) {
        return once(request, CallOptions.DEFAULT.withDeadlineAfter(20, TimeUnit.SECONDS));
    }

    RangeResponse once(RangeRequest request, CallOptions options) {
        return ClientCalls.blockingUnaryCall(channel, ONCE, options, request);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private record Marshaller<T extends Message>(T empty) implements MethodDescriptor.Marshaller<T> {
        @Override
        public InputStream stream(T message) {
            return message.toByteString().newInput();
        }

        @Override
        @SuppressWarnings("unchecked") // The cast is safe: the parser belongs to a message of type T.
        public T parse(InputStream stream) {
            try {
                return (T) empty.getParserForType().parseFrom(stream);
            } catch (InvalidProtocolBufferException e) {
                throw new UncheckedIOException(new IOException("what came is no message", e));
            }
        }
    }
}
