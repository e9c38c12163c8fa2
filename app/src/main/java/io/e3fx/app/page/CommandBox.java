package io.e3fx.app.page;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/** A shell command or an address, with a button that copies it. */
public final class CommandBox extends HBox {

    private final Texts texts;
    private final Label code = Nodes.grow(Nodes.paragraph("", "command-text"));
    private final Button copy;

    public CommandBox(String line, Texts texts) {
        this.texts = texts;
        getStyleClass().add("command");
        setAlignment(Pos.CENTER_LEFT);
        code.setMaxWidth(Double.MAX_VALUE);
        copy = Nodes.unshrinkable(Nodes.button(texts.get("text.copy"), this::copyLine, Styles.FLAT));
        copy.focusedProperty().subscribe((_, _) -> copy.setGraphic(Icon.COPY.view()));
        getChildren().addAll(code, copy);
        setLine(line);
    }

    void setLine(String line) {
        code.setText(line);
        copy.setAccessibleText(texts.get("details.curl.copy", line));
        copy.setGraphic(Icon.COPY.view());
    }

    private void copyLine() {
        ClipboardText.copy(code.getText());
        copy.setGraphic(Icon.CHECK.view());
    }
}
