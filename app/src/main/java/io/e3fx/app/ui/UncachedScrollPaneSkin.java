package io.e3fx.app.ui;

import javafx.scene.control.ScrollPane;
import javafx.scene.control.skin.ScrollPaneSkin;

/**
 * The skin that the style sheet gives to every scroll pane. JavaFX's own caches the viewport as an image, which it never
 * returns to its pool, so each closed tab would keep about 10 MB until memory runs low.
 */
public final class UncachedScrollPaneSkin extends ScrollPaneSkin {

    public UncachedScrollPaneSkin(ScrollPane pane) {
        super(pane);
        getChildren().forEach(child -> child.setCache(false));
    }
}
