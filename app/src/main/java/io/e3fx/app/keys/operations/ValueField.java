package io.e3fx.app.keys.operations;

import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.app.ui.value.ValuePane;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The value editor as a field of a dialog. The user must confirm a value that has a warning. */
final class ValueField extends VBox implements AutoCloseable {

    private final Texts texts;
    private final ValuePane editor;
    private final HBox nameRow;
    private final Button action;
    private final String actionText;
    private final Consumer<String> showError;
    private final Consumer<Boolean> setAsking;
    private boolean hasWarned;
    private Bytes initial = Bytes.EMPTY;

    /**
     * Creates an empty field.
     *
     * @param action the button that writes the value
     * @param showError shows a message in the dialog, or hides it if it is empty
     * @param setAsking tells the dialog whether its button would write despite a warning
     */
    ValueField(String id, PageContext context, Button action, Consumer<String> showError, Consumer<Boolean> setAsking) {
        this.action = action;
        this.showError = showError;
        this.setAsking = setAsking;
        actionText = action.getText();
        texts = context.texts();
        editor = new ValuePane(
                texts.get("new.value"), new ValueContext(texts, context.background(), new ValueChoices()));
        editor.useInForm(id);
        editor.setEditable(true);
        editor.valueProperty().subscribe((_, _) -> clearWarning());
        getStyleClass().addAll("field", "value-field");
        Label name = Nodes.label(texts.get("new.value"), "field-name");
        name.setLabelFor(editor.getCenter());
        nameRow = Nodes.row("field", name, Nodes.spacer());
        getChildren().addAll(nameRow, editor);
        setVgrow(editor, Priority.ALWAYS);
        addEventHandler(KeyEvent.KEY_PRESSED, press -> runShortcut(press, editor));
    }

    /** Tab leads from the previous field to the value, and only Shift+Tab to this button. */
    void addBesideName(Button button) {
        button.focusTraversableProperty().bind(focusWithinProperty());
        nameRow.getChildren().add(button);
    }

    ObservableValue<Bytes> valueProperty() {
        return editor.valueProperty();
    }

    /** The control in which the user types. */
    Node input() {
        return editor.getCenter();
    }

    Bytes get() {
        return editor.valueProperty().get();
    }

    /** Takes the key's name from this field, because its extension can decide the format. */
    void followName(ObservableValue<String> name) {
        name.subscribe(now -> {
            editor.setName(now.strip());
            clearWarning();
        });
    }

    /** Starts from a value that the cluster has, whose format then applies. */
    void setStored(Bytes value) {
        editor.setBase(value);
        set(value);
    }

    void set(Bytes value) {
        editor.show(TreePath.ROOT, value);
        markUntyped();
    }

    /** Whether closing the dialog would lose what the user has typed. */
    boolean hasTypedValue() {
        return !get().isEmpty() && !get().equals(initial);
    }

    /** Notes that the current value exists elsewhere too. */
    void markUntyped() {
        initial = get();
    }

    /** Whether the value may be written now. If not, says why; a warning is given once for each value. */
    boolean mayWrite() {
        if (editor.invalidInputProperty().get()) {
            editor.focus();
            return false;
        }
        Optional<ValueWarning> warning = hasWarned ? Optional.empty() : editor.warning();
        if (warning.isPresent()) {
            hasWarned = true;
            action.setText(texts.get("new.anyway"));
            showError.accept(describe(warning.get()));
            setAsking.accept(true);
        }
        return warning.isEmpty();
    }

    private String describe(ValueWarning warning) {
        return switch (warning) {
            case ValueWarning.LostBytes(int count) -> texts.get("banner.replaced.sentence", count);
            case ValueWarning.BrokenMessage _ -> texts.get("banner.protobuf.sentence");
            case ValueWarning.Repeated(String path) -> texts.get("banner.repeated.sentence", path);
            case ValueWarning.UnpairedBrace _ -> texts.get("banner.brace.sentence");
            case ValueWarning.Broken(var _, String title, var error) ->
                texts.get("new.broken", texts.get(title), String.valueOf(error.line()));
        };
    }

    private void clearWarning() {
        if (hasWarned && !action.isDisabled()) {
            showError.accept("");
        }
        hasWarned = false;
        setAsking.accept(false);
        action.setText(actionText);
    }

    /** A dialog has no menu bar to handle the editor's shortcuts. */
    static void runShortcut(KeyEvent press, ValuePane editor) {
        Map<AppCommand, Runnable> commands = Map.of(
                AppCommand.FIND, editor.finder()::find,
                AppCommand.REPLACE, editor.finder()::replace,
                AppCommand.FIND_NEXT, editor.finder()::next,
                AppCommand.FIND_PREVIOUS, editor.finder()::previous,
                AppCommand.GO_TO_LINE, editor::goToLine,
                AppCommand.FORMAT, editor::prettyPrint);
        commands.forEach((command, run) -> {
            if (Shortcuts.of(command.shortcut().orElseThrow()).match(press)) {
                press.consume();
                run.run();
            }
        });
    }

    @Override
    public void close() {
        editor.close();
    }
}
