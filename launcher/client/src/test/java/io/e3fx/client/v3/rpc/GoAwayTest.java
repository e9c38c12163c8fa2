package io.e3fx.client.v3.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.testkit.Untimed;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the server frame by frame. A disconnect waits until the client has closed its side too. */
@Timeout(60)
class GoAwayTest {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int PREFACE_BYTES = 24;
    private static final int FRAME_BYTES = 16 << 10;
    private static final int WINDOW_BYTES = 8 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @AutoClose
    private final JettyChannel channel = new JettyChannel(Untimed.options());

    @AutoClose
    private ServerSocket server;

    @AutoClose
    private Socket socket;

    private DataInputStream in;
    private DataOutputStream out;
    private Future<GrpcChannel.Call> first;
    private long grantedBytes = StreamWindows.OPEN_ENDED_BYTES;

    @BeforeEach
    void receiveFirstRequest() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        first = call();
        socket = server.accept();
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        in.skipNBytes(PREFACE_BYTES);
        byte[] hundredStreams = {0, 3, 0, 0, 0, 100};
        send(SETTINGS, 0, 0, hundredStreams);
        await(DATA);
        while (grantedBytes < WINDOW_BYTES) {
            await(WINDOW_UPDATE);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 100_000, WINDOW_BYTES})
    void deliversCompleteResponse(int size) throws Exception {
        // The second stream keeps the session open, so that the server is the first to close it.
        var _ = call();
        await(DATA);
        goAway(3);
        byte[] body = respond(size);
        sendTrailers();
        disconnect();
        assertDelivered(body);
    }

    @Test
    void deliversCompleteResponseWithoutGoAway() throws Exception {
        byte[] body = respond(100_000);
        sendTrailers();
        disconnect();
        assertDelivered(body);
    }

    @Test
    void failsResponseWithoutTrailers() throws Exception {
        goAway(1);
        var _ = respond(100_000);
        out.flush();
        GrpcChannel.Call call = first.get();
        disconnect();
        assertThatThrownBy(call.responses()::readAllBytes).isInstanceOf(IOException.class);
        assertThat(call.status()).isEmpty();
    }

    @Test
    void onlyStreamsAfterTheLastAcceptedOneAreRefused() throws Exception {
        Future<GrpcChannel.Call> second = call();
        await(DATA);
        goAway(1);
        disconnect();
        assertThatThrownBy(first::get).cause().isNotInstanceOf(NotSentException.class);
        assertThatThrownBy(second::get)
                .cause()
                .isInstanceOfSatisfying(
                        NotSentException.class,
                        refusal -> assertThat(FailureText.causeOf(refusal)).isEqualTo(FailureCause.STREAM_REFUSED));
    }

    @Test
    void acceptedStreamOutlivesRefusedOne() throws Exception {
        Future<GrpcChannel.Call> second = call();
        await(DATA);
        goAway(1);
        out.flush();
        assertThatThrownBy(second::get).hasCauseInstanceOf(NotSentException.class);
        send(PING, 0, 0, new byte[8]);
        await(PING);

        byte[] body = respond(100_000);
        sendTrailers();
        out.flush();
        assertDelivered(body);
        // Returns only if the client closes the drained connection.
        in.transferTo(OutputStream.nullOutputStream());
    }

    @Test
    void gracefulGoAwayRefusesNothing() throws Exception {
        goAway(Integer.MAX_VALUE);
        disconnect();
        assertThatThrownBy(first::get).cause().isNotInstanceOf(NotSentException.class);
    }

    @Test
    void windowReopensOnlyWhenTheCallerReads() throws Exception {
        goAway(1);
        var _ = respond(WINDOW_BYTES);
        send(PING, 0, 0, new byte[8]);
        await(PING);
        assertThat(grantedBytes).isEqualTo(WINDOW_BYTES);

        first.get().responses().skipNBytes(1 << 20);
        await(WINDOW_UPDATE);
        assertThat(grantedBytes - WINDOW_BYTES).isBetween(1L, 1L << 20);
    }

    @Test
    void cancellationDiscardsUnreadData() throws Exception {
        var _ = respond(100_000);
        sendTrailers();
        disconnect();
        first.get().cancel();
        assertThatThrownBy(first.get().responses()::read).isInstanceOf(IOException.class);
    }

    private void assertDelivered(byte[] body) throws Exception {
        assertThat(Arrays.mismatch(first.get().responses().readAllBytes(), body))
                .isEqualTo(-1);
        assertThat(first.get().status().orElseThrow().code()).isZero();
    }

    private Future<GrpcChannel.Call> call() {
        Endpoint endpoint = Endpoint.parse("http://127.0.0.1:" + server.getLocalPort());
        var start = new GrpcChannel.Start(endpoint, "/call", Map.of(), List.of(ByteBuffer.allocate(5)), TIMEOUT);
        var call = new FutureTask<>(() -> channel.open(start, TIMEOUT));
        var _ = Scheduler.SYSTEM.start("caller", call);
        return call;
    }

    private byte[] respond(int size) throws IOException {
        sendHeaders(END_HEADERS, field(":status", "200") + field("content-type", "application/grpc"));
        byte[] body = new byte[size];
        new Random(size).nextBytes(body);
        for (int at = 0; at < size; at += FRAME_BYTES) {
            send(DATA, 0, 1, Arrays.copyOfRange(body, at, Math.min(size, at + FRAME_BYTES)));
        }
        return body;
    }

    private void sendTrailers() throws IOException {
        sendHeaders(END_HEADERS | END_STREAM, field("grpc-status", "0"));
    }

    private void sendHeaders(int flags, String fields) throws IOException {
        send(HEADERS, flags, 1, fields.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns an HPACK literal. */
    private static String field(String name, String value) {
        return "\0" + (char) name.length() + name + (char) value.length() + value;
    }

    private void goAway(int lastStreamId) throws IOException {
        send(GOAWAY, 0, 0, ByteBuffer.allocate(8).putInt(lastStreamId).array());
    }

    private void disconnect() throws IOException {
        out.flush();
        socket.shutdownOutput();
        in.transferTo(OutputStream.nullOutputStream());
    }

    private void send(int type, int flags, int streamId, byte[] payload) throws IOException {
        out.writeInt((payload.length << 8) | type);
        out.write(flags);
        out.writeInt(streamId);
        out.write(payload);
    }

    private void await(int wantedType) throws IOException {
        out.flush();
        int type;
        do {
            int lengthAndType = in.readInt();
            type = lengthAndType & 0xff;
            in.skipNBytes(1);
            int streamId = in.readInt();
            ByteBuffer payload = ByteBuffer.wrap(in.readNBytes(lengthAndType >>> 8));
            if (type == WINDOW_UPDATE && streamId == 1) {
                grantedBytes += payload.getInt();
            }
        } while (type != wantedType);
    }
}
