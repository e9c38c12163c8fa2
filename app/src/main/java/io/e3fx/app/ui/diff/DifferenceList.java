package io.e3fx.app.ui.diff;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.Difference.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.HBox;
import javafx.scene.text.Text;
import org.jspecify.annotations.Nullable;

/**
 * Lists the rows of a diff with line numbers, a sign and the changed words highlighted. Long lines wrap, and
 * only visible rows get nodes.
 */
final class DifferenceList extends ListView<WrappedRow> {

    /** The maximum number of rows shown. Further rows are only counted. */
    static final int MAX_ROWS = 50_000;

    private static final int MIN_COLUMNS = 12;

    /** The width of the scroll bar, the cell's padding and its border. */
    private static final double MARGIN = 30;

    /** The width of the sign, and of the two line numbers, in font sizes. These follow the style sheet. */
    private static final double SIGN_EMS = 1.6;

    private static final double NUMBERS_EMS = 6.7;

    private static final PseudoClass ADDED = PseudoClass.getPseudoClass("added");
    private static final PseudoClass REMOVED = PseudoClass.getPseudoClass("removed");

    private final Texts texts;
    private final Numbers numbers;
    private final Text probe = new Text("0".repeat(100));
    private List<Row> rows = List.of();
    private int columns = 80;

    /** Whether line numbers are shown. They are hidden for an excerpt of a value, where they would be misleading. */
    enum Numbers {
        SHOWN,
        HIDDEN
    }

    DifferenceList(String accessibleName, Texts texts, Numbers numbers) {
        this.texts = texts;
        this.numbers = numbers;
        getStyleClass().add("difference");
        setAccessibleText(accessibleName);
        setCellFactory(_ -> new RowCell());
        probe.getStyleClass().add("difference-probe");
        probe.setManaged(false);
        probe.setVisible(false);
        getChildren().add(probe);
    }

    /** Shows the diff, or an empty list if there is none yet. */
    void show(ComparisonViewModel.State state) {
        switch (state) {
            case ComparisonViewModel.State.Working _, ComparisonViewModel.State.Failed _ ->
                show(new Difference(List.of(), 0, 0));
            case ComparisonViewModel.State.Ready(Difference difference, var _) -> show(difference);
        }
    }

    /** Shows the diff, scrolled to its first change that is more than a timestamp. */
    void show(Difference difference) {
        rows = difference.first(MAX_ROWS).rows();
        wrap();
        List<Integer> starts = changeStarts();
        starts.stream()
                .filter(this::changesData)
                .findFirst()
                .or(() -> starts.stream().findFirst())
                .ifPresent(this::reveal);
    }

    private boolean changesData(int start) {
        return getItems().subList(start, getItems().size()).stream()
                .takeWhile(WrappedRow::hasChange)
                .anyMatch(row -> !row.isBookkeeping());
    }

    List<Integer> changeStarts() {
        return WrappedRow.changeStarts(getItems());
    }

    private void wrap() {
        getItems().setAll(WrappedRow.of(rows, columns, count -> texts.get("compare.omitted", count)));
    }

    @Override
    protected void layoutChildren() {
        double gutter = probe.getFont().getSize() * (SIGN_EMS + (numbers == Numbers.SHOWN ? NUMBERS_EMS : 0));
        double charWidth = probe.getLayoutBounds().getWidth() / probe.getText().length();
        int fitting = Math.max(MIN_COLUMNS, (int) ((getWidth() - gutter - MARGIN) / charWidth));
        if (fitting != columns && getWidth() > 0) {
            columns = fitting;
            int selected = getSelectionModel().getSelectedIndex();
            int line = selected < 0 ? -1 : getItems().get(selected).line();
            wrap();
            changeStarts().stream()
                    .filter(start -> line >= 0 && getItems().get(start).line() >= line)
                    .findFirst()
                    .ifPresent(this::reveal);
        }
        super.layoutChildren();
    }

    /** Returns the displayed text, with one line for each row of the diff. */
    String text() {
        StringBuilder text = new StringBuilder();
        getItems()
                .forEach(row ->
                        text.append(row.isFirst() && row.line() > 0 ? "\n" : "").append(row.text()));
        return text.toString();
    }

    /** Returns the offset in {@link #text} at which the row starts. */
    int offsetOf(int index) {
        int offset = getItems().get(index).line();
        for (int i = 0; i < index; i++) {
            offset += getItems().get(i).text().length();
        }
        return offset;
    }

    /** Returns the index of the row that has this offset of {@link #text}. */
    int indexAt(int offset) {
        int chars = 0;
        for (int i = 0; i < getItems().size(); i++) {
            WrappedRow row = getItems().get(i);
            chars += row.text().length();
            if (offset < chars + row.line()) {
                return i;
            }
        }
        return getItems().size() - 1;
    }

    /** Selects the row and scrolls to it, leaving a few rows visible above it if there is space. */
    void reveal(int index) {
        int shown = Math.min(index, getItems().size() - 1);
        getSelectionModel().clearAndSelect(shown);
        getFocusModel().focus(shown);
        int visibleRows = getFixedCellSize() > 0 ? (int) (getHeight() / getFixedCellSize()) : 0;
        scrollTo(Math.max(0, shown - Math.min(3, visibleRows / 4)));
    }

    private final class RowCell extends ListCell<WrappedRow> {
        private final Label before = part("", "difference-number");
        private final Label after = part("", "difference-number");
        private final Label sign = part("", "difference-sign");
        private final HBox text = new HBox();
        private final HBox line = new HBox(before, after, sign, text);

        RowCell() {
            getStyleClass().add("difference-line");
            Nodes.show(before, numbers == Numbers.SHOWN);
            Nodes.show(after, numbers == Numbers.SHOWN);
            // The rows are wrapped to fit, so the list must not offer to scroll sideways.
            setPrefWidth(0);
            line.setAlignment(Pos.CENTER_LEFT);
            text.setAlignment(Pos.CENTER_LEFT);
        }

        @Override
        protected void updateItem(@Nullable WrappedRow row, boolean isEmpty) {
            super.updateItem(row, isEmpty);
            setText(null);
            if (row == null || isEmpty) {
                mark(Difference.Sign.SAME);
                setGraphic(null);
                setAccessibleText(null);
                return;
            }
            mark(signOf(row.row()));
            setGraphic(line);
            setAccessibleText(accessibleDescription(row));
            show(row);
        }

        private void mark(Difference.Sign now) {
            pseudoClassStateChanged(ADDED, now == Difference.Sign.ADDED);
            pseudoClassStateChanged(REMOVED, now == Difference.Sign.REMOVED);
        }

        private void show(WrappedRow row) {
            OptionalInt oldLine = OptionalInt.empty();
            OptionalInt newLine = OptionalInt.empty();
            switch (row.row()) {
                case Row.Line shown -> {
                    if (row.isFirst()) {
                        oldLine = shown.oldLine();
                        newLine = shown.newLine();
                    }
                    text.getChildren().setAll(parts(row));
                }
                case Row.Gap _, Row.Rest _, Row.NoNewline _ ->
                    text.getChildren().setAll(part(accessibleDescription(row), "difference-remark"));
            }
            before.setText(oldLine.isPresent() ? Integer.toString(oldLine.getAsInt()) : "");
            after.setText(newLine.isPresent() ? Integer.toString(newLine.getAsInt()) : "");
            sign.setText(
                    switch (signOf(row.row())) {
                        case SAME -> " ";
                        case ADDED -> "+";
                        case REMOVED -> "\u2212";
                    });
        }

        private String accessibleDescription(WrappedRow row) {
            return switch (row.row()) {
                case Row.Line shown ->
                    texts.get(
                            "compare.line." + shown.sign(),
                            shown.oldLine().orElse(0),
                            shown.newLine().orElse(0),
                            row.text());
                case Row.Gap gap -> texts.get("compare.gap", gap.lineCount());
                case Row.Rest rest -> texts.get("compare.more", Texts.number(rest.lineCount()));
                case Row.NoNewline _ -> texts.get("compare.noEnd");
            };
        }

        private List<Label> parts(WrappedRow row) {
            List<Label> parts = new ArrayList<>();
            int done = 0;
            for (Marks.Span mark : row.marks()) {
                add(parts, row.text(), done, mark.from(), "difference-text");
                add(parts, row.text(), mark.from(), mark.to(), "difference-mark");
                done = mark.to();
            }
            add(parts, row.text(), done, row.text().length(), "difference-text");
            return parts;
        }

        private static void add(List<Label> parts, String text, int from, int to, String styleClass) {
            int end = Math.min(to, text.length());
            if (from < end) {
                parts.add(part(text.substring(from, end), styleClass));
            }
        }

        private static Label part(String text, String styleClass) {
            Label part = Nodes.unshrinkable(Nodes.label(text, styleClass));
            part.setMnemonicParsing(false);
            return part;
        }

        private static Difference.Sign signOf(Row row) {
            return switch (row) {
                case Row.Line shown -> shown.sign();
                case Row.NoNewline noEnd -> noEnd.sign();
                case Row.Gap _, Row.Rest _ -> Difference.Sign.SAME;
            };
        }
    }
}
