package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.ChangeMarks;
import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.LineFlow;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/** A table of a directory's children, in which one row can be selected and opened. Confined to the FX thread. */
public final class ChildTable extends LineFlow<ChildRow> {

    private final Texts texts;
    private final InstantSource clock;
    private final Consumer<TreePath> open;
    private final UnaryOperator<TreeEntry> complete;
    private ChangeMarks marks = new ChangeMarks(0);
    private Children children = Children.none();
    private Optional<TreePath> selected = Optional.empty();
    private ColumnWidths columns = ColumnWidths.defaults();

    ChildTable(Texts texts, InstantSource clock, Consumer<TreePath> open, UnaryOperator<TreeEntry> complete) {
        this.texts = texts;
        this.clock = clock;
        this.open = open;
        this.complete = complete;
        setId("directory-table");
        getStyleClass().add("child-table");
        setAccessibleRole(AccessibleRole.LIST_VIEW);
        setAccessibleText(texts.get("directory.accessible"));
        addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        addEventHandler(MouseEvent.MOUSE_CLICKED, this::clicked);
        addEventHandler(MouseEvent.MOUSE_PRESSED, press -> select(indexAt(press.getY())));
    }

    void show(Children next) {
        Children before = children;
        children = next;
        linesChanged(before.size(), index -> next.indexOf(before.get(index).key()));
    }

    void setColumnWidths(ColumnWidths next) {
        columns = next;
        refresh();
    }

    /** Updates the TTL countdowns. */
    void tick() {
        if (cells().stream()
                .flatMap(row -> row.entry().stream())
                .anyMatch(entry -> entry.expiration().isPresent())) {
            refresh();
        }
    }

    void setMarks(ChangeMarks next) {
        marks = next;
    }

    @Override
    protected int lineCount() {
        return children.size();
    }

    @Override
    protected ChildRow newCell() {
        return new ChildRow(texts, clock);
    }

    @Override
    protected void fill(ChildRow row, int index) {
        TreeEntry entry = complete.apply(children.get(index));
        row.setColumnWidths(columns);
        row.show(entry, marks, index, selected.filter(entry.key()::equals).isPresent());
    }

    @Override
    public @Nullable Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return attribute == AccessibleAttribute.FOCUS_ITEM
                ? cells().stream().filter(ChildRow::isSelected).findFirst().orElse(null)
                : super.queryAccessibleAttribute(attribute, parameters);
    }

    private void select(int index) {
        if (index < children.size()) {
            selected = Optional.of(children.get(index).key());
            scrollIntoView(index);
            layout();
            notifyAccessibleAttributeChanged(AccessibleAttribute.FOCUS_ITEM);
        }
    }

    private void step(int from, int to) {
        if (!children.isEmpty()) {
            select(from < 0 ? 0 : Math.clamp(to, 0, children.size() - 1));
        }
    }

    private void pressed(KeyEvent press) {
        int index = selected.map(children::indexOf).orElse(-1);
        switch (press.getCode()) {
            case UP -> step(index, index - 1);
            case DOWN -> step(index, index + 1);
            case PAGE_UP -> step(index, index - visibleLineCount());
            case PAGE_DOWN -> step(index, index + visibleLineCount());
            case HOME -> step(0, 0);
            case END -> step(0, Integer.MAX_VALUE);
            case ENTER -> {
                if (index >= 0) {
                    open.accept(children.get(index).key());
                }
            }
            default -> {
                return;
            }
        }
        press.consume();
    }

    private void clicked(MouseEvent click) {
        int index = indexAt(click.getY());
        if (click.getClickCount() == 2 && index < children.size()) {
            open.accept(children.get(index).key());
        }
    }
}
