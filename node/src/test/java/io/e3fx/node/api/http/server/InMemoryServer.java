package io.e3fx.node.api.http.server;

import com.google.protobuf.Message;
import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.Resources;
import io.e3fx.node.api.http.connection.ClientConnection;
import io.e3fx.node.api.http.connection.DisconnectNotifier;
import io.e3fx.node.api.http.gateway.Gateway;
import io.e3fx.node.api.http.grpc.GrpcFrames;
import io.e3fx.node.api.http.grpc.InMemoryCall;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.api.http.rpc.Rpcs;
import io.e3fx.node.stats.Metrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.ByteArrayEndPoint;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.ThreadPool;

/** Serves the same APIs as {@link ApiServer}, but without sockets and on the given threads. Thread-safe. */
public final class InMemoryServer implements AutoCloseable {

    /** Receives one HTTP response. */
    public interface HttpSink {
        void head(int status, Map<String, List<String>> headers);

        void content(ByteBuffer bytes);

        void end();
    }

    private final Executor threads;
    private final Rpcs methods;
    private final ApiLimits limits;
    private final Server server;
    private final LocalConnector connector;

    public InMemoryServer(
            ApiSettings settings, ApiLimits limits, Metrics metrics, List<Api> apis, Rpcs methods, Executor threads) {
        this.threads = threads;
        this.methods = methods.counted(metrics.calls());
        this.limits = limits;
        server = new Server(new Pool(threads), null, ByteBufferPool.NON_POOLING);
        List<Api> all = new ArrayList<>(apis);
        all.add(new Gateway(this.methods, limits.rpc()));
        server.setHandler(new RequestRouter(
                settings, limits, metrics.http(), Resources.on(threads, limits, Optional.empty()), all));
        server.setErrorHandler(new JettyErrors());
        connector = new LocalConnector(
                server, null, null, null, 0, new ClientConnection.Factory(ApiServer.configuration(limits)));
        server.addConnector(connector);
        LifeCycle.start(server);
    }

    /** Parses a length-prefixed request of this gRPC method. */
    public Message parse(String path, ByteBuffer framed) {
        try {
            return method(path)
                    .emptyRequest()
                    .getParserForType()
                    .parseFrom(framed.duplicate().position(GrpcFrames.HEAD_BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public InMemoryCall<?, ?> call(
            String path, Map<String, String> metadata, Consumer<Message> responses, Consumer<CallStatus> end) {
        return new InMemoryCall<>(method(path), metadata, limits.rpc(), threads, responses, end);
    }

    private Rpc<?, ?> method(String path) {
        return methods.byPath(path)
                .orElseThrow(
                        () -> new IllegalArgumentException(methods.unknown(path).message()));
    }

    /**
     * Serves one HTTP/1.1 request on a new connection.
     *
     * @return an action that disconnects the client
     */
    public Runnable serve(String request, HttpSink sink) {
        Link link = new Link(sink, request.startsWith("HEAD "));
        link.addInput(ByteBuffer.wrap(request.getBytes(StandardCharsets.UTF_8)));
        Connection connection = connector.getDefaultConnectionFactory().newConnection(connector, link);
        link.setConnection(connection);
        connection.onOpen();
        return link::disconnect;
    }

    @Override
    public void close() {
        LifeCycle.stop(server);
    }

    /** The server's end of a connection. It parses the response that the server writes and passes it to the sink. */
    private final class Link extends ByteArrayEndPoint implements DisconnectNotifier, HttpParser.ResponseHandler {
        private final HttpParser parser = new HttpParser(this);
        private final Map<String, List<String>> headers = new HashMap<>();
        private final HttpSink sink;
        private volatile Runnable onDisconnect = () -> {};
        private int status;

        Link(HttpSink sink, boolean isHead) {
            this.sink = sink;
            parser.setHeadResponse(isHead);
            parser.setHeaderCacheSize(0);
        }

        void disconnect() {
            onDisconnect.run();
        }

        @Override
        protected void execute(Runnable task) {
            threads.execute(task);
        }

        @Override
        public boolean flush(ByteBuffer... buffers) {
            for (ByteBuffer buffer : buffers) {
                parser.parseNext(buffer);
                buffer.position(buffer.limit());
            }
            return true;
        }

        @Override
        public void onDisconnect(Runnable action) {
            onDisconnect = action;
        }

        @Override
        public void stopDetecting() {
            onDisconnect = () -> {};
        }

        @Override
        public void startResponse(HttpVersion version, int code, String reason) {
            status = code;
        }

        @Override
        public void parsedHeader(HttpField field) {
            headers.computeIfAbsent(field.getName(), _ -> new ArrayList<>()).add(field.getValue());
        }

        @Override
        public boolean headerComplete() {
            sink.head(status, headers);
            return false;
        }

        @Override
        public boolean content(ByteBuffer bytes) {
            sink.content(ByteBuffer.wrap(BufferUtil.toArray(bytes)));
            return false;
        }

        @Override
        public boolean contentComplete() {
            return false;
        }

        @Override
        public boolean messageComplete() {
            sink.end();
            return true;
        }

        @Override
        public void earlyEOF() {
            sink.end();
        }
    }

    private record Pool(Executor threads) implements ThreadPool {
        @Override
        public void execute(Runnable task) {
            threads.execute(task);
        }

        @Override
        public void join() {}

        @Override
        public int getThreads() {
            return -1;
        }

        @Override
        public int getIdleThreads() {
            return -1;
        }

        @Override
        public boolean isLowOnThreads() {
            return false;
        }
    }
}
