package io.e3fx.app.connect.snapshot;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.launcher.cli.command.Interruption;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ProgressBar;
import javafx.util.Subscription;

/** Runs one long operation on a backup at a time, with a progress bar. Confined to the FX thread. */
public final class BackupTask {

    private static final Duration TICK = Duration.ofMillis(100);

    /** Blocking work, which reports its progress from 0 to 1 and is cancelled by interruption. */
    @FunctionalInterface
    public interface Work<T> {
        T run(DoubleConsumer progress) throws IOException, InterruptedException;
    }

    private final Background background;
    private final Texts texts;
    private final Function<IOException, String> describe;
    private final Consumer<String> failed;
    private final ProgressBar bar = new ProgressBar(0);
    private final Ticker ticking;
    private volatile double completedFraction;
    private Subscription running = Subscription.EMPTY;

    /**
     * Creates an idle task.
     *
     * @param describe turns an exception of the work into the message that {@code failed} receives
     */
    public BackupTask(
            Background background, Texts texts, Function<IOException, String> describe, Consumer<String> failed) {
        this.background = background;
        this.texts = texts;
        this.describe = describe;
        this.failed = failed;
        ticking = new Ticker(background.scheduler(), TICK, () -> bar.setProgress(completedFraction));
        bar.setId("snapshot-progress");
        bar.setMaxWidth(Double.MAX_VALUE);
        bar.setAccessibleText(texts.get("snapshot.open.progress"));
        bar.setVisible(false);
    }

    /** The progress bar, which is visible while work runs. */
    public ProgressBar bar() {
        return bar;
    }

    public ObservableValue<Boolean> runningProperty() {
        return bar.visibleProperty();
    }

    /** Cancels the previous work and starts this one. */
    public <T> void start(Work<T> work, Consumer<T> done) {
        start(work, done, _ -> {});
    }

    /**
     * Starts work whose result must be released.
     *
     * @param discard receives the result instead of {@code done} after a cancellation, on any thread
     */
    public <T> void start(Work<T> work, Consumer<T> done, Consumer<T> discard) {
        cancel();
        setRunning(true);
        CompletableFuture<T> result = new CompletableFuture<>();
        Subscription request = background.<Runnable>request(
                () -> {
                    // If a signal ends the app, the work must still delete its temporary files.
                    try (Interruption _ = new Interruption()) {
                        result.complete(work.run(share -> completedFraction = share));
                        return () -> done.accept(result.join());
                    } catch (IOException e) {
                        return () -> failed.accept(describe.apply(e));
                    }
                },
                this::finish,
                defect -> finish(() -> failed.accept(texts.get("problem.defect", defect.details()))));
        running = request.and(() -> {
            var _ = result.thenAccept(discard);
        });
    }

    public void cancel() {
        Subscription cancelled = running;
        finish(cancelled::unsubscribe);
    }

    private void finish(Runnable next) {
        running = Subscription.EMPTY;
        setRunning(false);
        next.run();
    }

    private void setRunning(boolean isRunning) {
        completedFraction = 0;
        bar.setProgress(0);
        bar.setVisible(isRunning);
        ticking.setPlaying(isRunning);
    }
}
