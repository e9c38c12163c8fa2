package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.KitClusterControl;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A tab keeps its cluster, its password and its protections, and only the user selects it. */
class SeveralTabsWindowTest extends EditorWindow {

    private static final String ADDRESS = ".connect-dialog #address";

    private final TestCluster sandbox = kit.cluster();
    private final AtomicBoolean hasLeaked = new AtomicBoolean();
    private boolean isLocalRunning;

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        KitClusterControl control = new KitClusterControl(folder, kit.cluster(), kit.clock());
        if (isLocalRunning) {
            control.execute(new ClusterCommand.Start(List.of("m1")));
        }
        return control;
    }

    @BeforeEach
    void saveConnections() throws Throwable {
        put("/orders/1", "1");
        sandbox.put("/sandbox", "1");
        keychain.store("ann at " + cluster.url(), cluster.addUser("ann", "/").password());
        cluster.enableAuth();
        sandbox.traffic().beforeNext(request -> request.login().isPresent(), () -> hasLeaked.set(true));
        restart(() -> Files.writeString(home.resolve("settings.json"), """
                {"version":2,"connections":[
                  {"name":"orders","addresses":"%s","user":"ann","passwords":"keychain","readOnly":true},
                  {"name":"sandbox","addresses":"%s"}]}""".formatted(cluster.url(), sandbox.url())));
    }

    @Test
    void signInRenewsItsOwnTabAndTheKeychain() throws Throwable {
        openSaved("sandbox");
        openSaved("orders");
        restart(() -> cluster.changePassword("ann", "rotated"));
        driver.advance(Duration.ofSeconds(2));
        driver.enter("#accounts-password", "rotated");
        boolean namesTab = driver.showsPartly("Sign in to orders");
        select(1);

        driver.click("#dialog-action");

        driver.expect("the selected tab's own keys", () -> driver.isInTree("/sandbox"));
        assertThat(namesTab).isTrue();
        assertThat(keychain.entries().values()).containsExactly("rotated");
        editOrders(() -> driver.enter("#connection-name", "shop"));
        select(2);
        driver.expect("still signed in", () -> driver.shows("Live") && driver.isInTree("/orders"));
    }

    @Test
    void restartReturnsToTheLastUsedTabAndKeepsTheOrder() throws Throwable {
        openSaved("orders");
        openSaved("sandbox");
        select(1);
        restart(() -> {});
        driver.expect("the first tab", () -> driver.isInTree("/orders"));
        select(2);

        restart(() -> keychain.entries().keySet().forEach(keychain::delete));
        Hold login = cluster.traffic().holdResponses();
        driver.enter("#ask-password", "ann-password");
        driver.click("#dialog-action");
        driver.expect("the second tab", () -> driver.isInTree("/sandbox"));
        focusKey("/sandbox");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        assertThat(Files.readString(home.resolve("settings.json"))).contains("\"connection\":\"orders\"");
        login.release();

        driver.expect("both tabs", () -> titles().equals(List.of("Home", "orders", "sandbox")));
        driver.type("2");
        driver.expect(
                "the typed text",
                () -> driver.workspace()
                        .lookup("#value")
                        .queryAccessibleAttribute(AccessibleAttribute.TEXT)
                        .equals("12"));
    }

    @Test
    void runningLocalClusterIsSelectedOnlyIfItWasUsedLast() throws Throwable {
        openSaved("sandbox");
        Files.writeString(
                Files.createDirectories(home.resolve("clusters/default")).resolve("cluster.json"), "{}");
        restart(() -> isLocalRunning = true);
        driver.expect("the remote tab", () -> titles().size() == 3 && driver.isInTree("/sandbox"));

        select(titles().indexOf("sandbox") == 1 ? 2 : 1);
        restart(() -> {});

        driver.expect(
                "the local tab",
                () -> driver.workspace().cluster().localCluster().isPresent());
    }

    @Test
    void cursorKeysNeverSelectAnotherCluster() {
        openSaved("orders");
        openSaved("sandbox");
        for (KeyCode key : List.of(KeyCode.LEFT, KeyCode.RIGHT, KeyCode.UP, KeyCode.DOWN, KeyCode.HOME)) {
            driver.reveal(TreePath.ROOT);
            // The table's middle is below its only row.
            driver.click("#directory-table");
            driver.press(key);
            driver.press(key);
            assertThat(driver.hasFocus("#directory-table"))
                    .as("the table's focus after %s", key)
                    .isTrue();
            driver.robot().interact(node(".clusters")::requestFocus);
            driver.press(key);
            assertThat(((TabPane) node(".clusters")).getSelectionModel().getSelectedIndex())
                    .as("%s", key)
                    .isEqualTo(2);
        }
    }

    @Test
    void homeStaysInACrowdedRow() {
        openSaved("orders");
        openSaved("sandbox");
        cluster = kit.cluster();
        connect();
        driver.robot().interact(() -> wiring.window().window().setWidth(680));

        driver.expect("Home and the last tab, but not the second", () -> {
            List<Node> tabs =
                    ((Parent) node(".clusters > .tab-header-area > .headers-region")).getChildrenUnmodifiable();
            return tabs.stream()
                    .map(tab -> tab.getBoundsInParent().getMaxX() > 0)
                    .toList()
                    .equals(List.of(true, false, true, true));
        });
    }

    @Test
    void lateFailureOpensNoDialog() {
        openSaved("orders");
        Hold responses = sandbox.traffic().holdResponses();
        requestSandboxAndLeave();
        sandbox.member("m1").kill();
        responses.release();
        driver.advance(Duration.ofSeconds(2));
        assertThat(driver.dialogs()).isEmpty();
        assertThat(driver.showsToast("Could not connect to sandbox")).isTrue();
    }

    @Test
    void lateConnectionOpensInTheBackground() {
        openSaved("orders");
        Hold responses = sandbox.traffic().holdResponses();
        requestSandboxAndLeave();
        responses.release();

        driver.expect("a tab in the background", () -> titles().contains("sandbox") && driver.isInTree("/orders"));
    }

    @Test
    void fillingInLeavesThePasswordOut() {
        driver.choose(AppCommand.CONNECT);
        driver.robot().interact(() -> {
            Menu saved = (Menu) ((MenuButton) node("#connect-fill")).getItems().getFirst();
            saved.getItems().getFirst().fire();
        });
        driver.settle();
        setText(ADDRESS, sandbox.url());
        setText("#connection-name", "copy");
        driver.click("#connection-save");

        driver.expect("the copy", () -> driver.isUsable("#connection-copy"));
        assertThat(hasLeaked).isFalse();
        assertThat(keychain.entries()).hasSize(1);
    }

    @Test
    void passwordFollowsOnlyWhileAnAddressRemains() {
        openSaved("orders");
        editOrders(() -> {
            setText(ADDRESS, sandbox.url());
            setText(ADDRESS, cluster.url() + "," + kit.freeEndpoint());
        });
        driver.expect("the reconnected tab", () -> titles().contains("orders"));
        assertThat(driver.dialogs()).isEmpty();

        editOrders(() -> setText(ADDRESS, sandbox.url()));

        assertThat(hasLeaked).isFalse();
        assertPasswordIsGone();
    }

    @Test
    void removedPasswordIsNotReused() {
        openSaved("orders");

        editOrders(() -> setText("#connect-password", ""));

        assertPasswordIsGone();
    }

    @Test
    void savingAndTheChipLockBothKeyspacesAgain() {
        openSaved("orders");
        driver.choose(AppCommand.ALLOW_CHANGES);
        editOrders(() -> {});
        assertAllLocked();

        select(1);
        driver.choose(AppCommand.ALLOW_CHANGES);
        driver.switchTo(ApiVersion.V2);
        driver.robot().interact(() -> wiring.window().window().setWidth(680));
        driver.settle();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#changes-allowed");
        driver.click("#forbid-writing");

        assertAllLocked();
        assertThat(driver.isUsable("#read-only")).isTrue();
    }

    @Test
    void allowChangesUnlocksBothKeyspaces() {
        cluster = kit.cluster();
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.choose(AppCommand.ALLOW_CHANGES);
        driver.switchTo(ApiVersion.V2);
        assertThat(driver.isUsable("#read-only")).isFalse();

        driver.click("#changes-allowed");
        driver.click("#forbid-writing");
        driver.choose(AppCommand.ALLOW_CHANGES);
        driver.switchTo(ApiVersion.V3);

        assertThat(driver.isUsable("#changes-allowed")).isTrue();
        assertThat(driver.workspace().cluster().session().writeRule().allowsWrites())
                .isTrue();
    }

    @Test
    void recentListsOnlyWhatTheAddressReopens() throws Throwable {
        cluster = kit.cluster();
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        assertRecentCount(0);
        connect();
        assertRecentCount(1);
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        restart(() -> {});
        assertRecentCount(0);

        connect();
        driver.choose(AppCommand.CONNECT);
        setText(ADDRESS, cluster.url());
        setText("#connection-name", "third");
        driver.click("#connection-save");
        assertRecentCount(0);
        connect();
        assertRecentCount(0);
    }

    @Test
    void wrongPasswordIsAskedAgainBeforeAnotherTabsPrompt() throws Throwable {
        restart(() -> Files.writeString(home.resolve("settings.json"), """
                    {"version":2,"connections":[%1$s,%2$s],"open":[%1$s,%2$s]}""".formatted(
                "{\"name\":\"orders\",\"addresses\":\"%s\",\"user\":\"ann\",\"api\":\"v3\"}".formatted(cluster.url()),
                "{\"name\":\"other\",\"addresses\":\"%s\",\"user\":\"bob\"}"
                        .formatted(kit.cluster().url()))));
        Hold login = cluster.traffic().holdResponses();
        driver.enter("#ask-password", "typo");
        driver.click("#dialog-action");
        driver.expect("no prompt during the sign-in", () -> driver.dialogs().isEmpty());
        login.release();

        driver.expect("the retry", () -> driver.shows("Password for orders"));
        driver.type("ann-password\n");
        driver.expect("the next prompt", () -> driver.shows("Password for other"));
        driver.press(KeyCode.ESCAPE);
    }

    @Test
    void passwordOfAnEditIsCheckedInTheApiOfItsTab() throws Throwable {
        cluster = kit.cluster();
        put("/orders/1", "1");
        keychain.store("ann at " + cluster.url(), cluster.addUser("ann", "/").password());
        cluster.addUser("bob", "/");
        enableV2Auth();
        cluster.enableAuth();
        restart(() -> Files.writeString(home.resolve("settings.json"), """
                {"version":2,"connections":[
                  {"name":"orders","addresses":"%s","user":"ann","passwords":"keychain"}]}""".formatted(cluster.url())));
        openSaved("orders");
        editOrders(() -> driver.enter("#connect-user", "bob"));
        driver.enter("#ask-password", "bob-password");
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#connection-keychain")
                        .queryAs(CheckBox.class)
                        .setSelected(false));
        driver.click("#dialog-action");

        driver.settle();
        driver.expect("no second prompt", () -> driver.dialogs().isEmpty());
        select(1);
        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void v2UserWhoMayNotReadGetsTheTabByRepeatingThePassword() throws Throwable {
        cluster = kit.cluster();
        cluster.http("PUT", "/v2/auth/users/eve", "{\"user\":\"eve\",\"password\":\"right\"}");
        enableV2Auth();
        restart(() -> Files.writeString(home.resolve("settings.json"), """
                {"version":2,"connections":[%1$s],"open":[%1$s]}""".formatted(
                        "{\"name\":\"orders\",\"addresses\":\"%s\",\"user\":\"eve\",\"api\":\"v2\"}"
                                .formatted(cluster.url()))));

        for (String password : List.of("typo", "right", "right")) {
            driver.expect("the prompt", () -> driver.shows("Password for orders"));
            driver.type(password + "\n");
        }

        driver.expect("the tab", () -> titles().equals(List.of("Home", "orders")));
    }

    private void enableV2Auth() {
        cluster.http("PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"pw\"}");
        cluster.http("PUT", "/v2/auth/enable", "");
    }

    private void requestSandboxAndLeave() {
        select(0);
        driver.click("#connection-sandbox");
        select(1);
    }

    private void assertPasswordIsGone() {
        driver.expect("the prompt", () -> driver.isUsable("#ask-password"));
        assertThat(keychain.entries()).isEmpty();
    }

    private void assertAllLocked() {
        assertThat(wiring.window().clusters())
                .isNotEmpty()
                .noneMatch(page -> page.session().writeRule().allowsWrites());
    }

    private void assertRecentCount(int count) {
        select(0);
        assertThat(driver.count(".home-recent")).isEqualTo(count);
    }

    private void openSaved(String name) {
        select(0);
        driver.click("#connection-" + name);
        driver.requireLive(ApiVersion.V3);
    }

    private void editOrders(Runnable change) {
        select(0);
        driver.click(".home-entry.home-row .menu-button");
        driver.click("Edit\u2026");
        change.run();
        driver.click("#connection-save");
    }

    private void setText(String query, String text) {
        driver.robot().interact(() -> ((TextField) node(query)).setText(text));
    }

    private void select(int index) {
        driver.robot()
                .interact(
                        () -> ((TabPane) node(".clusters")).getSelectionModel().select(index));
        driver.settle();
    }

    private List<String> titles() {
        return FxExtension.onFx(() -> ((TabPane) node(".clusters"))
                .getTabs().stream().map(Tab::getText).toList());
    }
}
