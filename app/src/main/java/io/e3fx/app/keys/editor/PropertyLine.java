package io.e3fx.app.keys.editor;

import io.e3fx.app.ui.Nodes;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.HBox;

/** Shows a property's name and value. If space is short, the name wraps so that the value is not truncated. */
final class PropertyLine extends HBox {

    PropertyLine(String name, Labeled value) {
        Label heading = Nodes.paragraph(name, "property-name");
        heading.setMinWidth(name.contains(" ") ? USE_COMPUTED_SIZE : USE_PREF_SIZE);
        value.setMinWidth(USE_PREF_SIZE);
        getChildren().addAll(heading, Nodes.spacer(), value);
        setAlignment(Pos.BASELINE_LEFT);
        getStyleClass().add("property");
    }
}
