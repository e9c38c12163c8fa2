package io.e3fx.app.ui;

import java.util.Optional;
import javafx.scene.control.Label;

/** Shows a {@link Badge} in its colour, and takes no space without one. */
public final class BadgeLabel extends Label {

    public BadgeLabel(String... styleClasses) {
        getStyleClass().addAll(styleClasses);
        Nodes.show(this, false);
    }

    public void show(Optional<Badge> badge) {
        setText(badge.map(Badge::text).orElse(""));
        badge.ifPresent(shown -> shown.tone().applyTo(this));
        Nodes.show(this, badge.isPresent());
    }
}
