package io.e3fx.app.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import javafx.scene.Scene;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class ToolPanesTest {

    private final Region content = new StackPane();
    private final Region note = new Region();
    private BorderPane page;
    private ToolPanes panes;

    /** Uses a separate stage, because resizing the shared one would affect later tests. */
    @Start
    void start(Stage shared) {
        panes = new ToolPanes(new StackPane(), 0.55, true, Texts.load());
        panes.add("test", "Test", Icon.INFO, () -> content);
        page = new BorderPane(panes);
        Stage stage = new Stage();
        stage.setScene(new Scene(page, 600, 600));
        stage.show();
    }

    @Test
    void openPaneKeepsHeightAfterThePageShrinksAndGrows(FxRobot robot) {
        robot.interact(() -> panes.open("test"));
        double height = height();
        for (int i = 0; i < 3; i++) {
            // Taking 10 pixels from the page shrinks only the main area; taking 90 also shrinks the open pane.
            shrink(robot, 10);
            assertThat(height()).isCloseTo(height, within(1.0));
            shrink(robot, 90);
            assertThat(height()).isLessThan(height);
            robot.interact(() -> page.setTop(null));
            assertThat(height()).isCloseTo(height, within(1.0));
        }
    }

    /**
     * The app can open a pane before JavaFX has laid out the page. That happens right after the workspace is replaced,
     * for example when authentication is enabled.
     */
    @Test
    void openingPaneBeforeFirstLayoutKeepsOtherDividers(FxRobot robot) {
        Region details = new StackPane();
        robot.interact(() -> {
            Region tree = new StackPane();
            Region editor = new StackPane();
            tree.setMinWidth(100);
            editor.setMinWidth(200);
            details.setMinWidth(35);
            SplitPane keys = new SplitPane(tree, editor, details);
            keys.setDividerPositions(0.25, 0.75);
            SplitPane.setResizableWithParent(tree, false);
            SplitPane.setResizableWithParent(details, false);
            ToolPanes fresh = new ToolPanes(keys, 0.55, true, Texts.load());
            fresh.add("test", "Test", Icon.INFO, StackPane::new);
            page.setCenter(fresh);
            fresh.open("test");
            page.applyCss();
            page.layout();
            assertThat(details.getWidth()).isCloseTo(keys.getWidth() / 4, within(10.0));
        });
    }

    private void shrink(FxRobot robot, double height) {
        robot.interact(() -> {
            note.setMinHeight(height);
            page.setTop(note);
        });
    }

    private double height() {
        return FxExtension.onFx(content::getHeight);
    }
}
