package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.testkit.VirtualScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class FxBatchTest {

    @AutoClose
    private final VirtualScheduler clock = new VirtualScheduler();

    private final BlockingQueue<Runnable> pulses = new LinkedBlockingQueue<>();
    private final FxMailbox mailbox = new FxMailbox(clock, pulses::add);
    private final List<List<Integer>> read = new ArrayList<>();

    @Test
    void deliversPendingItemsInOneOrderedBatch() throws InterruptedException {
        FxBatch<Integer> batch = new FxBatch<>(mailbox, read::add);
        batch.add(1);
        batch.add(2);
        pulse();
        batch.add(3);
        pulse();
        assertThat(read).containsExactly(List.of(1, 2), List.of(3));
    }

    @Test
    void throttlingDeliversFirstBatchImmediatelyAndDelaysNext() throws InterruptedException {
        FxBatch<Integer> batch = FxBatch.throttled(mailbox, read::add);
        batch.add(1);
        pulse();
        batch.add(2);
        batch.add(3);
        clock.advance(Duration.ofMillis(99));
        assertThat(pulses).isEmpty();
        clock.advance(Duration.ofMillis(1));
        pulse();
        assertThat(read).containsExactly(List.of(1), List.of(2, 3));
    }

    @Test
    void addBlocksWhileFull() throws InterruptedException {
        FxBatch<Integer> batch = new FxBatch<>(mailbox, read::add);
        Thread filler = clock.start("filler", () -> {
            for (int i = 0; i <= FxBatch.MAX_PENDING; i++) {
                batch.add(i);
            }
        });
        clock.settle();
        pulse();
        filler.join();
        pulse();
        assertThat(read).extracting(List::size).containsExactly(FxBatch.MAX_PENDING, 1);
    }

    private void pulse() throws InterruptedException {
        pulses.take().run();
    }
}
