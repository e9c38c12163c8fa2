package io.e3fx.app.ui;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The top of a full page: its title above a summary, and its main controls on the right. */
public final class PageHeader extends HBox {

    /** Creates the header. If space is short, the summary wraps and the controls keep their size. */
    public PageHeader(String title, Label summary, Region... controls) {
        getStyleClass().add("page-header");
        summary.setWrapText(true);
        summary.setMinHeight(USE_PREF_SIZE);
        Node words = new VBox(Nodes.label(title, "page-title"), summary);
        setHgrow(words, Priority.ALWAYS);
        getChildren().add(words);
        for (Region control : controls) {
            control.setMinWidth(USE_PREF_SIZE);
            getChildren().add(control);
        }
    }
}
