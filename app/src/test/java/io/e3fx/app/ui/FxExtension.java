package io.e3fx.app.ui;

import com.sun.javafx.tk.Toolkit;
import io.e3fx.testkit.VirtualScheduler;
import java.lang.module.ModuleFinder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;
import org.testfx.robot.Motion;
import org.testfx.service.query.NodeQuery;
import org.testfx.service.query.PointQuery;
import org.testfx.service.query.impl.PointQueryBase;
import org.testfx.util.WaitForAsyncUtils;

/**
 * Provides a window for each test, and a robot that looks up nodes only on the FX thread. TestFX's own robot queries
 * node bounds on the test thread. That occasionally corrupts the layout, because nodes compute their bounds lazily
 * (TestFX issue 813).
 *
 * <p>Do not call TestFX's {@code waitForFxEvents}, which sleeps; use {@code flush}. Tests use the system's fonts, so
 * measure a text instead of assuming its size. They are skipped without Pango or a font.
 */
public final class FxExtension extends ApplicationExtension implements ExecutionCondition {
    /**
     * The timeout for work on the FX thread. A busy machine can take many seconds to render the first frame, so this
     * timeout is no shorter than any test's deadline.
     */
    private static final long HUNG_MILLIS = 60_000;

    /**
     * How many times {@code flush} drains the FX queue. Once is not enough, because a task may queue another task and a
     * layout pass may request another pass.
     */
    private static final int FLUSH_ROUNDS = 3;

    /**
     * Whether the tests run without a display. Input is then delivered synchronously, so TestFX's pauses after each
     * event are unnecessary.
     */
    public static final boolean IS_HEADLESS = "Headless".equals(System.getProperty("glass.platform"));

    /** Why JavaFX did not start. A JVM has only one attempt. */
    private static volatile @Nullable Exception startFailure;

    private Runnable settle = FxExtension::flush;

    /**
     * Runs all that is queued on the FX thread, including CSS and layout, and rethrows its uncaught exceptions. Fails if
     * there are {@link StaleStyles}.
     */
    public static void flush() {
        if (Platform.isFxApplicationThread()) {
            return;
        }
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        pulse(FLUSH_ROUNDS, done);
        await(done);
        if (!IS_HEADLESS) {
            WaitForAsyncUtils.waitForFxEvents();
        }
    }

    private static void pulse(int rounds, CompletableFuture<Boolean> done) {
        runLater(() -> {
            try {
                rethrowUncaught();
                Toolkit.getToolkit().firePulse();
                if (rounds == 1) {
                    StaleStyles.check();
                }
            } catch (RuntimeException | Error failure) {
                done.completeExceptionally(failure);
                return;
            }
            if (rounds > 1) {
                pulse(rounds - 1, done);
            } else {
                done.complete(true);
            }
        });
    }

    private static Stage startJavaFx() throws TimeoutException {
        requireNoStartFailure();
        try {
            return FxToolkit.registerPrimaryStage();
        } catch (TimeoutException | RuntimeException e) {
            startFailure = e;
            throw e;
        }
    }

    private static void runLater(Runnable action) {
        requireNoStartFailure();
        Platform.runLater(action);
    }

    /** After a failed start, {@link Platform#runLater} would block forever. */
    private static void requireNoStartFailure() {
        if (startFailure != null) {
            throw new IllegalStateException("JavaFX did not start", startFailure);
        }
    }

    private static <T> T await(Future<T> work) {
        try {
            return WaitForAsyncUtils.waitFor(HUNG_MILLIS, TimeUnit.MILLISECONDS, work);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the FX thread hangs", e);
        }
    }

    /**
     * Makes TestFX report uncaught exceptions, without the pauses of its {@code checkException}. Call it on the FX
     * thread: it records a stack trace, which on JUnit's deep stack costs more than most actions.
     */
    private static void rethrowUncaught() {
        var _ = WaitForAsyncUtils.asyncFx(() -> true);
    }

    /** Creates a mailbox that delivers its actions during the clock's {@code settle()}. */
    public static FxMailbox mailbox(VirtualScheduler clock) {
        return new FxMailbox(clock, clock.track(FxExtension::runLater, FxExtension::flush)::execute);
    }

    /** Makes this robot wait after each input until the clock's threads are idle. */
    public void settleWith(VirtualScheduler clock) {
        settle = clock::settle;
    }

    /** Runs the action on the FX thread and waits for its result. */
    public static <T> T onFx(Callable<T> action) {
        if (!Platform.isFxApplicationThread()) {
            FutureTask<T> task = new FutureTask<>(() -> {
                rethrowUncaught();
                return action.call();
            });
            runLater(task);
            return await(task);
        }
        try {
            return action.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Places the window in the corner of the screen. JavaFX's headless screen is 1,000 pixels high, and fails if
     * anything, such as a long menu, is painted below its edge.
     */
    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        settle = FxExtension::flush;
        Stage stage = startJavaFx();
        interact(() -> {
            stage.setX(0);
            stage.setY(0);
        });
        if (IS_HEADLESS) {
            interact(() -> start(context.getRequiredTestInstance(), stage));
        } else {
            super.beforeEach(context);
        }
    }

    /**
     * Without a display, omits TestFX's life cycle, which pauses six times for 50 ms in each test. Of its annotations,
     * only {@link Start} is supported.
     */
    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        if (startFailure != null) {
            return;
        }
        if (!IS_HEADLESS) {
            super.afterEach(context);
            return;
        }
        runLater(() -> {
            List.copyOf(Window.getWindows()).forEach(Window::hide);
            robotContext().getKeyboardRobot().releaseNoWait();
            robotContext().getMouseRobot().releaseNoWait();
        });
        flush();
    }

    private static void start(Object test, Stage stage) {
        AnnotationSupport.findAnnotatedMethods(test.getClass(), Start.class, HierarchyTraversalMode.TOP_DOWN)
                .forEach(method -> ReflectionSupport.invokeMethod(method, test, stage));
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        boolean usesJavaFxOfJdk = Platform.class.getModule().isNamed()
                && ModuleFinder.ofSystem().find("javafx.graphics").isPresent();
        if (usesJavaFxOfJdk) {
            return ConditionEvaluationResult.disabled(
                    "this JDK includes its own JavaFX: add the JVM options in test.moduleArgs of app/pom.xml");
        }
        return FontsCondition.RESULT;
    }

    @Override
    public NodeQuery lookup(String query) {
        return onFx(() -> super.lookup(query));
    }

    @Override
    public <T extends Node> NodeQuery lookup(Predicate<T> predicate) {
        return onFx(() -> super.lookup(predicate));
    }

    @Override
    public FxRobot clickOn(String query, Motion motion, MouseButton... buttons) {
        return clickOn(visible(query), motion, buttons);
    }

    @Override
    public FxRobot clickOn(PointQuery place, Motion motion, MouseButton... buttons) {
        return IS_HEADLESS ? click(place, 1, buttons) : super.clickOn(queriedOnFxThread(place), motion, buttons);
    }

    @Override
    public FxRobot doubleClickOn(String query, Motion motion, MouseButton... buttons) {
        return doubleClickOn(visible(query), motion, buttons);
    }

    @Override
    public FxRobot doubleClickOn(PointQuery place, Motion motion, MouseButton... buttons) {
        return IS_HEADLESS ? click(place, 2, buttons) : super.doubleClickOn(queriedOnFxThread(place), motion, buttons);
    }

    @Override
    public FxRobot moveTo(String query, Motion motion) {
        return moveTo(visible(query), motion);
    }

    @Override
    public FxRobot moveTo(PointQuery place, Motion motion) {
        return super.moveTo(queriedOnFxThread(place), motion);
    }

    /** Sends the key events of each character without TestFX's pause of 75 ms between them. */
    @Override
    public FxRobot write(String text) {
        Scene scene = onFx(() -> window(Window::isFocused).getScene());
        for (char character : text.toCharArray()) {
            KeyCode key = switch (character) {
                case '\n' -> KeyCode.ENTER;
                case '\t' -> KeyCode.TAB;
                default -> KeyCode.UNDEFINED;
            };
            robotContext().getBaseRobot().typeKeyboard(scene, key, String.valueOf(character));
            onFx(() -> true);
        }
        settle.run();
        return this;
    }

    @Override
    public FxRobot interact(Runnable action) {
        return interact(Executors.callable(action));
    }

    @Override
    public <T> FxRobot interact(Callable<T> action) {
        onFx(action);
        settle.run();
        return this;
    }

    @Override
    public FxRobot push(KeyCode... combination) {
        if (!IS_HEADLESS) {
            return super.push(combination);
        }
        // JavaFX's shortcut key on macOS is META, which its headless robot does not treat as a modifier.
        KeyCode shortcut = Shortcuts.IS_MAC ? KeyCode.COMMAND : KeyCode.CONTROL;
        List<KeyCode> keys = Stream.of(combination)
                .map(key -> key == KeyCode.SHORTCUT ? shortcut : key)
                .toList();
        interact(() -> keys.forEach(Hand.robot()::keyPress));
        return interact(() -> keys.reversed().forEach(Hand.robot()::keyRelease));
    }

    /** Clicks as a hand does: the app runs while the button is down, and the pointer slips meanwhile. */
    private FxRobot click(PointQuery place, int count, MouseButton... buttons) {
        interact(() -> {
            // TestFX keeps its own position of the pointer, from which later moves start.
            robotContext().getBaseRobot().moveMouse(place.query());
            Hand.approach(place.query());
        });
        if (buttons.length > 0 && buttons[0] != MouseButton.PRIMARY) {
            interact(() -> {
                Hand.robot().mouseMove(place.query());
                Hand.robot().mousePress(buttons);
            });
            return interact(() -> Hand.robot().mouseRelease(buttons));
        }
        Point2D point = onFx(place::query);
        for (int click = 0; click < count; click++) {
            boolean isFirst = click == 0;
            Hand hand = onFx(() -> isFirst ? Hand.press(point) : Hand.pressAgain(point));
            settle.run();
            interact(hand::release);
        }
        return this;
    }

    /**
     * Clicks the node unless another node covers it, and returns whether it did. Call this method on the FX thread, and
     * only in headless mode.
     */
    public boolean clickUnlessCovered(Node node) {
        Node target = node;
        for (Node above = node; above != null; above = above.getParent()) {
            if (above.isMouseTransparent()) {
                target = above.getParent();
            }
        }
        Point2D place = point(node).query();
        Hand.approach(place);
        if (!target.isHover()) {
            return false;
        }
        Hand hand = Hand.press(place);
        Toolkit.getToolkit().firePulse();
        hand.release();
        return true;
    }

    private PointQuery visible(String query) {
        return onFx(() ->
                point(lookup(query).match((Node node) -> !Nodes.isHidden(node)).<Node>query()));
    }

    /**
     * Wraps the query so that it runs on the FX thread. The point is not cached, because a menu may move while the
     * mouse approaches it.
     */
    private static PointQuery queriedOnFxThread(PointQuery place) {
        return new PointQueryBase() {
            @Override
            public Point2D query() {
                return onFx(place::query);
            }

            @Override
            public Optional<Motion> queryMotion() {
                return place.queryMotion();
            }
        };
    }
}
