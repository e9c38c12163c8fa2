package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.EntryList;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.ui.DragSelection;
import io.e3fx.app.ui.LineFlow;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RowClicks;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/** A table of a directory's children. It shows and sets the selection of the tab. Confined to the FX thread. */
public final class ChildTable extends LineFlow<ChildRow> {

    /** A scroll position, with the visible rows and the index of the first, so that it survives changes to other rows. */
    record Position(double offsetPixels, int firstIndex, List<TreePath> visible) {}

    private static final PseudoClass CURSOR = PseudoClass.getPseudoClass("cursor");

    private final KeyTreeViewModel keys;
    private final Texts texts;
    private final InstantSource clock;
    private final Consumer<TreePath> open;
    private final DirectoryTableViewModel model;
    private EntryList rows = Children.none();
    private Map<TreePath, Integer> places = Map.of();
    private ColumnWidths columns = ColumnWidths.defaults();
    private Map<Integer, Double> fieldWidths = Map.of();

    /** The index at which the cursor was last seen, which is used if its row has disappeared. */
    private int lastIndex = -1;

    private boolean isDragSelecting;

    ChildTable(
            KeyTreeViewModel keys,
            Texts texts,
            InstantSource clock,
            Consumer<TreePath> open,
            DirectoryTableViewModel model) {
        this.keys = keys;
        this.texts = texts;
        this.clock = clock;
        this.open = open;
        this.model = model;
        setId("directory-table");
        getStyleClass().add("child-table");
        setAccessibleRole(AccessibleRole.LIST_VIEW);
        setAccessibleText(texts.get("directory.accessible"));
        addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
        DragSelection.install(this, this::dragged);
        RowClicks.install(this, event -> cellAt(event).flatMap(ChildRow::entry).map(TreeEntry::key), this::clicked);
    }

    /** Shows the rows. If they have a new order, the table starts at the top; otherwise the visible rows keep their place. */
    void show(EntryList next, boolean hasNewOrder) {
        EntryList before = rows;
        rows = next;
        cursor().map(rows::indexOf).filter(index -> index >= 0).ifPresent(index -> lastIndex = index);
        if (hasNewOrder) {
            scrollBy(Double.NEGATIVE_INFINITY);
        }
        linesChanged(before.size(), index -> hasNewOrder || isAtTop() ? index : stayingIndex(before, index));
    }

    /** Sets the places in a lock's queue, for the next call of {@link #show}. */
    void setPlaces(Map<TreePath, Integer> next) {
        places = next;
    }

    /** The index of the first visible row. */
    int firstIndex() {
        return indexAt(0);
    }

    Position position() {
        int first = firstIndex();
        return new Position(
                offsetPixels(),
                first,
                IntStream.range(first, Math.min(rows.size(), first + visibleLineCount()))
                        .mapToObj(index -> rows.get(index).key())
                        .toList());
    }

    /** Scrolls back to the first of the position's rows that is still before its neighbour. */
    void restore(Position position) {
        List<Integer> indexes = position.visible().stream().map(rows::indexOf).toList();
        int shift = 0;
        for (int row = 0; position.offsetPixels() > 0 && row + 1 < indexes.size(); row++) {
            int index = indexes.get(row);
            if (index >= 0 && indexes.get(row + 1) == index + 1) {
                shift = index - position.firstIndex() - row;
                break;
            }
        }
        scrollBy(position.offsetPixels() + shift * lineHeight() - offsetPixels());
    }

    /** A row that a change has moved elsewhere must not take the view with it. */
    private int stayingIndex(EntryList before, int index) {
        int now = rows.indexOf(before.get(index).key());
        boolean staysBeforeNext =
                index + 1 == before.size() || rows.indexOf(before.get(index + 1).key()) == now + 1;
        return staysBeforeNext ? now : -1;
    }

    void setColumnWidths(ColumnWidths next, Map<Integer, Double> nextFields) {
        fieldWidths = nextFields;
        columns = next;
        refresh();
    }

    /** The key or directory of the row at a y coordinate. */
    public Optional<TreePath> keyAt(double y) {
        int index = indexAt(y);
        return index >= 0 && index < rows.size() ? Optional.of(rows.get(index).key()) : Optional.empty();
    }

    /** Updates the TTL countdowns. */
    void tick() {
        if (cells().stream()
                .flatMap(row -> row.entry().stream())
                .anyMatch(entry -> entry.expiration().isPresent())) {
            refresh();
        }
    }

    @Override
    protected int lineCount() {
        return rows.size();
    }

    @Override
    protected ChildRow newCell() {
        return new ChildRow(texts, clock);
    }

    @Override
    protected void fill(ChildRow row, int index) {
        // JavaFX lays out hidden nodes too. The table is refreshed when it returns.
        if (Nodes.isHidden(this)) {
            return;
        }
        TreeEntry listed = rows.get(index);
        // The preview of a directory is its key count.
        TreeEntry entry = keys.counts()
                .of(listed)
                .map(count -> listed.with(CountTexts.keys(count, texts), listed.lease(), listed.expiration()))
                .orElseGet(() -> keys.previews().complete(listed));
        row.setColumnWidths(columns, fieldWidths);
        row.show(entry, model, keys, index, Optional.ofNullable(places.get(listed.key())));
        row.pseudoClassStateChanged(CURSOR, cursor().equals(Optional.of(listed.key())));
    }

    @Override
    public @Nullable Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return switch (attribute) {
            case MULTIPLE_SELECTION -> true;
            case FOCUS_ITEM ->
                cells().stream()
                        .filter(row -> row.entry().map(TreeEntry::key).equals(cursor()))
                        .findFirst()
                        .orElse(null);
            default -> super.queryAccessibleAttribute(attribute, parameters);
        };
    }

    private Optional<TreePath> cursor() {
        return keys.selectionProperty()
                .get()
                .cursor()
                .filter(_ -> keys.selection().isInTable())
                .map(LineId::key);
    }

    private void select(int index, SelectMode how) {
        lastIndex = index;
        keys.selection().selectRow(rows.get(index).key(), how, rows);
        scrollIntoView(index);
        layout();
        notifyAccessibleAttributeChanged(AccessibleAttribute.FOCUS_ITEM);
    }

    private void step(int index, KeyEvent press) {
        if (rows.size() > 0) {
            select(Math.clamp(index, 0, rows.size() - 1), press.isShiftDown() ? SelectMode.EXTEND : SelectMode.ONLY);
        }
    }

    private void pressed(KeyEvent press) {
        if (press.isAltDown() || Shortcuts.goesToParent(press)) {
            return;
        }
        int found = cursor().map(rows::indexOf).orElse(-1);
        int index = found < 0 && cursor().isPresent() ? lastIndex : found;
        switch (Shortcuts.opensRow(press) ? KeyCode.ENTER : press.getCode()) {
            case UP -> step(index - 1, press);
            case DOWN -> step(found < 0 ? index : index + 1, press);
            case PAGE_UP -> step(index - visibleLineCount(), press);
            case PAGE_DOWN -> step(index + visibleLineCount(), press);
            case HOME -> step(0, press);
            case END -> step(Integer.MAX_VALUE, press);
            case SPACE -> {
                if (found >= 0) {
                    select(found, SelectMode.TOGGLE);
                }
            }
            case ENTER -> {
                if (found >= 0) {
                    open.accept(rows.get(found).key());
                }
            }
            case A -> {
                if (!press.isShortcutDown()) {
                    return;
                }
                keys.selection().selectAllRows(rows);
            }
            default -> {
                return;
            }
        }
        press.consume();
    }

    private void pressed(MouseEvent press) {
        int index = indexAt(press.getY());
        boolean isPrimary = press.getButton() == MouseButton.PRIMARY;
        isDragSelecting = isPrimary && index < rows.size() && !press.isShortcutDown();
        if (index >= rows.size()) {
            keys.selection().clear();
        } else if (isPrimary && (press.isShiftDown() || press.isShortcutDown())) {
            select(index, press.isShiftDown() ? SelectMode.EXTEND : SelectMode.TOGGLE);
        } else if (isPrimary
                || !keys.selection().isInTable()
                || !keys.selectionProperty().get().contains(rows.get(index).key())) {
            select(index, SelectMode.ONLY);
        }
    }

    private void dragged(MouseEvent drag) {
        int index =
                Math.min(indexAt(Math.clamp(drag.getY(), -lineHeight(), getHeight() + lineHeight())), rows.size() - 1);
        if (isDragSelecting && index >= 0 && index != lastIndex) {
            select(index, SelectMode.EXTEND);
        }
    }

    private void clicked(TreePath key, MouseEvent click) {
        if (click.getClickCount() == 2 && rows.indexOf(key) >= 0) {
            open.accept(key);
        }
    }
}
