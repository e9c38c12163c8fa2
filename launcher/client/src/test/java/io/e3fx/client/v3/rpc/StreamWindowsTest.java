package io.e3fx.client.v3.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.testkit.Untimed;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Reads the client's HTTP/2 frames, and adds up the window that it grants to its first stream. */
class StreamWindowsTest {

    private static final int PREFACE_BYTES = 24;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int WINDOW_UPDATE = 8;
    private static final int DATA = 0;
    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final byte[] EMPTY_SETTINGS = {0, 0, 0, SETTINGS, 0, 0, 0, 0, 0};

    @Test
    void responseGetsALargeWindow() throws IOException {
        assertThat(window(Duration.ofSeconds(30))).isEqualTo(8 << 20);
    }

    @Test
    void openEndedStreamKeepsASmallWindow() throws IOException {
        assertThat(window(Duration.ZERO)).isEqualTo(StreamWindows.OPEN_ENDED_BYTES);
    }

    private static int window(Duration idleTimeout) throws IOException {
        JettyChannel channel = new JettyChannel(Untimed.options());
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Endpoint endpoint = Endpoint.parse("http://127.0.0.1:" + server.getLocalPort());
            var start =
                    new GrpcChannel.Start(endpoint, "/call", Map.of(), List.of(ByteBuffer.allocate(5)), idleTimeout);
            Thread caller = Scheduler.SYSTEM.start(
                    "caller", new FutureTask<>(() -> channel.open(start, Duration.ofMinutes(1))));
            try (Socket socket = server.accept()) {
                socket.setSoTimeout(30_000);
                socket.getOutputStream().write(EMPTY_SETTINGS);
                return readUntilReset(new DataInputStream(socket.getInputStream()), caller);
            }
        } finally {
            channel.close();
        }
    }

    /** Cancels the call once its request has arrived. */
    private static int readUntilReset(DataInputStream in, Thread caller) throws IOException {
        in.skipNBytes(PREFACE_BYTES);
        int window = 0;
        while (true) {
            int lengthAndType = in.readInt();
            in.skipNBytes(1);
            int stream = in.readInt();
            ByteBuffer payload = ByteBuffer.wrap(in.readNBytes(lengthAndType >>> 8));
            switch (lengthAndType & 0xff) {
                case SETTINGS -> {
                    for (int at = 0; at < payload.limit(); at += 6) {
                        window += payload.getShort(at) == INITIAL_WINDOW_SIZE ? payload.getInt(at + 2) : 0;
                    }
                }
                case WINDOW_UPDATE -> window += stream == 0 ? 0 : payload.getInt();
                case DATA -> caller.interrupt();
                case RESET -> {
                    return window;
                }
                default -> {}
            }
        }
    }
}
