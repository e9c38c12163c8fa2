package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ConnectionScreen;
import io.e3fx.app.KitWindow;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.TestCluster;
import java.nio.file.Files;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Signs in to a cluster whose address was typed, and returns to it. */
class SignInTasksTest extends KitWindow {

    private static final String PASSWORD = TestCluster.ROOT.password();
    private static final String OPEN_RECENT = ".home-recent .home-main .button";
    private static final String OPEN_SAVED = ".home-entry.home-row .home-main .button";
    private static final String REMEMBER = "#connection-remember";

    @BeforeEach
    void typeAddress() {
        cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2());
        put("/motd", "hello");
        cluster.enableAuth();
        driver.enter("#address", cluster.url());
        driver.press(KeyCode.ENTER);
        driver.advance(Duration.ofSeconds(2));
        driver.enter("#accounts-name", "root");
    }

    @Test
    void mistypesThePasswordOnceAndOpensTheClusterFromHomeTheNextDay() throws Throwable {
        driver.enter("#accounts-password", "typo");
        driver.click("#dialog-action");
        driver.expect("the rejection", () -> driver.showsPartly("Could not sign in as root"));
        driver.type(PASSWORD + "\n");
        driver.requireLive(ApiVersion.V3);

        restart(() -> {});
        driver.expect("the prompt", () -> driver.isUsable("#ask-password"));
        driver.press(KeyCode.ESCAPE);
        restart(() -> {});
        driver.click(OPEN_RECENT);
        driver.expect("the user", () -> driver.shows("Password for root"));
        driver.type(PASSWORD + "\n");

        driver.expect("the key", () -> driver.isInTree("/motd"));
        assertThat(keychain.entries()).isEmpty();
    }

    @Test
    void recentRowHasTheHealthOfItsTabAndSelectsItWithoutAPrompt() {
        signIn();

        driver.click("Home");
        driver.expect("the row", () -> driver.showsPartly("root@") && driver.isUsable(".home-health"));
        driver.click(OPEN_RECENT);

        driver.expect("the tab", () -> driver.isInTree("/motd") && !driver.isUsable(OPEN_RECENT));
        assertThat(driver.dialogs()).isEmpty();
        assertThat(main().tabs()).hasSize(1);
    }

    @Test
    void typingTheAddressAgainKeepsItsUser() {
        signIn();
        main().close(main().tabs().getFirst());

        driver.enter("#address", cluster.url());
        driver.press(KeyCode.ENTER);
        driver.advance(Duration.ofSeconds(2));
        driver.press(KeyCode.ESCAPE);
        main().close(main().tabs().getFirst());
        driver.click(OPEN_RECENT);

        driver.expect("the user", () -> driver.shows("Password for root"));
        driver.press(KeyCode.ESCAPE);
    }

    @Test
    void rememberedPasswordGoesOnlyToItsCluster() throws Throwable {
        driver.click(REMEMBER);
        signIn();
        assertOpensWithoutPrompt();

        TestCluster other = kit.cluster(1, MemberFlags.DEFAULT.withoutV2());
        other.enableAuth();
        restart(() -> {
            cluster.members().getFirst().kill();
            other.members().getFirst().listenAt(cluster.endpoints().getFirst());
            var _ = other.traffic().takeRequests();
        });
        driver.advance(Duration.ofSeconds(10));

        assertThat(driver.shows("Switch to that cluster")).isTrue();
        assertThat(other.traffic().takeRequests())
                .isNotEmpty()
                .noneMatch(request -> request.login().isPresent());
    }

    @Test
    void promptOfARecentClusterRemembersThePasswordToo() throws Throwable {
        signIn();
        main().close(main().tabs().getFirst());

        driver.click(OPEN_RECENT);
        driver.enter("#ask-password", "typo");
        driver.click(REMEMBER);
        driver.click("#dialog-action");
        driver.expect("the prompt again", () -> driver.isUsable(REMEMBER + ":selected"));
        assertThat(keychain.entries()).isEmpty();
        driver.type(PASSWORD + "\n");
        driver.requireLive(ApiVersion.V3);

        assertOpensWithoutPrompt();
    }

    @Test
    void rememberingAddsTheUserToASavedConnectionThatHadNone() throws Throwable {
        driver.press(KeyCode.ESCAPE);
        String json = "{\"version\":7,\"connections\":[{\"name\":\"shop\",\"addresses\":\"%s\"}]}";
        restart(() -> Files.writeString(home.resolve("settings.json"), json.formatted(cluster.url())));
        driver.click("#connection-shop");
        driver.advance(Duration.ofSeconds(2));

        driver.enter("#accounts-name", "root");
        driver.click(REMEMBER);
        signIn();

        assertOpensWithoutPrompt();
        assertThat(main().tabs().getFirst().getText()).isEqualTo("shop");
    }

    private void assertOpensWithoutPrompt() throws Throwable {
        restart(() -> {});
        driver.requireLive(ApiVersion.V3);
        main().close(main().tabs().getFirst());
        assertThat(driver.count(".home-recent")).isZero();
        assertThat(driver.count(".home-entry.home-row")).isOne();
        driver.click(OPEN_SAVED);
        driver.requireLive(ApiVersion.V3);
    }

    private void signIn() {
        driver.enter("#accounts-password", PASSWORD);
        driver.press(KeyCode.ENTER);
        driver.requireLive(ApiVersion.V3);
    }

    private ConnectionScreen main() {
        return new ConnectionScreen(driver.robot(), wiring.window().window());
    }
}
