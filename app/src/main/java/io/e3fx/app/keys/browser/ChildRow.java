package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.browser.ColumnWidths.Column;
import io.e3fx.app.keys.tree.ChangeMarks;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.UnixTime;
import io.e3fx.icons.Icon;
import io.e3fx.text.Sizes;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/** One row of a directory's table: name, value preview or fields, size, TTL and mod revision. */
final class ChildRow extends ColumnsLine {

    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass DECODED = PseudoClass.getPseudoClass("decoded");

    private final Texts texts;
    private final InstantSource clock;
    private final Label size = label(Column.SIZE);
    private final Label ttl = label(Column.TTL);
    private final Label modified = label(Column.MODIFIED);
    private final Node key = Icon.KEY.view();
    private final Node directory = Icon.DIRECTORY.view();
    private final Label place = Nodes.unshrinkable(Nodes.label("", "queue-place"));
    private final ChangeMark mark;
    private Optional<TreeEntry> shown = Optional.empty();
    private int index;
    private boolean isSelected;

    ChildRow(Texts texts, InstantSource clock) {
        super("child-row");
        this.texts = texts;
        this.clock = clock;
        mark = new ChangeMark(texts);
        setAccessibleRole(AccessibleRole.LIST_ITEM);
        addEventFilter(MouseEvent.MOUSE_ENTERED_TARGET, entered -> {
            if (entered.getTarget() instanceof Label cell && (cell.equals(value()) || fields().contains(cell))) {
                offerDate(cell);
            }
        });
    }

    /** The tooltip follows the cell, whose text changes under a resting pointer when the table scrolls. */
    private void offerDate(Label cell) {
        cell.tooltipProperty()
                .bind(cell.textProperty()
                        .map(text -> UnixTime.parse(text)
                                .map(time -> new Tooltip(time.describe(texts, ZoneId.systemDefault())))
                                .orElse(null)));
    }

    void show(
            TreeEntry entry,
            DirectoryTableViewModel table,
            KeyTreeViewModel keys,
            int newIndex,
            Optional<Integer> queuePlace) {
        List<String> cells = table.cells(entry);
        String shownName = table.name(entry);
        ChangeMarks marks = keys.marks();
        shown = Optional.of(entry);
        index = newIndex;
        isSelected = keys.selectionProperty().get().contains(entry.key());
        pseudoClassStateChanged(SELECTED, isSelected);
        showFields(cells);
        size.setText(entry.isDirectory() || entry.lacksValue() ? "" : Sizes.text(entry.valueBytes()));
        name().show(shownName, () -> table.sharedPrefix(entry));
        String stored = table.storedName(entry);
        boolean isDecoded = !stored.equals(shownName);
        name().pseudoClassStateChanged(DECODED, isDecoded);
        name().setRemark(isDecoded ? texts.get("directory.name.stored", stored) : "");
        Node icon = entry.isDirectory() ? directory : key;
        place.setText(queuePlace.map(number -> "#" + number).orElse(""));
        name().setGraphic(queuePlace.isPresent() ? place : icon);
        value().setText(entry.valuePreview());
        String time = entry.ttlText(clock.instant(), texts);
        ttl.setText(entry.hasUnknownTtl() ? texts.get("details.lease") : time);
        modified.setText(entry.hasRevisions() ? Texts.number(entry.modRevision()) : "");
        setAccessibleText(texts.get(
                        "directory.row.accessible",
                        texts.get(entry.isDirectory() ? "tree.line.directory" : "tree.line.key"),
                        shownName,
                        cells.isEmpty() ? entry.valuePreview() : String.join(", ", cells),
                        KeyCell.accessibleTtl(texts, entry, time))
                + queuePlace
                        .map(number -> texts.get("directory.queue.place", number))
                        .orElse("")
                + mark.show(marks.of(entry.key(), entry.isDirectory()), entry.isDirectory()));
        Label marked = fields().isEmpty() ? value() : fields().getFirst();
        value().setGraphic(marked.equals(value()) && mark.isVisible() ? mark : null);
        marked.setGraphic(mark.isVisible() ? mark : null);
    }

    Optional<TreeEntry> entry() {
        return shown;
    }

    @Override
    public @Nullable Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return switch (attribute) {
            case INDEX -> index;
            case SELECTED -> isSelected;
            default -> super.queryAccessibleAttribute(attribute, parameters);
        };
    }
}
