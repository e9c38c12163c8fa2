package io.e3fx.app.keys.undo;

import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.CopyCommands;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.app.ui.text.UndoableText;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Write;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.Journal.Direction;
import java.util.function.Function;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;

/** Provides undo, redo, and the Changes and Tasks panes for one cluster. Confined to the FX thread. */
public final class ChangesTool implements ChangesView.Actions, Tool {

    public static final AppCommand UNDO = new AppCommand("undo", Icon.REVERT, "Shortcut+Z", AppCommand.Place.EDIT);

    public static final AppCommand REDO = new AppCommand("redo", Icon.RESTART, "Shortcut+Y", AppCommand.Place.EDIT);

    private final Page page;
    private final TasksViewModel tasks;
    private final UndoCommands undo;
    private final CopyCommands copies;
    private final ChangesView changesView;
    private final TasksView tasksView;

    public static <M> Feature<M> feature(Function<M, ChangesViewModel> changes, Function<M, TasksViewModel> tasks) {
        return Feature.live((page, of) -> new ChangesTool(page, changes.apply(of), tasks.apply(of)), UNDO, REDO);
    }

    private ChangesTool(Page page, ChangesViewModel changes, TasksViewModel tasks) {
        this.page = page;
        this.tasks = tasks;
        undo = new UndoCommands(page, changes);
        copies = new CopyCommands(page);
        PageContext context = page.context();
        ChangeTexts texts = new ChangeTexts(context.texts(), context.failureMessages());
        changesView = new ChangesView(changes, texts, this, new ComparisonView(context.background(), context.texts()));
        tasksView = new TasksView(tasks, texts);
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        page.scope().add(changesView::close);
        page.scope().add(tasksView::close);
        commands.on(UNDO, () -> undoOrRedoInFocus(Direction.UNDO, panes))
                .on(REDO, () -> undoOrRedoInFocus(Direction.REDO, panes));
        panes.add("changes", page.text("changes.title"), Icon.HISTORY, changesView);
        StringProperty title = panes.add("tasks", page.text("tasks.title"), Icon.CHECK, tasksView);
        page.scope()
                .add(tasks.runningCountProperty()
                        .subscribe(count -> title.set(
                                count.intValue() == 0
                                        ? page.text("tasks.title")
                                        : page.text("tasks.title.running", count))));
    }

    @Override
    public void open(Key path) {
        page.cluster().keys().reveal(path);
    }

    @Override
    public void copyValue(Bytes value) {
        copies.copyValue(value);
    }

    @Override
    public void copyAs(Write write, Program program) {
        copies.copyAs(write, program);
    }

    @Override
    public void undoOrRedo(long number, Direction direction) {
        undo.undoOrRedo(number, direction);
    }

    @Override
    public void undoOrRedoNext(Direction direction) {
        undo.undoOrRedoNext(direction);
    }

    /** A system menu bar intercepts the shortcut, so it must be forwarded to a focused text control. */
    private void undoOrRedoInFocus(Direction direction, ToolPanes panes) {
        boolean isUndo = direction == Direction.UNDO;
        Node focused = page.host().window().getScene().getFocusOwner();
        switch (focused) {
            case TextInputControl field
            when field.isEditable() -> {
                if (isUndo) {
                    field.undo();
                } else {
                    field.redo();
                }
            }
            case UndoableText area
            when area.isEditable() -> {
                if (isUndo) {
                    area.undo();
                } else {
                    area.redo();
                }
            }
            case null, default -> {
                if (panes.showsKeys()) {
                    undoOrRedoNext(direction);
                } else {
                    // Outside the Keys page, the user probably wants to undo a change that the journal does not record.
                    // Show the journal instead of undoing an unrelated key change.
                    panes.open("changes");
                }
            }
        }
    }
}
