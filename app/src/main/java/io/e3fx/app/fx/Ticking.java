package io.e3fx.app.fx;

import io.e3fx.launcher.client.Scheduler;
import java.time.Duration;
import java.util.Optional;
import javafx.application.Platform;

/**
 * Runs an action at intervals. While any animation of the toolkit runs, be it one that does something each second, the
 * toolkit makes sixty frames a second; this lets it rest. Confined to the FX thread.
 */
public final class Ticking {

    private final Scheduler scheduler;
    private final Duration interval;
    private final Runnable action;
    private Optional<Thread> clock = Optional.empty();

    /** Rests until {@link #play()}. */
    public Ticking(Scheduler scheduler, Duration interval, Runnable action) {
        this.scheduler = scheduler;
        this.interval = interval;
        this.action = action;
    }

    /** Runs the action after each interval from now on. */
    public void play() {
        if (clock.isEmpty()) {
            clock = Optional.of(scheduler.start("ticking", this::tick));
        }
    }

    /** Runs it no more. */
    public void stop() {
        clock.ifPresent(Thread::interrupt);
        clock = Optional.empty();
    }

    private void tick() {
        Thread own = Thread.currentThread();
        try {
            while (true) {
                scheduler.sleep(interval);
                Platform.runLater(() -> {
                    if (clock.filter(own::equals).isPresent()) {
                        action.run();
                    }
                });
            }
        } catch (InterruptedException _) {
            // It was stopped.
        }
    }
}
