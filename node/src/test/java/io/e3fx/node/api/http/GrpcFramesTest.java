package io.e3fx.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.api.http.CallWire.Heard;
import io.e3fx.node.api.http.GrpcFrames.Compression;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.eclipse.jetty.io.Content;
import org.junit.jupiter.api.Test;

class GrpcFramesTest {
    private static final int LIMIT = 20_000;

    private final BodyMemory memory = new BodyMemory(LIMIT);

    @Test
    void messagesAreWholeHoweverTheirBytesCome() {
        byte[] bytes = {0, 0, 0, 0, 3, 7, 8, 9, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 5};
        for (int cut = 0; cut <= bytes.length; cut++) {
            GrpcFrames frames = frames(Arrays.copyOf(bytes, cut), Arrays.copyOfRange(bytes, cut, bytes.length));
            assertThat(message(frames)).containsExactly(7, 8, 9);
            assertThat(message(frames)).isEmpty();
            assertThat(message(frames)).containsExactly(5);
            assertThat(frames.next()).isEqualTo(new Heard.End<>());
        }
    }

    @Test
    void aMessageThatIsCutOffIsRefused() {
        assertThat(frames(new byte[] {0, 0, 0, 0, 3, 7}).next())
                .isEqualTo(refused(StatusCode.INTERNAL, "unexpected EOF"));
    }

    @Test
    void aPackedMessageNeedsAnEncoding() {
        assertThat(frames(new byte[] {1, 0, 0, 0, 1, 7}).next())
                .isEqualTo(refused(StatusCode.INTERNAL, "grpc: compressed flag set with identity or empty encoding"));
    }

    @Test
    void longMessagesShareTheRoomWithOthersAndGiveItBack() {
        byte[] longest = new byte[GrpcFrames.HEAD_BYTES + LIMIT];
        ByteBuffer.wrap(longest).putInt(1, LIMIT);
        assertThat(message(frames(longest))).hasSize(LIMIT);
        assertThat(memory.heldBytes()).isZero();

        memory.take(1);
        assertThat(frames(longest).next()).isEqualTo(new Heard.Refused<>(RpcLimits.NO_ROOM));
    }

    private GrpcFrames frames(byte[]... parts) {
        ByteBuffer[] buffers = Arrays.stream(parts).map(ByteBuffer::wrap).toArray(ByteBuffer[]::new);
        return new GrpcFrames(Content.Source.from(buffers), Compression.NONE, LIMIT, memory);
    }

    private static byte[] message(GrpcFrames frames) {
        return frames.next() instanceof Heard.Message<byte[]>(byte[] bytes) ? bytes : "no message".getBytes();
    }

    private static Heard<byte[]> refused(StatusCode code, String text) {
        return new Heard.Refused<>(new CallStatus(code, text));
    }
}
