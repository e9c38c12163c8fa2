package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.ToastLog;
import io.e3fx.app.Wiring;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Keystrokes;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Browsing and editing v2 keys. */
class V2WindowTest extends KitWindow {

    /**
     * The number of writes by another client. It exceeds the size of the v2 event history, so that a resumed watch gets
     * error 401.
     */
    private static final int FOREIGN_EVENTS = 1_100;

    @Test
    void editsUndoesAndDeletesWhileAnotherClientWrites() {
        driver.click("#address");
        driver.type(cluster.url());
        driver.click("#connect");
        driver.requireLive(ApiVersion.V3);
        driver.switchTo(ApiVersion.V2);

        cluster.putV2("/app/greeting", "hello");
        driver.expect("the tree shows the directory", () -> shownInTree("app"));
        driver.reveal("/app/greeting");
        driver.expect("the value", () -> driver.value().equals("hello"));

        cluster.putV2("/app/greeting", "good morning");
        driver.expect("the new value", () -> driver.value().equals("good morning"));

        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("good evening");
        driver.click("#save");
        assertThat(getV2("/app/greeting")).contains("\"value\":\"good evening\"");

        cluster.putV2("/app/greeting", "theirs");
        driver.expect("their value", () -> driver.value().equals("theirs"));
        driver.robot().interact(() -> driver.workspace().run(ChangesTool.UNDO));
        driver.click("#toast-action");
        driver.expect("both are shown", () -> driver.isUsable("#difference"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.ESCAPE);
        assertThat(getV2("/app/greeting")).contains("\"value\":\"theirs\"");

        driver.click("#delete");
        driver.click("#dialog-action");
        assertThat(getV2("/app/greeting")).contains("\"errorCode\":100");
        driver.click("#toast-action");
        assertThat(getV2("/app/greeting")).contains("\"value\":\"theirs\"");
        driver.reveal("/app/greeting");

        cluster.putV2("/app/second", "2");
        driver.expect("a sibling key", () -> driver.shows("second"));
        cluster.http("DELETE", "/v2/keys/app?recursive=true", "");
        driver.expect("the directory is gone", () -> !shownInTree("app"));
        driver.expect("the key is shown as deleted", () -> driver.shows("No longer exists"));
    }

    @Test
    void connectsBrowsesAndEditsByKeyboard() {
        driver.press(KeyCode.SHORTCUT, KeyCode.O);
        driver.expect("the address", () -> driver.hasFocus("#address"));
        driver.type(cluster.url());
        driver.press(KeyCode.ENTER);
        driver.requireLive(ApiVersion.V3);
        driver.tabTo("#api-v2");
        driver.press(KeyCode.SPACE);
        driver.requireLive(ApiVersion.V2);

        cluster.putV2("/app/greeting", "hello");
        driver.expect("the tree shows the directory", () -> shownInTree("app"));
        driver.press(Keystrokes.shortcut("Alt+1"));
        driver.expect("the tree has the focus", () -> driver.hasFocus("#key-tree"));
        driver.press(KeyCode.HOME);
        driver.press(KeyCode.DOWN);
        driver.expect("the directory is selected", () -> isSelected("/app"));
        driver.press(KeyCode.RIGHT);
        driver.expect("the key is shown", () -> driver.shows("greeting"));
        driver.press(KeyCode.DOWN);
        driver.expect("the key is selected", () -> isSelected("/app/greeting"));
        driver.expect("the value", () -> driver.value().equals("hello"));

        driver.press(KeyCode.F2);
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("good evening");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        assertThat(getV2("/app/greeting")).contains("\"value\":\"good evening\"");

        driver.press(Keystrokes.shortcut("Alt+1"));
        driver.press(KeyCode.SHORTCUT, KeyCode.N);
        driver.expect("the dialog", () -> driver.hasFocus("#new-path"));
        driver.press(KeyCode.END);
        driver.type("second");
        driver.tabTo("#new-value");
        driver.type("2");
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        assertThat(getV2("/app/second")).contains("\"value\":\"2\"");
        driver.expect("the key is selected", () -> isSelected("/app/second"));

        driver.press(Keystrokes.shortcut("Alt+1"));
        driver.press(KeyCode.DELETE);
        driver.expect("the confirmation", () -> driver.hasFocus("#dialog-cancel"));
        driver.tabTo("#dialog-action");
        driver.press(KeyCode.SPACE);
        assertThat(getV2("/app/second")).contains("\"errorCode\":100");
        cluster.http("DELETE", "/v2/keys/app?recursive=true", "");
        driver.expect("the directory is gone", () -> !shownInTree("app"));
    }

    @Test
    void reloadsSilentlyWhenWatchFallsBehindEventHistory() {

        for (int number = 10; number < 70; number++) {
            cluster.putV2("/open/inner/key" + number, "1");
        }
        cluster.putV2("/closed/key", "1");
        connectV2();
        driver.reveal("/open/inner/key55");
        driver.expect("the key", () -> driver.shows("key55") && driver.value().equals("1"));
        double scrolled = scrolled();

        TestMember member = cluster.member("m1");
        Endpoint address = member.endpoint();
        ToastLog toasts = FxExtension.onFx(ToastLog::new);
        member.listenAt(kit.freeEndpoint());
        driver.advance(Duration.ofSeconds(2));
        driver.expect("shown as stale", () -> driver.showsPartly("Connection lost"));
        for (int number = 0; number < FOREIGN_EVENTS; number++) {
            cluster.putV2("/foreign/key" + number % 10, Integer.toString(number));
        }
        cluster.putV2("/open/inner/key55", "2");
        cluster.putV2("/new/key", "1");
        member.listenAt(address);

        driver.advance(Duration.ofSeconds(5));
        driver.expect("live again", () -> driver.shows("Live"));
        driver.expect("the missed value", () -> driver.value().equals("2"));
        driver.expect("the missed directory", () -> shownInTree("new"));
        assertThat(isSelected("/open/inner/key55")).as("still selected").isTrue();
        assertThat(isOpen("/open") && isOpen("/open/inner")).as("still open").isTrue();
        assertThat(isOpen("/closed")).as("not expanded automatically").isFalse();
        assertThat(driver.shows("key55")).as("still visible").isTrue();
        assertThat(scrolled()).as("position of the scroll bar").isEqualTo(scrolled, within(0.12));
        assertThat(windows()).as("windows").isEqualTo(1);
        assertThat(driver.count(".notification")).as("notifications").isZero();
        assertThat(toasts.contains("")).as("any toast meanwhile").isFalse();
        cluster.putV2("/open/inner/key55", "3");
        driver.expect("followed again", () -> driver.value().equals("3"));
    }

    @Test
    void mergesConcurrentEditsOfOneKey() {
        String key = "/shared/list";
        cluster.putV2(key, "one\ntwo\nthree\nfour\nfive\n");
        // Start a second instance of the app with its own home directory, so that the two do not share drafts.
        Wiring elsewhere = FxExtension.onFx(() -> newApp(new Stage(), home.resolve("elsewhere"), Settings.defaults()));
        Workspace first = FxExtension.onFx(() -> openRemote(elsewhere, cluster.url()));
        editList(first, "one, by the first\ntwo\nthree\nfour\nfive\n");
        connectV2();
        Workspace second = driver.workspace();
        editList(second, "one, by the second\ntwo\nthree\nfour\nfive\nsix\n");

        driver.robot().interact(() -> first.run(AppCommand.SAVE));
        assertThat(getV2(key)).contains("by the first");
        driver.expect("the second is notified", () -> driver.showsPartly("Modified by another client"));
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.expect("the save is rejected", () -> driver.showsPartly("Not saved: modified by another client"));
        assertThat(getV2(key)).contains("by the first").doesNotContain("by the second");

        driver.click("#merge");
        driver.expect("one conflict", () -> driver.shows("Conflict 1 of 1, 1 unresolved"));
        driver.click("#resolution-BOTH");
        driver.click("#use-merged");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        assertThat(getV2(key))
                .contains("one, by the second\\none, by the first\\ntwo\\nthree" + "\\nfour\\nfive\\nsix\\n");
        driver.expect("the first sees them", () -> shown(first).endsWith("six\n"));
        driver.robot().interact(() -> elsewhere.close(() -> {}));
    }

    private static Workspace openRemote(Wiring app, String url) {
        app.window().openRemote(List.of(Endpoint.parse(url)));
        return app.window().workspace().orElseThrow();
    }

    private void editList(Workspace page, String draft) {
        driver.robot().interact(() -> page.keys().reveal(TreePath.of("/shared/list")));
        driver.expect("the value", () -> shown(page).endsWith("five\n"));
        driver.robot().interact(() -> {
            page.run(AppCommand.EDIT);
            page.editor().type(Bytes.of(draft));
        });
    }

    @Test
    void themeChangeAppliesToOpenDialogs() {
        connectV2();
        cluster.putV2("/some/key", "{\"a\": 1}");
        driver.reveal("/some/key");
        driver.expect("the value", () -> driver.isUsable("#edit"));
        appearance(Settings.Appearance.LIGHT);
        driver.press(KeyCode.SHORTCUT, KeyCode.N);
        driver.expect("the dialog", () -> driver.hasFocus("#new-path"));
        driver.type("typed");
        for (Settings.Appearance next :
                List.of(Settings.Appearance.DARK, Settings.Appearance.LIGHT, Settings.Appearance.DARK)) {
            appearance(next);
            assertThat(windows()).as("windows").isEqualTo(2);
            assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows))
                    .as("in %s", next)
                    .isEmpty();
            assertThat(FxExtension.onFx(LayoutCheck::isDark)).isEqualTo(next == Settings.Appearance.DARK);
        }
        assertThat(driver.hasFocus("#new-path")).as("the focus").isTrue();
        TextInputControl path = driver.robot().lookup("#new-path").query();
        assertThat(path.getText()).endsWith("typed");
        driver.press(KeyCode.ESCAPE);
        driver.expect("the dialog is closed", () -> windows() == 1);
    }

    @Test
    void showsExternalChangesAutomatically() {
        connectV2();
        cluster.putV2("/outside/a", "1");
        driver.expect("the directory", () -> driver.shows("/outside"));
        driver.reveal("/outside/a");
        driver.expect("its key", () -> driver.shows("a"));
        cluster.putV2("/outside/b", "2");
        driver.expect("a second key", () -> driver.shows("b"));
        cluster.putV2("/outside/a", "3");
        driver.expect("the new value", () -> driver.value().equals("3"));
        cluster.http("DELETE", "/v2/keys/outside?recursive=true", "");
        driver.expect("the key is shown as deleted", () -> driver.shows("No longer exists"));
        driver.open("overview");
        driver.expect("its address", () -> driver.showsPartly(cluster.url()));
        assertThat(driver.count("#start-m1"))
                .as("process buttons of a remote member")
                .isZero();
    }

    @Test
    void createsEditsAndDeletesTheFirstKeyByKeyboard() {
        connectV2();
        FxRobot robot = driver.robot();
        robot.push(KeyCode.SHORTCUT, KeyCode.N);
        driver.expect("the dialog", () -> driver.hasFocus("#new-path"));
        robot.targetWindow(robot.lookup("#new-path").<Node>query());
        robot.write("keyboard/one").push(KeyCode.TAB);
        driver.expect("the value", () -> driver.hasFocus("#new-value"));
        robot.write("first").push(KeyCode.SHORTCUT, KeyCode.ENTER);
        assertThat(getV2("/keyboard/one")).contains("\"value\":\"first\"");
        driver.expect("shown", () -> driver.value().equals("first"));

        robot.targetWindow(wiring.window().window());
        robot.push(KeyCode.F2);
        robot.push(KeyCode.SHORTCUT, KeyCode.A).write("second").push(KeyCode.SHORTCUT, KeyCode.S);
        assertThat(getV2("/keyboard/one")).contains("\"value\":\"second\"");

        robot.push(Keystrokes.shortcut("Alt+1")).push(KeyCode.DELETE);
        driver.expect("the confirmation", () -> driver.hasFocus("#dialog-cancel"));
        assertThat(driver.shows("/keyboard/one")).isTrue();
        driver.tabTo("#dialog-action");
        robot.push(KeyCode.SPACE);
        assertThat(getV2("/keyboard/one")).contains("\"errorCode\":100");
    }

    @Test
    void asksBeforeOverwritingAConcurrentChange() {
        connectV2();
        cluster.putV2("/race", "base");
        driver.reveal("/race");
        driver.expect("shown", () -> driver.value().equals("base"));
        driver.click("#edit");
        driver.robot().push(KeyCode.SHORTCUT, KeyCode.A).write("mine");
        cluster.putV2("/race", "theirs");
        driver.expect("the banner", () -> driver.showsPartly("Modified by another client"));
        driver.click("#save");
        driver.expect("the conflict", () -> driver.showsPartly("Not saved: modified by another client"));
        assertThat(getV2("/race")).contains("\"value\":\"theirs\"");
        driver.click("Overwrite with mine");
        assertThat(getV2("/race")).contains("\"value\":\"mine\"");
    }

    @Test
    void resumesWatchingAfterAMemberRestart() {
        connectV2();
        cluster.putV2("/again/a", "1");
        driver.reveal("/again/a");
        driver.expect("shown", () -> driver.value().equals("1"));
        cluster.member("m1").kill();
        driver.advance(Duration.ofSeconds(2));
        driver.expect("shown as stale", () -> driver.showsPartly("Connection lost"));
        cluster.member("m1").start();
        driver.advance(Duration.ofSeconds(5));
        driver.expect("live again", () -> driver.shows("Live"));
        cluster.putV2("/again/a", "2");
        driver.expect("followed", () -> driver.value().equals("2"));
    }

    @Test
    void controlsHaveAccessibleNamesAndUntruncatedLabels() {
        connectV2();
        cluster.putV2("/names/a", "{\"some\": 1}");
        driver.reveal("/names/a");
        driver.expect("shown", () -> driver.isUsable("#edit"));
        Node root = wiring.window().window().getScene().getRoot();
        driver.robot().interact(() -> {
            for (Node node : root.lookupAll(".button")) {
                ButtonBase button = (ButtonBase) node;
                boolean hasName = !button.getText().isEmpty() || button.getAccessibleText() != null;
                boolean isPartOfAnother = button.getStyleClass().contains("arrow-button")
                        || button.getId() == null && button.getGraphic() == null;
                assertThat(hasName || isPartOfAnother)
                        .as("a name of %s", button)
                        .isTrue();
                Node text = button.lookup(".text");
                if (button.isVisible()
                        && text instanceof Text drawn
                        && !button.getText().isEmpty()
                        && button.getWidth() > 0) {
                    assertThat(drawn.getText()).as("the text of %s", button).isEqualTo(button.getText());
                }
            }
            for (Node node : root.lookupAll(".text-input")) {
                assertThat(node.getAccessibleText()).as("a name of %s", node).isNotBlank();
            }
        });
    }

    private String getV2(String key) {
        return cluster.http("GET", "/v2/keys" + key, "");
    }

    private void connectV2() {
        openPage(ApiVersion.V2);
        driver.expect("a leader", () -> driver.count(".member-chip.leader") == 1);
    }

    private void appearance(Settings.Appearance next) {
        driver.robot().interact(() -> wiring.theme().appearanceProperty().set(next));
    }

    private double scrolled() {
        return FxExtension.onFx(() -> {
            Node tree = driver.robot().lookup("#key-tree").query();
            Node bar = tree.lookup(".scroll-bar:vertical");
            return bar instanceof javafx.scene.control.ScrollBar scroll ? scroll.getValue() : 0.0;
        });
    }

    private int windows() {
        return FxExtension.onFx(() -> (int) Window.getWindows().stream()
                .filter(window -> window instanceof Stage)
                .count());
    }

    private boolean shownInTree(String name) {
        return driver.workspace().keys().linesProperty().get().indexOf(LineId.of(TreePath.ROOT.child(name))) >= 0;
    }

    private boolean isOpen(String directory) {
        return FxExtension.onFx(() -> driver.workspace().keys().isOpen(TreePath.of(directory)));
    }

    private boolean isSelected(String key) {
        return FxExtension.onFx(
                () -> driver.workspace().keys().selectedProperty().get().equals(Optional.of(TreePath.of(key))));
    }

    private static String shown(Workspace page) {
        return FxExtension.onFx(() -> page.editor()
                .stateProperty()
                .get()
                .shown()
                .flatMap(node -> node.value())
                .map(Bytes::text)
                .orElse(""));
    }
}
