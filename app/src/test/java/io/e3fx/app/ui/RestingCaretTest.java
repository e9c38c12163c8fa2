package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import java.lang.reflect.Field;
import java.time.Duration;
import javafx.animation.Animation;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.TextInputControlSkin;
import javafx.scene.input.KeyCode;
import javafx.scene.shape.Path;
import org.junit.jupiter.api.Test;

class RestingCaretTest extends KitWindow {

    @Test
    void caretStaysVisibleWithoutBlinkingUntilTheUserTypesAgain() {
        put("/app/name", "1");
        connect();
        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type("na");
        TextField field = FxExtension.onFx(
                () -> (TextField) wiring.window().window().getScene().getFocusOwner());
        waitSeconds(5);
        assertThat(FxExtension.onFx(() -> isBlinking(field))).isTrue();

        waitSeconds(7);

        assertThat(FxExtension.onFx(() -> isBlinking(field))).isFalse();
        assertThat(FxExtension.onFx(() -> caret(field).getOpacity())).isEqualTo(1);
        driver.type("m");
        waitSeconds(5);
        assertThat(FxExtension.onFx(() -> isBlinking(field))).isTrue();
    }

    private void waitSeconds(int seconds) {
        for (int second = 0; second < seconds; second++) {
            driver.advance(Duration.ofSeconds(1));
        }
    }

    private static Node caret(TextField field) {
        return field.lookupAll("*").stream()
                .filter(node -> node instanceof Path && node.opacityProperty().isBound())
                .findFirst()
                .orElseThrow();
    }

    private static boolean isBlinking(TextField field) {
        Object blinking = read(TextInputControlSkin.class, "caretBlinking", field.getSkin());
        Animation timeline = (Animation) read(blinking.getClass(), "caretTimeline", blinking);
        return timeline.getStatus() == Animation.Status.RUNNING;
    }

    private static Object read(Class<?> type, String name, Object owner) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
