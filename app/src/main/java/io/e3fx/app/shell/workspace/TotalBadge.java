package io.e3fx.app.shell.workspace;

import io.e3fx.app.ui.Nodes;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;

/** The key count in a cluster's tab. It keeps its width when the count is marked as outdated. */
final class TotalBadge extends StackPane {

    private final Label shown = Nodes.label("", "badge");
    private final Label reserved = Nodes.label("", "badge");

    TotalBadge() {
        shown.setId("key-total");
        reserved.setVisible(false);
        shown.setMaxWidth(Double.MAX_VALUE);
        shown.setAlignment(Pos.CENTER_RIGHT);
        getChildren().addAll(reserved, shown);
    }

    /** Shows the text in the width that {@code widest} needs. */
    void show(String text, String widest) {
        shown.setText(text);
        reserved.setText(widest);
    }
}
