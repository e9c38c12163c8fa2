package io.e3fx.app.keys.operations;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PagedList;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.Optional;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;

/** Lists any number of keys of a delete. A click on a check box, or Space, clears a key or selects it again. */
final class KeyCheckList extends ListView<Integer> {
    /** A line of the list. A note warns that the key has been modified. */
    record Line(String key, String shortKey, String note) {
        String text() {
            return key + note;
        }
    }

    private static final double ROW_HEIGHT = 28;

    private final PagedList<Line> lines;
    private final ClearedRows cleared;
    private final Texts texts;

    KeyCheckList(PagedList<Line> lines, ClearedRows cleared, Texts texts) {
        super(lines);
        this.lines = lines;
        this.cleared = cleared;
        this.texts = texts;
        setId("delete-items");
        setAccessibleText(texts.get("delete.items"));
        setFixedCellSize(ROW_HEIGHT);
        setPrefHeight(Math.clamp(lines.size() * ROW_HEIGHT + 6, 62, 190));
        setMinHeight(Math.min(getPrefHeight(), 3 * ROW_HEIGHT + 6));
        setCellFactory(_ -> new LineCell());
        Nodes.onKey(this, KeyCode.SPACE, () -> toggle(getFocusModel().getFocusedIndex()));
    }

    private void toggle(int index) {
        if (index >= 0 && lines.row(index).isPresent()) {
            cleared.toggle(index);
        }
    }

    private final class LineCell extends ListCell<Integer> {
        private final CheckBox box = new CheckBox();
        private final HBox graphic = new HBox(box, new IconView(Icon.KEY));

        LineCell() {
            graphic.getStyleClass().add("check-line");
            box.setFocusTraversable(false);
            box.setOnAction(_ -> toggle(getIndex()));
            lines.loadsProperty().addListener((_, _, _) -> draw());
            cleared.addListener((_, _, _) -> draw());
        }

        @Override
        protected void updateItem(Integer index, boolean isEmpty) {
            super.updateItem(index, isEmpty);
            draw();
        }

        private void draw() {
            Optional<Line> shown = isEmpty() || getItem() == null ? Optional.empty() : lines.row(getItem());
            setText(shown.map(line -> line.shortKey() + line.note()).orElse(null));
            setTooltip(shown.filter(line -> !line.shortKey().equals(line.key()))
                    .map(line -> new Tooltip(line.key()))
                    .orElse(null));
            setGraphic(shown.isPresent() ? graphic : null);
            setAccessibleText(null);
            shown.ifPresent(line -> {
                boolean isCleared = cleared.get().get(getItem());
                box.setSelected(!isCleared);
                box.setAccessibleText(line.text());
                graphic.getChildren().set(1, new IconView(line.note().isEmpty() ? Icon.KEY : Icon.WARNING));
                setAccessibleText(isCleared ? texts.get("plan.cleared", line.text()) : line.text());
            });
        }
    }
}
