package io.e3fx.app.console;

import io.e3fx.app.page.Page;
import io.e3fx.app.session.requests.CommandCalls;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.Bytes;
import io.e3fx.launcher.cli.eject.Quoting;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;

/** The text field for a command, with a command history and autocompletion of key names. */
final class CommandField extends VBox {

    private static final int MAX_HISTORY = 100;

    /** Matches a shell word, even if its last quote is not closed yet. */
    private static final Pattern WORD = Pattern.compile("(?:'[^'\\n]*+'?|\"[^\"\\n]*+\"?|[^\\s'\"(])++");

    private final Page page;
    private final List<String> history;
    private final TextArea line = new FormArea();
    private final ContextMenu choices = new ContextMenu();
    private final Latest completing;
    private final Label hint;
    private String draft = "";

    /** Creates the field. {@code history} has the newest command first, and outlives the field. */
    CommandField(Page page, List<String> history) {
        this.page = page;
        this.history = history;
        completing = new Latest(page.context().background());
        Controls ui = page.controls("run");
        hint = ui.label("hint", "remark");
        line.setWrapText(true);
        line.setPrefRowCount(4);
        line.textProperty().subscribe(_ -> cancel());
        Button complete = ui.button("complete", this::complete);
        Nodes.show(complete, page.session().commandCalls().isPresent());
        Button older = ui.button("older", () -> recall(1));
        Button newer = ui.button("newer", () -> recall(-1));
        getStyleClass().add("field");
        getChildren()
                .addAll(ui.field("line", line, "command-text"), Nodes.row("connect-row", older, newer, complete, hint));
        addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (!line.equals(press.getTarget()) || press.isShiftDown() || press.isShortcutDown()) {
                return;
            }
            int caret = line.getCaretPosition();
            if (press.getCode() == KeyCode.TAB && complete.isVisible() && word().isPresent()) {
                complete();
            } else if (press.getCode() == KeyCode.UP && !line.getText(0, caret).contains("\n")) {
                recall(1);
            } else if (press.getCode() == KeyCode.DOWN && line.getText().indexOf('\n', caret) < 0) {
                recall(-1);
            } else {
                return;
            }
            press.consume();
        });
    }

    TextArea line() {
        return line;
    }

    void remember() {
        history.remove(line.getText());
        history.addFirst(line.getText());
        history.subList(Math.min(MAX_HISTORY, history.size()), history.size()).clear();
    }

    void cancel() {
        completing.cancel();
        choices.hide();
        hint.setText("");
    }

    private void recall(int step) {
        int shown = history.indexOf(line.getText());
        draft = shown < 0 ? line.getText() : draft;
        int next = Math.clamp((long) shown + step, -1, history.size() - 1);
        line.setText(next < 0 ? draft : history.get(next));
        line.requestFocus();
        line.end();
    }

    private Optional<String> word() {
        return WORD.matcher(line.getText(0, line.getCaretPosition()))
                .results()
                .filter(word -> word.end() == line.getCaretPosition())
                .map(MatchResult::group)
                .findFirst();
    }

    private void complete() {
        String word = word().orElse("");
        int end = line.getCaretPosition();
        Bytes prefix = Bytes.of(word.replaceAll("'([^']*)'?|\"([^\"]*)\"?|\\\\(.)", "$1$2$3"));
        CommandCalls calls = page.session().commandCalls().orElseThrow();
        line.requestFocus();
        completing.request(
                () -> calls.complete(prefix),
                names -> offer(names, word, end),
                failure -> hint.setText(page.describe(failure)));
    }

    private void offer(List<Bytes> names, String word, int end) {
        choices.getItems().clear();
        // Omit keys with binary data or invisible characters, which cannot be typed as an argument.
        names.stream().filter(name -> name.toString().equals(name.text())).forEach(name -> {
            String quoted = word.startsWith("\"") ? name.quoted() : Quoting.sh(name.text());
            MenuItem item = Nodes.menuItem(name.text(), () -> line.replaceText(end - word.length(), end, quoted));
            item.setMnemonicParsing(false);
            choices.getItems().add(item);
        });
        if (choices.getItems().isEmpty()) {
            hint.setText(page.text("run.noKeys"));
        } else if (names.size() == 1) {
            choices.getItems().getFirst().fire();
        } else {
            hint.setText(names.size() < CommandCalls.MAX_COMPLETIONS ? "" : page.text("run.firstKeys", names.size()));
            choices.show(line, Side.BOTTOM, 0, 0);
        }
    }
}
