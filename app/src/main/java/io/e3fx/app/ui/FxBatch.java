package io.e3fx.app.ui;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects items from any thread and delivers them to the FX thread in ordered batches. A {@linkplain #throttled throttled}
 * instance delivers the first batch on the next pulse, then at most ten per second. If the reader falls behind, {@link
 * #add} blocks, so producers slow down and no item is lost. Thread-safe.
 */
public final class FxBatch<T> {

    /**
     * {@code add} blocks once this many items are undelivered. That is enough for 1,000 items per second during a
     * ten-second UI freeze; users would hardly wait longer.
     */
    static final int MAX_PENDING = 10_000;

    /**
     * The minimum interval between throttled batches. Ten updates per second look immediate and leave the FX thread
     * mostly free for input.
     */
    private static final Duration THROTTLE_INTERVAL = Duration.ofMillis(100);

    /**
     * The target time for the reader to process one batch. A larger backlog is split into batches over several pulses.
     */
    private static final Duration BATCH_TIME = Duration.ofMillis(25);

    private static final int MIN_BATCH_SIZE = 200;

    private final FxMailbox mailbox;
    private final Consumer<? super List<T>> reader;
    private final List<T> pending = new ArrayList<>();
    private boolean isScheduled;
    private final long intervalNanos;
    private long lastNanos;

    /** The current maximum number of items per batch. Confined to the FX thread. */
    private int batchSize = MIN_BATCH_SIZE;

    private FxBatch(FxMailbox mailbox, Duration shortestInterval, Consumer<? super List<T>> reader) {
        this.mailbox = mailbox;
        this.intervalNanos = shortestInterval.toNanos();
        this.reader = reader;
        this.lastNanos = mailbox.scheduler().nanoTime() - intervalNanos;
    }

    /** Creates an instance that delivers on every pulse. */
    public FxBatch(FxMailbox mailbox, Consumer<? super List<T>> reader) {
        this(mailbox, Duration.ZERO, reader);
    }

    /** Creates an instance that delivers at most ten times per second. */
    public static <T> FxBatch<T> throttled(FxMailbox mailbox, Consumer<? super List<T>> reader) {
        return new FxBatch<>(mailbox, THROTTLE_INTERVAL, reader);
    }

    /**
     * Adds an item, blocking while {@code MAX_PENDING} items await delivery. Drops the item if the thread is
     * interrupted while waiting.
     */
    public void add(T item) {
        long waitNanos;
        synchronized (this) {
            try {
                while (pending.size() >= MAX_PENDING) {
                    wait();
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
            pending.add(item);
            if (isScheduled) {
                return;
            }
            isScheduled = true;
            waitNanos = intervalNanos - (mailbox.scheduler().nanoTime() - lastNanos);
        }
        if (waitNanos <= 0) {
            mailbox.post(this::deliver);
        } else {
            mailbox.postAfter(Duration.ofNanos(waitNanos), this::deliver);
        }
    }

    private void deliver() {
        long startNanos = mailbox.scheduler().nanoTime();
        List<T> batch;
        boolean hasMore;
        synchronized (this) {
            List<T> first = pending.subList(0, Math.min(batchSize, pending.size()));
            batch = List.copyOf(first);
            first.clear();
            hasMore = !pending.isEmpty();
            isScheduled = hasMore;
            lastNanos = startNanos;
            notifyAll();
        }
        if (hasMore) {
            mailbox.post(this::deliver);
        }
        reader.accept(batch);
        if (mailbox.scheduler().nanoTime() - startNanos > BATCH_TIME.toNanos()) {
            batchSize = Math.max(MIN_BATCH_SIZE, batch.size() / 2);
        } else if (hasMore) {
            batchSize *= 2;
        }
    }
}
