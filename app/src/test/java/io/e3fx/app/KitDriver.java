package io.e3fx.app;

import atlantafx.base.controls.Notification;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.VirtualScheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.testfx.api.FxRobot;

/**
 * Drives a window that runs on the test kit. After each input, the app runs until it is idle. Only {@link #advance} and
 * the checks, such as {@link #expect}, advance the clock.
 */
public final class KitDriver extends Driver {

    /** How far {@code expect} advances the clock: enough for the app's debounce delays and one member poll. */
    private static final Duration MOMENT = Duration.ofMillis(500);

    private final VirtualScheduler clock;

    KitDriver(FxRobot robot, Wiring wiring, VirtualScheduler clock) {
        super(robot, wiring);
        this.clock = clock;
        ((FxExtension) robot).settleWith(clock);
    }

    /** Runs the app until it is idle, without advancing the clock. */
    public void settle() {
        clock.settle();
    }

    public void advance(Duration duration) {
        clock.advance(duration);
    }

    /** Advances the clock by half a second, then checks the condition once, on the FX thread. */
    public void expect(String what, Callable<Boolean> condition) {
        advance(MOMENT);
        if (!FxExtension.onFx(condition)) {
            throw new AssertionError("expected: " + what + "; the window shows " + texts());
        }
    }

    @Override
    public void require(String what, Callable<Boolean> condition) {
        expect(what, condition);
    }

    @Override
    public void requireLive(ApiVersion api) {
        expect(api + " is live", () -> isLive(api));
    }

    public List<Stage> dialogs() {
        return FxExtension.onFx(() -> Window.getWindows().stream()
                .filter(window -> window instanceof Stage stage && stage.getOwner() != null)
                .map(Stage.class::cast)
                .toList());
    }

    public void cancel(Stage dialog) {
        robot().interact(() -> dialog.fireEvent(new WindowEvent(dialog, WindowEvent.WINDOW_CLOSE_REQUEST)));
    }

    public boolean showsToast(String text) {
        return FxExtension.onFx(() -> robot().lookup(".toasts > .notification").queryAllAs(Notification.class).stream()
                .anyMatch(toast -> toast.getMessage().contains(text)));
    }

    /**
     * Advances the virtual clock so that the app can close. Closing waits for background threads, which may be sleeping
     * in virtual time.
     */
    @Override
    public void whileClosing() {
        advance(DEADLINE);
    }
}
