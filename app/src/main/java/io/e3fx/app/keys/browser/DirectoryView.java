package io.e3fx.app.keys.browser;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.LockQueue;
import io.e3fx.app.keys.tree.RowPreviews;
import io.e3fx.app.keys.tree.TableOrder;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeRow;
import io.e3fx.app.ui.Breadcrumb;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.text.Sizes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/** A directory as a table of its children, kept up to date. */
public final class DirectoryView extends BorderPane implements AutoCloseable {

    /** Actions that the table delegates to the enclosing window. */
    public interface Actions {
        void open(TreePath path);

        void newKey(TreePath directory);

        void newDirectory(TreePath directory);

        /** Whether a directory can exist without keys. */
        default boolean hasDirectories() {
            return true;
        }

        /** Deletes the selection after confirmation. */
        void deleteSelected();

        /** Copies the text to the clipboard and notifies the user. */
        void copy(String text, String what);

        void warn(String message);

        String describe(EtcdException failure);
    }

    private static final Duration TICK = Duration.ofSeconds(1);

    private static final double MIN_PATH_WIDTH = 160;

    private final KeyTreeViewModel model;
    private final Texts texts;
    private final Breadcrumb breadcrumb;
    private final Label summary = Nodes.label("", "footer-text");
    private final Label sorting = Nodes.truncating(Nodes.label("", "footer-text"));
    private final HBox footer = Nodes.row("pane-footer", summary, Nodes.spacer(), sorting);
    private final Label note = Nodes.paragraph("", "remark", "page-note");
    private final DirectoryTableViewModel rows;
    private final Actions actions;
    private final ObservableValue<Boolean> isOnScreen = Nodes.onScreen(this);
    private final ChildTable table;
    private final ColumnHeader columnHeader;
    private final VBox children;
    private final EmptyState empty = new EmptyState();
    private final CheckBox allLevels;
    private final Button delete;
    private final Button addKey;
    private final Button addDirectory;
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<TreePath> shown = Optional.empty();
    private Subscription copying = Subscription.EMPTY;

    /** The directory, the levels and the order of the rows in the table. */
    private List<Object> shownOrder = List.of();

    /** Where the user left each table. An entry is removed when its table is back in its order. */
    private final SequencedMap<TreePath, ChildTable.Position> positions = new LinkedHashMap<>();

    /**
     * Creates an empty table.
     *
     * @param columns the column widths, updated when the user resizes a column
     */
    public DirectoryView(
            KeyTreeViewModel model,
            DirectoryTableViewModel rows,
            Actions actions,
            ObjectProperty<ColumnWidths> columns,
            Texts texts,
            Scheduler clock) {
        this.rows = rows;
        this.actions = actions;
        this.model = model;
        this.texts = texts;
        getStyleClass().add("editor");
        breadcrumb = new Breadcrumb(actions::open);

        delete = Nodes.iconButton(Icon.DELETE, texts.get("directory.delete"), actions::deleteSelected, Styles.DANGER);
        delete.setId("directory-delete");
        Button columnButton = Nodes.button(Icon.CHEVRON_DOWN, texts.get("directory.columns"), () -> {}, Styles.FLAT);
        columnButton.setId("directory-columns");
        addKey = Nodes.button(
                Icon.ADD_KEY, texts.get("directory.newKey"), () -> shown.ifPresent(actions::newKey), Styles.ACCENT);
        addDirectory = Nodes.button(
                Icon.ADD_DIRECTORY, texts.get("directory.newDirectory"), () -> shown.ifPresent(actions::newDirectory));
        Nodes.show(addDirectory, actions.hasDirectories());
        // A fixed preference, so that the buttons are in the same place for every path.
        breadcrumb.setPrefWidth(MIN_PATH_WIDTH);
        allLevels = new Controls(texts, "directory").checkBox("allLevels", false);
        HBox header = new WrappingRow(
                "pane-header", Nodes.grow(breadcrumb), allLevels, columnButton, addDirectory, addKey, delete);
        setTop(new VBox(header));
        rows.setView(this::visibleRows, this::refresh);
        allLevels.setOnAction(_ -> rows.setAllLevels(allLevels.isSelected()));
        table = new ChildTable(model, texts, clock, actions::open, rows);
        subscriptions.add(model.previews().add(new RowPreviews.Viewport(this::visible, this::refresh)));
        table.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (Shortcuts.goesToParent(press)) {
                press.consume();
                shown.filter(directory -> !directory.isRoot())
                        .map(TreePath::parent)
                        .ifPresent(actions::open);
            }
        });
        columnHeader = new ColumnHeader(table, rows, columns, texts);
        ColumnMenu menu = new ColumnMenu(rows, columnHeader, texts);
        columnHeader.setOnContextMenuRequested(request -> {
            menu.open(this, request.getScreenX(), request.getScreenY());
            request.consume();
        });
        columnButton.setOnAction(_ -> menu.openBelow(columnButton));
        columnHeader.setOnOffer(menu::openBelow);
        subscriptions.add(menu::hide);
        subscriptions.add(rows.directoryProperty().subscribe((_, next) -> next.ifPresent(this::show)));
        subscriptions.add(() -> copying.unsubscribe());
        subscriptions.add(isOnScreen.subscribe((_, isShown) -> {
            if (!isShown) {
                rememberPosition();
            }
            refresh();
        }));
        subscriptions.add(model.selectionProperty().subscribe((_, _) -> showSelection()));
        subscriptions.add(columnHeader.follow());
        children = new VBox(columnHeader, Nodes.grow(table));
        setCenter(new StackPane(children, empty));
        setBottom(new VBox(Nodes.hiddenWhenEmpty(note), footer));
        Ticker ticking = new Ticker(clock, TICK, table::tick);
        subscriptions.add(ticking.playWhileOnScreen(this));
        subscriptions.add(model.subscribe((_, _) -> refresh()));
    }

    private void show(TreePath directory) {
        rememberPosition();
        shown = Optional.of(directory);
        breadcrumb.show(directory);
        columnHeader.forgetFit();
        showSelection();
    }

    private void rememberPosition() {
        shown.ifPresent(directory -> positions.putIfAbsent(directory, table.position()));
        if (positions.size() > Browsing.MAX_DIRECTORIES) {
            positions.pollFirstEntry();
        }
    }

    /** The delete button acts on the selection, and says what that is. */
    private void showSelection() {
        boolean hasRows = model.selection().isInTable()
                || model.selectionProperty().get().keys().size() > 1;
        String name = texts.get(hasRows ? "directory.delete.selected" : "directory.delete");
        delete.setAccessibleText(name);
        delete.setOnMouseEntered(_ -> delete.setTooltip(new Tooltip(name)));
        table.refresh();
    }

    /** Copies the selected rows for a spreadsheet. */
    public void copyRows(Runnable onCopied) {
        copying.unsubscribe();
        copying = rows.copySelected(
                text -> text.ifPresentOrElse(
                        lines -> {
                            if (!lines.isEmpty()) {
                                actions.copy(lines, texts.get("directory.copied"));
                                onCopied.run();
                            }
                        },
                        () -> actions.warn(texts.get(
                                "directory.copy.tooLarge", Sizes.text(DirectoryTableViewModel.MAX_VALUE_BYTES)))),
                failure -> actions.warn(actions.describe(failure)));
    }

    /** Enables or disables the buttons for creating keys and for deleting the selection. */
    public void setDenied(boolean isCreateDenied, boolean isDeleteDenied) {
        addKey.setDisable(isCreateDenied);
        addDirectory.setDisable(isCreateDenied);
        delete.setDisable(isDeleteDenied);
    }

    /** Adds a control that comes and goes with the selection. In the header, it could move the rows. */
    public void addToFooter(Node control) {
        footer.getChildren().add(control);
    }

    /** Fits each column to its visible contents. */
    public void fitColumns() {
        columnHeader.fit();
    }

    /** Restores the default column widths. */
    public void resetColumns() {
        columnHeader.reset();
    }

    public ChildTable table() {
        return table;
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private List<TreeEntry> visibleRows() {
        return table.showingCells().stream()
                .flatMap(row -> row.entry().stream())
                .toList();
    }

    /** Returns the visible rows, plus the directory itself because the footer shows its key count. */
    private Stream<TreeEntry> visible() {
        List<TreeEntry> rows = visibleRows();
        return Stream.concat(
                shown.filter(_ -> !rows.isEmpty()).map(path -> TreeEntry.directory(path, 0)).stream(), rows.stream());
    }

    private void refresh() {
        shown.ifPresent(this::refresh);
    }

    private void refresh(TreePath directory) {
        rows.update(isOnScreen.getValue());
        boolean isSorted = rows.status() == DirectoryTableViewModel.Status.SORTED;
        List<Object> order =
                List.of(directory, rows.hasAllLevels(), rows.order().filter(_ -> isSorted));
        allLevels.setSelected(rows.hasAllLevels());
        table.setPlaces(rows.queue().map(LockQueue::places).orElse(Map.of()));
        table.show(rows.rows(), !order.equals(shownOrder));
        shownOrder = order;
        if (isOnScreen.getValue() && rows.status() != DirectoryTableViewModel.Status.READING) {
            Optional.ofNullable(positions.remove(directory)).ifPresent(table::restore);
        }
        if (isVisible()) {
            showStatus(directory, isSorted);
        }
    }

    private void showStatus(TreePath directory, boolean isSorted) {
        Children now = rows.listed();
        Optional<TreeRow> status = rows.loadStatus();
        summary.setText(now.isEmpty() ? "" : summary(directory, now, status));
        columnHeader.update();
        sorting.setText(sortingText());
        note.setText(noteText());
        Nodes.toggleStyleClass(
                sorting, "field-problem", !isSorted && rows.status() != DirectoryTableViewModel.Status.READING);
        // A hidden table would lose the focus on the way into a subdirectory.
        boolean awaitsRows = status.orElse(null) instanceof TreeRow.Loading && Nodes.ownsFocus(table);
        Nodes.show(children, !now.isEmpty() || awaitsRows);
        Nodes.show(empty, now.isEmpty());
        if (now.isEmpty()) {
            status.ifPresentOrElse(
                    this::explain,
                    () -> empty.display(
                            Icon.DIRECTORY_OPEN,
                            texts.get(rows.hasAllLevels() ? "directory.allLevels.empty" : "directory.empty.title"),
                            texts.get("directory.empty.sentence")));
        }
    }

    private String noteText() {
        if (rows.isFrozen()) {
            return texts.get("directory.allLevels.frozen");
        }
        return rows.queue()
                .map(queue -> texts.get("directory.queue", queue.first().label()))
                .orElse("");
    }

    private String sortingText() {
        return switch (rows.status()) {
            case UNSORTED -> "";
            case SORTED -> sortedText();
            case READING, INCOMPLETE, TOO_MANY_ROWS, TOO_MANY_BYTES, NARROWED, FAILED ->
                texts.get(
                        "directory.sort." + rows.status(),
                        DirectoryTableViewModel.MAX_SORTED_ROWS,
                        Sizes.text(DirectoryTableViewModel.MAX_VALUE_BYTES));
        };
    }

    private String sortedText() {
        if (rows.order().orElseThrow().by() != TableOrder.Property.TTL) {
            return "";
        }
        return texts.get(rows.hasUnknownTtls() ? "directory.sort.ttl.unknown" : "directory.sort.ttl");
    }

    private void explain(TreeRow status) {
        empty.display(
                status instanceof TreeRow.Loading ? Icon.STARTING : Icon.INFO,
                KeyCell.status(status, texts),
                status instanceof TreeRow.Unreadable unreadable ? unreadable.problem() : "");
    }

    private String summary(TreePath directory, Children listed, Optional<TreeRow> status) {
        if (rows.hasAllLevels()) {
            return status.map(row -> KeyCell.status(row, texts))
                    .orElseGet(() -> texts.get("directory.allLevels.summary", listed.keyCount()));
        }
        Optional<String> total =
                model.counts().of(TreeEntry.directory(directory, 0)).map(count -> CountTexts.keys(count, texts));
        if (status.isEmpty() && listed.directoryCount() == 0) {
            return total.orElse("");
        }
        String level = status.map(row -> KeyCell.status(row, texts))
                .orElseGet(() -> texts.get("directory.summary", listed.keyCount(), listed.directoryCount()));
        return total.map(keys -> texts.get("directory.total", keys, level)).orElse(level);
    }
}
