package io.e3fx.app.keys.undo;

import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.keys.editor.DraftsView;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.CopyCommands;
import io.e3fx.app.page.Deck;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.page.WritePermissions.Target;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.Change;
import io.e3fx.keyspace.undo.Journal;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.keyspace.undo.LoggedEntry;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** Provides undo, redo, and the "My changes" pane with its tasks and drafts. Confined to the FX thread. */
public final class ChangesTool implements ChangesView.Actions, Tool {

    public static final AppCommand UNDO =
            new AppCommand("undo", Icon.REVERT, AppCommand.Place.EDIT, Needs.of(Need.DELETE, Target.ANYWHERE));

    public static final AppCommand REDO =
            new AppCommand("redo", Icon.RESTART, AppCommand.Place.EDIT, Needs.of(Need.DELETE, Target.ANYWHERE));

    private final Page page;
    private final TasksViewModel tasks;
    private final UndoCommands undo;
    private final ObservableValue<Journal> journal;
    private final CopyCommands copies;
    private final ChangesView changesView;
    private final TasksView tasksView;
    private final ChangeLogViewModel log;
    private final InterruptedRuns interruptedRuns;
    private final Consumer<TreePath> openTab;
    private final BorderPane pane = new BorderPane();
    private final VBox partNames = Nodes.column("pane-parts");
    private final Deck parts = new Deck(partNames, pane::setCenter);

    public static <M> Feature<M> feature(
            Function<M, UndoViewModel> changes,
            Function<M, TasksViewModel> tasks,
            Function<M, Consumer<TreePath>> openTab) {
        return Feature.live(
                (page, of) -> new ChangesTool(page, changes.apply(of), tasks.apply(of), openTab.apply(of)), UNDO, REDO);
    }

    private ChangesTool(Page page, UndoViewModel changes, TasksViewModel tasks, Consumer<TreePath> openTab) {
        this.openTab = openTab;
        this.page = page;
        this.tasks = tasks;
        journal = changes.journalProperty();
        undo = new UndoCommands(page, changes);
        copies = new CopyCommands(page);
        PageContext context = page.context();
        ChangeTexts texts = new ChangeTexts(
                context.texts(),
                context.failureMessages(),
                page.session().access().separator());
        changesView = new ChangesView(changes, texts, this, new ComparisonView(context.background(), context.texts()));
        interruptedRuns = new InterruptedRuns(page, changes, tasks, texts);
        log = new ChangeLogViewModel(page);
        tasksView = new TasksView(tasks, texts);
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        page.scope().add(changesView::close);
        page.scope().add(tasksView::close);
        interruptedRuns.addTo(panes.banners());
        ObjectProperty<Optional<String>> undoDenial = new SimpleObjectProperty<>();
        ObjectProperty<Optional<String>> redoDenial = new SimpleObjectProperty<>();
        page.scope()
                .onChange(
                        () -> {
                            undoDenial.set(undo.denial(journal.getValue().nextUndo(), Direction.UNDO));
                            redoDenial.set(undo.denial(journal.getValue().nextRedo(), Direction.REDO));
                            changesView.setAllowed(undo::allows);
                        },
                        journal,
                        page.availability().denial(Need.PUT));
        commands.denyWhen(UNDO, undoDenial);
        commands.denyWhen(REDO, redoDenial);
        commands.enableWhen(UNDO, journal.map(now -> now.nextUndo().isPresent()))
                .enableWhen(REDO, journal.map(now -> now.nextRedo().isPresent()));
        commands.on(UNDO, () -> undoOrRedoOnKeysPage(Direction.UNDO, panes))
                .on(REDO, () -> undoOrRedoOnKeysPage(Direction.REDO, panes));
        EditorViewModel editor = page.cluster().editor();
        DraftsView drafts = new DraftsView(
                editor,
                openTab.andThen(_ -> commands.run(AppCommand.FOCUS_EDITOR)),
                page.context().texts(),
                page.scope());
        bindShortcuts(changesView, commands);
        pane.setLeft(partNames);
        pane.setMinHeight(0);
        addPart("applied", "changes.log", changesView);
        log.start();
        addPart("changeLog", "changeLog.title", new ChangeLogView(page, log));
        addPart("tasks", "tasks.title", tasksView);
        addPart("drafts", "drafts.title", new BorderPane(drafts, saveAllBar(commands), null, null, null));
        commands.offer(() -> Stream.of("changeLog", "tasks", "drafts")
                .map(id ->
                        new PaletteAction(page.text("palette.page"), page.text(id + ".title"), () -> show(id, panes)))
                .toList());
        StringProperty title = panes.add("changes", page.text("changes.title"), Icon.HISTORY, pane);
        page.scope()
                .onChange(
                        () -> showPending(title, editor.draftKeys().size()),
                        tasks.runningCountProperty(),
                        editor.draftKeysProperty(),
                        journal,
                        log.contentProperty());
        page.scope().add(() -> {
            if (!editor.draftKeys().isEmpty()) {
                page.host()
                        .toast(page.text("drafts.onClosing", editor.draftKeys().size()));
            }
        });
    }

    private Node saveAllBar(CommandTable commands) {
        Button save = Nodes.button(
                Icon.SAVE, page.text(AppCommand.SAVE_ALL.textKey()), () -> commands.run(AppCommand.SAVE_ALL));
        save.setId("drafts-save-all");
        Label note = Nodes.truncating(Nodes.label("", "footer-text"));
        note.textProperty().bind(commands.denialProperty(AppCommand.SAVE_ALL).map(denial -> denial.orElse("")));
        Node bar = Nodes.row("tool-head", commands.bind(AppCommand.SAVE_ALL, Nodes.unshrinkable(save)), note);
        return Nodes.shownWhen(bar, commands.offeredProperty(AppCommand.SAVE_ALL));
    }

    private void addPart(String id, String title, Node content) {
        ToggleButton button = new ToggleButton(page.text(title));
        button.setId("changes-" + id);
        button.getStyleClass().addAll("tool-name", "flat");
        parts.add(id, button, content);
    }

    private void show(String part, ToolPanes panes) {
        panes.open("changes");
        parts.show(part);
        parts.focus();
    }

    /**
     * Shows the task and draft counts on the pane's button. If the pane is closed, also chooses the list to show when
     * it opens. Running tasks take priority, then drafts, then the changes that can be undone, and then the log.
     */
    private void showPending(StringProperty title, int drafts) {
        int running = tasks.runningCountProperty().get();
        title.set(page.text("changes.pending", running, drafts));
        if (pane.getScene() == null) {
            boolean hasOnlyLog = journal.getValue().entries().isEmpty()
                    && !log.contentProperty().getValue().changes().isEmpty();
            String past = hasOnlyLog ? "changeLog" : "applied";
            String idle = drafts > 0 ? "drafts" : past;
            parts.show(running > 0 ? "tasks" : idle);
        }
    }

    @Override
    public void open(Change change) {
        if (change.kind() == Change.Kind.DIRECTORY_DELETED) {
            page.cluster().keys().reveal(page.session().access().path(change.key()));
        } else {
            reveal(page, change.key());
        }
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

    @Override
    public void resume(LoggedEntry entry) {
        undo.resume(entry);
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
            undoOrRedoNext(direction);
        } else {
            // The journal records only key changes. On any page but Keys, the user probably means to undo something
            // else, so show the journal and undo nothing.
            show("applied", panes);
        }
    }
}
