package io.e3fx.app.ui;

import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The top of a full page: its title above a summary, and its main controls on the right. */
public final class PageHeader extends WrappingRow {

    private static final double MIN_WORDS_WIDTH = 240;

    /** Creates the header. If space is short, the summary wraps and then the controls move below it. */
    public PageHeader(String title, Label summary, Region... controls) {
        super("page-header");
        summary.setWrapText(true);
        summary.setMinHeight(USE_PREF_SIZE);
        VBox words = new VBox(Nodes.label(title, "page-title"), summary);
        setHgrow(words, Priority.ALWAYS);
        words.setMinWidth(MIN_WORDS_WIDTH);
        getChildren().addAll(words, Nodes.row("control-group", controls));
        for (Region control : controls) {
            control.setMinWidth(USE_PREF_SIZE);
        }
    }
}
