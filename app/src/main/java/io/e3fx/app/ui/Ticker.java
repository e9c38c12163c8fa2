package io.e3fx.app.ui;

import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.util.Subscription;

/**
 * Runs an action periodically and lets JavaFX idle in between. A JavaFX animation is not used, because it renders sixty
 * frames per second however long the interval is. Confined to the FX thread.
 */
public final class Ticker {

    /** Runs an action without waiting for a pulse. */
    public static final Executor FX_THREAD = Platform::runLater;

    private final Scheduler scheduler;
    private final Duration interval;
    private final Executor fxThread;
    private final Runnable action;
    private Optional<Thread> thread = Optional.empty();

    /** Creates a stopped timer; {@link #play()} starts it. */
    public Ticker(Scheduler scheduler, Duration interval, Runnable action) {
        this(scheduler, interval, FX_THREAD, action);
    }

    public Ticker(Scheduler scheduler, Duration interval, Executor fxThread, Runnable action) {
        this.fxThread = fxThread;
        this.scheduler = scheduler;
        this.interval = interval;
        this.action = action;
    }

    /** Runs the action after each interval from now on. */
    public void play() {
        if (thread.isEmpty()) {
            thread = Optional.of(scheduler.start("ticking", this::tick));
        }
    }

    public void setPlaying(boolean isPlaying) {
        if (isPlaying) {
            play();
        } else {
            stop();
        }
    }

    /** Plays while the node is {@linkplain Nodes#onScreen on screen}, and also runs the action when the node returns. */
    public Subscription playWhileOnScreen(Node node) {
        ObservableValue<Boolean> onScreen = Nodes.onScreen(node);
        setPlaying(onScreen.getValue());
        return onScreen.subscribe((_, isShown) -> {
                    setPlaying(isShown);
                    thread.ifPresent(this::post);
                })
                .and(this::stop);
    }

    public void stop() {
        thread.ifPresent(Thread::interrupt);
        thread = Optional.empty();
    }

    private void post(Thread own) {
        fxThread.execute(() -> {
            if (thread.filter(own::equals).isPresent()) {
                action.run();
            }
        });
    }

    private void tick() {
        Thread own = Thread.currentThread();
        try {
            while (true) {
                scheduler.sleep(interval);
                post(own);
            }
        } catch (InterruptedException _) {
            // Interrupted by stop().
        }
    }
}
