package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.Wiring;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.session.members.PollPace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.node.v3.Alarm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.MenuBar;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

class ShellWindowTest extends KitWindow {

    @Test
    void addressFieldStaysAboveTheLists() {
        double before = top("#address");
        assertThat(top("#start-local")).isLessThan(top("#connections-add"));
        connect();
        showHome();
        assertThat(top("#address")).isEqualTo(before).isLessThan(top(".home-recent"));
    }

    @Test
    void systemMenuBarLeavesNoRowAboveTheTabs() {
        MenuBar bar = driver.robot().lookup(".menu-bar").query();

        // The bar also has no buttons when macOS shows its menus.
        driver.robot().interact(() -> bar.getMenus().clear());

        driver.expect("tabs at the top", () -> bounds(".clusters").getMinY() == 0);
        driver.expect(
                "the button in their row",
                () -> bounds(".clusters > .tab-header-area").contains(bounds("#appearance")));
    }

    @Test
    void themeButtonCoversNeitherTabsNorTheirOverflowButton() {
        TabPane tabs = driver.robot().lookup(".clusters").query();
        Tab growing = new Tab("");
        driver.robot().interact(() -> {
            tabs.getScene().getWindow().setWidth(680);
            tabs.getTabs().add(growing);
        });
        driver.expect("the new width", () -> tabs.getWidth() == 680);

        for (int width = 400; width <= 680; width += 20) {
            String style = "-fx-pref-width: " + width;
            driver.robot().interact(() -> growing.setStyle(style));
            driver.expect("no overlap with " + style, () -> endsBeforeThemeButton(".clusters .headers-region"));
        }

        driver.expect(
                "the overflow button",
                () -> driver.isUsable(".tab-down-button") && endsBeforeThemeButton(".tab-down-button"));
    }

    private boolean endsBeforeThemeButton(String query) {
        return bounds(query).getMaxX() <= bounds("#appearance").getMinX();
    }

    private Bounds bounds(String query) {
        Node node = driver.robot().lookup(query).query();
        return node.localToScene(node.getBoundsInLocal());
    }

    @Test
    void removedRecentAddressStaysRemoved() {
        connect();
        showHome();

        driver.click(".home-recent .menu-button");
        driver.click("Remove from the list");

        driver.expect("no address", () -> driver.count(".home-recent") == 0);
        assertThat(Wiring.settingsFile(Optional.of(home))
                        .load()
                        .settings()
                        .clusters()
                        .recent())
                .isEmpty();
    }

    @Test
    void backgroundTabShowsAlarmAndOutage() {
        connect();
        showHome();
        assertThat(driver.count(".tab-problem")).isZero();
        cluster.member("m1").kill();
        expectBadge("Disconnected", Duration.ofSeconds(10));
        cluster.member("m1").start();
        expectBadge("", PollPace.HIDDEN);
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        expectBadge("NOSPACE", PollPace.HIDDEN);
    }

    @Test
    void enablesCommandsAccordingToSelectionAndDraft() {
        put("/app/a", "text");
        assertThat(enabled(AppCommand.CLOSE_TAB, AppCommand.STOP_LOCAL, AppCommand.NEW_KEY))
                .isEmpty();
        connect();
        AppCommand[] all = {
            AppCommand.DELETE,
            AppCommand.EDIT,
            AppCommand.FIND,
            AppCommand.SAVE,
            AppCommand.FORMAT,
            AppCommand.FIT_COLUMNS,
            ChangesTool.UNDO
        };
        assertThat(enabled(all)).containsExactly(AppCommand.FIT_COLUMNS);
        driver.reveal("/app/a");
        assertThat(enabled(all)).containsExactly(AppCommand.DELETE, AppCommand.EDIT, AppCommand.FIND);
        driver.choose(AppCommand.EDIT);
        driver.type("x");
        assertThat(enabled(all)).contains(AppCommand.SAVE);
        driver.choose(AppCommand.SAVE);
        assertThat(enabled(all)).contains(ChangesTool.UNDO).doesNotContain(AppCommand.SAVE);
    }

    @Test
    void readOnlyModeDisablesWriteCommandsAndExplainsWhyOnShortcut() {
        put("/app/a", "text");
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.reveal("/app/a");
        assertThat(enabled(
                        AppCommand.NEW_KEY, AppCommand.EDIT, AppCommand.DELETE, AppCommand.TTL, AppCommand.COPY_VALUE))
                .containsExactly(AppCommand.COPY_VALUE);
        assertThat(driver.isUsable("#delete")).isFalse();
        driver.press(KeyCode.SHORTCUT, KeyCode.N);
        driver.expect("the reason", () -> driver.showsToast("read-only"));
    }

    @Test
    void lastingOutageDisablesWritesButNotDrafts() {
        put("/app/a", "");
        connect();
        driver.reveal("/app/a");
        AppCommand[] all = {AppCommand.EDIT, AppCommand.NEW_KEY, AppCommand.DELETE, AppCommand.HISTORY};
        assertThat(enabled(all)).containsExactly(all);
        cluster.member("m1").kill();
        driver.advance(Duration.ofSeconds(2));
        assertThat(enabled(all)).containsExactly(all);
        driver.advance(Duration.ofSeconds(10));
        assertThat(enabled(all)).containsExactly(AppCommand.EDIT);
        assertThat(driver.count("#key-history")).isOne();
        assertThat(driver.isUsable("#key-history")).isFalse();
        driver.open("leases");
        assertThat(driver.isUsable("#leases-grant")).isFalse();

        driver.choose(AppCommand.KEYS_PAGE);
        driver.choose(AppCommand.EDIT);
        driver.type("x");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.expect("the reason", () -> driver.showsToast("cluster is unavailable"));
        cluster.member("m1").start();
        driver.advance(Duration.ofSeconds(10));
        driver.click("#save");
        assertThat(get("/app/a")).isEqualTo("x");
    }

    @Test
    void nospaceAlarmDisablesOnlyPuts() {
        put("/app/a", "text");
        connect();
        driver.reveal("/app/a");
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        expectBadge("NOSPACE", Duration.ofSeconds(10));
        assertThat(enabled(AppCommand.NEW_KEY, AppCommand.RENAME, AppCommand.TTL, AppCommand.EDIT, AppCommand.DELETE))
                .containsExactly(AppCommand.EDIT, AppCommand.DELETE);
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        assertThat(enabled(ChangesTool.UNDO)).isEmpty();
        assertThat(cluster.entries()).isEmpty();
    }

    @Test
    void historyDialogRestoresValueOnlyAfterReadOnlyModeIsDisabled() {
        put("/app/a", "first");
        put("/app/a", "second");
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.reveal("/app/a");
        driver.choose(AppCommand.HISTORY);
        driver.expect("the reason", () -> driver.count("#dialog-denial") == 1 && !driver.isUsable("#dialog-action"));
        driver.expect("the versions", () -> driver.hasFocus("#history-versions"));
        assertThat(driver.isUsable("#history-previous")).isFalse();
        driver.click("#dialog-cancel");

        driver.choose(AppCommand.PALETTE);
        driver.type("Allow changes");
        driver.press(KeyCode.ENTER);
        assertThat(driver.menuItem(AppCommand.ALLOW_CHANGES).isDisable()).isTrue();
        driver.choose(AppCommand.HISTORY);
        driver.expect("the versions", () -> driver.hasFocus("#history-versions"));
        driver.press(KeyCode.DOWN);
        driver.click("#dialog-action");
        assertThat(get("/app/a")).isEqualTo("first");
    }

    private List<AppCommand> enabled(AppCommand... commands) {
        driver.advance(Duration.ofSeconds(1));
        return Stream.of(commands)
                .filter(command -> !driver.menuItem(command).isDisable())
                .toList();
    }

    private void expectBadge(String text, Duration within) {
        driver.advance(within);
        assertThat(driver.robot().lookup(".tab-problem").queryLabeled().getText())
                .isEqualTo(text);
    }

    private void showHome() {
        driver.robot().clickOn(driver.label("Home"));
    }

    private double top(String query) {
        return FxExtension.onFx(
                () -> driver.robot().lookup(query).query().localToScene(0, 0).getY());
    }
}
