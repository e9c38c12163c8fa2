package io.e3fx.app.keys.importexport;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Lists each kind of loss with the number of affected keys and a few examples. Hidden if nothing is lost. */
final class LossesView extends VBox {

    private static final int MAX_NAMED = 3;

    private final Texts texts;

    LossesView(Texts texts) {
        this.texts = texts;
        setId("losses");
        getStyleClass().add("losses");
        show(Losses.NONE);
    }

    void show(Losses losses) {
        getChildren().clear();
        losses.names().forEach((loss, names) -> getChildren().add(message(loss, names, losses.count(loss))));
        Nodes.show(this, !losses.names().isEmpty());
    }

    private Label message(Loss loss, List<String> names, int count) {
        String some = String.join(", ", names.subList(0, Math.min(MAX_NAMED, names.size())))
                + (names.size() > MAX_NAMED ? ", \u2026" : "");
        Label label = Nodes.paragraph(texts.get("loss." + loss, count, some), "dialog-sentence");
        label.setGraphic(new IconView(Icon.WARNING));
        return label;
    }
}
