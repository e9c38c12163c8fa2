package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.editor.EditorView;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.value.Finder;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.app.ui.value.ValuePane;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.value.ObservableValue;

/** The commands on the displayed value. Confined to the FX thread. */
final class ValueCommands {

    private static final Map<AppCommand, TextAction> TEXT_ACTIONS = Map.of(
            AppCommand.COMMENT_LINES, TextAction.COMMENT_LINES,
            AppCommand.DUPLICATE_LINES, TextAction.DUPLICATE_LINES,
            AppCommand.DELETE_LINES, TextAction.DELETE_LINES,
            AppCommand.MOVE_LINES_UP, TextAction.MOVE_LINES_UP,
            AppCommand.MOVE_LINES_DOWN, TextAction.MOVE_LINES_DOWN,
            AppCommand.FOLD, TextAction.FOLD,
            AppCommand.UNFOLD, TextAction.UNFOLD,
            AppCommand.FOLD_ALL, TextAction.FOLD_ALL,
            AppCommand.UNFOLD_ALL, TextAction.UNFOLD_ALL);

    private ValueCommands() {}

    static void register(CommandTable table, EditorView editor, ValueChoices choices) {
        table.on(AppCommand.FIND, finderAction(editor, Finder::find))
                .on(AppCommand.REPLACE, finderAction(editor, Finder::replace))
                .on(AppCommand.FIND_NEXT, finderAction(editor, Finder::next))
                .on(AppCommand.FIND_PREVIOUS, finderAction(editor, Finder::previous))
                .on(AppCommand.GO_TO_LINE, valueAction(editor, ValuePane::goToLine))
                .on(AppCommand.DECODE, valueAction(editor, ValuePane::decode))
                .on(AppCommand.FORMAT, valueAction(editor, ValuePane::prettyPrint))
                .on(AppCommand.MINIFY, valueAction(editor, ValuePane::minify))
                .toggle(
                        AppCommand.WRAP,
                        choices.wrapsProperty(),
                        () -> choices.wrapsProperty()
                                .set(!choices.wrapsProperty().get()));
        BooleanExpression isShown = editor.visibleProperty();
        for (AppCommand command :
                List.of(AppCommand.FIND, AppCommand.REPLACE, AppCommand.FIND_NEXT, AppCommand.FIND_PREVIOUS)) {
            table.enableWhen(command, isShown.and(table.enabledProperty(AppCommand.COPY_VALUE)));
        }
        for (AppCommand command :
                List.of(AppCommand.GO_TO_LINE, AppCommand.DECODE, AppCommand.FORMAT, AppCommand.MINIFY)) {
            table.enableWhen(command, isShown.and(editor.showsValue()));
        }
        TEXT_ACTIONS.forEach((command, action) -> {
            table.on(command, valueAction(editor, value -> value.perform(action)))
                    .enableWhen(command, isShown.and(editor.showsValue()));
            if (action.kind() == TextAction.Kind.EDIT) {
                // A shortcut that is pressed in the tree or in a field must not edit a line without a visible cursor.
                table.enableWhen(command, editor.value().hasCursor());
            }
        });
        ObservableValue<String> path = editor.value().settingPathProperty();
        table.on(AppCommand.COPY_SETTING_PATH, () -> ClipboardText.copy(path.getValue()))
                .enableWhen(AppCommand.COPY_SETTING_PATH, path.map(_ -> true).orElse(false));
        table.enableWhen(AppCommand.FORMAT, editor.value().formattableProperty())
                .enableWhen(AppCommand.MINIFY, editor.value().formattableProperty());
    }

    /** Returns a command that runs a find action on the visible text: the value, a comparison, or a merge result. */
    private static Runnable finderAction(EditorView editor, Consumer<Finder> action) {
        return () -> editor.shownFinder().ifPresent(action);
    }

    /** Wraps an action on the value pane so that it does nothing while a diff or a merge hides that pane. */
    private static Runnable valueAction(EditorView editor, Consumer<ValuePane> action) {
        return () -> editor.shownValue().ifPresent(action);
    }
}
