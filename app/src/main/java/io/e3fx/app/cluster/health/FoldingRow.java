package io.e3fx.app.cluster.health;

import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** One line with an icon, a title and buttons. A click on the title shows or hides the content below it. */
final class FoldingRow extends VBox {

    private final IconView icon = Icon.INFO.view();
    private final ToggleButton title = new ToggleButton();

    FoldingRow(String id, Node content, List<Node> buttons) {
        IconView arrow = Icon.CHEVRON_RIGHT.view();
        icon.getStyleClass().add("folding-icon");
        title.setId(id);
        title.getStyleClass().setAll("folding-title");
        title.setGraphic(Nodes.row("folding-parts", arrow, icon));
        title.setMnemonicParsing(false);
        title.setWrapText(true);
        title.setMinHeight(USE_PREF_SIZE);
        title.setMaxWidth(Double.MAX_VALUE);
        title.selectedProperty().subscribe(isOpen -> arrow.show(isOpen ? Icon.CHEVRON_DOWN : Icon.CHEVRON_RIGHT));
        HBox actions = Nodes.unshrinkable(Nodes.row("folding-parts", buttons.toArray(Node[]::new)));
        getStyleClass().add("folding-row");
        getChildren()
                .addAll(
                        Nodes.row("folding-parts", Nodes.grow(title), actions),
                        Nodes.shownWhen(Nodes.column("folding-content", content), title.selectedProperty()));
    }

    void show(Icon picture, String text) {
        icon.show(picture);
        title.setText(text);
        Nodes.toggleStyleClass(this, "warning", picture == Icon.WARNING);
        Nodes.toggleStyleClass(this, "danger", picture == Icon.ERROR);
    }

    void unfold() {
        title.setSelected(true);
    }
}
