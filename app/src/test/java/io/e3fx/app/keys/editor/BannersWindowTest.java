package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Keystrokes;
import io.e3fx.client.ApiVersion;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BannersWindowTest extends KitWindow {

    private static final String ALARM = "NOSPACE alarm: writes are rejected";

    @BeforeEach
    void resize() {
        driver.robot().interact(() -> {
            wiring.window().window().setWidth(1280);
            wiring.window().window().setHeight(800);
        });
        put("/first", "old");
    }

    @Test
    void alarmAndSafeguardChipsDoNotPushKeyTreeDown() {
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.PRODUCTION));
        raiseAlarm();
        assertThat(List.of("#production-mark", "#read-only", ".banner")).allMatch(query -> driver.count(query) == 1);
        assertThat(bounds("#key-tree .key-cell").stream()
                        .mapToDouble(Bounds::getMaxY)
                        .sorted()
                        .limit(2))
                .isNotEmpty()
                .allMatch(y -> y < 260);
        for (String fact : List.of("Leader", "Term ", "Raft index ", "Revision ")) {
            assertThat(driver.texts())
                    .filteredOn(text -> text.startsWith(fact))
                    .as(fact)
                    .hasSize(1);
        }
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    @Test
    void noticeAboutWatchedKeyAppearsInBannerAreaOfEveryTab() {
        connect();
        driver.reveal("/first");
        driver.robot().interact(() -> driver.workspace().run(EventsTool.WATCH));
        List<Bounds> page = bounds(".workspace");

        put("/first", "new");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the notice", () -> driver.isUsable("#banners #notice"));
        assertThat(bounds(".workspace")).isNotEmpty().isEqualTo(page);

        raiseAlarm();
        driver.expect("one banner", () -> driver.count(".banner") == 1 && driver.shows("1 more"));

        driver.robot().clickOn("Home");
        driver.click("#notice-close");
        driver.expect("no banner", () -> driver.count(".banner") == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys", "changes", "timeline", "leases", "access"})
    void showingBannerDoesNotMoveButtons(String page) {
        connect();
        driver.reveal("/first");
        driver.open(page);
        driver.advance(Duration.ofSeconds(2));
        List<Bounds> buttons = bounds(".workspace .button");
        List<Bounds> toggles = bounds(".workspace .toggle-button");
        raiseAlarm();
        assertThat(bounds(".workspace .button")).isNotEmpty().isEqualTo(buttons);
        assertThat(bounds(".workspace .toggle-button")).isNotEmpty().isEqualTo(toggles);
    }

    @Test
    void lessUrgentBannerWaitsInPopoverUntilUrgentOneClears() {
        connect();
        changeWatchedKey();
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        driver.advance(Duration.ofSeconds(1));
        driver.expect("one banner", () -> driver.count(".banner") == 1 && driver.shows("1 more"));
        driver.press(Keystrokes.shortcut("Alt+5"));
        driver.tabTo("#banners-more");
        driver.press(KeyCode.SPACE);
        driver.expect("the other notice", () -> driver.isUsable(".other-notices #notice"));
        assertThat(onScreen(".popover-body").getMaxY())
                .isLessThanOrEqualTo(onScreen("#banners-more").getMinY());
        driver.press(KeyCode.ESCAPE);
        cluster.commit(new V3Request.Disarm(cluster.member("m1").id().value(), Alarm.Kind.NOSPACE));
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the notice", () -> driver.count(".banner") == 1 && driver.isUsable("#banners #notice"));
    }

    @Test
    void bannerIsNotReplacedWhileHovered() {
        connect();
        changeWatchedKey();
        driver.robot().moveTo("#notice-close");
        List<Bounds> before = bounds("#notice-close");
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the alarm waits", () -> driver.shows("1 more"));
        assertThat(bounds("#notice-close")).isEqualTo(before);
        driver.robot().moveTo("#page-keys");
        driver.expect("the alarm", () -> driver.count(".banner") == 1 && driver.shows(ALARM));
    }

    @Test
    void readOnlyModeCanBeDisabledByKeyboard() {
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.tabTo("#read-only");
        driver.press(KeyCode.SPACE);
        driver.tabTo("#allow-writing");
        driver.press(KeyCode.SPACE);
        driver.expect("no chip", () -> driver.count("#read-only") + driver.count("#allow-writing") == 0);
        assertThat(driver.workspace().cluster().session().writeRule().allowsWrites())
                .isTrue();
    }

    private Bounds onScreen(String query) {
        Node node = driver.robot().lookup(query).query();
        return FxExtension.onFx(() -> node.localToScreen(node.getLayoutBounds()));
    }

    private void changeWatchedKey() {
        driver.reveal("/first");
        driver.robot().interact(() -> driver.workspace().run(EventsTool.WATCH));
        put("/first", "new");
        driver.advance(Duration.ofSeconds(1));
    }

    private void raiseAlarm() {
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the banner", () -> driver.shows(ALARM));
    }

    private List<Bounds> bounds(String query) {
        return FxExtension.onFx(() -> driver.robot().lookup(query).<Node>queryAll().stream()
                .filter(Driver::isShown)
                .map(node -> node.localToScene(node.getLayoutBounds()))
                .toList());
    }
}
