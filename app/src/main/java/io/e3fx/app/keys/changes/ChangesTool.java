package io.e3fx.app.keys.changes;

import io.e3fx.app.keys.editor.DraftConflicts;
import io.e3fx.app.keys.editor.DraftTransaction;
import io.e3fx.app.keys.editor.DraftsView;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.page.WritePermissions.Target;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.TextAction;
import io.e3fx.client.Key;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.Journal;
import io.e3fx.keyspace.undo.Journal.Direction;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;

/** Provides undo, redo, and the My changes and Drafts panes. Confined to the FX thread. */
public final class ChangesTool implements Tool {

    public static final AppCommand UNDO =
            new AppCommand("undo", Icon.REVERT, AppCommand.Place.EDIT, Needs.of(Need.DELETE, Target.ANYWHERE));

    public static final AppCommand REDO =
            new AppCommand("redo", Icon.RESTART, AppCommand.Place.EDIT, Needs.of(Need.DELETE, Target.ANYWHERE));

    private final Page page;
    private final TasksViewModel tasks;
    private final EditorViewModel editor;
    private final UndoCommands undo;
    private final ObservableValue<Journal> journal;
    private final ChangeTexts texts;
    private final InterruptedRuns interruptedRuns;
    private final Consumer<TreePath> openTab;

    public static <M> Feature<M> feature(
            Function<M, UndoViewModel> changes,
            Function<M, TasksViewModel> tasks,
            Function<M, EditorViewModel> editor,
            Function<M, Consumer<TreePath>> openTab) {
        return Feature.live(
                (page, of) ->
                        new ChangesTool(page, changes.apply(of), tasks.apply(of), editor.apply(of), openTab.apply(of)),
                UNDO,
                REDO);
    }

    private ChangesTool(
            Page page,
            UndoViewModel changes,
            TasksViewModel tasks,
            EditorViewModel editor,
            Consumer<TreePath> openTab) {
        this.editor = editor;
        this.openTab = openTab;
        this.page = page;
        this.tasks = tasks;
        journal = changes.journalProperty();
        undo = new UndoCommands(page, changes);
        texts = new ChangeTexts(page.context(), page.session());
        interruptedRuns = new InterruptedRuns(page, changes, tasks, texts);
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        interruptedRuns.addTo(panes.banners());
        ObjectProperty<Optional<String>> undoDenial = new SimpleObjectProperty<>();
        ObjectProperty<Optional<String>> redoDenial = new SimpleObjectProperty<>();
        page.scope()
                .onChange(
                        () -> {
                            undoDenial.set(undo.denial(journal.getValue().nextUndo(), Direction.UNDO));
                            redoDenial.set(undo.denial(journal.getValue().nextRedo(), Direction.REDO));
                        },
                        journal,
                        page.availability().denial(Need.PUT));
        commands.denyWhen(UNDO, undoDenial);
        commands.denyWhen(REDO, redoDenial);
        commands.enableWhen(UNDO, journal.map(now -> now.nextUndo().isPresent()))
                .enableWhen(REDO, journal.map(now -> now.nextRedo().isPresent()));
        commands.on(UNDO, () -> undoOrRedoOnKeysPage(Direction.UNDO, panes))
                .on(REDO, () -> undoOrRedoOnKeysPage(Direction.REDO, panes));
        new TaskStatus(page, tasks, texts).addTo(panes.banners());
        LineTexts lines = new LineTexts(
                page.context().texts(),
                page.session().access().separator(),
                page.cluster().localCluster().isPresent());
        ChangesViewModel model = new ChangesViewModel(page, tasks, journal, texts, lines);
        model.start();
        Supplier<Node> list = () -> {
            ChangesView view = new ChangesView(page, model, tasks, undo, texts, lines, panes::follow);
            bindShortcuts(view, commands);
            return view;
        };
        panes.add("changes", page.text("changes.title"), Icon.HISTORY, list)
                .bind(tasks.runningCountProperty().map(count -> page.text("changes.pending", count)));
        addDrafts(commands, panes);
    }

    private Node draftsPane(CommandTable commands) {
        DraftsView drafts = new DraftsView(
                new DraftConflicts(
                        editor, page.cluster().access(), page.context().background()),
                openTab.andThen(_ -> commands.run(AppCommand.FOCUS_EDITOR)),
                page.context().texts(),
                page.scope());
        BorderPane pane = new BorderPane(drafts, draftsBar(commands), null, null, null);
        pane.setMinHeight(0);
        return pane;
    }

    private void addDrafts(CommandTable commands, ToolPanes panes) {
        StringProperty title = panes.add("drafts", page.text("drafts.title"), Icon.EDIT, () -> draftsPane(commands));
        BooleanProperty hasDrafts = new SimpleBooleanProperty();
        panes.drawer().offerWhen("drafts", hasDrafts);
        page.scope()
                .onChange(
                        () -> {
                            hasDrafts.set(!editor.draftKeys().isEmpty());
                            title.set(page.text(
                                    "drafts.pending", editor.draftKeys().size()));
                        },
                        editor.draftKeysProperty());
    }

    private Node draftsBar(CommandTable commands) {
        Button save = Nodes.button(
                Icon.SAVE, page.text(AppCommand.SAVE_ALL.textKey()), () -> commands.run(AppCommand.SAVE_ALL));
        save.setId("drafts-save-all");
        Label note = Nodes.truncating(Nodes.label("", "footer-text"));
        note.textProperty().bind(commands.denialProperty(AppCommand.SAVE_ALL).map(denial -> denial.orElse("")));
        Button copy = Nodes.button(
                Icon.COPY,
                page.text("differences.copy"),
                () -> DraftsCopy.copy(
                        page, new DraftTransaction(editor, page.context().background())));
        copy.setId("drafts-copy");
        page.scope().watch(editor.draftKeysProperty(), keys -> copy.setDisable(keys.isEmpty()));
        return Nodes.row(
                "tool-head",
                Nodes.shownWhen(
                        commands.bind(AppCommand.SAVE_ALL, Nodes.unshrinkable(save)),
                        commands.offeredProperty(AppCommand.SAVE_ALL)),
                Nodes.unshrinkable(copy),
                Nodes.shownWhen(note, commands.offeredProperty(AppCommand.SAVE_ALL)));
    }

    /**
     * Selects a key in the tree. The cluster is asked for the key's path; if that request fails, the path is derived
     * from the directories listed so far.
     */
    static void reveal(Page page, Key key) {
        KeyAccess access = page.cluster().access();
        Consumer<TreePath> reveal = page.cluster().keys()::reveal;
        page.scope()
                .add(page.context()
                        .background()
                        .request(() -> access.findPath(key), reveal, _ -> reveal.accept(access.locate(key))));
    }

    /** Lets the keys of Undo and Redo change the cluster while the focus is in this list of keys or changes. */
    public static void bindShortcuts(Node list, CommandTable commands) {
        Map<TextAction, AppCommand> bound = Map.of(TextAction.UNDO, UNDO, TextAction.REDO, REDO);
        list.addEventHandler(
                KeyEvent.KEY_PRESSED,
                press -> TextAction.of(press).map(bound::get).ifPresent(command -> {
                    press.consume();
                    commands.run(command);
                }));
    }

    private void undoOrRedoOnKeysPage(Direction direction, ToolPanes panes) {
        if (panes.showsKeys()) {
            undo.undoOrRedoNext(direction);
        } else {
            // The journal records only key changes. On any page but Keys, the user probably means to undo something
            // else, so show the list and undo nothing.
            panes.open("changes");
        }
    }
}
