package io.e3fx.app.ui;

import com.sun.javafx.scene.SceneHelper;
import java.lang.reflect.Field;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Scene;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.robot.Robot;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * The primary mouse button of a headless test, while it is held down. JavaFX's own robot marks its events as touches,
 * and omits the button from a drag. Confined to the FX thread.
 */
public final class Hand {

    /** The headless platform counts two clicks within 20 pixels as a double click. */
    private static final int APPROACH_PIXELS = 22;

    private static @Nullable Robot robot;

    private final Scene scene;
    private final boolean isShortcutDown;
    private Point2D place;

    private Hand(Point2D place, boolean isShortcutDown) {
        this.place = place;
        this.isShortcutDown = isShortcutDown;
        scene = Window.getWindows().stream()
                .filter(this::isUnderPointer)
                .toList()
                .getLast()
                .getScene();
    }

    /** The robot of all tests. Each robot has its own modifier keys, and retains the last window that it has used. */
    public static Robot robot() {
        if (robot == null) {
            robot = new Robot();
        }
        return robot;
    }

    /** Moves the pointer to a point of the screen from aside, so that the next click is a single one. */
    public static void approach(Point2D place) {
        robot().mouseMove(place.subtract(APPROACH_PIXELS, 0));
        robot().mouseMove(place);
    }

    /** Presses the button in the topmost window at a point of the screen. */
    public static Hand press(Point2D place) {
        return press(place, false);
    }

    public static Hand press(Point2D place, boolean isShortcutDown) {
        robot().mouseMove(place);
        Hand hand = new Hand(place, isShortcutDown);
        hand.send(MouseEvent.MOUSE_PRESSED);
        return hand;
    }

    /** Presses for the second half of a double click, however much real time has passed. */
    public static Hand pressAgain(Point2D place) {
        Hand hand = new Hand(place, false);
        try {
            Object clicks = field(hand.scene, "clickGenerator").get(hand.scene);
            Object counter = field(clicks, "lastPress").get(clicks);
            if (counter != null) {
                field(counter, "out").set(counter, false);
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("JavaFX has changed its click counter", e);
        }
        hand.send(MouseEvent.MOUSE_PRESSED);
        return hand;
    }

    public void dragBy(double x, double y) {
        place = place.add(x, y);
        send(MouseEvent.MOUSE_DRAGGED);
    }

    /** Slips by a pixel, and lets go. */
    public void release() {
        dragBy(1, 0);
        send(MouseEvent.MOUSE_RELEASED);
    }

    /** Lets go far away without a drag in between, as when the system's drag and drop is cancelled. */
    public void cancel() {
        place = place.add(0, -scene.getHeight());
        send(MouseEvent.MOUSE_RELEASED);
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private boolean isUnderPointer(Window window) {
        double x = place.getX() - window.getX();
        double y = place.getY() - window.getY();
        return x >= 0 && x <= window.getWidth() && y >= 0 && y <= window.getHeight();
    }

    private void send(EventType<MouseEvent> type) {
        Window window = scene.getWindow();
        if (window == null || !window.isShowing()) {
            return;
        }
        SceneHelper.processMouseEvent(
                scene,
                new MouseEvent(
                        type,
                        place.getX() - window.getX() - scene.getX(),
                        place.getY() - window.getY() - scene.getY(),
                        place.getX(),
                        place.getY(),
                        MouseButton.PRIMARY,
                        0,
                        false,
                        isShortcutDown && !Shortcuts.IS_MAC,
                        false,
                        isShortcutDown && Shortcuts.IS_MAC,
                        !type.equals(MouseEvent.MOUSE_RELEASED),
                        false,
                        false,
                        false,
                        false,
                        false,
                        null));
    }
}
