package io.e3fx.app.local;

import io.e3fx.app.ui.RequestDialog;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/** A labelled input for one setting of a local cluster, with a place for its error. */
class SettingField extends VBox {

    private final TextField input = new TextField();
    private final FieldError error;

    SettingField(String id, String label, String text) {
        input.setId(id);
        input.setText(text);
        error = new FieldError(input);
        getChildren().addAll(RequestDialog.field(label, input), error.node());
    }

    final TextField input() {
        return input;
    }

    final FieldError error() {
        return error;
    }
}
