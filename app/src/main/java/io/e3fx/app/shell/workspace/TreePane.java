package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.browser.KeyTreeView;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.operations.OperationCommands;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.Selection;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.InputMethods;
import io.e3fx.icons.Icon;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows the key tree, together with the Find field, buttons and a context menu. */
final class TreePane extends BorderPane implements AutoCloseable {

    private static final int NARROW_EMS = 23;

    private final KeyTreeViewModel model;
    private final Texts texts;
    private final CommandTable commands;
    private final KeyTreeView tree;
    private final SearchTool search;
    private final TreeMenu menu;
    private final CenterPane center;
    private final Label selectionCount = Nodes.paragraph("", "tree-selected");
    private final Subscriptions subscriptions = new Subscriptions();

    TreePane(
            ClusterViewModel cluster,
            CenterPane center,
            CommandTable commands,
            SearchTool search,
            OperationCommands drops,
            TreeClipboard clipboard,
            PageContext context) {
        this.model = cluster.keys();
        this.center = center;
        this.texts = context.texts();
        this.commands = commands;
        this.search = search;
        getStyleClass().add("tree-pane");
        setMinWidth(200);
        tree = new KeyTreeView(model, texts, context.clock());
        tree.setDrops(drops);
        tree.bind(KeyTreeView.Flag.DRAFT, cluster.editor().draftKeysProperty());
        tree.bind(KeyTreeView.Flag.BOOKMARK, cluster.bookmarks().pathsProperty());
        tree.bind(KeyTreeView.Flag.WATCHED, cluster.watched().pathsProperty());
        tree.setOpener(_ -> commands.run(AppCommand.OPEN_IN_TAB));
        boolean hasDirectories = cluster.session().has(Trait.DIRECTORIES);
        menu = new TreeMenu(tree, cluster, commands, drops, clipboard, texts);
        menu.pasteIn(center.emptyPane());
        menu.attachTo(center.directory());
        center.setOnEmptyChanged(this::followEmptyKeyspace);
        menu.attachTo(search.list());
        Button newKey = button(Icon.ADD_KEY, "tree.newKey", AppCommand.NEW_KEY);
        Button newDirectory = button(Icon.ADD_DIRECTORY, "tree.newDirectory", AppCommand.NEW_DIRECTORY);
        Nodes.show(newDirectory, hasDirectories);
        Button bookmarks = Nodes.iconButton(Icon.STAR, texts.get("search.bookmarks"), search::toggleBookmarks);
        bookmarks.setId("bookmarks");

        AppCommand browse = AppCommand.BROWSE_REVISION;
        Button travel = commands.button(browse, Icon.HISTORY, texts.get(browse.textKey()), Styles.SMALL, Styles.FLAT);
        travel.setId("time-travel");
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
        Node only = new OnlyDirectoryBar(cluster, commands, search, texts, subscriptions);
        VBox head = Nodes.column("tree-head", title, only, search.field());
        setTop(head);
        search.results().visibleProperty().subscribe(isFinding -> setCenter(isFinding ? search.results() : tree));
        selectionCount.setMaxWidth(Double.MAX_VALUE);
        setBottom(selectionCount);
        subscriptions.onChange(
                this::showSelectionCount,
                model.selectionProperty(),
                model.treeProperty(),
                search.results().visibleProperty());
        tree.control().addEventHandler(KeyEvent.KEY_TYPED, this::typed);
        InputMethods.enable(tree.control(), () -> tree.localToScreen(0, 0), this::composed);
        ChangesTool.bindShortcuts(tree, commands);
        ChangesTool.bindShortcuts(search.results(), commands);
    }

    /**
     * Focuses the search results if they are shown, and otherwise the tree. If the tree is empty, focuses the empty
     * keyspace's main button instead.
     */
    void focusTree() {
        if (search.results().isVisible()) {
            search.list().requestFocus();
        } else if (!center.focusEmptyKeyspace()) {
            tree.control().requestFocus();
        }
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

    /** Moves the focus between the tree and the empty keyspace's button, as that appears or disappears. */
    private void followEmptyKeyspace(boolean hadFocus) {
        Node focused = getScene() == null ? null : getScene().getFocusOwner();
        if (hadFocus || tree.control().equals(focused)) {
            focusTree();
        }
    }

    private void showSelectionCount() {
        Selection now = model.selectionProperty().get();
        int count = model.selection().count();
        // Search results have their own count.
        boolean isShown = count > 1 && !search.results().isVisible();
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
