package io.e3fx.node.api.http.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.jetty.io.ByteArrayEndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a race in which a response completes just as {@link DisconnectWatch} registers a read callback. A leftover
 * callback would block the connection's next read, and Jetty would close the connection.
 */
@Timeout(30)
class DisconnectWatchTest {
    private final RacingEndPoint endPoint = new RacingEndPoint();
    private final DisconnectWatch watch = new DisconnectWatch(endPoint, endPoint::fill, Runnable::run);
    private final Thread response = Thread.ofPlatform().unstarted(watch::end);
    private final AtomicBoolean disconnected = new AtomicBoolean();

    @Test
    void responseCompletingDuringBeginDoesNotBlockNextRead() throws Exception {
        endPoint.racesWithResponse = true;

        watch.begin(() -> disconnected.set(true));

        assertConnectionCanRead();
    }

    @Test
    void responseCompletingAsNextRequestArrivesDoesNotBlockNextRead() throws Exception {
        watch.begin(() -> disconnected.set(true));
        endPoint.racesWithResponse = true;

        endPoint.addInput("GET /next");

        assertConnectionCanRead();
        ByteBuffer request = BufferUtil.allocate(64);
        watch.fill(request);
        assertThat(BufferUtil.toString(request)).isEqualTo("GET /next");
    }

    private void assertConnectionCanRead() throws InterruptedException {
        response.join();
        assertThat(endPoint.getFillInterest().tryRegister(Callback.NOOP))
                .as("the connection can register its read")
                .isTrue();
        assertThat(disconnected).isFalse();
    }

    /**
     * An end point that forces the race under test. Just before it registers a read callback, it starts the response
     * thread. It then waits until that thread finishes, or blocks on a lock that the current thread holds.
     */
    private final class RacingEndPoint extends ByteArrayEndPoint {
        private boolean racesWithResponse;

        @Override
        public boolean tryFillInterested(Callback callback) {
            if (racesWithResponse) {
                response.start();
                while (response.isAlive() && !waitsForCurrentThread(response)) {
                    Thread.yield();
                }
            }
            return super.tryFillInterested(callback);
        }

        private static boolean waitsForCurrentThread(Thread thread) {
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
            long current = Thread.currentThread().threadId();
            return info != null && info.getLockOwnerId() == current;
        }
    }
}
