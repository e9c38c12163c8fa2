package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.tree.Children;
import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class ChildTableTest {

    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);
    private static final TreeEntry TIMED =
            TreeEntry.of(KeyNodes.expiring("/d/k000", "some text", 7, NOW.plus(Duration.ofMinutes(2))));

    private final List<String> opened = new ArrayList<>();
    private ChildTable table;

    @Start
    void start(Stage stage) {
        table = new ChildTable(
                Texts.load(), InstantSource.fixed(NOW), key -> opened.add(key.toString()), entry -> entry);
        stage.setScene(new Scene(table, 500, 280));
        stage.show();
        table.show(Children.of(Stream.concat(
                        Stream.of(TreeEntry.directory(TreePath.of("/d/sub"), 3), TIMED),
                        IntStream.range(1, 100)
                                .mapToObj(i -> TreeEntry.of(KeyNodes.key("/d/k%03d".formatted(i), "v", i))))
                .toList()));
        table.requestFocus();
    }

    @Test
    void enterOpensRowSelectedByKeyboard(FxRobot robot) {
        robot.push(KeyCode.DOWN).push(KeyCode.DOWN).push(KeyCode.ENTER);
        robot.push(KeyCode.END).push(KeyCode.ENTER);
        robot.push(KeyCode.PAGE_UP).push(KeyCode.HOME).push(KeyCode.ENTER);
        assertThat(opened).containsExactly("/d/k000", "/d/k099", "/d/sub");
    }

    @Test
    void doubleClickOpensRow(FxRobot robot) {
        robot.doubleClickOn("k002");
        assertThat(opened).containsExactly("/d/k002");
    }

    @Test
    void doubleClickOnScrollBarOpensNothing(FxRobot robot) {
        robot.doubleClickOn((Node) table.queryAccessibleAttribute(AccessibleAttribute.VERTICAL_SCROLLBAR));
        assertThat(opened).isEmpty();
        assertThat(table.cells()).noneMatch(ChildRow::isSelected);
    }

    @Test
    void rowHasAccessibleText(FxRobot robot) {
        robot.push(KeyCode.DOWN).push(KeyCode.DOWN);
        ChildRow row = (ChildRow) table.queryAccessibleAttribute(AccessibleAttribute.FOCUS_ITEM);
        assertThat(row.getAccessibleText()).isEqualTo("Key k000, some text, expires in 2 min");
        assertThat(row.queryAccessibleAttribute(AccessibleAttribute.SELECTED)).isEqualTo(true);
    }

    /**
     * A v3 directory has mod revision 0 if it comes from a listing, and a non-zero one if it comes from a watch event.
     * Neither may be shown.
     */
    @Test
    void showsNoRevisionForV3Directory(FxRobot robot) {
        robot.interact(() -> table.show(Children.of(List.of(v3Directory("/d/a", 0), v3Directory("/d/b", 9)))));
        assertThat(table.cells().stream().flatMap(row -> row.lookupAll(".label").stream()))
                .extracting(label -> ((Label) label).getText())
                .containsOnly("a", "b", "");
    }

    private static TreeEntry v3Directory(String key, long modRevision) {
        return new TreeEntry(TreePath.of(key), true, "", false, Optional.empty(), 0, modRevision, 0);
    }

    @Test
    void keepsSelectionWhenRowsChange(FxRobot robot) {
        robot.push(KeyCode.DOWN).push(KeyCode.DOWN);
        robot.interact(() -> table.show(Children.of(List.of(TIMED))));
        robot.push(KeyCode.ENTER);
        robot.interact(() -> table.show(Children.none()));
        robot.push(KeyCode.DOWN).push(KeyCode.ENTER);
        assertThat(opened).containsExactly("/d/k000");
    }
}
