package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import atlantafx.base.theme.Styles;
import io.e3fx.app.Driver;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import java.time.Duration;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a search ends: at its key, at the match in its value, or at an offer for a key that is not there. */
class FindArrivalWindowTest extends EditorWindow {

    @BeforeEach
    void openAnotherKey() {
        put("/flags/cart", "on");
        put("/flags/search", "on");
        connect();
        goTo("/flags/cart");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void editWaitsForTheKeyThatWasAskedFor(boolean searchesValues) {
        if (searchesValues) {
            driver.click("#search-values");
        }
        onSlowLink("/flags/search", () -> {
            driver.press(KeyCode.F2);
            driver.press(KeyCode.SHORTCUT, KeyCode.A);
            driver.type("of");
        });
        driver.type("f");
        driver.click("#save");
        driver.advance(Duration.ofSeconds(2));
        assertThat(get("/flags/cart")).isEqualTo("on");
        assertThat(get("/flags/search")).isEqualTo("off");

        // This key is still loaded in its tab.
        onSlowLink("/flags/cart", this::edit);
        assertThat(draft()).contains("xon");
    }

    @Test
    void otherCommandsSpareThePreviousKeyToo() {
        put("/jobs/a", "1");
        edit();
        onSlowLink("/flags/search", () -> {
            driver.press(KeyCode.SHORTCUT, KeyCode.S);
            driver.press(KeyCode.SHORTCUT, KeyCode.B);
        });
        assertThat(get("/flags/cart")).isEqualTo("on");
        assertThat(driver.workspace().cluster().bookmarks().pathsProperty().get())
                .hasToString("[/flags/search]");

        onSlowLink("/jobs", () -> driver.press(KeyCode.SHORTCUT, KeyCode.N));
        assertThat(((TextField) node("#new-path")).getText()).isEqualTo("/jobs/");
    }

    @Test
    void dropsHeldInputIfNothingIsFoundOrTheUserLeaves() {
        onSlowLink("none", this::edit);
        onSlowLink("/flags/search", () -> {
            edit();
            driver.press(KeyCode.ESCAPE);
        });
        onSlowLink("/flags/none", this::edit);
        put("/flags/none", "late");
        onSlowLink("/flags/search", () -> {});

        assertThat(draft()).isEmpty();
        assertThat(driver.workspace().editor().draftKeys()).isEmpty();
    }

    @Test
    void resultsOpenAtTheirMatchesWhileTheListKeepsTheFocus() {
        put("/a", "hay\n".repeat(239) + "first needle\n");
        put("/b", "[" + "\"hay\",".repeat(20_000) + "\"second needle\"]");
        put("/needle", "by name");
        search("needle");
        driver.click("#search-values");
        driver.advance(Duration.ofSeconds(1));

        driver.press(KeyCode.DOWN);
        driver.expect("line 240", () -> driver.shows("1 of 1") && showsLine(240));
        driver.press(KeyCode.DOWN);
        driver.expect("the end of the formatted JSON", () -> showsLine(20_002));
        driver.press(KeyCode.DOWN);
        driver.expect("no find bar", () -> driver.value().equals("by name") && !driver.isUsable("#find-query"));
    }

    @Test
    void findsAKeyOfEachApiByItsName() {
        put("hello", "world");
        cluster.http("PUT", "/v2/keys/foo", "value=bar");
        driver.advance(Duration.ofSeconds(15));

        goTo("/foo");
        driver.click("#missing-other-api");
        driver.expect(
                "the v2 key",
                () -> driver.isLive(ApiVersion.V2) && driver.value().equals("bar"));

        goTo("hello");
        driver.click("#search-other-api");
        driver.press(KeyCode.ENTER);
        driver.expect(
                "the v3 key",
                () -> driver.isLive(ApiVersion.V3) && driver.value().equals("world"));
    }

    @Test
    void repeatsASearchInAKeyspaceThatWasNotOpen() {
        cluster.http("PUT", "/v2/keys/foo", "value=bar");
        driver.advance(Duration.ofSeconds(15));
        search("foo");
        driver.click("#search-other-api");
        driver.expect("the result", () -> driver.shows("1 match in 1 key. Hidden keys are not searched."));
        driver.press(KeyCode.ENTER);
        driver.expect("the v2 key", () -> driver.value().equals("bar"));
    }

    @Test
    void offersCreateUnlessTheTabSawTheDeletion() {
        cluster.delete("/flags/search");
        goTo("/flags/new");
        driver.expect("Create", () -> isMain("#create-missing") && !isMain("#bring-back"));
        assertThat(driver.isUsable("#missing-other-api")).isFalse();
        driver.click("#create-missing");
        driver.type("1");
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.expect("the new key", () -> driver.value().equals("1") && driver.hasFocus("#value"));
        assertThat(get("/flags/new")).isEqualTo("1");

        goTo("/flags/search");
        driver.expect("Restore", () -> isMain("#bring-back") && !isMain("#create-missing"));
    }

    @Test
    void toastCoversNeitherDetailsNorItsButton() {
        driver.openDetails();
        run(AppCommand.COPY_PATH);
        driver.expect("Details beside the value", this::isDetailsUncovered);
        driver.robot().interact(() -> wiring.window().window().setWidth(680));
        driver.click("#details-toggle");
        driver.expect("Details below the value", this::isDetailsUncovered);
    }

    @Test
    void toastLeavesTheSyntaxErrorUncovered() {
        put("/broken.json", "{\"a\": 1}");
        focusKey("/broken.json");
        driver.type("x");
        driver.advance(Duration.ofMillis(500));
        run(AppCommand.COPY_PATH);

        driver.expect("the bar", () -> driver.isUsable(".problem-bar"));
        assertThat(bounds(".toasts > .notification").intersects(bounds(".problem-bar")))
                .isFalse();
    }

    private boolean isDetailsUncovered() {
        Bounds toast = bounds(".toasts > .notification");
        return driver.isUsable(".details")
                && !toast.intersects(bounds(".details"))
                && !toast.intersects(bounds("#details-toggle"));
    }

    private Bounds bounds(String query) {
        return node(query).localToScene(node(query).getLayoutBounds());
    }

    private boolean showsLine(int number) {
        return driver.robot().lookup("#value .line-number").queryAllAs(Text.class).stream()
                .anyMatch(line -> Driver.isShown(line) && line.getText().equals(Integer.toString(number)));
    }

    private boolean isMain(String button) {
        return driver.isUsable(button) && node(button).getStyleClass().contains(Styles.ACCENT);
    }

    private void edit() {
        driver.press(KeyCode.F2);
        driver.type("x");
    }

    private void search(String text) {
        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type(text);
    }

    private void goTo(String text) {
        search(text);
        driver.press(KeyCode.ENTER);
        driver.advance(Duration.ofSeconds(1));
    }

    private void onSlowLink(String text, Runnable afterEnter) {
        cluster.traffic().setRoundTrip(Duration.ofMillis(300));
        search(text);
        driver.press(KeyCode.ENTER);
        afterEnter.run();
        driver.advance(Duration.ofSeconds(3));
    }

    private Optional<String> draft() {
        return FxExtension.onFx(
                () -> driver.workspace().editor().stateProperty().get().typed().map(Bytes::text));
    }
}
