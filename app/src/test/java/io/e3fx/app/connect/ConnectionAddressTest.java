package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.ConnectionScreen;
import io.e3fx.app.KitWindow;
import io.e3fx.app.diagnostics.AppLog;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.requests.RawRequests;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an address means: another cluster behind it, another spelling of it, or a missing port. */
class ConnectionAddressTest extends KitWindow {
    private static final String SWITCH = "Switch to that cluster";

    @Test
    void stagingDoesNotWriteToProductionOnYesterdaysPort() throws Throwable {
        put("/limit", "ten");
        connect("staging", () -> {});
        TestCluster production = kit.cluster();
        production.put("/limit", "nine");

        restart(() -> forwardTo(production));
        expectBlocked(production);
        main().select(main().home());
        // The address opens production in a tab of its own, which must not become that of the saved connection.
        openAddress(cluster.url());
        main().close(main().tabs().getFirst());
        main().select(main().home());
        main().chooseInRow("staging", "Edit\u2026");
        driver.enter("#connection-name", "qa");
        driver.click("#connection-save");
        main().click("#connection-qa");
        expectBlocked(production);

        driver.click(SWITCH);
        driver.requireLive(ApiVersion.V3);
        restart(() -> {});
        tryToSave();
        assertThat(production.value("/limit")).contains("new");
        restart(() -> {
            production.members().getFirst().kill();
            cluster.members().getFirst().start();
        });
        expectBlocked(cluster);
    }

    @Test
    void duplicateOpensTheClusterThatTheOriginalRejects() {
        connect("staging", () -> {});
        TestCluster production = kit.cluster();
        forwardTo(production);
        driver.advance(Duration.ofSeconds(5));
        RawRequests raw = FxExtension.onFx(
                () -> driver.workspace().cluster().session().rawRequests().orElseThrow());
        assertThatThrownBy(() -> raw.run(Request.of(Method.DELETE, "/v2/keys/limit")))
                .hasMessageContaining("cluster ID mismatch");
        driver.choose(AppCommand.OTHER_API);
        expectBlocked(production);

        main().select(main().home());
        main().chooseInRow("staging", "Duplicate");
        driver.click("#dialog-action");
        driver.expect("the duplicate", () -> driver.shows("Live"));
    }

    @Test
    void dialogReportsAnotherClusterAndOffersNoneOfItsMembers() {
        connect("staging", () -> {});
        TestCluster production = kit.cluster(2);
        forwardTo(production);
        production.members().getFirst().advertise(cluster.url());
        main().select(main().home());
        main().chooseInRow("staging", "Edit\u2026");
        driver.enter("#connection-name", "qa");
        driver.click("#connect-test");
        driver.advance(Duration.ofSeconds(10));
        assertThat(new ConnectionScreen(driver.robot(), driver.dialogs().getLast()).labels())
                .anyMatch(text -> text.contains("not the cluster that this connection opened"))
                .noneMatch(text -> text.contains("With more addresses"));

        driver.click("#connection-save");
        driver.advance(Duration.ofSeconds(1));
        assertThat(main().labels()).noneMatch(text -> text.contains("only one member"));
    }

    @Test
    void deletedConnectionKeepsItsClusterOnlyThroughUndo() {
        connect("staging", () -> {});
        main().close(main().tabs().getFirst());
        TestCluster production = kit.cluster();
        forwardTo(production);
        main().chooseInRow("staging", "Delete");
        driver.click("Undo");
        main().click("#connection-staging");
        expectBlocked(production);

        main().close(main().tabs().getFirst());
        main().chooseInRow("staging", "Delete");
        connect("staging", () -> {});
        assertThat(driver.shows(SWITCH)).isFalse();
    }

    @Test
    void anotherClusterGetsThePasswordOnlyAfterTheSwitchWhichIsLogged() throws Throwable {
        cluster.enableAuth();
        connect("staging", () -> {
            driver.enter("#connect-user", "root");
            driver.enter("#connect-password", TestCluster.ROOT.password());
            driver.click("#connection-keychain");
        });
        TestCluster production = kit.cluster(1, MemberFlags.DEFAULT.withoutV2());
        production.enableAuth();
        production.changePassword("root", "live");
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler(new AppLog(home, kit.clock()));
        try {
            restart(() -> forwardTo(production));
            driver.advance(Duration.ofSeconds(1));
            expectBlocked(production);
            main().close(main().tabs().getFirst());
            main().chooseInRow("staging", "Edit\u2026");
            driver.click("#connect-test");
            driver.expect("the finding", () -> driver.showsPartly("not the cluster that this connection opened"));
            driver.click("#connection-save");
            main().click("#connection-staging");
            driver.advance(Duration.ofSeconds(10));
            expectBlocked(production);
            assertThat(keychain.entries().values()).containsExactly(TestCluster.ROOT.password());

            driver.click(SWITCH);
            driver.advance(Duration.ofSeconds(1));
            driver.expect("the prompt", () -> driver.hasFocus("#accounts-password"));
            driver.type("live\n");
            driver.requireLive(ApiVersion.V3);
            assertThat(keychain.entries().values()).containsExactly("live");
            production.members().getFirst().disconnectClients();
            driver.advance(Duration.ofSeconds(2));
            restart(() -> keychain.entries().keySet().forEach(keychain::delete));
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
        assertThat(home.resolve("e3fx.log"))
                .content()
                .containsSubsequence(
                        "INFO other_cluster tab=1",
                        "INFO cluster_switched tab=2",
                        "INFO signed_in tab=2",
                        "INFO connected tab=2",
                        "INFO reconnected tab=2",
                        "INFO keychain_read_failed")
                .doesNotContain("staging", "127.0.0.1", "ERROR id");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "2, false"})
    void knownOtherClusterGetsNoPasswordOnAnyProtocol(int members, boolean opensClients) {
        cluster = kit.cluster(members);
        put("/limit", "ten");
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(TestCluster.ROOT, Accounts.UNKNOWN));
        if (opensClients) {
            driver.open("clients");
        }
        driver.advance(Duration.ofSeconds(5));
        // Without v2, no HTTP response reveals the ID.
        TestCluster other = kit.cluster(members, MemberFlags.DEFAULT.withoutV2());
        other.enableAuth();
        for (int i = 0; i < members; i++) {
            cluster.members().get(i).kill();
            other.members().get(i).listenAt(cluster.endpoints().get(i));
        }
        driver.advance(Duration.ofSeconds(3));
        driver.expect("the warning", () -> driver.shows(SWITCH));
        other.traffic().takeRequests();

        // This revokes any token, so a client that has signed in would do so again.
        other.changePassword("root", "live");
        driver.advance(Duration.ofMinutes(2));

        assertThat(other.traffic().takeRequests())
                .isNotEmpty()
                .noneMatch(request -> request.login().isPresent());
    }

    @Test
    void readOnlyCoversAnotherSpellingButNoOtherSavedConnection() throws Throwable {
        put("/limit", "ten");
        openAddress(cluster.url().replace("127.0.0.1", "localhost"));
        main().select(main().home());
        assertThat(main().has(".home-recent")).isTrue();
        connect("admin", () -> {});
        connect("live", () -> driver.click("#connect-READ_ONLY"));

        main().select(main().home());
        assertThat(main().has(".home-recent")).isFalse();
        main().select(main().tabs().getFirst());
        tryToSave();
        restart(() -> {});
        tryToSave();
        assertThat(get("/limit")).isEqualTo("ten");
        main().select(main().tabs().get(1));
        tryToSave();
        assertThat(get("/limit")).isEqualTo("new");
    }

    @Test
    void typedAddressOfAReadOnlyConnectionOpensReadOnly() {
        put("/limit", "ten");
        connect("live", () -> driver.click("#connect-READ_ONLY"));
        main().close(main().tabs().getFirst());

        openAddress(cluster.url().replace("127.0.0.1", "localhost"));
        tryToSave();

        assertThat(get("/limit")).isEqualTo("ten");
        assertThat(main().has("#read-only")).isTrue();
    }

    @Test
    void completesABareHostAndSuggestsThePortForAUrl() {
        cluster.members().getFirst().listenAt(Endpoint.parse("127.0.0.1:2379"));
        openAddress("127.0.0.1");
        main().select(main().home());
        assertThat(main().text("#address")).isEqualTo("127.0.0.1:2379");

        driver.choose(AppCommand.CONNECT);
        ConnectionScreen dialog =
                new ConnectionScreen(driver.robot(), driver.dialogs().getLast());
        dialog.enter("#address", "http://[::1]");
        dialog.click("#connect-test");
        assertThat(dialog.labels()).anySatisfy(text -> assertThat(text).contains("[::1]:80", "2379"));
        dialog.enter("#address", "127.0.0.1");
        dialog.click("#connect-test");
        assertThat(dialog.text("#address")).isEqualTo("127.0.0.1:2379");
    }

    @Test
    void showsAPastedListAsItWasUnderstoodAndConnects() {
        String url = cluster.url();
        main().select(main().home());
        main().enter("#address", "production " + url);
        driver.press(KeyCode.ENTER);
        assertThat(driver.showsPartly("“production " + url + "” is not an address"))
                .isTrue();

        driver.robot().interact(() -> ClipboardText.copy("- \"" + url.replace(':', '：') + "\" # first\n- b:1\n"));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.press(KeyCode.SHORTCUT, KeyCode.V);
        assertThat(main().text("#address")).isEqualTo(url + ",b:1");
        driver.press(KeyCode.ENTER);
        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void logOfAnAddressListsOnlyTheClusterThatIsThere() throws Throwable {
        put("/limit", "ten");
        openAddress(cluster.url());
        tryToSave();
        main().close(main().tabs().getFirst());
        openAddress(cluster.url());
        assertThat(copiedLog()).contains("/limit");
        main().close(main().tabs().getFirst());
        TestCluster production = kit.cluster();
        production.put("/limit", "nine");
        forwardTo(production);

        openAddress(cluster.url());
        tryToSave();
        connect("prod", () -> {});

        assertThat(copiedLog()).startsWith("Changes in prod").containsOnlyOnce("/limit");
    }

    private String copiedLog() {
        if (!driver.isUsable("#changeLog-copy")) {
            driver.click("My changes");
        }
        driver.click("#changeLog-copy");
        return FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
    }

    private void forwardTo(TestCluster other) {
        cluster.members().getFirst().kill();
        other.members().getFirst().listenAt(cluster.endpoints().getFirst());
    }

    private void expectBlocked(TestCluster other) {
        driver.expect("the banner", () -> driver.shows(SWITCH));
        tryToSave();
        assertThat(other.traffic().takeRequests())
                .noneMatch(SentRequest::isWrite)
                .noneMatch(request -> request.login().isPresent());
    }

    private void tryToSave() {
        driver.reveal("/limit");
        driver.advance(Duration.ofSeconds(1));
        if (main().has("#value")) {
            driver.click("#value");
            driver.press(KeyCode.SHORTCUT, KeyCode.A);
            driver.type("new");
        }
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
    }

    private void openAddress(String address) {
        main().enter("#address", address);
        main().click("#connect");
        driver.requireLive(ApiVersion.V3);
    }

    private void connect(String name, Runnable fillIn) {
        driver.choose(AppCommand.CONNECT);
        driver.type(cluster.url());
        driver.enter("#connection-name", name);
        fillIn.run();
        driver.click("#dialog-action");
        driver.requireLive(ApiVersion.V3);
    }

    private ConnectionScreen main() {
        return new ConnectionScreen(driver.robot(), wiring.window().window());
    }
}
