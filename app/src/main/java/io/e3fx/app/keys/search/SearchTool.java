package io.e3fx.app.keys.search;

import static io.e3fx.app.page.Needs.Condition.CURRENT_REVISION;
import static io.e3fx.app.page.Needs.Condition.KEYS_SHOWN;
import static io.e3fx.app.page.Needs.Condition.LIVE;
import static io.e3fx.app.page.Needs.Condition.SELECTED_PATH;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.search.SearchViewModel.State;
import io.e3fx.app.keys.search.SearchViewModel.Trigger;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.value.ValuePane;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ListView;
import javafx.scene.control.OverrunStyle;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * The Find feature: the field above the tree, the results that replace the tree, and the bookmarks. Confined to the FX
 * thread.
 */
public final class SearchTool {
    /** Focuses the Find field to search the whole cluster. */
    public static final AppCommand OPEN =
            new AppCommand("search", Icon.SEARCH, "Shortcut+Shift+F", AppCommand.Place.FIND, Needs.NO_DIALOG);

    /** Focuses the Find field to search the selected directory. */
    public static final AppCommand BELOW = new AppCommand("searchBelow", AppCommand.Place.FIND, Needs.NO_DIALOG);

    /** Lists the keys that expire soon. */
    public static final AppCommand EXPIRING =
            new AppCommand("ending", Icon.CLOCK, AppCommand.Place.FIND, Needs.of(LIVE, CURRENT_REVISION));

    /** Toggles the bookmark of the selected key or directory. */
    public static final AppCommand BOOKMARK = new AppCommand(
                    "bookmark", Icon.STAR, "Shortcut+B", AppCommand.Place.MARK, Needs.of(KEYS_SHOWN, SELECTED_PATH))
            .asToggle();

    public static final List<AppCommand> COMMANDS = List.of(OPEN, BELOW, EXPIRING, BOOKMARK);

    /** What Enter waits for before it can open a key. */
    private enum Awaited {
        NOTHING,
        LOOKUP,
        RESULTS
    }

    private final Page page;
    private final KeyTreeViewModel keys;
    private final CommandTable commands;
    private final MarkedKeys bookmarks;
    private final EditorViewModel editor;
    private final SearchViewModel model;
    private final SearchForm form;
    private final RecentMenu recent;
    private final SearchView view;
    private final SearchStatus status;
    private final char separator;
    private final ObjectProperty<Awaited> awaited = new SimpleObjectProperty<>(Awaited.NOTHING);
    private final ObservableValue<Boolean> isOpenPending = awaited.map(now -> now != Awaited.NOTHING);
    private Consumer<Runnable> opener = Runnable::run;

    /** Whether Up is still held after it has moved through the results, so that it must not open the recent searches. */
    private boolean isUpHeld;

    /** Creates the controls and registers their commands. */
    public SearchTool(
            Page page,
            SearchViewModel model,
            KeyTreeViewModel keys,
            EditorViewModel editor,
            CommandTable commands,
            OperationCommands operations,
            MarkedKeys bookmarks) {
        this.page = page;
        this.commands = commands;
        this.bookmarks = bookmarks;
        ShownCluster cluster = page.cluster();
        this.keys = keys;
        this.editor = editor;
        separator = cluster.session().access().separator();
        this.model = model;
        form = new SearchForm(page.context().texts(), viewTop(), this::search);
        recent = new RecentMenu(page.context().texts(), form);
        form.beforeDiscard(this::rememberFinished);
        view = new SearchView(page, keys, model, form, commands, operations, this::open);
        view.onSelected(_ -> rememberUsed());
        status = new SearchStatus(
                page, model, form, bookmarkButton(), view.replaceLink(operations, recent::add), this::search);
        view.setTop(status);
        Nodes.shownWhen(view, model.resultsProperty().map(now -> !(now.state() instanceof State.None)));
        Button clear = Nodes.iconButton(
                Icon.CLOSE,
                Shortcuts.label(page.context().texts(), page.text("search.close"), "Esc"),
                this::leave,
                Styles.SMALL,
                "clear");
        clear.setId("search-close");
        clear.setFocusTraversable(false);
        form.field()
                .setRight(Nodes.row("search-buttons", Nodes.shownWhen(clear, view.visibleProperty()), recent.button()));
        form.field().addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        form.addEventFilter(KeyEvent.KEY_PRESSED, this::escape);
        view.addEventFilter(KeyEvent.KEY_PRESSED, this::escape);
        view.addEventFilter(KeyEvent.ANY, this::followUp);
        form.addEventFilter(KeyEvent.KEY_RELEASED, this::followUp);
        view.visibleProperty().subscribe(keys::setCovered);
        model.resultsProperty().subscribe((_, _) -> openIfPending());
        page.scope().watch(form.sceneProperty().flatMap(Scene::focusOwnerProperty), _ -> awaited.set(Awaited.NOTHING));
        page.scope().add(cluster.sourceProperty().subscribe((_, _) -> awaited.set(Awaited.NOTHING)));
        page.scope().add(keys.viewTopProperty().subscribe((_, top) -> form.setTop(top)));
        page.scope().onChange(this::noteShownDirectory, cluster.editor().stateProperty(), keys.selectionProperty());
        commands.on(OPEN, () -> form.prompt(viewTop()))
                .on(AppCommand.GO_TO, this::goTo)
                .on(BELOW, () -> form.prompt(cluster.selectedDirectory()))
                .on(EXPIRING, form::searchExpiring)
                .toggle(
                        BOOKMARK,
                        bookmarks.isMarked(keys.selectedProperty()),
                        () -> keys.selectedProperty().get().ifPresent(this::mark))
                .offer(() -> listedBookmarks().stream()
                        .map(key -> new PaletteAction(page.text("search.bookmarks"), key.toString(), () -> reveal(key)))
                        .toList());
    }

    public Node field() {
        return form;
    }

    /** The results, which are visible while there is something to search for. */
    public Node results() {
        return view;
    }

    /** The result list, which takes the focus. */
    public ListView<Hit> list() {
        return view.list();
    }

    /** Whether the user has pressed Enter, and the key to open is not known yet. Leaving the field ends the wait. */
    public ObservableValue<Boolean> openPendingProperty() {
        return isOpenPending;
    }

    /** Sets what runs the action that ends this wait and opens the key. It must run it at once. */
    public void setOpener(Consumer<Runnable> newOpener) {
        opener = newOpener;
    }

    /** Shows the match of each selected result in this pane, whose selected charsets also apply to Replace. */
    public void showMatchesIn(ValuePane pane) {
        ShownMatch match = new ShownMatch(page, editor.stateProperty(), pane.finder());
        view.setCharsets(pane::selectedCharset);
        view.onSelected(hit -> match.select(hit, form.input()));
    }

    /** Adds a button that appears when a search has ended without results. */
    public void offerWithoutResults(Node button) {
        status.offerWithoutResults(button);
    }

    /** Repeats the search of the other keyspace in this one. */
    public void repeat(SearchTool other) {
        SearchInput input = other.form.input();
        form.fill(input, page.session().access().path(input.directory().toString()));
        // The switch has just posted a task that focuses the results.
        page.context().background().mailbox().post(() -> form.type(input.text()));
    }

    /** Starts a new search as if the text had been typed. */
    public void find(String text) {
        form.reset();
        form.type(text);
    }

    public void toggleBookmarks() {
        if (model.state() instanceof State.Bookmarks) {
            leave();
        } else {
            find("");
            showBookmarks();
        }
    }

    private TreePath viewTop() {
        return keys.viewTopProperty().get();
    }

    private Node bookmarkButton() {
        Button button = Nodes.button(Icon.STAR, "", () -> pathToMark().ifPresent(this::mark), Styles.SMALL);
        button.setId("search-bookmark");
        button.setMinWidth(0);
        button.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        Runnable update = () -> {
            Optional<TreePath> path = pathToMark();
            boolean isMarked =
                    path.filter(bookmarks.pathsProperty().get()::contains).isPresent();
            button.setText(path.map(key -> page.text(isMarked ? "bookmark.remove" : "bookmark.add", key.toString()))
                    .orElseGet(() -> page.text(BOOKMARK.textKey())));
            button.setDisable(path.isEmpty());
        };
        page.scope().onChange(update, keys.selectedProperty(), keys.shownProperty(), bookmarks.pathsProperty());
        return Nodes.shownWhen(button, model.resultsProperty().map(now -> now.state() instanceof State.Bookmarks));
    }

    /** The list of bookmarks covers the tree and its selection, but not the open key or directory. */
    private Optional<TreePath> pathToMark() {
        return keys.selectedProperty().get().or(keys.shownProperty()::get).filter(path -> !path.isRoot());
    }

    /** Other tabs of the cluster share the bookmarks, but this one does not watch keys outside its start directory. */
    private List<TreePath> listedBookmarks() {
        return bookmarks.pathsProperty().get().stream()
                .filter(path -> path.isAtOrBelow(keys.top()))
                .toList();
    }

    private void showBookmarks() {
        model.showBookmarks(listedBookmarks().stream()
                .map(key -> Hit.named(key, keys.isDirectory(key), 0))
                .toList());
    }

    private void goTo() {
        awaited.set(Awaited.NOTHING);
        form.prompt(viewTop());
        if (form.input().isEmpty() && !listedBookmarks().isEmpty()) {
            showBookmarks();
        }
    }

    private void mark(TreePath path) {
        boolean isDone = bookmarks.toggle(path);
        boolean isMarked = bookmarks.pathsProperty().get().contains(path);
        if (model.state() instanceof State.Bookmarks) {
            showBookmarks();
        }
        if (isDone) {
            page.host().toast(page.text(isMarked ? "bookmark.set" : "bookmark.removed", path.toString()));
        } else {
            page.host().warn(page.text("bookmark.most", MarkedKeys.MAX_MARKS));
        }
    }

    private void search(Trigger trigger) {
        awaited.set(Awaited.NOTHING);
        model.search(form.input(), trigger);
        if (trigger != Trigger.TYPING && hasSearched()) {
            recent.addTentative();
        }
    }

    /** Whether the form's search has run, or is running. */
    private boolean hasSearched() {
        return switch (model.state()) {
            case State.None _, State.Bookmarks _, State.InvalidPattern _, State.Waiting _ -> false;
            case State.Running _, State.Stopped _, State.Ended _, State.Failed _ -> true;
        };
    }

    private void rememberUsed() {
        if (!form.input().isEmpty()) {
            recent.add();
        }
    }

    /** Text that was only typed counts as a search if it has found something. */
    private void rememberFinished() {
        if (hasSearched() && !list().getItems().isEmpty()) {
            recent.addTentative();
        }
    }

    private void followUp(KeyEvent key) {
        isUpHeld = key.getCode() == KeyCode.UP && key.getEventType().equals(KeyEvent.KEY_PRESSED);
    }

    private boolean opensRecent(KeyEvent press) {
        if (press.isShiftDown() || press.isShortcutDown()) {
            return false;
        }
        return press.getCode() == KeyCode.UP ? !isUpHeld : press.getCode() == KeyCode.DOWN && press.isAltDown();
    }

    private void pressed(KeyEvent press) {
        Optional<String> completion = press.getCode() == KeyCode.TAB && !press.isShiftDown() && !press.isControlDown()
                ? model.completion().filter(text -> !text.equals(form.input().text()))
                : Optional.empty();
        if (completion.isPresent()) {
            form.type(completion.get());
        } else if (opensRecent(press)) {
            recent.open();
        } else if (press.getCode() == KeyCode.DOWN) {
            list().getItems().stream()
                    .findFirst()
                    .ifPresentOrElse(view::select, () -> commands.run(AppCommand.FOCUS_TREE));
        } else if (press.getCode() != KeyCode.ENTER) {
            return;
        } else {
            enter();
        }
        press.consume();
    }

    /** Opens the typed path if it names a key or a directory. A search in values would only list what mentions it. */
    private void enter() {
        if (!(model.state() instanceof State.InvalidPattern)) {
            rememberUsed();
        }
        SearchInput input = form.input();
        boolean mayBePath = input.text().indexOf(separator) >= 0 || input.isAbsolute(separator);
        if (!mayBePath || input.place() == Query.Place.NAMES) {
            searchOrOpen();
            return;
        }
        TreePath path = page.cluster().session().access().path(input.text());
        if (path.isRoot()) {
            searchOrOpen();
            return;
        }
        awaited.set(Awaited.LOOKUP);
        model.lookUp(path, found -> {
            if (awaited.get() != Awaited.LOOKUP) {
                return;
            }
            if (found.isPresent()) {
                openAwaited(() -> reveal(found.get()));
            } else {
                searchOrOpen();
            }
        });
    }

    private void searchOrOpen() {
        if (model.state() instanceof State.Waiting || model.state() instanceof State.Stopped) {
            search(Trigger.REQUEST);
        } else {
            awaited.set(Awaited.RESULTS);
            openIfPending();
        }
    }

    /**
     * If Enter was pressed, opens the result that matches the typed text exactly, or else the first result. If a typed
     * path has no results, opens that path anyway, because it may name a hidden or deleted key.
     */
    private void openIfPending() {
        List<Hit> hits = list().getItems();
        if (awaited.get() != Awaited.RESULTS || (hits.isEmpty() && model.state() instanceof State.Running)) {
            return;
        }
        String text = form.input().text();
        Bytes typed = Bytes.parse(text);
        Optional<Hit> exact =
                hits.stream().filter(hit -> hit.key().bytes().equals(typed)).findFirst();
        boolean searchesNames = form.input().place() != Query.Place.VALUES;
        boolean isMissingPath = hits.isEmpty()
                && searchesNames
                && form.input().inNames().prefix(separator).isPresent();
        boolean isDirectory = model.resultsProperty().get().isByPrefix() && text.endsWith(String.valueOf(separator));
        if (isMissingPath || (isDirectory && exact.isEmpty())) {
            openAwaited(() -> reveal(page.cluster().session().access().path(text)));
        } else if (!hits.isEmpty()) {
            openAwaited(() -> open(exact.orElse(hits.getFirst())));
        } else {
            awaited.set(Awaited.NOTHING);
        }
    }

    private void openAwaited(Runnable open) {
        opener.accept(() -> {
            awaited.set(Awaited.NOTHING);
            open.run();
        });
    }

    private void open(Hit hit) {
        if (hit.isDirectory()) {
            reveal(hit.key());
            keys.open(hit.key());
            return;
        }
        if (!List.of(hit).equals(list().getSelectionModel().getSelectedItems())) {
            view.select(hit);
        }
        commands.run(AppCommand.OPEN_IN_TAB);
    }

    /**
     * Notifies the search model if an opened result turns out to be a directory. A partial or stale search can mistake
     * a directory for a key.
     */
    private void noteShownDirectory() {
        page.cluster()
                .editor()
                .stateProperty()
                .get()
                .shown()
                .filter(node ->
                        node instanceof DirectoryNode && keys.selection().isFoundKey(node.path()))
                .ifPresent(node -> page.context().background().mailbox().post(() -> model.noteDirectory(node.path())));
    }

    private void escape(KeyEvent press) {
        if (press.getCode() == KeyCode.ESCAPE) {
            press.consume();
            awaited.set(Awaited.NOTHING);
            if (model.state() instanceof State.Running) {
                model.stop();
            } else {
                leave();
            }
        }
    }

    private void reveal(TreePath key) {
        keys.reveal(key);
        leave();
    }

    /** Ends the search, and returns to the tree. */
    public void leave() {
        form.reset();
        commands.run(AppCommand.FOCUS_TREE);
    }
}
