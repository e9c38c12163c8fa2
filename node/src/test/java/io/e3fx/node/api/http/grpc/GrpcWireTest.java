package io.e3fx.node.api.http.grpc;

import static io.e3fx.node.api.http.EchoService.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.EchoService;
import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.server.EchoServer;
import io.e3fx.node.tls.ServerTls;
import io.e3fx.node.tls.TestTls;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status.Code;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.eclipse.jetty.http2.Flags;
import org.eclipse.jetty.http2.frames.FrameType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the gRPC transport with grpc-java as the client. */
@Timeout(60)
class GrpcWireTest {
    private EchoServer server;
    private GrpcClient client;

    @BeforeEach
    void start() throws Exception {
        server = new EchoServer();
        client = new GrpcClient(server.port());
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16_000, 16_384, 17_000, 100_000, 30_000_000})
    void deliversResponsesOfAnySize(int bytes) {
        ByteString key = ByteString.copyFromUtf8("a");
        assertThat(client.once(request("a", bytes))).isEqualTo(EchoService.response(key, bytes));
    }

    @Test
    void deliversResponseThatTakesLongerThanIdleTimeout() throws Exception {
        var call = new ListeningClient<>(client, GrpcClient.ONCE);
        call.send(request("wait", 0));
        call.halfClose();
        Responder<RangeResponse> responder = server.service.waiting.take();
        // After another round trip, the server has finished reading the first request.
        var _ = client.once(request("a", 0));

        server.afterIdleTimeout(Duration.ofMillis(200), () -> {
            responder.send(EchoService.response(ByteString.EMPTY, 5));
            responder.reject(EchoService.REJECTION);
        });

        assertThat(call.next()).isEqualTo(EchoService.response(ByteString.EMPTY, 5));
        assertThat(call.end().isOk()).isTrue();
    }

    /** Responding must not throw, because the caller may be Raft's apply thread, which must never fail. */
    @Test
    void respondingAfterShutdownDoesNotThrow() throws Exception {
        var call = new ListeningClient<>(client, GrpcClient.ONCE);
        call.send(request("wait", 0));
        call.halfClose();
        Responder<RangeResponse> responder = server.service.waiting.take();
        server.close();
        responder.send(EchoService.response(ByteString.EMPTY, 5));
    }

    @Test
    void rejectionHasStatusAndMessage() {
        assertRejected(request("refuse", 0), Code.OUT_OF_RANGE, EchoService.REJECTION.message());
    }

    @Test
    void throwingMethodReturnsInternalError() {
        assertRejected(request("fail", 0), Code.INTERNAL, "internal error");
    }

    @Test
    void unknownMethodsReturnUnimplemented() throws Exception {
        for (String name : List.of("test.Echo/Other", "test.Other/Once")) {
            var method = GrpcClient.method(
                    name,
                    MethodType.SERVER_STREAMING,
                    RangeRequest.getDefaultInstance(),
                    RangeResponse.getDefaultInstance());
            var call = new ListeningClient<>(client, method);
            call.send(request("a", 0));
            call.halfClose();
            assertThat(call.end().getCode()).isEqualTo(Code.UNIMPLEMENTED);
        }
    }

    @Test
    void acceptsRequestUpToSizeLimit() {
        int around = request("", 0).toBuilder().setKey(bytes(99_000)).build().getSerializedSize() - 99_000;
        int longest = EchoServer.REQUEST_BYTES - around;
        RangeRequest fits = RangeRequest.newBuilder().setKey(bytes(longest)).build();
        assertThat(client.once(fits).getKvs(0).getKey()).isEqualTo(fits.getKey());

        RangeRequest tooLong =
                RangeRequest.newBuilder().setKey(bytes(longest + 1)).build();
        assertRejected(tooLong, Code.RESOURCE_EXHAUSTED, "grpc: received message larger than max (100001 vs. 100000)");
    }

    /** The request is so large that the client is still sending when the server rejects it. */
    @Test
    void returnsErrorStatusForRequestFarAboveLimit() {
        RangeRequest huge = RangeRequest.newBuilder().setKey(bytes(20_000_000)).build();
        String text = "grpc: received message larger than max (%d vs. 100000)".formatted(huge.getSerializedSize());
        for (int i = 0; i < 10; i++) {
            assertRejected(huge, Code.RESOURCE_EXHAUSTED, text);
        }
    }

    /**
     * The server must not reset the stream while the client is still sending. The client would then report a
     * cancellation instead of the error status.
     */
    @Test
    void streamOfAnOversizedRequestIsNotReset() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            var in = new DataInputStream(socket.getInputStream());
            OutputStream out = socket.getOutputStream();
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
            out.write(frame(FrameType.SETTINGS, 0, 0, new byte[0]));
            out.write(frame(FrameType.HEADERS, Flags.END_HEADERS, 1, unaryHeaders()));
            out.write(frame(FrameType.DATA, 0, 1, new byte[] {0, 1, 0, 0, 0}));
            framesUntil(in, FrameType.HEADERS);

            out.write(frame(FrameType.DATA, 0, 1, new byte[16_000]));
            out.write(frame(FrameType.PING, 0, 0, new byte[8]));

            assertThat(framesUntil(in, FrameType.PING)).doesNotContain(FrameType.RST_STREAM);
        }
    }

    @Test
    void trailersWaitForMessageBlockedByFlowControl() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            var in = new DataInputStream(socket.getInputStream());
            OutputStream out = socket.getOutputStream();
            byte[] windowOfTenBytes = {0, 4, 0, 0, 0, 10};
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
            out.write(frame(FrameType.SETTINGS, 0, 0, windowOfTenBytes));
            sendUnary(out, 1, 100);
            framesUntil(in, FrameType.DATA);
            out.write(frame(FrameType.PING, 0, 0, new byte[8]));
            assertThat(framesUntil(in, FrameType.PING)).doesNotContain(FrameType.HEADERS);

            out.write(frame(FrameType.WINDOW_UPDATE, 0, 1, new byte[] {0, 0, 4, 0}));

            assertThat(framesUntil(in, FrameType.HEADERS)).contains(FrameType.DATA);
        }
    }

    /** The responses are together larger than the socket buffers, so the server has to wait for the client. */
    @Test
    void deliversAllResponsesToClientThatStartsReadingLate() throws Exception {
        int calls = 4_000;
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            OutputStream out = socket.getOutputStream();
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
            out.write(frame(FrameType.SETTINGS, 0, 0, new byte[0]));
            out.write(frame(FrameType.WINDOW_UPDATE, 0, 0, new byte[] {16, 0, 0, 0}));
            for (int call = 0; call < calls; call++) {
                sendUnary(out, 2 * call + 1, 1_900);
            }

            List<FrameType> frames = new ArrayList<>();
            for (int headers = 0; headers < 2 * calls; headers++) {
                frames.addAll(framesUntil(in, FrameType.HEADERS));
            }
            assertThat(frames).filteredOn(FrameType.DATA::equals).hasSize(calls);
        }
    }

    private static void sendUnary(OutputStream out, int stream, int responseBytes) throws IOException {
        byte[] message = GrpcWriter.frames(List.of(request("a", responseBytes))).array();
        out.write(frame(FrameType.HEADERS, Flags.END_HEADERS, stream, unaryHeaders()));
        out.write(frame(FrameType.DATA, Flags.END_STREAM, stream, message));
    }

    private static byte[] unaryHeaders() {
        var headers = new ByteArrayOutputStream();
        for (String field : List.of(
                ":method=POST",
                ":scheme=http",
                ":path=/" + GrpcClient.ONCE.getFullMethodName(),
                ":authority=localhost",
                "content-type=application/grpc")) {
            headers.write(0);
            for (String text : field.split("=", 2)) {
                headers.write(text.length());
                headers.writeBytes(text.getBytes(UTF_8));
            }
        }
        return headers.toByteArray();
    }

    private static byte[] frame(FrameType type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt((payload.length << 8) | type.getType())
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    private static List<FrameType> framesUntil(DataInputStream in, FrameType last) throws IOException {
        List<FrameType> types = new ArrayList<>();
        while (!types.contains(last)) {
            int lengthAndType = in.readInt();
            types.add(FrameType.from(lengthAndType & 0xff));
            in.skipNBytes(5L + (lengthAndType >>> 8));
        }
        return types;
    }

    @Test
    void acceptsCompressedRequests() {
        CallOptions packed = CallOptions.DEFAULT.withCompression("gzip");
        RangeRequest request = RangeRequest.newBuilder().setKey(bytes(50_000)).build();
        assertThat(client.once(request, packed).getKvs(0).getKey()).isEqualTo(request.getKey());

        // This request is small when compressed, but over the limit when decompressed.
        RangeRequest tooLong =
                RangeRequest.newBuilder().setKey(bytes(10_000_000)).build();
        var rejection = catchThrowableOfType(StatusRuntimeException.class, () -> client.once(tooLong, packed));
        assertThat(rejection.getStatus().getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
    }

    @Test
    void callTimesOutAtDeadline() throws Exception {
        CallOptions soon = CallOptions.DEFAULT.withDeadlineAfter(200, TimeUnit.MILLISECONDS);
        var rejection = catchThrowableOfType(StatusRuntimeException.class, () -> client.once(request("wait", 0), soon));
        assertThat(rejection.getStatus().getCode()).isEqualTo(Code.DEADLINE_EXCEEDED);
    }

    @Test
    void appliesBackpressureForSlowReader() throws Exception {
        int responses = 500;
        var call = new ListeningClient<>(client, GrpcClient.COUNT);
        call.send(request("a", responses));
        call.halfClose();
        assertThat(call.next().getCount()).isEqualTo(1);
        // The server produces only as many 64 KiB responses as fit in the HTTP/2 and TCP windows.
        assertThat(server.service.produced.get()).isLessThan(responses / 2);
        List<Long> counts = new ArrayList<>();
        for (int i = 2; i <= responses; i++) {
            counts.add(call.next().getCount());
        }
        assertThat(counts).isSorted().hasSize(responses - 1).endsWith((long) responses);
        assertThat(call.end().isOk()).isTrue();
        assertThat(server.service.closed.take()).isEqualTo("count");
    }

    @Test
    void streamCanFailAfterSendingResponses() throws Exception {
        var call = new ListeningClient<>(client, GrpcClient.COUNT);
        call.send(request("refuse", 1));
        call.halfClose();
        assertThat(call.next().getCount()).isEqualTo(1);
        assertThat(call.end().getCode()).isEqualTo(Code.OUT_OF_RANGE);
        assertThat(call.end().getDescription()).isEqualTo(EchoService.REJECTION.message());
    }

    @Test
    void bidiStreamAlternatesRequestsAndResponses() throws Exception {
        var call = new ListeningClient<WatchRequest, WatchResponse>(client, GrpcClient.TALK);
        for (int i = 1; i <= 100; i++) {
            call.send(create(i));
            assertThat(call.next().getWatchId()).isEqualTo(i);
        }
        for (int i = 1; i <= 100; i++) {
            call.send(create(i));
        }
        call.halfClose();
        for (int i = 1; i <= 100; i++) {
            assertThat(call.next().getWatchId()).isEqualTo(i);
        }
        assertThat(call.end().isOk()).isTrue();
        assertThat(server.service.closed.take()).isEqualTo("talk");
    }

    @Test
    void closesCancelledStream() throws Exception {
        var quiet = new ListeningClient<>(client, GrpcClient.TALK);
        quiet.send(create(1));
        quiet.next();
        quiet.cancel();
        assertThat(server.service.closed.take()).isEqualTo("talk");

        var busy = new ListeningClient<>(client, GrpcClient.COUNT);
        busy.send(request("a", 100_000));
        busy.halfClose();
        busy.next();
        busy.cancel();
        assertThat(server.service.closed.take()).isEqualTo("count");
    }

    @Test
    void servesCallsWithHundredsOfOpenStreams() throws Exception {
        talk(client, 300);
        assertThat(client.once(request("a", 1)).getCount()).isEqualTo(1);
        client.close();
        awaitClosed(server, 300);
    }

    @Test
    void connectionSurvivesCancellationOfThousandsOfStreams() throws Exception {
        var kept = new ListeningClient<>(client, GrpcClient.TALK);
        kept.send(create(1));
        kept.next();

        talk(client, 3_000).forEach(ListeningClient::cancel);
        awaitClosed(server, 3_000);

        kept.send(create(2));
        assertThat(kept.next().getWatchId()).isEqualTo(2);
    }

    @Test
    void closesStreamsWhenConnectionIsLost() throws Exception {
        try (CuttableConnection line = new CuttableConnection(server.port());
                GrpcClient vanishing = new GrpcClient(line.port())) {
            talk(vanishing, 300);
            line.cut();
            awaitClosed(server, 300);
        }
    }

    @Test
    void closesStreamsWhenClientExceedsRateLimit() throws Exception {
        try (EchoServer guarded = new EchoServer(50, ApiLimits.DEFAULT.idleTimeout());
                GrpcClient greedy = new GrpcClient(guarded.port())) {
            var kept = talk(greedy, 1).getFirst();
            for (ListeningClient<?, ?> call : talk(greedy, 300)) {
                call.cancel(); // Each cancellation sends a reset frame, which counts toward the rate limit.
            }
            // Accept any error status, because the exact status depends on whether the client reads GOAWAY before the
            // connection is reset.
            assertThat(kept.end().isOk())
                    .as("the stream that was not cancelled")
                    .isFalse();
            awaitClosed(guarded, 301);
        }
    }

    @Test
    void shutdownEndsStreams() throws Exception {
        var call = talk(client, 1).getFirst();
        server.close();
        assertThat(server.service.closed.take()).isEqualTo("talk");
        assertThat(call.end().getCode()).isEqualTo(Code.UNAVAILABLE);
    }

    /**
     * Pings must not count toward the HTTP/2 frame rate limit, because Go clients send many of them to estimate
     * bandwidth.
     */
    @Test
    void acknowledgesAnyNumberOfPings() throws Exception {
        int pings = 5_000;
        byte[] settings = {0, 0, 0, 4, 0, 0, 0, 0, 0};
        byte[] ping = {0, 0, 8, 6, 0, 0, 0, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8};
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            Thread.startVirtualThread(() -> {
                try {
                    var out = new BufferedOutputStream(socket.getOutputStream());
                    out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
                    out.write(settings);
                    for (int i = 0; i < pings; i++) {
                        out.write(ping);
                    }
                    out.flush();
                } catch (IOException _) {
                    // Safe to ignore: the test fails below when the ping acknowledgements do not arrive.
                }
            });
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            int responded = 0;
            while (responded < pings) {
                int length = in.readUnsignedShort() << 8 | in.readUnsignedByte();
                int type = in.readUnsignedByte();
                in.skipNBytes(5L + length);
                responded += type == 6 ? 1 : 0;
            }
        }
    }

    @Test
    void pingsAreNotLimitedOverTls() throws Exception {
        var tls = ServerTls.open(TestTls.files("ec", TestTls.signed()));
        var strict = new RpcLimits.Keepalive(Duration.ZERO, Duration.ZERO, Duration.ofHours(1));
        try (EchoServer secure = new EchoServer(1_000, ApiLimits.DEFAULT.idleTimeout(), Optional.of(tls), strict);
                var socket = (SSLSocket) TestTls.client("client")
                        .getSocketFactory()
                        .createSocket(InetAddress.getLoopbackAddress(), secure.port())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            var in = new DataInputStream(socket.getInputStream());
            OutputStream out = socket.getOutputStream();
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
            out.write(frame(FrameType.SETTINGS, 0, 0, new byte[0]));

            for (int i = 0; i < 10; i++) {
                out.write(frame(FrameType.PING, 0, 0, new byte[8]));
                assertThat(framesUntil(in, FrameType.PING)).doesNotContain(FrameType.GO_AWAY);
            }
        }
    }

    /** Opens streams that exchange a message and then stay idle. */
    private static List<ListeningClient<?, ?>> talk(GrpcClient client, int streams) throws Exception {
        List<ListeningClient<WatchRequest, WatchResponse>> open = new ArrayList<>();
        for (int i = 1; i <= streams; i++) {
            open.add(new ListeningClient<>(client, GrpcClient.TALK));
            open.getLast().send(create(i));
        }
        for (int i = 1; i <= streams; i++) {
            assertThat(open.get(i - 1).next().getWatchId()).isEqualTo(i);
        }
        return List.copyOf(open);
    }

    private static void awaitClosed(EchoServer server, int streams) throws Exception {
        for (int i = 0; i < streams; i++) {
            assertThat(server.service.closed.take()).isEqualTo("talk");
        }
    }

    private void assertRejected(RangeRequest request, Code code, String text) {
        var rejection = catchThrowableOfType(StatusRuntimeException.class, () -> client.once(request));
        assertThat(rejection.getStatus().getCode()).isEqualTo(code);
        assertThat(rejection.getStatus().getDescription()).isEqualTo(text);
    }

    private static WatchRequest create(long watchId) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setWatchId(watchId))
                .build();
    }

    private static ByteString bytes(int length) {
        return ByteString.copyFrom(new byte[length]);
    }
}
