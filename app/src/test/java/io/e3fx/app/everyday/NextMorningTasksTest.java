package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ConnectionScreen;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.changes.ChangeLogId;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Everyday tasks that continue after a restart of the app, with the mouse and the keyboard. */
class NextMorningTasksTest extends EditorWindow {

    @Test
    void findsTheUnsavedEditInStagingAndSavesIt() throws Throwable {
        TestCluster production = cluster.twin();
        production.put("/limit", "10");
        put("/limit", "10");
        connect("production", production, () -> {});
        goToLimit();
        connect("staging", cluster, () -> {});
        goToLimit();
        append("0");

        restart(() -> {});

        ConnectionScreen main =
                new ConnectionScreen(driver.robot(), wiring.window().window());
        driver.expect("the edit", () -> driver.isUsable("#save"));
        assertThat(ConnectionScreen.title(main.selected())).isEqualTo("staging");
        assertThat(main.value()).contains("100");
        main.select(main.tabs().getFirst());
        goToLimit();
        assertThat(main.value()).contains("10");
        main.select(main.tabs().getLast());
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        assertThat(get("/limit")).isEqualTo("100");
        assertThat(production.traffic().takeRequests()).noneMatch(SentRequest::isWrite);
    }

    @Test
    void signsInOnceAndMakesOneChangeOnAReadOnlyConnection() throws Throwable {
        put("/limit", "10");
        cluster.enableAuth();
        connect("production", cluster, () -> {
            driver.enter("#connect-user", TestCluster.ROOT.user());
            driver.enter("#connect-password", TestCluster.ROOT.password());
            driver.click("#connection-keychain");
            driver.click("#connect-READ_ONLY");
        });

        restart(() -> cluster.changePassword("root", "rotated"));
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the prompt", () -> driver.hasFocus("#accounts-password"));
        driver.type("rotated\n");
        driver.requireLive(ApiVersion.V3);
        goToLimit();
        driver.click("#read-only");
        driver.click("#allow-writing");
        appendAndSave("1");
        driver.click("#changes-allowed");
        driver.click("#forbid-writing");
        appendAndSave("2");

        assertThat(get("/limit")).isEqualTo("101");
        restart(() -> {});
        driver.advance(Duration.ofSeconds(1));
        driver.requireLive(ApiVersion.V3);
        assertThat(driver.dialogs()).isEmpty();
        assertThat(driver.isUsable("#read-only")).isTrue();
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void seesOnlyOneProjectAlsoAfterARestartAndThenEverything(ApiVersion api) throws Throwable {
        KitKeys keys = new KitKeys(kit, api);
        cluster = keys.cluster();
        keys.put("/teams/shop/limit", "10");
        keys.put("/teams/blog/limit", "20");
        openPage(api);
        driver.reveal("/teams/shop");
        driver.choose(AppCommand.FOCUS_TREE);
        driver.press(KeyCode.CONTEXT_MENU);
        driver.click("Show only this directory");
        expectOnlyShop();
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        assertThat(driver.workspace().keys().selectedKeys()).isEmpty();
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.ENTER);

        restart(() -> {});

        driver.requireLive(api);
        expectOnlyShop();
        driver.expect("the key that was open", () -> driver.value().equals("10"));
        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type("limit");
        driver.expect("the project's key", () -> driver.count("#search-results .list-cell:filled") == 1);
        driver.click("#show-all");
        driver.expect("both keys", () -> driver.count("#search-results .list-cell:filled") == 2);
        driver.click("#search-close");
        driver.expect("everything", () -> hasLine("/teams/blog") && !driver.isUsable("#show-all"));
        restart(() -> {});
        driver.requireLive(api);
        driver.expect("everything again", () -> hasLine("/teams/blog") && !driver.isUsable("#show-all"));
    }

    @Test
    void theOnlyDirectoryRefillsAfterItsKeysWereDeleted() {
        put("/teams/shop/limit", "10");
        put("/teams/blog/limit", "20");
        connect();
        driver.reveal("/teams/shop");
        driver.choose(AppCommand.SHOW_ONLY);
        cluster.delete("/teams/shop/limit");
        driver.expect("an empty directory", () -> driver.shows("Empty") && driver.isUsable("#show-all"));

        put("/teams/shop/limit", "11");

        expectOnlyShop();
        driver.reveal("/teams/blog");
        expectOnlyShop();
        assertThat(driver.workspace().keys().selectedKeys())
                .as("a directory without a row")
                .isEmpty();
    }

    @Test
    void opensProductionAfterARestoreAndSavesYesterdaysDraft() throws Throwable {
        put("/limit", "10");
        connect("production", cluster, () -> {});
        driver.choose(AppCommand.PRODUCTION);
        goToLimit();
        driver.robot().interact(() -> driver.workspace().run(SearchTool.BOOKMARK));
        append("0");
        TestCluster restored = kit.cluster();
        restored.put("/limit", "10");

        restart(() -> {
            cluster.members().getFirst().kill();
            restored.members().getFirst().listenAt(cluster.endpoints().getFirst());
        });
        driver.reveal("/limit");
        driver.expect("the advice", () -> driver.showsPartly("If your cluster was restored") && !driver.shows("Retry"));
        driver.click("Switch to that cluster");
        driver.requireLive(ApiVersion.V3);
        driver.click("#production-accept");
        restart(() -> {});
        driver.click("#unclaimed-review");
        driver.click("#dialog-action");
        driver.expect("the edit", () -> driver.isUsable("#save"));
        driver.click("#save");
        assertThat(restored.value("/limit")).as("before the question").contains("10");
        driver.click("#dialog-action");

        assertThat(restored.value("/limit")).contains("100");
        assertThat(FxExtension.onFx(() ->
                        driver.workspace().cluster().bookmarks().pathsProperty().get()))
                .containsExactly(TreePath.of("/limit"));
        restart(() -> {});
        driver.requireLive(ApiVersion.V3);
        assertThat(driver.isUsable("#unclaimed-review")).isFalse();
    }

    private boolean hasLine(String path) {
        return driver.workspace().keys().linesProperty().get().indexOf(LineId.of(TreePath.of(path))) >= 0;
    }

    private void expectOnlyShop() {
        driver.expect(
                "only the project",
                () -> driver.shows("Only /teams/shop") && hasLine("/teams/shop/limit") && !hasLine("/teams/blog"));
    }

    @Test
    void copiesTodaysChangesOnProductionIntoATicket() throws Throwable {
        put("/limit", "10");
        cluster.enableAuth();
        connect("shop", cluster, () -> {
            driver.enter("#connect-user", TestCluster.ROOT.user());
            driver.enter("#connect-password", TestCluster.ROOT.password());
            driver.click("#connection-keychain");
        });
        driver.choose(AppCommand.PRODUCTION);
        goToLimit();
        appendAndSave("-secret");
        driver.click("#dialog-action");
        long saved = cluster.revision();
        driver.choose(AppCommand.RENAME);
        driver.expect("the dialog", () -> driver.hasFocus("#transfer-place"));
        driver.type("max\n");
        driver.expect("the move", () -> get("/max").equals("10-secret"));
        run("user add eve:secret");
        run("put /typed secret");
        run("del /missing");
        driver.open("access");
        driver.click("#accounts-ADD_USER");
        driver.type("bob\tsecret\tsecret");
        driver.enter("#production-word", "production");
        driver.click("#dialog-action");

        restart(() -> {});
        driver.requireLive(ApiVersion.V3);
        driver.click("My changes");
        driver.click("#changeLog-copy");

        List<String> ticket = FxExtension.onFx(
                        () -> Clipboard.getSystemClipboard().getString())
                .lines()
                .toList();
        assertThat(ticket.getFirst()).isEqualTo("Changes in shop");
        assertThat(ticket.stream().skip(1).map(line -> line.replaceFirst("^[-\\d]{10} [:\\d]{8} \\S+  ", "")))
                .containsExactly(
                        "root  Write key  /limit  Applied  revision " + saved,
                        "root  Move  /limit → /max  Applied  revision " + (saved + 1),
                        "root  Run command  user add eve  Applied",
                        "root  Run command  put: /typed  Applied  revision " + (saved + 2),
                        "root  Run command  del /missing  Not changed",
                        "root  Add user  bob  Applied");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        Path log = home.resolve("changes").resolve(ChangeLogId.ofSaved("shop").fileName());
        assertThat(log).content().doesNotContain("secret");

        driver.click("Home");
        driver.click(".home-entry.home-row .menu-button");
        driver.click("Delete");
        assertThat(log).doesNotExist();
        driver.click("#toast-action");
        assertThat(log).content().contains("user add eve");
    }

    @Test
    void ticketTellsAV2IndexFromARevision() {
        put("/other", "v3");
        cluster.http("PUT", "/v2/keys/limit", "value=10");
        connect("shop", cluster, () -> {});
        driver.switchTo(ApiVersion.V2);
        goToLimit();
        appendAndSave("0");
        driver.switchTo(ApiVersion.V3);

        driver.click("My changes");
        driver.click("#changeLog-copy");

        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .matches("Changes in shop\n.*  Write key \\(v2\\)  /limit  Applied  index \\d+\n");
    }

    private void run(String command) {
        driver.choose(RequestsTool.RUN);
        driver.enter("#run-line", command);
        driver.click("#dialog-action");
        driver.settle();
        driver.type("production\n");
        driver.expect("the response", () -> driver.isUsable("#run-response"));
        driver.click("#dialog-cancel");
    }

    private void connect(String name, TestCluster target, Runnable fillIn) {
        driver.choose(AppCommand.CONNECT);
        driver.type(target.url());
        driver.enter("#connection-name", name);
        fillIn.run();
        driver.click("#dialog-action");
        driver.requireLive(ApiVersion.V3);
    }

    private void goToLimit() {
        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type("/limit\n");
        driver.expect("the key", () -> driver.isUsable("#value"));
    }

    private void append(String text) {
        driver.click("#value");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type(text);
    }

    private void appendAndSave(String text) {
        append(text);
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
    }
}
