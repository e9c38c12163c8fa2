package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.SelectionMode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class TableTest {

    private Table<String> table;

    @Start
    void start(Stage stage) {
        table = new Controls(Texts.load(), "leases").<String>table("list", "keys");
        table.column("attached", 200, row -> row).getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        table.setRows(List.of("b", "c", "d", "e"));
        stage.setScene(new Scene(table, 300, 400));
        stage.show();
    }

    @Test
    void shiftClickExtendsFromTheClickedRowAfterRowsHaveMoved(FxRobot robot) {
        robot.clickOn("c");
        robot.interact(() -> table.setRows(List.of("a", "b", "c", "d", "e")));
        shiftClick(robot, "e");
        assertThat(FxExtension.onFx(table.selectionProperty()::get)).containsExactly("c", "d", "e");

        robot.interact(() -> table.setRows(List.of("c", "d", "e")));
        shiftClick(robot, "d");
        assertThat(FxExtension.onFx(table.selectionProperty()::get)).containsExactly("c", "d");
    }

    private static void shiftClick(FxRobot robot, String row) {
        FxExtension.flush();
        Node cell = robot.lookup(row).query();
        robot.interact(() -> MouseDrag.shiftClick(cell));
    }
}
