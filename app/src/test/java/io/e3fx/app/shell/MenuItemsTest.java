package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.shell.workspace.MenuItems;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import java.util.List;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;

@ExtendWith(FxExtension.class)
@Tag("extended")
class MenuItemsTest {

    @Test
    void hiddenItemIsAlignedWhenShownAgain(FxRobot robot) {
        robot.interact(() -> {
            BooleanProperty offered = new SimpleBooleanProperty(true);
            CommandTable table = new CommandTable().on(AppCommand.EDIT, () -> {});
            table.offerWhen(AppCommand.EDIT, offered);
            MenuItem edit = new MenuItems(Texts.load(), table).item(AppCommand.EDIT);
            MenuItem other = new MenuItem("Other");
            Menu menu = new Menu("Key", null, edit, other);
            Stage stage = new Stage();
            stage.setScene(new Scene(new MenuBar(menu), 400, 300));
            stage.show();
            try {
                for (boolean isOffered : List.of(true, false, true)) {
                    menu.hide();
                    offered.set(isOffered);
                    menu.show();
                    if (!isOffered) {
                        // Force a layout of the item while it is hidden, to simulate a style change.
                        ((Parent) edit.getStyleableNode()).requestLayout();
                    }
                    edit.getParentPopup().getScene().getRoot().layout();
                }
                assertThat(labelX(edit)).isEqualTo(labelX(other));
            } finally {
                stage.hide();
            }
        });
    }

    private static double labelX(MenuItem item) {
        return item.getStyleableNode().lookup(".label").getLayoutX();
    }
}
