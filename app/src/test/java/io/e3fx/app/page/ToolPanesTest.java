package io.e3fx.app.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class ToolPanesTest {

    private final Region content = new StackPane();
    private final Region note = new Region();
    private BorderPane page;
    private ToolPanes panes;

    /** Uses a separate stage, because resizing the shared one would affect later tests. */
    @Start
    void start(Stage shared) {
        panes = new ToolPanes(new StackPane(), 0.55, Texts.load());
        panes.add("test", "Test", Icon.INFO, content);
        page = new BorderPane(panes);
        Stage stage = new Stage();
        stage.setScene(new Scene(page, 600, 600));
        stage.show();
    }

    @Test
    void bannerDoesNotMoveTheContentOfTheClusterPage(FxRobot robot) {
        Region cards = new StackPane();
        robot.interact(() -> {
            panes.addClusterSection("cards", "Cards", cards);
            panes.open("cards");
        });
        double top = cards.localToScene(0, 0).getY();
        robot.interact(() -> {
            note.setMinHeight(60);
            panes.addBanner(note);
            page.layout();
        });
        assertThat(note.getScene()).isNotNull();
        assertThat(cards.localToScene(0, 0).getY()).isEqualTo(top);
    }

    @Test
    void openPaneKeepsHeightAfterBannersAppearAndDisappear(FxRobot robot) {
        robot.interact(() -> panes.open("test"));
        double height = height();
        for (int i = 0; i < 3; i++) {
            // The main area has enough spare height only for the small banner.
            showBanner(robot, 10);
            assertThat(height()).isCloseTo(height, within(1.0));
            showBanner(robot, 90);
            assertThat(height()).isLessThan(height);
            robot.interact(() -> page.setTop(null));
            assertThat(height()).isCloseTo(height, within(1.0));
        }
    }

    /**
     * A replacement workspace (after authentication is enabled, for example) receives a command before its first
     * layout.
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
            ToolPanes fresh = new ToolPanes(keys, 0.55, Texts.load());
            fresh.add("test", "Test", Icon.INFO, new StackPane());
            page.setCenter(fresh);
            fresh.open("test");
            page.applyCss();
            page.layout();
            assertThat(details.getWidth()).isCloseTo(keys.getWidth() / 4, within(10.0));
        });
    }

    @Test
    void bannerDoesNotMoveTabsOfClusterPage(FxRobot robot) {
        robot.interact(() -> {
            panes.addClusterSection("section", "Section", new StackPane());
            panes.addBanner(note);
            panes.open("section");
            page.applyCss();
            page.layout();
            Node tab = panes.lookup("#section-section");
            double y = tab.localToScene(0, 0).getY();

            note.setMinHeight(50);
            page.layout();
            assertThat(note.getHeight()).isEqualTo(50);
            assertThat(tab.localToScene(0, 0).getY()).isEqualTo(y);

            panes.showKeys();
            assertThat(tab.getScene()).isNull();
            assertThat(note.getScene()).isNotNull();
        });
    }

    private void showBanner(FxRobot robot, double height) {
        robot.interact(() -> {
            note.setMinHeight(height);
            page.setTop(note);
        });
    }

    private double height() {
        return FxExtension.onFx(() -> {
            page.applyCss();
            page.layout();
            return content.getHeight();
        });
    }
}
