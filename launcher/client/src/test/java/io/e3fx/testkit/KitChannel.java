package io.e3fx.testkit;

import io.e3fx.client.http.BodyStream;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.HttpChannel;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.grpc.InMemoryCall;
import io.e3fx.node.api.http.server.InMemoryServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;

/** The connections of one client to the kit's members. */
final class KitChannel implements HttpChannel, GrpcChannel {

    private static final int OK = 200;

    private final TestKit kit;
    private final boolean isIntercepted;
    private final Set<Roundtrip> open = ConcurrentHashMap.newKeySet();
    private final Map<Endpoint, KitConnection> pool = new HashMap<>();
    private volatile boolean isClosed;

    KitChannel(TestKit kit, boolean isIntercepted) {
        this.kit = kit;
        this.isIntercepted = isIntercepted;
    }

    @Override
    public HttpChannel.Head send(
            HttpChannel.Message request, Duration timeout, Flow.Subscriber<List<ByteBuffer>> responseBody)
            throws IOException, InterruptedException {
        TestMember member = pooled(request.endpoint()).receiver();
        String body = request.body().orElse("");
        StringBuilder text = new StringBuilder("%s %s HTTP/1.1\r\nHost: %s\r\nContent-Length: %d\r\n"
                .formatted(
                        request.method(),
                        request.target(),
                        request.endpoint().authority(),
                        body.getBytes(StandardCharsets.UTF_8).length));
        request.headers().forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
        Roundtrip roundtrip = begin(
                new SentRequest(member, request.method(), request.target(), request.headers(), body, Optional.empty()),
                responseBody);
        roundtrip.toMember(() -> roundtrip.onEnd(member.server().serve(text + "\r\n" + body, roundtrip)));
        return roundtrip.awaitHead(kit.clock(), timeout);
    }

    @Override
    public GrpcChannel.Call open(GrpcChannel.Start start, Duration timeout) throws IOException, InterruptedException {
        return pooled(start.endpoint()).open(start, timeout);
    }

    private synchronized KitConnection pooled(Endpoint endpoint) throws NotSentException, InterruptedException {
        requireNoInterrupt();
        KitConnection known = pool.get(endpoint.toAnyMember());
        KitConnection used = known != null && known.isOpen() ? known : connect(endpoint, Duration.ZERO);
        pool.put(endpoint.toAnyMember(), used);
        return used;
    }

    @Override
    public synchronized void reconnect(Endpoint endpoint) {
        pool.remove(endpoint);
    }

    @Override
    public KitConnection connect(Endpoint endpoint, Duration timeout) throws NotSentException {
        return new KitConnection(endpoint, kit.listeningAt(endpoint).orElseThrow(Roundtrip::refused));
    }

    final class KitConnection implements GrpcChannel.Connection {
        private final Endpoint endpoint;
        private final TestMember member;
        private final int disconnectCount;

        KitConnection(Endpoint endpoint, TestMember member) {
            this.endpoint = endpoint;
            this.member = member;
            this.disconnectCount = member.disconnectCount();
        }

        TestMember receiver() throws NotSentException, InterruptedException {
            requireNoInterrupt();
            if (!isOpen()) {
                throw Roundtrip.refused();
            }
            return kit.balancerAt(endpoint)
                    .filter(Balancer::selectsPerRequest)
                    .flatMap(Balancer::next)
                    .orElse(member);
        }

        @Override
        public GrpcChannel.Call open(GrpcChannel.Start start, Duration timeout)
                throws IOException, InterruptedException {
            KitCall call = new KitCall(receiver(), start);
            call.roundtrip.awaitHead(kit.clock(), timeout);
            return call;
        }

        @Override
        public boolean isOpen() {
            return !isClosed && member.isRunning() && disconnectCount == member.disconnectCount();
        }

        @Override
        public void close() {}
    }

    private static void requireNoInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private Roundtrip begin(SentRequest request, Flow.Subscriber<List<ByteBuffer>> responseBody) {
        Roundtrip roundtrip = new Roundtrip(kit.clock(), request.member(), responseBody);
        roundtrip.register(open);
        request.member().accept(roundtrip);
        if (isIntercepted) {
            request.member().cluster().traffic().intercept(request, roundtrip);
        }
        return roundtrip;
    }

    @Override
    public void close() {
        isClosed = true;
        open.forEach(Roundtrip::abort);
    }

    private final class KitCall implements GrpcChannel.Call {
        private final InMemoryServer server;
        private final SentRequest first;
        private final EtcdRelease version;
        private final BodyStream responses;
        private final Roundtrip roundtrip;
        private final InMemoryCall<?, ?> call;
        private final CompletableFuture<Void> executed = new CompletableFuture<>();
        private volatile Optional<GrpcChannel.Status> status = Optional.empty();

        KitCall(TestMember member, GrpcChannel.Start start) {
            server = member.server();
            version = member.cluster().flags().version();
            String path = start.path();
            var requests = start.messages().stream()
                    .map(framed -> server.parse(path, framed))
                    .toList();
            String method = path.substring(path.lastIndexOf('/') + 1);
            first = new SentRequest(member, method, path, Map.of(), "", Optional.of(requests.getFirst()));
            responses = new BodyStream(kit.clock(), start.idleTimeout());
            responses.idleTimeout(Optional.of(start.idleTimeout()).filter(Duration::isPositive));
            roundtrip = begin(first, responses);
            call = server.call(path, start.metadata(), this::respond, this::end);
            roundtrip.toMember(() -> {
                if (version.denies(first)) {
                    end(new CallStatus(StatusCode.PERMISSION_DENIED, "etcdserver: permission denied"));
                    return;
                }
                if (version.rejectsAsFull(first)) {
                    end(new CallStatus(StatusCode.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"));
                    return;
                }
                if (first.method().startsWith("Hash")) {
                    // Make the virtual clock wait for the call, because a member computes hashes on a separate thread.
                    kit.clock().track(executed);
                }
                call.send(requests, start.idleTimeout().isPositive());
                roundtrip.onEnd(call::cancel);
                roundtrip.onEnd(() -> executed.complete(null));
            });
        }

        private void respond(com.google.protobuf.Message response) {
            byte[] bytes = version.response(first, response).toByteArray();
            roundtrip.head(OK, Map.of());
            roundtrip.content(ByteBuffer.allocate(1 + Integer.BYTES + bytes.length)
                    .put((byte) 0)
                    .putInt(bytes.length)
                    .put(bytes)
                    .flip());
        }

        private void end(CallStatus outcome) {
            status = Optional.of(new GrpcChannel.Status(version.code(outcome).number(), outcome.message()));
            roundtrip.head(OK, Map.of());
            roundtrip.end();
            executed.complete(null);
        }

        @Override
        public InputStream responses() {
            return responses;
        }

        @Override
        public Optional<GrpcChannel.Status> status() {
            return status;
        }

        @Override
        public void send(ByteBuffer message) {
            roundtrip.toMember(() -> call.send(List.of(server.parse(first.target(), message)), false));
        }

        @Override
        public void cancel() {
            responses.close();
        }
    }
}
