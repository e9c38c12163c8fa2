package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.format.LineEndings;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.Side;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Tooltip;

/** Shows a value's line ending, and changes it in every line. */
final class LineEndingMenu extends MenuButton {

    private final Texts texts;
    private LineEndings shown = LineEndings.NONE;

    LineEndingMenu(Texts texts, Consumer<LineEndings> change) {
        this.texts = texts;
        setId("line-ending");
        getStyleClass().addAll(Styles.SMALL, Styles.FLAT);
        setPopupSide(Side.TOP);
        setTooltip(new Tooltip(texts.get("editor.lineEnding")));
        for (LineEndings ending : List.of(LineEndings.LF, LineEndings.CRLF)) {
            getItems().add(Nodes.menuItem(texts.get("editor.lineEnding.use." + ending), () -> {
                if (ending != shown) {
                    change.accept(ending);
                }
            }));
        }
    }

    void display(LineEndings endings) {
        shown = endings;
        setText(endings == LineEndings.MIXED ? texts.get("editor.lineEnding.MIXED") : endings.name());
        setAccessibleText(texts.get("editor.lineEnding") + ": " + getText());
    }
}
