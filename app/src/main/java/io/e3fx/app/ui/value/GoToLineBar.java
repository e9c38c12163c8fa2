package io.e3fx.app.ui.value;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.app.ui.value.OutlinedText.Match;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Prompts for a line and an optional column, or for a setting's path, which it completes. Hidden until it is opened. */
final class GoToLineBar extends VBox {

    private static final Pattern POSITION = Pattern.compile("\\s*(\\d{1,9})\\s*(?:[:,]\\s*(\\d{1,9})\\s*)?");

    /** Also what is typed on the way to a position. */
    private static final Pattern NO_PATH = Pattern.compile("[\\d\\s:,]*+");

    private final TextView view;
    private final Supplier<OutlinedText> text;
    private final Texts texts;
    private final Runnable focusText;
    private final Deferred searching;
    private final TextField line = new TextField();
    private final Label range = Nodes.paragraph("", "remark");
    private final ListView<String> paths = new ListView<>();
    private List<Match> matches = List.of();
    private OutlinedText searched;
    private boolean goesWhenFound;

    GoToLineBar(TextView view, Supplier<OutlinedText> text, ValueContext context, Runnable focusText) {
        this.view = view;
        this.text = text;
        this.focusText = focusText;
        texts = context.texts();
        searching = new Deferred(context.background());
        searched = text.get();
        getStyleClass().add("find-bar");
        Label name = Nodes.unshrinkable(Nodes.label(texts.get("goToLine.line"), "field-name"));
        line.setId("go-to-line");
        line.setAccessibleText(texts.get("goToLine.line"));
        line.setPrefColumnCount(20);
        line.getStyleClass().add(Styles.SMALL);
        line.setOnAction(_ -> go());
        line.textProperty().subscribe((_, _) -> search());
        line.addEventFilter(KeyEvent.KEY_PRESSED, this::complete);
        paths.setId("go-to-paths");
        paths.setAccessibleText(texts.get("goToLine.paths"));
        paths.setFocusTraversable(false);
        paths.setOnMouseClicked(click -> {
            if (click.getTarget() instanceof Node target && isInFilledCell(target)) {
                go();
            }
        });
        HBox row = Nodes.row(
                "find-row",
                name,
                line,
                range,
                Nodes.spacer(),
                Nodes.iconButton(Icon.CLOSE, texts.get("find.close"), this::dismiss, Styles.SMALL));
        row.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(row, paths);
        Nodes.onKey(this, KeyCode.ESCAPE, this::dismiss);
        Nodes.show(this, false);
    }

    private static boolean isInFilledCell(Node node) {
        return node instanceof ListCell<?> cell
                ? !cell.isEmpty()
                : node.getParent() != null && isInFilledCell(node.getParent());
    }

    void prompt() {
        Nodes.show(this, true);
        search();
        line.requestFocus();
        line.selectAll();
    }

    private void search() {
        goesWhenFound = false;
        searching.cancel();
        remark(texts.get("goToLine.range", view.lineCount()), false);
        String typed = line.getText().strip();
        OutlinedText current = text.get();
        searched = current;
        if (NO_PATH.matcher(typed).matches()) {
            show(List.of());
            return;
        }
        searching.run(Duration.ZERO, () -> current.matches(typed), found -> {
            show(found);
            if (found.isEmpty()) {
                remark(texts.get(current.outline().isPresent() ? "goToLine.missing" : "goToLine.noSettings"), true);
            } else if (goesWhenFound) {
                go();
            }
        });
    }

    private void show(List<Match> found) {
        matches = found;
        paths.getItems().setAll(found.stream().map(Match::path).toList());
        select(0);
        Nodes.show(paths, !found.isEmpty());
    }

    private void select(int index) {
        paths.getSelectionModel().select(index);
        paths.scrollTo(Math.max(0, index - 2));
    }

    /** Up and Down select a path, and Tab takes it into the field. */
    private void complete(KeyEvent press) {
        if (matches.isEmpty() || press.isShiftDown() || press.isControlDown() || press.isAltDown()) {
            return;
        }
        int index = selectedIndex();
        if (press.getCode() == KeyCode.UP || press.getCode() == KeyCode.DOWN) {
            select(Math.floorMod(index + (press.getCode() == KeyCode.UP ? -1 : 1), matches.size()));
            press.consume();
        } else if (press.getCode() == KeyCode.TAB && !matches.get(index).path().equals(line.getText())) {
            line.setText(matches.get(index).path());
            line.end();
            press.consume();
        }
    }

    private int selectedIndex() {
        return Math.max(0, paths.getSelectionModel().getSelectedIndex());
    }

    private void go() {
        Matcher place = POSITION.matcher(line.getText());
        if (place.matches()) {
            int column = place.group(2) == null ? 1 : Integer.parseInt(place.group(2));
            view.goTo(Integer.parseInt(place.group(1)) - 1, column - 1);
            dismiss();
        } else if (NO_PATH.matcher(line.getText()).matches()) {
            remark(texts.get("goToLine.wrong"), true);
        } else {
            goToSetting();
        }
    }

    private void goToSetting() {
        if (!searched.equals(text.get())) {
            search();
        }
        if (searching.isPending()) {
            goesWhenFound = true;
            if (searched.isSmall()) {
                // The next keystroke is meant for the text.
                searching.finish();
            }
        } else if (!matches.isEmpty()) {
            view.goTo(matches.get(selectedIndex()).offset());
            dismiss();
        }
    }

    private void remark(String remark, boolean isProblem) {
        range.setText(remark);
        Nodes.toggleStyleClass(range, "field-problem", isProblem);
    }

    private void dismiss() {
        searching.cancel();
        Nodes.show(this, false);
        focusText.run();
    }
}
