package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ConnectionScreen;
import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A connection has the address of one member of three, and that member is down when it opens again. */
class RememberedMembersTest extends KitWindow {
    private TestMember entered;

    @BeforeEach
    void startCluster() {
        cluster = kit.cluster(3);
        entered = cluster.members().getFirst();
    }

    @ParameterizedTest
    @CsvSource({"'', V3", "'', V2", "shop, V3", "shop, V2"})
    void tabReopensThroughAnotherMember(String name, ApiVersion api) throws Throwable {
        if (api == ApiVersion.V2) {
            cluster.putV2("/limit", "10");
        } else {
            put("/limit", "10");
        }
        connect(name, api, () -> {});

        restart(entered::kill);
        expectLimit(api);
        restart(() -> {});
        expectLimit(api);
        driver.choose(AppCommand.OTHER_API);
        driver.advance(Duration.ofSeconds(10));
        driver.requireLive(api.other());
    }

    @ParameterizedTest
    @CsvSource({"true, V3", "false, V3", "true, V2"})
    void reportsNoOutageWhileItTriesTheOtherMembers(boolean isFrozen, ApiVersion api) throws Throwable {
        put("/limit", "10");
        if (api == ApiVersion.V2) {
            cluster.delete("/limit");
            cluster.putV2("/limit", "10");
        }
        connect("shop", api, () -> {});
        cluster.traffic().setRoundTrip(Duration.ofMillis(150));

        restart(isFrozen ? entered::freeze : entered::kill);

        for (int step = 0; step < 300 && !driver.shows("Live"); step++) {
            assertThat(driver.texts()).doesNotContain("Cannot reach shop", "Disconnected");
            driver.advance(Duration.ofMillis(100));
        }
        driver.requireLive(api);
    }

    @Test
    void tabConnectsWhenARememberedMemberReturns() throws Throwable {
        put("/limit", "10");
        connect("shop", ApiVersion.V3, () -> {});
        restart(() -> cluster.members().forEach(TestMember::kill));
        expectOutage();

        cluster.members().stream().skip(1).forEach(TestMember::start);

        expectLimit(ApiVersion.V3);
    }

    @Test
    void renamedConnectionOpensFromHomeAndChecksItsPassword() throws Throwable {
        put("/limit", "10");
        cluster.enableAuth();
        connect("shop", ApiVersion.V3, this::enterLogin);
        main().close(main().tabs().getFirst());
        main().chooseInRow("shop", "Edit\u2026");
        driver.enter("#connection-name", "store");
        driver.click("#connection-save");

        restart(entered::kill);
        main().click("#connection-store");
        driver.expect("the prompt", () -> !driver.dialogs().isEmpty());
        driver.type("wrong\n");
        driver.expect("the prompt again", () -> !driver.dialogs().isEmpty());
        driver.type(TestCluster.ROOT.password() + "\n");

        expectLimit(ApiVersion.V3);
    }

    @ParameterizedTest
    @CsvSource({"'', V3", "shop, V3", "shop, V2"})
    void anotherClusterAtARememberedAddressGetsNoPasswordAndNoWrite(String name, ApiVersion api) throws Throwable {
        cluster.putV2("/limit", "10");
        put("/limit", "10");
        cluster.enableAuth();
        connect(name, ApiVersion.V3, () -> {
            enterLogin();
            driver.click("#connection-keychain");
        });
        if (api == ApiVersion.V2) {
            driver.choose(AppCommand.OTHER_API);
        }
        TestCluster other = kit.cluster();
        other.put("/limit", "20");
        other.enableAuth();

        restart(() -> {
            cluster.members().forEach(TestMember::kill);
            other.members().getFirst().listenAt(cluster.members().getLast().endpoint());
            var _ = other.traffic().takeRequests();
        });
        if (!driver.dialogs().isEmpty()) {
            driver.type(TestCluster.ROOT.password() + "\n");
        }
        expectOutage();
        entered.listenAt(kit.freeEndpoint());
        entered.start();
        cluster.members().get(1).start();
        expectLimit(api);
        driver.click("#value");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type("0");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.advance(Duration.ofSeconds(10));

        assertThat(get("/limit")).isEqualTo(api == ApiVersion.V3 ? "100" : "10");
        assertThat(other.traffic().takeRequests())
                .isNotEmpty()
                .noneMatch(SentRequest::isWrite)
                .noneMatch(request -> request.login().isPresent());
    }

    @Test
    void anotherClusterAtTheEnteredAddressIsReported() throws Throwable {
        connect("shop", ApiVersion.V3, () -> {});
        restart(() -> {
            entered.kill();
            kit.cluster().members().getFirst().listenAt(entered.endpoint());
            var _ = cluster.traffic().takeRequests();
        });
        driver.advance(Duration.ofSeconds(10));

        assertThat(driver.shows("Switch to that cluster")).isTrue();
        assertThat(cluster.traffic().takeRequests()).isEmpty();
    }

    @Test
    void typedAddressDoesNotLeadToItsFormerCluster() {
        connect("", ApiVersion.V3, () -> {});
        main().close(main().tabs().getFirst());
        entered.kill();
        var _ = cluster.traffic().takeRequests();

        main().enter("#address", entered.endpoint().toString());
        main().click("#connect");
        driver.advance(Duration.ofSeconds(10));

        assertThat(main().tabs()).isEmpty();
        assertThat(cluster.traffic().takeRequests()).isEmpty();
    }

    @Test
    void asksForAChangedPasswordWhileTheEnteredMemberIsDown() {
        put("/limit", "10");
        cluster.enableAuth();
        connect("", ApiVersion.V3, this::enterLogin);
        entered.kill();
        driver.advance(Duration.ofSeconds(20));

        cluster.changePassword("root", "second");
        driver.advance(Duration.ofSeconds(20));

        driver.expect("the sign-in", () -> driver.hasFocus("#accounts-password"));
        driver.type("second\n");
        expectLimit(ApiVersion.V3);
    }

    private void enterLogin() {
        driver.enter("#connect-user", TestCluster.ROOT.user());
        driver.enter("#connect-password", TestCluster.ROOT.password());
    }

    private void connect(String name, ApiVersion api, Runnable fillIn) {
        driver.choose(AppCommand.CONNECT);
        driver.type(entered.endpoint().toString());
        if (!name.isEmpty()) {
            driver.enter("#connection-name", name);
        }
        fillIn.run();
        driver.click("#dialog-action");
        driver.requireLive(api);
        driver.advance(Duration.ofSeconds(2));
    }

    private void expectOutage() {
        driver.advance(Duration.ofSeconds(10));
        assertThat(driver.showsPartly("Cannot reach")).isTrue();
        assertThat(driver.shows("Switch to that cluster")).isFalse();
    }

    private void expectLimit(ApiVersion api) {
        driver.advance(Duration.ofSeconds(10));
        driver.requireLive(api);
        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type("/limit\n");
        driver.expect(
                "the key", () -> driver.isUsable("#value") && driver.value().equals("10"));
    }

    private ConnectionScreen main() {
        return new ConnectionScreen(driver.robot(), wiring.window().window());
    }
}
