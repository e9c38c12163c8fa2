package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.testkit.VirtualScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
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
        assertThat(filler.isAlive()).isTrue();
        pulse();
        filler.join();
        drain();
        assertThat(read.stream().flatMap(List::stream).toList())
                .isEqualTo(IntStream.rangeClosed(0, FxBatch.MAX_PENDING).boxed().toList());
    }

    @Test
    void spreadsBacklogOverPulsesAndShrinksBatchAfterSlowDelivery() throws InterruptedException {
        FxBatch<Integer> batch = new FxBatch<>(mailbox, items -> {
            read.add(items);
            if (items.size() > 500) {
                clock.advance(Duration.ofMillis(30));
            }
        });
        IntStream.range(0, 1900).forEach(batch::add);
        drain();
        assertThat(read).extracting(List::size).containsExactly(200, 400, 800, 400, 100);
    }

    private void drain() throws InterruptedException {
        while (!pulses.isEmpty()) {
            pulse();
        }
    }

    private void pulse() throws InterruptedException {
        pulses.take().run();
    }
}
