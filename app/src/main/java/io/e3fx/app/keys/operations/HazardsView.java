package io.e3fx.app.keys.operations;

import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Lists what Kubernetes would do to the objects that a plan writes. Hidden if there is no hazard. */
public final class HazardsView extends VBox {
    private static final int MAX_ROWS = 5;

    private final Label advice = Nodes.paragraph("", "dialog-sentence");
    private final FormArea list = FormArea.readOnly("");
    private final Texts texts;

    public HazardsView(Texts texts) {
        this.texts = texts;
        setId("hazards");
        getStyleClass().add("losses");
        advice.setGraphic(Icon.WARNING.view());
        list.setAccessibleText(texts.get("kubernetes.hazards"));
        list.setMinHeight(USE_PREF_SIZE);
        getChildren().addAll(advice, list);
        show(RestoreHazards.none());
    }

    public void show(RestoreHazards hazards) {
        List<String> lines = hazards.describe(texts);
        Nodes.show(this, !lines.isEmpty());
        if (!lines.isEmpty()) {
            advice.setText(texts.join(texts.get("kubernetes.hazards"), lines.getLast()));
            list.setText(String.join("\n", lines.subList(0, lines.size() - 1)));
            list.setPrefRowCount(Math.min(2 * (lines.size() - 1), MAX_ROWS));
        }
    }
}
