package io.e3fx.app.ui;

import java.util.function.Consumer;
import javafx.animation.PauseTransition;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.util.Duration;

/** Keeps a selection growing while the pointer rests beyond the edge of its view. */
public final class DragSelection {

    private static final Duration STEP = Duration.millis(50);

    private DragSelection() {}

    /** Passes each drag with the primary button to {@code extend}, and repeats one that is outside the view. */
    public static void install(Region view, Consumer<MouseEvent> extend) {
        PauseTransition rest = new PauseTransition(STEP);
        view.addEventHandler(MouseEvent.MOUSE_DRAGGED, drag -> {
            rest.stop();
            if (!drag.isPrimaryButtonDown()) {
                return;
            }
            extend.accept(drag);
            rest.setOnFinished(_ -> {
                if (view.isPressed()) {
                    extend.accept(drag);
                    rest.playFromStart();
                }
            });
            if (!view.getLayoutBounds().contains(drag.getX(), drag.getY())) {
                rest.playFromStart();
            }
        });
    }
}
