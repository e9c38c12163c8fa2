package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.cluster.auth.AccountsTool;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The navigation rail in a window of 1280x800. */
class RailTest extends KitWindow {

    @BeforeEach
    void connectWithTwentyKeys() {
        driver.robot().interact(() -> {
            wiring.window().window().setWidth(1280);
            wiring.window().window().setHeight(800);
        });
        for (int i = 10; i < 30; i++) {
            put("/k" + i, "old");
        }
        connect();
    }

    @Test
    void treeStillShowsTenRowsWhenDrawerIsOpen() {
        driver.expect("the keys", () -> driver.isInTree("/k29"));
        driver.click("#tool-changes");
        driver.expect(
                "the drawer",
                () -> driver.count(".tool-content") == 1
                        && bounds(".tool-content").getHeight() > 180);
        driver.expect("10 whole rows", () -> {
            double bottom = bounds("#key-tree").getMaxY();
            return driver.robot().lookup("#key-tree .key-cell").queryAll().stream()
                            .filter(row -> Driver.isShown(row) && bounds(row).getMaxY() <= bottom)
                            .count()
                    >= 10;
        });
    }

    /** This is what a task bar and a title bar leave of 1920x1080 at 200%. */
    @Test
    void railAndDrawerButtonsFitAShortWindow() {
        driver.robot().interact(() -> {
            Stage window = (Stage) wiring.window().window();
            window.setMinHeight(0);
            window.setHeight(460);
        });
        driver.expect("both are inside the window", () -> {
            double bottom = bounds(".status-line").getMinY() + 1;
            return bottom < 460
                    && bounds("#page-activity").getMaxY() <= bottom
                    && bounds("#tool-changes").getMaxY() <= 460;
        });
    }

    @Test
    void shortcutsSwitchPagesAndKeepMemberStripVisible() {
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT2);
        expectPage("#section-overview");
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT3);
        expectPage("#leases-table");
        driver.press(KeyCode.DOWN);
        expectPage("#accounts-users");
        driver.click("#page-access");
        expectPage("#accounts-users");
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT1);
        driver.expect("the tree has the focus", () -> driver.hasFocus("#key-tree"));
    }

    @Test
    void keyCommandsSwitchToKeysPageFirst() {
        driver.reveal("/k10");
        driver.expect("the value", () -> driver.value().equals("old"));
        driver.click("#edit");
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of("new")));
        driver.click("#page-leases");
        run(AppCommand.SAVE);
        driver.expect(
                "the visible key is saved",
                () -> driver.isUsable("#edit") && get("/k10").equals("new"));

        driver.click("#page-access");
        run(ChangesTool.UNDO);
        driver.expect("the Keys page", () -> driver.isUsable("#key-tree"));
        assertThat(get("/k10")).isEqualTo("new");
        run(ChangesTool.UNDO);
        driver.expect("undone", () -> get("/k10").equals("old"));
    }

    @Test
    void keepsPageWhenSwitchingKeyspace() {
        driver.click("#page-access");
        driver.switchTo(ApiVersion.V2);
        expectPage("#accounts-users");
        driver.click("#page-cluster");
        driver.switchTo(ApiVersion.V3);
        expectPage("#section-overview");
    }

    /**
     * The app sometimes replaces its connection, for example after authentication is enabled. Doing so must not resize
     * the details pane.
     */
    @Test
    void detailsPaneKeepsItsWidthWhenConnectionIsReplaced() {
        driver.reveal("/k10");
        driver.openDetails();
        double before = FxExtension.onFx(() -> bounds(".details").getWidth());
        driver.open("access");
        driver.robot()
                .interact(() -> driver.host()
                        .reopen(
                                driver.workspace().cluster(),
                                driver.workspace().cluster().session().access(),
                                AccountsTool.OPEN));
        driver.requireLive(ApiVersion.V3);
        driver.open("changes");
        driver.reveal("/k10");
        assertThat(FxExtension.onFx(() -> bounds(".details").getWidth())).isCloseTo(before, within(3.0));
    }

    private void expectPage(String control) {
        driver.expect(control, () -> driver.count(control) == 1 && driver.count(".member-chip.leader") == 1);
        assertThat(FxExtension.onFx(() -> driver.robot().lookup("#key-tree").tryQuery()))
                .isEmpty();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    private void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
    }

    private Bounds bounds(String query) {
        return bounds(driver.robot().lookup(query).<Node>query());
    }

    private static Bounds bounds(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }
}
