package io.e3fx.launcher.cli.etcdctl.v2;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.messages.PutResponse;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A fake member that serves only gRPC. It records each request and sends the next queued response, regardless of the
 * method.
 */
public final class FakeGrpcMember implements AutoCloseable {

    /**
     * A call that this member has received.
     *
     * @param method a name such as {@code KV/Put}
     */
    public record Call(String method, Optional<String> token, ByteString request) {}

    private record Response(Status status, List<Message> messages) {}

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final Server server;
    private final List<Response> script = new CopyOnWriteArrayList<>();

    public FakeGrpcMember() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public ServerMethodDefinition<?, ?> lookupMethod(String name, String authority) {
                        return ServerMethodDefinition.create(
                                MethodDescriptor.newBuilder(new Unparsed(), new Unparsed())
                                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                                        .setFullMethodName(name)
                                        .build(),
                                (call, headers) -> listen(call, headers));
                    }
                })
                .build()
                .start();
    }

    /**
     * Queues the response to one call. The last response is repeated for further calls. If none is queued, calls get an
     * empty message.
     */
    void respond(Status status, Message... messages) {
        script.add(new Response(status, List.of(messages)));
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.getPort();
    }

    public List<Call> calls() {
        return calls;
    }

    private ServerCall.Listener<ByteString> listen(ServerCall<ByteString, ByteString> call, Metadata headers) {
        call.request(1);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(ByteString request) {
                String method = call.getMethodDescriptor().getFullMethodName().replace("etcdserverpb.", "");
                calls.add(new Call(method, Optional.ofNullable(headers.get(TOKEN)), request));
                Response response = script.isEmpty()
                        ? new Response(Status.OK, List.of(PutResponse.getDefaultInstance()))
                        : script.get(Math.min(calls.size(), script.size()) - 1);
                call.sendHeaders(new Metadata());
                response.messages().forEach(message -> call.sendMessage(message.toByteString()));
                call.close(response.status(), new Metadata());
            }
        };
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private static final class Unparsed implements MethodDescriptor.Marshaller<ByteString> {
        @Override
        public InputStream stream(ByteString message) {
            return message.newInput();
        }

        @Override
        public ByteString parse(InputStream stream) {
            try {
                return ByteString.readFrom(stream);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
