package io.e3fx.app.fx;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import javafx.application.Platform;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.robot.Motion;
import org.testfx.service.query.NodeQuery;
import org.testfx.service.query.PointQuery;
import org.testfx.service.query.impl.PointQueryBase;
import org.testfx.util.NodeQueryUtils;
import org.testfx.util.WaitForAsyncUtils;

/**
 * A window for each test, and a robot that looks for nodes on the FX thread alone. A node computes its bounds when it is
 * asked for them; TestFX asks on the thread of the test, and now and then that breaks the layout (TestFX issue 813).
 */
public final class FxExtension extends ApplicationExtension {
    /** Not shorter than the longest deadline of a test: a busy machine can take many seconds for the first frame. */
    private static final long HUNG_MILLIS = 60_000;

    /** Runs the action on the FX thread and waits for its result. */
    public static <T> T onFx(Callable<T> action) {
        if (!Platform.isFxApplicationThread()) {
            return WaitForAsyncUtils.waitForAsyncFx(HUNG_MILLIS, action);
        }
        try {
            return action.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * The window is in the corner of the screen: JavaFX' screen in memory is 1,000 points high, and fails when something is
     * painted below its edge, as a long menu may be.
     */
    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        Stage stage = FxToolkit.registerPrimaryStage();
        interact(() -> {
            stage.setX(0);
            stage.setY(0);
        });
        super.beforeEach(context);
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
        return super.clickOn(found(place), motion, buttons);
    }

    @Override
    public FxRobot doubleClickOn(String query, Motion motion, MouseButton... buttons) {
        return doubleClickOn(visible(query), motion, buttons);
    }

    @Override
    public FxRobot doubleClickOn(PointQuery place, Motion motion, MouseButton... buttons) {
        return super.doubleClickOn(found(place), motion, buttons);
    }

    @Override
    public FxRobot moveTo(String query, Motion motion) {
        return moveTo(visible(query), motion);
    }

    @Override
    public FxRobot moveTo(PointQuery place, Motion motion) {
        return super.moveTo(found(place), motion);
    }

    /** Sends the key events of each character without TestFX' pause of 75 ms between them. */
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
        WaitForAsyncUtils.waitForFxEvents();
        return this;
    }

    private PointQuery visible(String query) {
        return onFx(() -> point(lookup(query).match(NodeQueryUtils.isVisible()).<Node>query()));
    }

    /** The same place, looked for anew each time: a menu may move while the mouse is on its way. */
    private static PointQuery found(PointQuery place) {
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
