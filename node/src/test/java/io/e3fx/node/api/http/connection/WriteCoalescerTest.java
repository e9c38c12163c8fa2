package io.e3fx.node.api.http.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WriteCoalescerTest {
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final WriteCoalescer writes = new WriteCoalescer(this::write);
    private int freeBytes = Integer.MAX_VALUE;
    private int socketWrites;

    private boolean write(ByteBuffer... buffers) {
        socketWrites++;
        for (ByteBuffer buffer : buffers) {
            for (; buffer.hasRemaining(); freeBytes--) {
                if (freeBytes == 0) {
                    return false;
                }
                received.write(buffer.get());
            }
        }
        return true;
    }

    @Test
    void coalescesHeldWrites() throws IOException {
        writes.hold();
        assertThat(writes.flush(text("headers "), text("data "))).isTrue();
        assertThat(writes.flush(text("trailers"))).isTrue();
        assertThat(writes.release()).isTrue();

        assertThat(received.toString(US_ASCII)).isEqualTo("headers data trailers");
        assertThat(socketWrites).isEqualTo(1);
    }

    @Test
    void flushesHeldWritesWhenSizeLimitIsExceeded() throws IOException {
        writes.hold();
        assertThat(writes.flush(ByteBuffer.allocate(WriteCoalescer.MAX_BYTES))).isTrue();
        assertThat(received.size()).isZero();

        assertThat(writes.flush(text("x"))).isTrue();
        assertThat(received.size()).isEqualTo(WriteCoalescer.MAX_BYTES + 1);
    }

    @Test
    void sendsLeftoverBytesBeforeNextWrite() throws IOException {
        freeBytes = 2;
        writes.hold();
        assertThat(writes.flush(text("first "))).isTrue();
        assertThat(writes.release()).isFalse();
        ByteBuffer second = text("second");
        assertThat(writes.flush(second)).isFalse();

        freeBytes = 100;
        assertThat(writes.flush(second)).isTrue();
        assertThat(received.toString(US_ASCII)).isEqualTo("first second");
    }

    @Test
    void failureOfBufferedWriteIsReportedByNextWrite() throws IOException {
        WriteCoalescer broken = new WriteCoalescer(_ -> {
            throw new IOException("reset");
        });
        broken.hold();
        assertThat(broken.flush(text("lost"))).isTrue();

        assertThat(broken.release()).isFalse();
        assertThatThrownBy(() -> broken.flush(text("next"))).hasMessage("reset");
    }

    static IntStream seeds() {
        return IntStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bytesArriveOnceAndInOrder(int seed) throws IOException {
        Random random = new Random(seed);
        var sent = new ByteArrayOutputStream();
        ByteBuffer unfinished = ByteBuffer.allocate(0);
        int holders = 0;
        for (int step = 0; step < 300; step++) {
            freeBytes = random.nextInt(3000);
            if (random.nextInt(4) == 0) {
                writes.hold();
                holders++;
            } else if (holders > 0 && random.nextInt(3) == 0) {
                var _ = writes.release();
                holders--;
            }
            if (!unfinished.hasRemaining()) {
                byte[] bytes = new byte[1 + random.nextInt(random.nextBoolean() ? 50 : 5000)];
                random.nextBytes(bytes);
                sent.writeBytes(bytes);
                unfinished = ByteBuffer.wrap(bytes);
            }
            assertThat(writes.flush(unfinished)).isEqualTo(!unfinished.hasRemaining());
        }
        freeBytes = Integer.MAX_VALUE;
        assertThat(writes.flush(unfinished) && writes.drain()).isTrue();

        assertThat(received.toByteArray()).isEqualTo(sent.toByteArray());
    }

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(US_ASCII));
    }
}
