package io.e3fx.app.ui;

import atlantafx.base.theme.Styles;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.Control;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Labeled;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TablePosition;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;

/** A read-only table that keeps its selection when its rows are replaced. Created by {@link Controls#table}. */
public final class Table<T> extends TableView<T> {

    /** Keeps the headers readable in a small window. */
    private static final double MIN_COLUMN_WIDTH = 100;

    /** Fits a ten-digit number with its group separators. */
    private static final double REVISION_WIDTH = 135;

    /** While the table scrolls sideways, one column must not fill the view. */
    private static final double MAX_SCROLLED_WIDTH = 280;

    /** The property in which JavaFX keeps the index of the row from which Shift extends the selection. */
    private static final String ANCHOR = "anchor";

    private final Controls ui;
    private final EmptyState empty = new EmptyState();
    private final ObjectProperty<Optional<T>> selected = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<List<T>> selection = new SimpleObjectProperty<>(List.of());
    private final IntegerProperty redraws = new SimpleIntegerProperty();
    private final Map<TableColumn<T, ?>, Comparator<T>> orders = new HashMap<>();
    private Function<T, ?> identity = row -> row;
    private Consumer<T> onClick = _ -> {};
    private Consumer<T> onDoubleClick = _ -> {};
    private boolean isReplacing;

    Table(Controls ui) {
        this.ui = ui;
        getStyleClass().add(Styles.DENSE);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        setMinHeight(0);
        setPlaceholder(empty);
        RowClicks.install(this, event -> RowClicks.<T>item(event).map(identity), this::clicked);
        getSelectionModel().selectedItemProperty().subscribe(_ -> readSelection());
        getSelectionModel().getSelectedIndices().subscribe(this::readSelection);
    }

    private void readSelection() {
        if (!isReplacing) {
            selected.set(Optional.ofNullable(getSelectionModel().getSelectedItem()));
            List<T> rows = getSelectionModel().getSelectedItems().stream()
                    .filter(Objects::nonNull)
                    .toList();
            if (!rows.equals(selection.get())) {
                selection.set(rows);
            }
        }
    }

    /** Scrolls sideways if the columns cannot shrink to fit, because a constrained table would hide the last ones. */
    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        double width = getWidth();
        boolean fits = getVisibleLeafColumns().stream()
                        .mapToDouble(TableColumn::getMinWidth)
                        .sum()
                <= width;
        if (fits) {
            setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        } else if (width > 0 && !UNCONSTRAINED_RESIZE_POLICY.equals(getColumnResizePolicy())) {
            setColumnResizePolicy(UNCONSTRAINED_RESIZE_POLICY);
            getVisibleLeafColumns()
                    .forEach(column -> resizeColumn(
                            column, Math.min(column.getPrefWidth(), MAX_SCROLLED_WIDTH) - column.getWidth()));
        }
    }

    /** Adds a column. Its header is the message {@code column.NAME} in the feature's resources. */
    public Table<T> column(String name, double width, Function<T, String> text) {
        return column(name, width, text, (_, _) -> {});
    }

    /** Adds a column. {@code decorate} can add a graphic or a style to each cell. The column's user data is its name. */
    public Table<T> column(String name, double width, Function<T, String> text, BiConsumer<Labeled, T> decorate) {
        return addColumn(name, width, text, (cell, row) -> {
            cell.setGraphic(null);
            decorate.accept(cell, row);
        });
    }

    /**
     * Adds a column for a table that is redrawn often. A cell keeps its graphic while {@code graphic} returns the same
     * node, because JavaFX styles a node from scratch each time it joins the scene.
     */
    public Table<T> graphicColumn(
            String name, double width, Function<T, String> text, BiFunction<Labeled, T, Optional<Node>> graphic) {
        return addColumn(
                name,
                width,
                text,
                (cell, row) -> cell.setGraphic(graphic.apply(cell, row).orElse(null)));
    }

    private Table<T> addColumn(String name, double width, Function<T, String> text, BiConsumer<Labeled, T> decorate) {
        TableColumn<T, String> column = new TableColumn<>(ui.text("column." + name));
        column.setCellValueFactory(row -> redraws.map(_ -> text.apply(row.getValue())));
        column.setCellFactory(_ -> new TableCell<>() {
            @Override
            protected boolean isItemChanged(String before, String now) {
                // Always update the cell, because rows with the same text may have different decorations.
                return true;
            }

            @Override
            protected void updateItem(String item, boolean isEmpty) {
                super.updateItem(item, isEmpty);
                setText(isEmpty ? null : item);
                if (isEmpty) {
                    setGraphic(null);
                } else {
                    decorate.accept(this, getItems().get(getIndex()));
                }
                if (getGraphic() instanceof ProgressBar bar) {
                    // It would consume the press that selects its row.
                    bar.setMouseTransparent(true);
                }
            }
        });
        column.setUserData(name);
        column.setPrefWidth(width);
        column.setMinWidth(Math.min(width, MIN_COLUMN_WIDTH));
        column.setSortable(false);
        column.setReorderable(false);
        getColumns().add(column);
        return this;
    }

    /** Adds a column for a key. A path that does not fit loses its beginning, which most keys share. */
    public Table<T> keyColumn(String name, double width, Function<T, String> path) {
        return column(name, width, path, (cell, _) -> {
            cell.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
            cell.setOnMouseEntered(_ -> cell.setTooltip(cell.isTextTruncated() ? new Tooltip(cell.getText()) : null));
            if (cell.getTooltip() != null) {
                cell.getTooltip().setText(cell.getText());
            }
        });
    }

    /** Adds a column for a revision or an index, which does not shrink below ten digits. */
    public Table<T> revisionColumn(String name, Function<T, String> text) {
        return column(name, REVISION_WIDTH, text).atLeast(REVISION_WIDTH);
    }

    /** Keeps the last added column from shrinking below this width. */
    public Table<T> atLeast(double width) {
        getColumns().getLast().setMinWidth(width);
        return this;
    }

    /** Hides the last added column while the table is narrower than this, to leave space for more important ones. */
    public Table<T> hiddenBelow(double tableWidth) {
        getColumns()
                .getLast()
                .visibleProperty()
                .bind(widthProperty().isEqualTo(0).or(widthProperty().greaterThanOrEqualTo(tableWidth)));
        return this;
    }

    /** Makes the last added column sortable, with this ascending order. */
    public Table<T> sortedBy(Comparator<T> order) {
        getColumns().getLast().setSortable(true);
        orders.put(getColumns().getLast(), order);
        setSortPolicy(_ -> {
            FXCollections.sort(getItems(), order());
            return true;
        });
        return this;
    }

    private Comparator<T> order() {
        Comparator<T> order = (_, _) -> 0;
        for (TableColumn<T, ?> column : getSortOrder()) {
            Comparator<T> next = Objects.requireNonNull(orders.get(column));
            order = order.thenComparing(
                    column.getSortType() == TableColumn.SortType.ASCENDING ? next : next.reversed());
        }
        return order;
    }

    /** Sets what identifies a row across updates. By default, it is the whole row. */
    public Table<T> identifiedBy(Function<T, ?> id) {
        identity = id;
        return this;
    }

    /** Sets the action of Enter and of a click on a row. */
    public Table<T> onOpen(Consumer<T> open) {
        Nodes.onKey(this, KeyCode.ENTER, () -> selected().ifPresent(open));
        onClick = open;
        return this;
    }

    public Table<T> onDoubleClick(Consumer<T> action) {
        onDoubleClick = action;
        return this;
    }

    private void clicked(Object id, MouseEvent click) {
        find(id).ifPresent(click.getClickCount() == 2 ? onDoubleClick : onClick);
    }

    /** What the table shows while it has no rows. */
    public EmptyState empty() {
        return empty;
    }

    /** The selected row. Unlike the selection model's value, it is not briefly cleared while rows are replaced. */
    public ReadOnlyObjectProperty<Optional<T>> selectedProperty() {
        return selected;
    }

    public Optional<T> selected() {
        return selected.get();
    }

    /** Like {@link #selectedProperty}, for a table in which several rows can be selected. */
    public ReadOnlyObjectProperty<List<T>> selectionProperty() {
        return selection;
    }

    /** Replaces the rows. Selected rows that remain stay selected, and no other becomes selected. */
    public void setRows(List<T> unsorted) {
        List<T> rows = unsorted.stream().sorted(order()).toList();
        if (rows.equals(getItems())) {
            return;
        }
        Set<Object> kept = selection.get().stream().map(identity).collect(Collectors.toSet());
        Optional<?> anchor = anchor().map(identity);
        isReplacing = true;
        getItems().setAll(rows);
        getSelectionModel().clearSelection();
        int[] same = IntStream.range(0, rows.size())
                .filter(row -> kept.contains(identity.apply(rows.get(row))))
                .toArray();
        if (same.length > 1) {
            getSelectionModel().selectIndices(same[0], same);
        }
        if (same.length > 0) {
            getSelectionModel()
                    .select(selected().map(identity).flatMap(this::find).orElse(rows.get(same[0])));
        }
        getProperties().remove(ANCHOR);
        anchor.flatMap(this::find)
                .ifPresent(row -> getProperties().put(ANCHOR, new TablePosition<>(this, rows.indexOf(row), null)));
        isReplacing = false;
        readSelection();
    }

    private Optional<T> anchor() {
        int row = getProperties().get(ANCHOR) instanceof TablePosition<?, ?> position ? position.getRow() : -1;
        return row >= 0 && row < getItems().size() ? Optional.of(getItems().get(row)) : Optional.empty();
    }

    /**
     * Updates cell texts that depend on outside state, such as the time. Unlike {@link #refresh}, this reuses the
     * cells.
     */
    public void redraw() {
        redraws.set(redraws.get() + 1);
    }

    /** The rows that are on screen, as of the last layout. */
    public List<T> visibleRows() {
        return visibleRows(this, getItems());
    }

    /** The items that a list or a table has on screen, as of the last layout. */
    public static <T> List<T> visibleRows(Control view, List<T> items) {
        if (!(view.lookup(".virtual-flow") instanceof VirtualFlow<?> flow)) {
            return List.of();
        }
        IndexedCell<?> first = flow.getFirstVisibleCell();
        IndexedCell<?> last = flow.getLastVisibleCell();
        if (first == null || last == null) {
            return List.of();
        }
        int to = Math.clamp(last.getIndex() + 1, 0, items.size());
        return List.copyOf(items.subList(Math.clamp(first.getIndex(), 0, to), to));
    }

    /** Selects the row with this identity, if there is one, and scrolls to it. */
    public void select(Object id) {
        find(id).ifPresent(row -> {
            getSelectionModel().select(row);
            scrollTo(row);
        });
    }

    /** Selects the first row, unless a row is selected. */
    public void ensureSelection() {
        if (selected().isEmpty()) {
            getSelectionModel().selectFirst();
        }
    }

    private Optional<T> find(Object id) {
        return getItems().stream().filter(row -> id.equals(identity.apply(row))).findFirst();
    }
}
