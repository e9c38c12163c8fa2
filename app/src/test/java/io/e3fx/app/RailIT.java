package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.accounts.AccountsTool;
import io.e3fx.app.changes.ChangesTool;
import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.page.AppCommand;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** The navigation rail in a window of 1280x800. */
class RailIT extends V3Window {

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofOurs(folder);
    }

    /** On its own stage, since other tests resize the shared one. */
    @Start
    void start(Stage shared) throws IOException {
        Stage stage = new Stage();
        open(stage);
        stage.setX(0);
        stage.setY(0);
        stage.setWidth(1280);
        stage.setHeight(800);
    }

    /** One member for all steps, because each start takes seconds. */
    @Test
    void pagesShareTheTabWithoutTakingSpaceFromTheKeys() {
        for (int i = 10; i < 30; i++) {
            put("/k" + i, "old");
        }
        connect();
        theTreeKeepsFourteenRowsAboveTheDrawer();
        shortcutsShowPagesAndTheStripStays();
        commandsOnKeysNeverActUnseen();
        thePageSurvivesASwitchOfTheKeyspace();
        detailsKeepTheirWidthWhenTheConnectionIsReplaced();
    }

    private void theTreeKeepsFourteenRowsAboveTheDrawer() {
        driver.await("the keys", () -> driver.isInTree("/k29"));
        driver.click("#tool-changes");
        driver.await(
                "the drawer",
                () -> driver.count(".tool-content") == 1
                        && bounds(".tool-content").getHeight() > 180);
        driver.await("14 whole rows", () -> {
            double bottom = bounds("#key-tree").getMaxY();
            return driver.robot().lookup("#key-tree .key-cell").queryAll().stream()
                            .filter(row -> Driver.isShown(row) && bounds(row).getMaxY() <= bottom)
                            .count()
                    >= 14;
        });
    }

    private void shortcutsShowPagesAndTheStripStays() {
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT2);
        awaitPage("#section-overview");
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT3);
        awaitPage("#leases-table");
        driver.press(KeyCode.DOWN);
        awaitPage("#accounts-users");
        driver.click("#page-access");
        awaitPage("#accounts-users");
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT1);
        driver.await("the tree has the focus", () -> driver.hasFocus("#key-tree"));
    }

    private void commandsOnKeysNeverActUnseen() {
        driver.reveal("/k10");
        driver.await("the value", () -> driver.value().equals("old"));
        driver.click("#edit");
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of("new")));
        driver.click("#page-leases");
        run(AppCommand.SAVE);
        driver.await(
                "saved in sight", () -> driver.isUsable("#edit") && get("/k10").equals("new"));

        driver.click("#page-access");
        run(ChangesTool.UNDO);
        driver.await("the Keys page", () -> driver.isUsable("#key-tree"));
        assertThat(get("/k10")).isEqualTo("new");
        run(ChangesTool.UNDO);
        driver.await("undone", () -> get("/k10").equals("old"));
    }

    private void thePageSurvivesASwitchOfTheKeyspace() {
        driver.click("#page-access");
        driver.switchTo(ApiVersion.V2);
        awaitPage("#accounts-users");
        driver.click("#page-cluster");
        driver.switchTo(ApiVersion.V3);
        awaitPage("#section-overview");
    }

    /** As after enabling authentication. */
    private void detailsKeepTheirWidthWhenTheConnectionIsReplaced() {
        driver.open("keys");
        double before = FxExtension.onFx(() -> bounds(".details").getWidth());
        driver.open("access");
        driver.robot()
                .interact(() -> wiring.window()
                        .showAgain(driver.workspace().cluster().session().access(), AccountsTool.OPEN));
        driver.requireLive(ApiVersion.V3);
        driver.open("changes");
        assertThat(FxExtension.onFx(() -> bounds(".details").getWidth())).isCloseTo(before, within(3.0));
    }

    private void awaitPage(String control) {
        driver.await(control, () -> driver.count(control) == 1 && driver.count(".member-chip.leader") == 1);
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
