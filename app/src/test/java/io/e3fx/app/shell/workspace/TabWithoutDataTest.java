package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A tab that has no keys to show says why, once. */
class TabWithoutDataTest extends KitWindow {

    private static final String UNREACHABLE = "Cannot reach shop";

    private TestMember member;

    @BeforeEach
    void saveAConnection() {
        member = cluster.members().getFirst();
        put("/limit", "ten");
        driver.choose(AppCommand.CONNECT);
        driver.type(cluster.url());
        driver.enter("#connection-name", "shop");
        driver.click("#dialog-action");
        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void namesTheSilentAddressAndLetsTheUserCorrectIt() throws Throwable {
        String old = cluster.url();
        Endpoint moved = kit.freeEndpoint();
        restart(() -> {
            member.listenAt(moved);
            member.advertise(moved.toString());
        });
        driver.advance(Duration.ofSeconds(15));

        assertThat(driver.texts())
                .containsOnlyOnce(UNREACHABLE)
                .noneMatch(text -> text.matches("(?s).*(cached data|Loading|Could not|Cannot read|Stale).*"))
                .filteredOn(text -> text.contains("no response"))
                .singleElement()
                .asString()
                .contains(old);
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        driver.click("Edit connection\u2026");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(moved.toString());
        driver.click("#dialog-action");

        driver.expect("the keys", () -> driver.shows("Live") && driver.shows("ten"));
        restart(() -> {});
        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void otherPagesHaveABannerAndTheKeysReturnWithTheCluster() throws Throwable {
        restart(member::kill);
        driver.expect("the state", () -> driver.isUsable("#outage"));
        driver.tabTo("Retry");
        driver.advance(Duration.ofSeconds(10));
        assertThat(driver.hasFocus("Retry")).isTrue();

        driver.click("#page-cluster");
        driver.expect("the banner", () -> !driver.isUsable("#outage") && driver.shows(UNREACHABLE));
        driver.click("#page-keys");
        member.start();
        driver.click("Retry");

        driver.expect("the keys", () -> driver.shows("ten") && !driver.shows(UNREACHABLE));
    }

    @Test
    void yesterdaysDraftCanBeOpenedAndIsSavedAfterTheOutage() throws Throwable {
        driver.reveal("/limit");
        driver.click("#value");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("nine");
        restart(member::kill);
        driver.advance(Duration.ofSeconds(10));
        driver.expect("the state", () -> driver.shows(UNREACHABLE));

        driver.click("Drafts (1)");
        driver.click("/limit");
        driver.expect(
                "the draft", () -> !driver.isUsable("#outage") && driver.texts().contains("nine"));
        assertThat(driver.showsPartly("cached data")).isFalse();

        member.start();
        driver.advance(Duration.ofSeconds(10));
        driver.click("#save");
        assertThat(get("/limit")).isEqualTo("nine");
    }

    @Test
    void tabWithKeysKeepsThem() {
        member.kill();
        driver.advance(Duration.ofSeconds(10));

        assertThat(driver.shows("ten") && driver.showsPartly("Showing cached data"))
                .isTrue();
        assertThat(driver.isUsable("#outage")).isFalse();
    }
}
