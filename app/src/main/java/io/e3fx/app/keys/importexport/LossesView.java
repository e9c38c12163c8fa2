package io.e3fx.app.keys.importexport;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.formats.Losses;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/**
 * Warns about the data that an import or export would lose. Lists each kind of loss with the number of affected keys
 * and a few examples. Hidden if nothing is lost.
 */
final class LossesView extends VBox {

    private final Texts texts;

    LossesView(Texts texts) {
        this.texts = texts;
        setId("losses");
        getStyleClass().add("losses");
        show(Losses.NONE);
    }

    void show(Losses losses) {
        getChildren().clear();
        losses.describe(texts).forEach(text -> getChildren().add(message(text)));
        Nodes.show(this, !losses.names().isEmpty());
    }

    private static Label message(String text) {
        Label label = Nodes.paragraph(text, "dialog-sentence");
        label.setGraphic(new IconView(Icon.WARNING));
        return label;
    }
}
