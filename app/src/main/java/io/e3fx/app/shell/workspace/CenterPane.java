package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.browser.ColumnWidths;
import io.e3fx.app.keys.browser.DirectoryView;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.changes.WindowChanges;
import io.e3fx.app.keys.editor.EditorView;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.shell.workspace.KeysViewModel.Content;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Slot;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

/**
 * The centre of a cluster's page. It shows the tabs of the open keys and, below them, the selected key's value or the
 * selected directory's table, or an {@link EmptyKeyspace}.
 */
final class CenterPane extends BorderPane implements AutoCloseable {

    private final ClusterViewModel cluster;
    private final KeysViewModel model;
    private final EditorView editor;
    private final DirectoryView directory;
    private final Slot content;
    private final BooleanProperty hasDetails = new SimpleBooleanProperty(true);
    private final Texts texts;
    private final EmptyState addedLater = new EmptyState();
    private final Banner denial = new Banner();
    private final Subscriptions subscriptions = new Subscriptions();
    private final StackPane emptyPane = new StackPane();
    private final Supplier<EmptyKeyspace> newEmpty;

    /** Created on first use, because most clusters have keys. */
    private Optional<EmptyKeyspace> empty = Optional.empty();

    private Consumer<Boolean> onEmptyChanged = _ -> {};

    /**
     * Creates the pane.
     *
     * @param tabs shown at the top
     * @param columns the column widths of the directory table
     */
    CenterPane(
            ClusterViewModel cluster,
            KeysViewModel model,
            Node tabs,
            KeyCommands commands,
            ObjectProperty<ColumnWidths> columns,
            Supplier<EmptyKeyspace> newEmpty,
            PageContext context) {
        this.newEmpty = newEmpty;
        this.cluster = cluster;
        this.model = model;
        texts = context.texts();
        denial.setId("write-denied");
        setTop(tabs);
        editor = new EditorView(
                cluster.editor(),
                commands,
                context.values(),
                context.failureMessages(),
                new WindowChanges(cluster.changes(), context.texts()));
        directory =
                new DirectoryView(cluster.keys(), model.table(), commands, columns, context.texts(), context.clock());
        content = new Slot(editor, directory);
        content.show(editor);
        setCenter(content);
        subscriptions.add(model.contentProperty().subscribe((_, next) -> show(next)));
    }

    /** Whether the selection has details to show. A directory has none. */
    ObservableValue<Boolean> hasDetailsProperty() {
        return hasDetails;
    }

    void register(CommandTable table, Banners banners) {
        editor.value().setOnTyping(() -> table.run(AppCommand.EDIT));
        ChangesTool.bindShortcuts(directory, table);
        ChangesTool.bindShortcuts(emptyPane, table);
        Button compare = Nodes.button(
                texts.get(AppCommand.COMPARE_SELECTED.textKey()),
                () -> table.run(AppCommand.COMPARE_SELECTED),
                Styles.SMALL);
        compare.setId("directory-compare");
        directory.addToFooter(
                Nodes.shownWhen(Nodes.unshrinkable(compare), table.enabledProperty(AppCommand.COMPARE_SELECTED)));
        BooleanExpression editorHasBanner = editor.hasBanner()
                .and(editor.visibleProperty())
                .and(editor.sceneProperty().isNotNull());
        table.on(AppCommand.FOCUS_BANNER, () -> {
                    if (editorHasBanner.get()) {
                        editor.focusBanner();
                    } else {
                        banners.focus();
                    }
                })
                .enableWhen(AppCommand.FOCUS_BANNER, editorHasBanner.or(banners.visibleProperty()));
        banners.add(Banners.Source.PERMISSION, denial, sceneProperty().isNotNull());

        table.on(AppCommand.FIT_COLUMNS, directory::fitColumns)
                .on(AppCommand.RESET_COLUMNS, directory::resetColumns)
                .enableWhen(AppCommand.FIT_COLUMNS, content.shownProperty().isEqualTo(directory))
                .enableWhen(AppCommand.RESET_COLUMNS, content.shownProperty().isEqualTo(directory));
        ReadOnlyBooleanProperty canCreate = table.enabledProperty(AppCommand.NEW_KEY);
        ReadOnlyBooleanProperty canDelete = table.enabledProperty(AppCommand.DELETE);
        editor.enableWhen(
                table.enabledProperty(AppCommand.EDIT),
                table.enabledProperty(AppCommand.SAVE),
                table.allowedProperty(AppCommand.DELETE));
        subscriptions.onChange(() -> directory.setDenied(!canCreate.get(), !canDelete.get()), canCreate, canDelete);
    }

    /** Shows a banner that explains why the user's roles deny changes. Hides the banner if the reason is empty. */
    void showDenial(Optional<String> reason) {
        reason.ifPresentOrElse(text -> denial.display(Banner.Tone.INFO, text, ""), denial::hide);
    }

    /** Starts editing the selected key. */
    void edit(CommandTable table) {
        if (cluster.isKeyRowSelected()) {
            cluster.keys().selectedProperty().get().ifPresent(cluster.keys()::reveal);
            // The command now waits for the key to load.
            table.run(AppCommand.EDIT);
            return;
        }
        cluster.editor().edit();
        editor.focus();
    }

    /** The view of the selected key; hidden while a directory is shown. */
    EditorView editor() {
        return editor;
    }

    DirectoryView directory() {
        return directory;
    }

    /** The value or the table, without the bars around it. */
    ObservableValue<Node> toastArea() {
        ObservableValue<Node> value = editor.value().areaAboveProblems().orElse(editor.value());
        ObservableValue<Node> ofEditor = editor.showsValue()
                .flatMap(showsValue -> showsValue ? value : null)
                .orElse(editor);
        ObservableValue<Node> ofDirectory =
                Nodes.onScreen(directory.table()).map(hasRows -> hasRows ? directory.table() : directory);
        ObservableValue<Node> ofOthers = content.shownProperty()
                .flatMap(shown -> shown.equals(directory) ? ofDirectory : content.shownProperty());
        return content.shownProperty().flatMap(shown -> shown.equals(editor) ? ofEditor : ofOthers);
    }

    /** The pane that contains the {@link EmptyKeyspace}. */
    Node emptyPane() {
        return emptyPane;
    }

    /** Whether the top directory is loaded, so that it is known whether the keyspace is empty. */
    ObservableValue<Boolean> isListedProperty() {
        return cluster.keys().linesProperty().map(_ -> model.isListed());
    }

    boolean showsEmptyKeyspace() {
        return content.shows(emptyPane);
    }

    /** Sets the listener for when the empty keyspace appears or disappears. It receives whether this pane had the focus. */
    void setOnEmptyChanged(Consumer<Boolean> listener) {
        onEmptyChanged = listener;
    }

    /** Focuses the empty keyspace's main button. Returns false if that is hidden or disabled. */
    boolean focusEmptyKeyspace() {
        return showsEmptyKeyspace() && empty.orElseThrow().focus();
    }

    void focusValue() {
        if (content.shows(directory)) {
            directory.table().requestFocus();
        } else if (!focusEmptyKeyspace()) {
            editor.focus();
        }
    }

    @Override
    public void close() {
        subscriptions.close();
        editor.close();
        directory.close();
    }

    private void show(Content next) {
        boolean wasEmpty = showsEmptyKeyspace();
        boolean hadFocus = Nodes.ownsFocus(content);
        switch (next) {
            case Content.Editor _ -> showEditor();
            case Content.Table _ -> showTable();
            case Content.AddedLater(TreePath path, int keys) -> {
                addedLater.display(
                        Icon.ADD_DIRECTORY, texts.get("past.added.title"), texts.get("past.added", keys, path));
                content.show(addedLater);
            }
            case Content.NoKeys _ -> showEmptyKeyspace();
        }
        hasDetails.set(next instanceof Content.Editor);
        if (wasEmpty != showsEmptyKeyspace()) {
            onEmptyChanged.accept(hadFocus);
        }
    }

    private void showEmptyKeyspace() {
        content.show(emptyPane);
        if (empty.isEmpty()) {
            empty = Optional.of(newEmpty.get());
            emptyPane.getChildren().add(Nodes.scrolling(empty.get()));
            // The scroll pane's skin adds the button to the scene, where it can take the focus.
            emptyPane.applyCss();
        }
    }

    private void showTable() {
        boolean hadFocus = editor.isFocusWithin();
        content.show(directory);
        if (hadFocus) {
            focusValue();
        }
    }

    private void showEditor() {
        boolean hadFocus = directory.isFocusWithin();
        content.show(editor);
        if (hadFocus) {
            editor.requestFocus();
        }
    }
}
