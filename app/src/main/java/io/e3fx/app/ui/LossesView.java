package io.e3fx.app.ui;

import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.layout.VBox;

/**
 * Warns about the data that an import or export would lose. Lists each kind of loss with the number of affected keys
 * and a few examples, and all skipped entries. Hidden if nothing is lost.
 */
public final class LossesView extends VBox {

    private final Texts texts;

    public LossesView(Texts texts) {
        this.texts = texts;
        setId("losses");
        getStyleClass().add("losses");
        show(Losses.NONE);
    }

    public void show(Losses losses) {
        getChildren().clear();
        for (Loss loss : losses.names().keySet()) {
            String text = losses.describe(loss, texts);
            getChildren().add(message(text));
            List<String> names = losses.fullList(loss, texts);
            if (!names.isEmpty()) {
                ListView<String> list = new Controls(texts, "import").list("skipped", Labeled::setText);
                list.getItems().setAll(names);
                getChildren().add(list);
            }
        }
        Nodes.show(this, !losses.names().isEmpty());
    }

    private static Label message(String text) {
        Label label = Nodes.paragraph(text, "dialog-sentence");
        label.setGraphic(new IconView(Icon.WARNING));
        return label;
    }
}
