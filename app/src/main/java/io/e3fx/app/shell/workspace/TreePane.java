package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.browser.DirectoryView;
import io.e3fx.app.keys.browser.KeyTreeView;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.Selection;
import io.e3fx.app.keys.undo.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.page.TerminalDialog;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.InputMethods;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * Shows the key tree, together with the Find field, buttons and a context menu. Shows a placeholder while there are no
 * keys.
 */
final class TreePane extends BorderPane implements AutoCloseable {

    private static final int NARROW_EMS = 23;

    private final KeyTreeViewModel model;
    private final ApiVersion api;
    private final Texts texts;
    private final CommandTable commands;
    private final KeyTreeView tree;
    private final SearchTool search;
    private final TreeMenu menu;
    private final EmptyState empty = new EmptyState();

    private final Button firstKey;
    private final Label selectionCount = Nodes.paragraph("", "tree-selected");
    private final Button showOther;
    private final Subscriptions subscriptions = new Subscriptions();

    TreePane(
            ShownCluster cluster,
            ObservableValue<KeyCounts> counts,
            CommandTable commands,
            SearchTool search,
            OperationCommands drops,
            TreeClipboard clipboard,
            PageContext context) {
        this.model = cluster.keys();
        this.api = cluster.session().access().api();
        this.texts = context.texts();
        this.commands = commands;
        this.search = search;
        getStyleClass().add("tree-pane");
        setMinWidth(200);
        tree = new KeyTreeView(model, texts, context.clock());
        tree.setDrops(drops);
        tree.setOpener(_ -> commands.run(AppCommand.OPEN_IN_TAB));
        boolean hasDirectories = cluster.session().has(Trait.DIRECTORIES);
        menu = new TreeMenu(tree, cluster, commands, drops, clipboard, texts);
        menu.pasteIn(empty);
        menu.attachTo(search.list());
        Runnable switchKeyspace = () -> commands.run(AppCommand.OTHER_API);
        Button newKey = button(Icon.ADD_KEY, "tree.newKey", AppCommand.NEW_KEY);
        Button newDirectory = button(Icon.ADD_DIRECTORY, "tree.newDirectory", AppCommand.NEW_DIRECTORY);
        Nodes.show(newDirectory, hasDirectories);
        Button bookmarks = Nodes.iconButton(Icon.STAR, texts.get("search.bookmarks"), search::toggleBookmarks);
        bookmarks.setId("bookmarks");

        Button travel = Nodes.button(
                Icon.HISTORY,
                texts.get(AppCommand.BROWSE_REVISION.textKey()),
                () -> commands.run(AppCommand.BROWSE_REVISION),
                Styles.SMALL,
                Styles.FLAT);
        commands.bind(AppCommand.BROWSE_REVISION, travel).setId("time-travel");
        travel.setTooltip(new Tooltip(travel.getText()));
        travel.contentDisplayProperty()
                .bind(widthProperty()
                        .map(width -> width.doubleValue()
                                        < NARROW_EMS * travel.getFont().getSize()
                                ? ContentDisplay.GRAPHIC_ONLY
                                : ContentDisplay.LEFT));
        Nodes.show(travel, cluster.session().past().isPresent());
        HBox title = Nodes.row(
                "tree-title",
                Nodes.label(texts.get("tree.title"), "section-title"),
                Nodes.spacer(),
                travel,
                bookmarks,
                newKey,
                newDirectory,
                button(Icon.REFRESH, "tree.refresh", AppCommand.REFRESH));
        VBox head = Nodes.column("tree-head", title, search.field());
        setTop(head);
        Nodes.show(empty, false);
        StackPane keys = new StackPane();
        Nodes.addLazily(keys, tree, Nodes.shownWhen(Nodes.scrolling(empty), empty.visibleProperty()));
        search.results().visibleProperty().subscribe(isFinding -> setCenter(isFinding ? search.results() : keys));
        selectionCount.setMaxWidth(Double.MAX_VALUE);
        setBottom(selectionCount);
        subscriptions.onChange(
                this::showSelectionCount,
                model.selectionProperty(),
                model.treeProperty(),
                search.results().visibleProperty());
        firstKey = commands.bind(
                AppCommand.NEW_KEY,
                Nodes.button(Icon.ADD_KEY, texts.get("tree.newKey"), () -> commands.run(AppCommand.NEW_KEY)));
        showOther = Nodes.button(Icon.KEY, texts.get("keyspace.show", api.other()), switchKeyspace, Styles.ACCENT);
        showOther.setId("show-other-api");
        Button samples = commands.bind(
                AppCommand.LOAD_SAMPLES,
                Nodes.button(Icon.BOOK, texts.get("tree.samples"), () -> commands.run(AppCommand.LOAD_SAMPLES)));
        Button terminal = Nodes.button(
                Icon.TERMINAL,
                texts.get("terminal.open"),
                () -> TerminalDialog.show(getScene().getWindow(), cluster, texts));
        // The examples write a key, and a terminal has none of the connection's safeguards.
        Nodes.show(terminal, cluster.session().access().cautions().isEmpty());
        empty.display(
                Icon.KEY,
                "",
                "",
                showOther,
                firstKey,
                Nodes.shownWhen(samples, commands.offeredProperty(AppCommand.LOAD_SAMPLES)),
                terminal);
        if (cluster.session().isSnapshot()) {
            empty.display(Icon.KEY, "", "");
        }
        subscriptions.add(counts.subscribe(this::explainEmpty));
        empty.getStyleClass().add("empty-narrow");
        subscriptions.add(model.treeProperty().subscribe(this::showEmpty));
        tree.control().addEventHandler(KeyEvent.KEY_TYPED, this::typed);
        InputMethods.enable(tree.control(), () -> tree.localToScreen(0, 0), this::composed);
        ChangesTool.bindShortcuts(keys, commands);
        ChangesTool.bindShortcuts(search.results(), commands);
    }

    /**
     * Updates the placeholder of an empty tree. If the other keyspace (v2 or v3) has keys, the placeholder points the
     * user there.
     */
    private void explainEmpty(KeyCounts counts) {
        Optional<KeyCount> other = counts.of(api.other())
                .filter(count -> count.keys() > 0 || count.precision() == KeyCount.Precision.AT_LEAST);
        Nodes.show(showOther, other.isPresent());
        Nodes.toggleStyleClass(firstKey, Styles.ACCENT, other.isEmpty());
        empty.setTexts(
                other.map(count -> KeyspaceSwitch.message(count, api.other(), texts))
                        .orElseGet(() -> texts.get("tree.none.title")),
                texts.get(other.isPresent() ? "tree.none.other" : "tree.none.sentence", api));
    }

    void shareMenuWith(DirectoryView directory) {
        menu.attachTo(directory);
    }

    /** Marks the keys that have unsaved edits. */
    void showDrafts(ObservableValue<Set<TreePath>> keys) {
        tree.bind(KeyTreeView.Flag.DRAFT, keys);
    }

    /** Marks the bookmarked and the watched keys and directories. */
    void showMarks(ObservableValue<List<TreePath>> bookmarks, ObservableValue<List<TreePath>> watched) {
        tree.bind(KeyTreeView.Flag.BOOKMARK, bookmarks);
        tree.bind(KeyTreeView.Flag.WATCHED, watched);
    }

    /**
     * Focuses the search results if they are shown, and otherwise the tree. If the tree is empty, focuses the New Key
     * button instead of the tree.
     */
    void focusTree() {
        Node keys = empty.isVisible() ? firstKey : tree.control();
        (search.results().isVisible() ? search.list() : keys).requestFocus();
    }

    @Override
    public void close() {
        subscriptions.close();
        tree.close();
    }

    /** Sends a character that the user types in the tree to the Find field. */
    private void typed(KeyEvent typed) {
        String text = typed.getCharacter();
        if (Shortcuts.isText(typed) && !text.isBlank()) {
            search.find(text);
            typed.consume();
        }
    }

    private void composed(InputMethodEvent change) {
        if (!change.getCommitted().isBlank()) {
            search.find(change.getCommitted());
        }
    }

    private void showEmpty(KeyTree now) {
        boolean hasNone = !commands.checkedProperty(AppCommand.BROWSE_REVISION).get()
                && now.directory(model.top())
                        .map(top -> top.children().isEmpty())
                        .orElse(false);
        if (hasNone == empty.isVisible()) {
            return;
        }
        boolean hadFocus = tree.isFocusWithin() || empty.isFocusWithin();
        Nodes.show(empty, hasNone);
        Nodes.show(tree, !hasNone);
        if (hadFocus) {
            focusTree();
        }
    }

    private void showSelectionCount() {
        Selection now = model.selectionProperty().get();
        int count = model.selection().count();
        // Below search results the line always stays, so that their buttons do not move.
        boolean isShown = count > 1 || search.results().isVisible();
        Nodes.show(selectionCount, isShown);
        if (isShown) {
            selectionCount.setText(
                    now.isPartial()
                            ? texts.get("tree.selected.partial", count)
                            : now.omittedCount() == 0
                                    ? texts.get("tree.selected", count)
                                    : texts.get("tree.selected.most", count, now.omittedCount()));
        }
    }

    private Button button(Icon icon, String name, AppCommand command) {
        return commands.bind(command, Nodes.iconButton(icon, texts.get(name), () -> commands.run(command)));
    }
}
