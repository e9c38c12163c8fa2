package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Hand;
import io.e3fx.messages.RangeRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecentSearchWindowTest extends KitWindow {
    private static final String CLEAR = "Clear recent searches";

    @BeforeEach
    void openKeys() {
        put("/app/one", "host=db1");
        put("/app/two", "host=DB1");
        put("/web/port", "80");
        connect();
    }

    @Test
    void runsAValueSearchAgainWithoutTypingIt() {
        driver.choose(SearchTool.OPEN);
        type("db1");
        driver.click("#search-values");
        driver.click("#search-options");
        driver.robot().clickOn("Match case");
        driver.expect("one key", () -> driver.shows("1 match in 3 keys."));
        driver.click("#search-close");
        driver.click("#search-place");
        driver.reveal("/web/port");
        put("/web/db", "db1");

        driver.click("#search-recent");
        assertThat(recent()).containsExactly("db1   (Match case, Names and values)", CLEAR);
        driver.robot().clickOn("db1   (Match case, Names and values)");

        driver.expect("the results", () -> driver.shows("2 matches in 4 keys."));
        assertThat(driver.isUsable("#search-case")).isTrue();
    }

    @Test
    void recallsWithTheKeyboard() {
        driver.choose(SearchTool.OPEN);
        type("one");
        driver.choose(SearchTool.OPEN);
        type("o");
        driver.press(KeyCode.ESCAPE);
        driver.choose(SearchTool.OPEN);

        driver.press(KeyCode.UP);
        assertThat(recent()).containsExactly("o", "one", CLEAR);
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.ENTER);
        driver.expect("the older search", () -> text().equals("one") && driver.shows("1 match in 3 keys."));
        assertThat(driver.hasFocus("#search-words")).isTrue();

        driver.press(KeyCode.ALT, KeyCode.DOWN);
        assertThat(recent()).containsExactly("one", "o", CLEAR);
        driver.press(KeyCode.ESCAPE);
        assertThat(recent()).isEmpty();
        assertThat(text()).as("Esc closes only the list").isEqualTo("one");
        driver.press(KeyCode.UP);
        driver.press(KeyCode.ENTER);
        driver.expect("the other search", () -> text().equals("o"));
    }

    @Test
    void omitsWhatWasTypedOnTheWay() {
        driver.choose(SearchTool.OPEN);
        type("xyz");
        driver.press(KeyCode.ESCAPE);
        assertThat(driver.isUsable("#search-recent")).isFalse();
        driver.choose(SearchTool.OPEN);
        type("h");
        type("o");
        driver.press(KeyCode.HOME);
        driver.press(KeyCode.DELETE);
        driver.advance(Duration.ofSeconds(1));
        driver.click("#search-values");
        type("st");
        type("=");
        driver.press(KeyCode.ENTER);
        type("d");

        driver.press(KeyCode.UP);
        assertThat(recent()).containsExactly("ost=   (Names and values)", CLEAR);
    }

    @Test
    void buttonTogglesTheListAndClearEmptiesIt() {
        driver.choose(SearchTool.OPEN);
        type("one");
        driver.press(KeyCode.DOWN);
        driver.click("#search-recent");
        driver.advance(Duration.ofSeconds(1));
        driver.click("#search-recent");
        assertThat(recent()).isEmpty();
        driver.advance(Duration.ofSeconds(1));
        driver.click("#search-recent");
        driver.robot().clickOn(CLEAR);
        driver.expect("no list", () -> !driver.isUsable("#search-recent") && text().isEmpty());
    }

    @Test
    void holdingUpInTheResultsStopsInTheField() {
        driver.choose(SearchTool.OPEN);
        type("o");
        driver.press(KeyCode.DOWN);
        for (int repeat = 0; repeat < 3; repeat++) {
            driver.robot().interact(() -> Hand.robot().keyPress(KeyCode.UP));
        }
        driver.robot().interact(() -> Hand.robot().keyRelease(KeyCode.UP));
        assertThat(driver.hasFocus("#search-words")).isTrue();
        assertThat(recent()).isEmpty();
    }

    @Test
    void clearingKeepsNamesAndValuesAndNamesStillMatchAsTheyAreTyped() {
        driver.choose(SearchTool.OPEN);
        type("db1");
        driver.click("#search-values");
        driver.click("#search-close");
        assertThat(driver.isUsable("#search-place")).isTrue();

        driver.choose(AppCommand.GO_TO);
        var _ = cluster.traffic().takeRequests();
        type("/w");
        driver.press(KeyCode.TAB);
        driver.expect("the completion", () -> text().startsWith("/web"));
        driver.choose(AppCommand.GO_TO);
        type("80");
        assertThat(driver.shows("This search reads every value.")).isTrue();
        assertThat(cluster.traffic().takeRequests())
                .noneMatch(sent -> sent.message().orElse(null) instanceof RangeRequest range
                        && !range.getRangeEnd().isEmpty()
                        && !range.getKeysOnly()
                        && !range.getCountOnly());
        driver.press(KeyCode.ENTER);
        driver.expect("the value's key", () -> driver.shows("1 match in 3 keys."));

        driver.choose(AppCommand.GO_TO);
        type("two");
        assertThat(driver.shows("Values are not searched yet.")).isTrue();
        assertThat(driver.isUsable("#search-replace")).isFalse();
        driver.press(KeyCode.DOWN);
        driver.expect("the key", () -> driver.value().equals("host=DB1"));
    }

    @Test
    void saysThatTheNamesAreIncompleteWhileNamesAndValuesIsKept() {
        IntStream.range(0, 2 * Search.FIRST_KEYS).forEach(index -> put("/many/" + index, ""));
        driver.choose(SearchTool.OPEN);
        type("db1");
        driver.click("#search-values");
        driver.click("#search-close");

        driver.choose(AppCommand.GO_TO);
        type("/many/");

        driver.expect("the names", () -> driver.showsPartly("Values are not searched yet."));
        assertThat(driver.showsPartly("keys with this path.")).isTrue();
    }

    @Test
    void enterOpensATypedDirectoryWhileNamesAndValuesIsKept() {
        driver.choose(SearchTool.OPEN);
        type("db1");
        driver.click("#search-values");
        driver.click("#search-close");

        for (String typed : List.of("/web", "/app/")) {
            driver.choose(AppCommand.GO_TO);
            type(typed);
            driver.press(KeyCode.ENTER);
            driver.expect("the tree", () -> text().isEmpty());
            driver.expect(
                    "the directory",
                    () -> driver.workspace()
                            .keys()
                            .selectedProperty()
                            .get()
                            .filter(path -> path.text().equals(typed.substring(0, 4)))
                            .isPresent());
        }
    }

    @Test
    void enterOpensAMissingPathThatNoValueMentions() {
        driver.choose(SearchTool.OPEN);
        type("db1");
        driver.click("#search-values");
        driver.click("#search-close");

        driver.choose(AppCommand.GO_TO);
        type("/app/three");
        driver.press(KeyCode.ENTER);
        driver.expect("no value", () -> driver.shows("No matches in 3 keys."));
        driver.press(KeyCode.ENTER);

        driver.expect("the offer to create it", () -> driver.shows("Create key\u2026"));
    }

    @Test
    void enterOpensNoPathIfOnlyValuesAreSearched() {
        driver.choose(SearchTool.OPEN);
        type("/app/three");
        driver.click("#search-options");
        driver.robot().clickOn("Search in").clickOn("Values");
        driver.expect("no value", () -> driver.shows("No matches in 3 keys."));

        driver.click("#search-words");
        driver.press(KeyCode.ENTER);

        assertThat(driver.shows("Create key\u2026")).isFalse();
    }

    @Test
    void storesNoSearch() throws Throwable {
        driver.choose(SearchTool.OPEN);
        type("s3cret");
        driver.click("#search-values");
        assertThat(driver.isUsable("#search-recent")).isTrue();
        restart(() -> {
            try (Stream<Path> files = Files.walk(home)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .doesNotContain("s3cret");
                }
            }
        });
        assertThat(driver.isUsable("#search-recent")).isFalse();
    }

    private void type(String text) {
        driver.type(text);
        driver.advance(Duration.ofMillis(400));
    }

    private String text() {
        return FxExtension.onFx(() ->
                driver.robot().lookup("#search-words").queryTextInputControl().getText());
    }

    /** The items of the open menu. */
    private List<String> recent() {
        return FxExtension.onFx(() -> Window.getWindows().stream()
                .flatMap(window -> window instanceof ContextMenu menu ? menu.getItems().stream() : Stream.empty())
                .map(MenuItem::getText)
                .filter(Objects::nonNull)
                .toList());
    }
}
