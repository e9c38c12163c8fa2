package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import java.time.Duration;
import javafx.geometry.Bounds;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Test;

/** The line below the value, and the Details pane that it opens. */
class KeyLineWindowTest extends EditorWindow {

    @Test
    void saysWhatTheValueIsWithoutAClickOrABanner() {
        put("/shop/orders", "{}");
        put("/shop/orders", "{\"host\":\"db\"}");
        connect();
        driver.reveal("/shop/orders");

        driver.expect("the check", () -> driver.shows("Valid"));
        assertThat(driver.texts())
                .contains("JSON", "Formatted", "13 bytes, 1 line", "Modified at rev 3", "No expiry", "History…");
        assertThat(driver.count(".problem-bar") + driver.count(".details")).isZero();
    }

    /** The window's frame takes 28 px of a screen of 1366x768. */
    @Test
    void valueHasMostOfTheDefaultWindowOnASmallScreen() {
        driver.robot().interact(() -> {
            wiring.window().window().setWidth(SettingsStore.WIDTH);
            wiring.window().window().setHeight(740);
        });
        cluster.put("/shop/orders", "{\"host\":\"db\"}", cluster.grantLease(Duration.ofHours(1)));
        connect();
        driver.reveal("/shop/orders");
        driver.expect("the whole line", () -> driver.shows("Created at rev 2"));
        assertThat(driver.texts()).contains("13 bytes, 1 line", "Modified at rev 2");

        Bounds value = FxExtension.onFx(node("#value")::getLayoutBounds);
        assertThat(value.getWidth()).isGreaterThanOrEqualTo(880);
        assertThat(value.getHeight()).isGreaterThanOrEqualTo(460);
    }

    @Test
    void revisionsYieldOnlyTheRoomThatTheSettingsPathNeeds() {
        driver.robot().interact(() -> wiring.window().window().setWidth(1600));
        put("/k.yaml", "first: 1\na: 2\nlongestNameOfASettingThatNeedsTheRoomOfBothRevisionsInAnyFont: 3\n");
        connect();
        focusKey("/k.yaml");
        driver.expect("the whole line", () -> driver.shows("Created at rev 2") && driver.showsPartly("Line 1"));
        Region room = (Region) node("#value-place").getParent();
        Region row = (Region) room.getParent();
        driver.robot().interact(() -> row.setMaxWidth(row.getWidth() - room.getWidth() + 150));
        driver.expect("little room", () -> room.getWidth() < 155);

        driver.press(KeyCode.DOWN);
        driver.expect("the short path", () -> driver.shows("Line 2 \u00b7 a"));
        assertThat(driver.texts()).contains("Created at rev 2", "Modified at rev 2");

        driver.press(KeyCode.DOWN);
        driver.expect("the long path", () -> driver.showsPartly("Line 3 \u00b7 longest"));
        assertThat(driver.texts()).doesNotContain("Created at rev 2", "Modified at rev 2");
    }

    @Test
    void showsTheIndexesOfAV2Key() {
        String created = cluster.http("PUT", "/v2/keys/foo?value=bar", "");
        long index = Long.parseLong(created.replaceAll("(?s).*\"createdIndex\":(\\d+).*", "$1"));
        openPage(ApiVersion.V2);
        driver.reveal("/foo");

        driver.expect("the indexes", () -> driver.shows("Modified index " + index));
        assertThat(driver.shows("Created index " + index)).isTrue();
        assertThat(driver.count("#key-history")).isZero();
    }

    @Test
    void namesTheV2DirectoryWhoseTtlItChangesWhileARowIsSelected() {
        cluster.http("PUT", "/v2/keys/jobs?dir=true&ttl=3000", "");
        cluster.http("PUT", "/v2/keys/jobs/first?value=waiting", "");
        openPage(ApiVersion.V2);
        driver.reveal("/jobs");
        driver.expect("the table", () -> driver.isUsable("#directory-table") && driver.shows("waiting"));
        driver.click("waiting");
        driver.openTtl();
        assertThat(driver.shows("Directory /jobs")).isTrue();

        driver.reveal("/jobs/first");
        driver.expect("the key", () -> driver.shows("No expiry"));
        assertThat(driver.showsPartly("Directory /")).isFalse();
    }

    @Test
    void dropsCreatedFirstAndNeverTheTtlOrTheLineEnding() {
        cluster.put("/a", "{\r\n  \"a\": 1\r\n}", cluster.grantLease(Duration.ofMinutes(50)));
        connect();
        driver.reveal("/a");
        int width = 1366;
        for (resize(width); driver.count("#created") == 1; resize(width)) {
            width -= 20;
        }
        assertThat(driver.count("#key-history") + driver.count("#value-size") + driver.count("#modified"))
                .isEqualTo(3);

        resize(680);
        assertThat(driver.showsPartly("TTL 4")).isTrue();
        assertThat(driver.isUsable("#line-ending")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    @Test
    void ttlControlsCloseWithEscapeAndForAnotherKey() {
        put("/a", "1");
        put("/b", "2");
        connect();
        driver.reveal("/a");
        driver.openTtl();
        driver.press(KeyCode.ESCAPE);
        assertThat(driver.count("#ttl-typed")).isZero();
        assertThat(driver.hasFocus("#ttl")).isTrue();

        driver.press(KeyCode.SPACE);
        driver.type("5");
        assertThat(driver.hasFocus("#ttl-typed")).isTrue();
        driver.reveal("/b");
        driver.expect("no controls", () -> driver.count("#ttl-typed") == 0);
        driver.openTtl();
        assertThat(driver.robot().lookup("#ttl-typed").queryTextInputControl().getText())
                .isEmpty();
    }

    @Test
    void detailsFollowTheWidthUntilTheUserChooses() throws Throwable {
        put("/a", "1");
        connect();
        driver.reveal("/a");
        resize(1366);
        assertThat(driver.count(".details")).isZero();
        resize(1920);
        assertThat(driver.count(".details")).isOne();
        resize(1366);
        assertThat(driver.count(".details")).isZero();

        driver.click("#details-toggle");
        reopen();
        assertThat(driver.count(".details")).isOne();

        driver.click("#details-toggle");
        reopen();
        resize(1920);
        assertThat(driver.count(".details")).isZero();
    }

    @Test
    void showsWhitespaceInTheName() {
        put("/k ", "v");
        connect();
        driver.reveal("/k ");

        assertThat(driver.robot().lookup(".editor .breadcrumb-part").queryAllAs(Labeled.class))
                .anyMatch(part -> part.getText().equals("\"/k \""));
    }

    private void reopen() throws Throwable {
        restart(() -> {});
        driver.expect("live", () -> driver.shows("Live"));
        driver.reveal("/a");
        driver.expect("the key", () -> driver.isUsable("#details-toggle"));
    }

    private void resize(int width) {
        driver.robot().interact(() -> wiring.window().window().setWidth(width));
        driver.settle();
    }
}
