package io.e3fx.app.session;

import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Lets a test wait for a queue element while the virtual clock advances. */
public final class Queues {

    private Queues() {}

    /** Advances the clock until the queue has an element, and takes that element. */
    public static <T> T take(TestKit kit, BlockingQueue<T> queue) throws InterruptedException {
        T next = kit.clock()
                .await(Duration.ofSeconds(15), nanos -> Optional.ofNullable(queue.poll(nanos, TimeUnit.NANOSECONDS)))
                .orElseThrow();
        kit.clock().settle();
        return next;
    }
}
