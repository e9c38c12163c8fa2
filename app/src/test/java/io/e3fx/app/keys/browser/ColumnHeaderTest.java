package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.keys.browser.ColumnWidths.Column;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.DirectoryTableViewModel;
import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.MouseDrag;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Cursor;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class ColumnHeaderTest {

    private static final String LONG = "a-name-that-is-rather-long-for-a-column.json";

    private final ObjectProperty<ColumnWidths> columns = new SimpleObjectProperty<>(ColumnWidths.defaults());

    @AutoClose
    private final TestKit kit = new TestKit();

    private ChildTable table;
    private ColumnHeader header;

    @Start
    void start(Stage stage) {
        Texts texts = Texts.load();
        Background background = new Background(_ -> {}, new FxMailbox(Scheduler.SYSTEM, _ -> {}));
        KeyTreeViewModel keys = new KeyTreeViewModel(
                TreePath.ROOT,
                Optional.empty(),
                new LiveReads(new KitKeys(kit, ApiVersion.V3), background),
                Object::toString);
        DirectoryTableViewModel rows = new DirectoryTableViewModel(keys, new SimpleObjectProperty<>(Browsing.NONE));
        table = new ChildTable(keys, texts, InstantSource.fixed(Instant.EPOCH), _ -> {}, rows);
        header = new ColumnHeader(table, rows, columns, texts);
        header.update();
        header.follow();
        VBox.setVgrow(table, Priority.ALWAYS);
        Scene scene = new Scene(new VBox(header, table), 800, 280);
        scene.getStylesheets()
                .add(ColumnHeaderTest.class
                        .getResource("/io/e3fx/app/shell/settings/app.css")
                        .toExternalForm());
        stage.setScene(scene);
        stage.show();
        table.show(
                Children.of(List.of(
                        TreeEntry.of(KeyNodes.key("/d/" + LONG, "value", 7)),
                        TreeEntry.of(KeyNodes.key("/d/b", "value", 1234567)))),
                true);
    }

    @Test
    void draggingHandleResizesColumnInAllRows(FxRobot robot) {
        double before = width(Column.NAME);
        drag(robot, Column.NAME, 60);
        assertThat(width(Column.NAME)).isCloseTo(before + 60, within(2.0));
        double modified = width(Column.MODIFIED);
        drag(robot, Column.MODIFIED, -30);
        assertThat(width(Column.MODIFIED)).isCloseTo(modified + 30, within(2.0));
        assertThat(grip(Column.NAME).getCursor()).isEqualTo(Cursor.H_RESIZE);
        for (ChildRow row : table.cells()) {
            for (Column column : Column.values()) {
                assertThat(row.label(column).getWidth()).isEqualTo(width(column));
                assertThat(row.label(column).getLayoutX())
                        .isEqualTo(names().label(column).getLayoutX());
            }
        }
    }

    @Test
    void doubleClickFitsColumnToContents(FxRobot robot) {
        robot.interact(() -> columns.set(new ColumnWidths(Map.of(Column.NAME, 60.0))));
        robot.doubleClickOn(grip(Column.NAME));
        double fitted = width(Column.NAME);
        ChildRow longest = table.cells().getFirst();
        assertThat(fitted).isEqualTo(longest.contentWidth(longest.name()));
        assertThat(fitted).isGreaterThan(60);
    }

    @Test
    void arrowKeysResizeColumnAndEnterFitsIt(FxRobot robot) {
        ColumnResizeHandle grip = grip(Column.TTL);
        double before = width(Column.TTL);
        robot.interact(grip::requestFocus);
        robot.push(KeyCode.LEFT).push(KeyCode.LEFT).push(KeyCode.RIGHT);
        assertThat(width(Column.TTL)).isCloseTo(before + 10, within(1.5));
        robot.push(KeyCode.ENTER);
        assertThat(width(Column.TTL)).isEqualTo(ColumnWidths.MIN_WIDTH);
        assertThat(grip.getAccessibleText()).isEqualTo("Width of the TTL column");
        assertThat(grip.queryAccessibleAttribute(AccessibleAttribute.VALUE)).isEqualTo(ColumnWidths.MIN_WIDTH);
    }

    @Test
    void resizingRespectsMinimumWidths(FxRobot robot) {
        drag(robot, Column.NAME, 2_000);
        assertThat(names().value().getWidth())
                .isGreaterThanOrEqualTo(Math.floor(names().value().minWidth(-1)));
        drag(robot, Column.NAME, -2_000);
        assertThat(width(Column.NAME)).isBetween(ColumnWidths.MIN_WIDTH, 80.0);
    }

    @Test
    void fitsAndResetsAllColumns(FxRobot robot) {
        double before = width(Column.NAME);
        robot.interact(header::fit);
        ChildRow longest = table.cells().getFirst();
        assertThat(width(Column.NAME)).isEqualTo(longest.contentWidth(longest.name()));
        assertThat(width(Column.TTL)).isEqualTo(ColumnWidths.MIN_WIDTH);
        assertThat(columns.get()).as("the widths of other directories").isEqualTo(ColumnWidths.defaults());
        robot.interact(header::reset);
        assertThat(width(Column.NAME)).isEqualTo(before);
    }

    @Test
    void dropsOrClampsInvalidWidths() {
        ColumnWidths odd = new ColumnWidths(Map.of(Column.NAME, Double.NaN, Column.TTL, -5.0));
        assertThat(odd).isEqualTo(new ColumnWidths(Map.of(Column.TTL, ColumnWidths.MIN_WIDTH)));
        assertThat(odd.with(Column.TTL, 1e9).width(Column.TTL)).contains(ColumnWidths.MAX_WIDTH);
    }

    private void drag(FxRobot robot, Column column, double distance) {
        robot.interact(() -> MouseDrag.horizontally(grip(column), distance));
    }

    private ColumnsLine names() {
        return (ColumnsLine) header.lookup(".child-names");
    }

    private double width(Column column) {
        return names().label(column).getWidth();
    }

    private ColumnResizeHandle grip(Column column) {
        return header.lookupAll(".column-grip").stream()
                .map(ColumnResizeHandle.class::cast)
                .filter(grip -> grip.label().equals(names().label(column)))
                .findFirst()
                .orElseThrow();
    }
}
