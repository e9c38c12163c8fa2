package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.ChangeMarks.Tally;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import javafx.scene.control.Label;

/** Shows how a row has changed since the displayed revision: as a word for a key, or as counts for a directory. */
public final class ChangeMark extends Label {

    private final Texts texts;

    public ChangeMark(Texts texts) {
        this.texts = texts;
        getStyleClass().add("change-mark");
        setMinWidth(USE_PREF_SIZE);
        Nodes.show(this, false);
    }

    /** Shows the row's changes, and returns a description of them to append to the row's accessible text. */
    public String show(Tally tally, boolean isDirectory) {
        Nodes.show(this, !tally.equals(Tally.NONE));
        if (!isVisible()) {
            return "";
        }
        Nodes.toggleStyleClass(this, "deleted", tally.deleted() > 0);
        Nodes.toggleStyleClass(this, "added", tally.deleted() + tally.changed() == 0);
        setText(format(isDirectory ? "travel.mark.directory" : "travel.mark.key", tally));
        return ", " + (isDirectory ? tally.describe(texts) : getText());
    }

    private String format(String name, Tally tally) {
        return texts.get(name, tally.added(), tally.changed(), tally.deleted()).strip();
    }
}
