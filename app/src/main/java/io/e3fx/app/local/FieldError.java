package io.e3fx.app.local;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;

/** The error below a text field. It stays until the text changes. */
final class FieldError {
    private final Label label = Nodes.hiddenWhenEmpty(Nodes.paragraph("", "field-problem"));
    private final TextField input;

    FieldError(TextField input) {
        this.input = input;
        label.setId(input.getId() + "-problem");
        clear();
        input.textProperty().subscribe(this::clear);
    }

    Node node() {
        return label;
    }

    /** Shows the message, focuses the field, and scrolls to it. */
    void show(String message) {
        set(message);
        input.requestFocus();
        for (Node parent = label; parent != null; parent = parent.getParent()) {
            if (parent instanceof ScrollPane scroll) {
                scroll.applyCss();
                scroll.layout();
                Node content = scroll.getContent();
                double bottom = content.sceneToLocal(label.localToScene(0, label.getHeight()))
                        .getY();
                scroll.setVvalue(bottom / Math.max(1, content.getLayoutBounds().getHeight()));
            }
        }
    }

    void clear() {
        set("");
    }

    private void set(String message) {
        label.setText(message);
        input.setAccessibleHelp(message);
        input.pseudoClassStateChanged(Styles.STATE_DANGER, !message.isEmpty());
    }
}
