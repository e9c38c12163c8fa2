package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeLines;
import io.e3fx.app.ui.LineFlow;
import io.e3fx.client.tree.TreePath;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import org.jspecify.annotations.Nullable;

/** The scrolling pane that draws the visible lines of the key tree. Confined to the FX thread. */
public final class LinesPane extends LineFlow<KeyCell> {

    private final Supplier<KeyCell> cellFactory;
    private TreeLines lines = TreeLines.none();

    /** A line to scroll into view as soon as it exists and the pane's size is known. */
    private Optional<LineId> awaited = Optional.empty();

    LinesPane(Supplier<KeyCell> cellFactory) {
        this.cellFactory = cellFactory;
        getStyleClass().add("key-lines");
        setAccessibleRole(AccessibleRole.TREE_VIEW);
    }

    public TreeLines lines() {
        return lines;
    }

    /** The key or directory of the line at a y coordinate. */
    public Optional<TreePath> keyAt(double y) {
        int index = indexAt(y);
        return index >= 0 && index < lines.size()
                ? Optional.of(lines.get(index)).filter(TreeLine::isNode).map(TreeLine::key)
                : Optional.empty();
    }

    void show(TreeLines next) {
        TreeLines before = lines;
        lines = next;
        linesChanged(before.size(), place -> next.indexOf(before.get(place).id()));
    }

    /** Scrolls the cursor's line into view as soon as that line exists. */
    void follow(Optional<LineId> cursor) {
        awaited = cursor;
        // A frame is styled before it is laid out, so the highlight would otherwise lag one frame behind the editor.
        cells().forEach(KeyCell::showSelection);
        refresh();
        notifyAccessibleAttributeChanged(AccessibleAttribute.FOCUS_ITEM);
    }

    /** Returns the line at this y coordinate, or the root for the area below the last line. */
    TreeLine lineAt(double y) {
        int place = indexAt(y);
        return lines.get(place < lines.size() ? place : 0);
    }

    @Override
    protected int lineCount() {
        return lines.size();
    }

    @Override
    protected KeyCell newCell() {
        return cellFactory.get();
    }

    @Override
    protected void fill(KeyCell cell, int place) {
        cell.show(lines.get(place), place);
    }

    @Override
    protected void aboutToLayOut() {
        int place = awaited.map(lines::indexOf).orElse(-1);
        if (place >= 0) {
            awaited = Optional.empty();
            scrollIntoView(place);
        }
    }

    @Override
    public @Nullable Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return switch (attribute) {
            case MULTIPLE_SELECTION -> true;
            case ROW_AT_INDEX ->
                cells().stream()
                        .filter(cell -> Objects.equals(parameters[0], cell.index()))
                        .findFirst()
                        .orElse(null);
            case FOCUS_ITEM -> cursorCell().orElse(null);
            default -> super.queryAccessibleAttribute(attribute, parameters);
        };
    }

    private Optional<KeyCell> cursorCell() {
        // The cursor may have moved since the last frame.
        layout();
        return cells().stream().filter(KeyCell::isCursor).findFirst();
    }
}
