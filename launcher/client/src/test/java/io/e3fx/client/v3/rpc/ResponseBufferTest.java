package io.e3fx.client.v3.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import io.e3fx.client.EndpointRotation;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An interrupted read must not look like a broken connection, which the caller would retry. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ResponseBufferTest {
    @AutoClose
    private final ResponseBuffer buffer = new ResponseBuffer();

    private final FutureTask<Boolean> isCancelled =
            new FutureTask<>(() -> EndpointRotation.isInterruption(catchIOException(buffer::read)));

    @Test
    void interruptionBeforeAReadCancelsIt() throws Exception {
        Thread.ofPlatform().start(() -> {
            Thread.currentThread().interrupt();
            isCancelled.run();
        });

        assertThat(isCancelled.get()).isTrue();
    }

    @Test
    void interruptionOfAWaitingReadCancelsIt() throws Exception {
        Thread reader = Thread.ofPlatform().start(isCancelled);
        while (reader.isAlive() && reader.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }

        reader.interrupt();

        assertThat(isCancelled.get()).isTrue();
    }
}
