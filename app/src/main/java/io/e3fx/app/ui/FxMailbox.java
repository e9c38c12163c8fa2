package io.e3fx.app.ui;

import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import javafx.application.Platform;

/**
 * Accepts actions from any thread and runs them in order on the FX thread. All pending actions run in one pulse, so ten
 * thousand events cause one screen update. Thread-safe.
 */
public final class FxMailbox {

    private final Scheduler scheduler;
    private final Consumer<Runnable> nextPulse;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean scheduled;

    /**
     * Creates a mailbox in which {@code nextPulse}, instead of JavaFX, decides when the posted actions run.
     *
     * @param nextPulse is given a task that runs the pending actions; it must run that task once, on the thread that
     *     stands in for the FX thread
     */
    public FxMailbox(Scheduler scheduler, Consumer<Runnable> nextPulse) {
        this.scheduler = scheduler;
        this.nextPulse = nextPulse;
    }

    /** Creates a mailbox that delivers on the next JavaFX pulse. */
    public static FxMailbox onPulse() {
        return new FxMailbox(Scheduler.SYSTEM, delivery -> Platform.runLater(() -> new NextFrame(delivery).start()));
    }

    /** Runs the action on the FX thread at the next pulse. */
    public void post(Runnable action) {
        boolean first;
        synchronized (waiting) {
            waiting.add(action);
            first = !scheduled;
            scheduled = true;
        }
        if (first) {
            nextPulse.accept(this::deliver);
        }
    }

    /** Runs the action on the FX thread after the given delay. */
    public void postAfter(Duration wait, Runnable action) {
        scheduler.start("mailbox-delay", () -> {
            try {
                scheduler.sleep(wait);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            post(action);
        });
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    private void deliver() {
        List<Runnable> batch;
        synchronized (waiting) {
            batch = new ArrayList<>(waiting);
            waiting.clear();
            scheduled = false;
        }
        batch.forEach(FxMailbox::run);
    }

    /** Runs one action, without letting its exception prevent later actions from running. */
    private static void run(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error defect) {
            Defects.report(defect);
        }
    }
}
