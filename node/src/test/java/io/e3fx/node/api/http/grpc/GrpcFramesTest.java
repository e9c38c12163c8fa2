package io.e3fx.node.api.http.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.api.http.BodyMemory;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.grpc.GrpcFrames.Compression;
import io.e3fx.node.api.http.rpc.CallWire.Inbound;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.eclipse.jetty.io.Content;
import org.junit.jupiter.api.Test;

class GrpcFramesTest {
    private static final int LIMIT = 20_000;

    private final BodyMemory memory = new BodyMemory(LIMIT);

    @Test
    void reassemblesArbitrarilySplitMessages() {
        byte[] bytes = {0, 0, 0, 0, 3, 7, 8, 9, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 5};
        for (int cut = 0; cut <= bytes.length; cut++) {
            GrpcFrames frames = frames(Arrays.copyOf(bytes, cut), Arrays.copyOfRange(bytes, cut, bytes.length));
            assertThat(message(frames)).containsExactly(7, 8, 9);
            assertThat(message(frames)).isEmpty();
            assertThat(message(frames)).containsExactly(5);
            assertThat(frames.next()).isEqualTo(new Inbound.End<>());
        }
    }

    @Test
    void rejectsTruncatedMessage() {
        assertThat(frames(new byte[] {0, 0, 0, 0, 3, 7}).next())
                .isEqualTo(rejected(StatusCode.INTERNAL, "unexpected EOF"));
    }

    @Test
    void rejectsCompressedMessageWithoutDeclaredEncoding() {
        assertThat(frames(new byte[] {1, 0, 0, 0, 1, 7}).next())
                .isEqualTo(rejected(StatusCode.INTERNAL, "grpc: compressed flag set with identity or empty encoding"));
    }

    @Test
    void largeMessageReservesAndReleasesPartOfMemoryBudget() {
        byte[] longest = new byte[GrpcFrames.HEAD_BYTES + LIMIT];
        ByteBuffer.wrap(longest).putInt(1, LIMIT);
        assertThat(message(frames(longest))).hasSize(LIMIT);
        assertThat(memory.heldBytes()).isZero();

        memory.tryReserve(1);
        assertThat(frames(longest).next()).isEqualTo(new Inbound.Rejected<>(RpcLimits.NO_CAPACITY));
    }

    private GrpcFrames frames(byte[]... parts) {
        ByteBuffer[] buffers = Arrays.stream(parts).map(ByteBuffer::wrap).toArray(ByteBuffer[]::new);
        return new GrpcFrames(Content.Source.from(buffers), Compression.NONE, LIMIT, memory);
    }

    private static byte[] message(GrpcFrames frames) {
        return frames.next() instanceof Inbound.Message<byte[]>(byte[] bytes) ? bytes : "no message".getBytes();
    }

    private static Inbound<byte[]> rejected(StatusCode code, String text) {
        return new Inbound.Rejected<>(new CallStatus(code, text));
    }
}
