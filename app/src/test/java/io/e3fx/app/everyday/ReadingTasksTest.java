package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.SceneChanges;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import java.time.Duration;
import java.util.List;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;

/** Reads keys and values as other programs write them. */
class ReadingTasksTest extends EditorWindow {

    @Test
    void readsFindsAndEditsChineseThatPythonWrote() {
        put("/notice", "{\"level\": \"info\", \"text\": \"\\u7ef4\\u62a4\"}");
        connect();
        driver.expect("the preview", () -> driver.showsPartly("\"text\": \"维护\""));

        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type("维护");
        driver.advance(Duration.ofSeconds(1));
        driver.click("#search-values");
        driver.expect("the match", () -> driver.shows("1 match in 1 key."));
        driver.click(".search-hit");
        driver.click("#value");
        assertThat(shownText()).isEqualTo("{\n  \"level\": \"info\",\n  \"text\": \"维护\"\n}");
        assertThat(driver.texts()).noneMatch(text -> text.contains("7ef4"));

        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        List.of(KeyCode.UP, KeyCode.END, KeyCode.LEFT).forEach(driver::press);
        driver.type("中");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.advance(Duration.ofSeconds(3));

        assertThat(get("/notice")).isEqualTo("{\"level\": \"info\", \"text\": \"\\u7ef4\\u62a4\\u4e2d\"}");
        driver.openDetails();
        driver.expect("the summary", () -> driver.showsPartly("\"维护\" → \"维护中\""));
    }

    @Test
    void showsADecodedNameAFinalNewlineAndOneSyntaxError() {
        put("/dubbo%3A%2F%2Fa+%E4%B8%8A", "8080\n");
        put("/100%", "{\"a\":1}");
        connect();
        focusKey("/dubbo%3A%2F%2Fa+%E4%B8%8A");
        driver.expect("the newline", () -> driver.shows("5 bytes, 1 line + final newline"));
        driver.openDetails();
        driver.expect("the name", () -> driver.shows("/dubbo://a+上"));

        focusKey("/100%");
        driver.expect("no decoded name", () -> driver.shows("7 B") && !driver.shows("Percent-decoded"));
        driver.click("#details-toggle");
        driver.expect("no newline", () -> driver.shows("7 bytes, 1 line"));
        focusKey("/100%");
        List.of(KeyCode.DOWN, KeyCode.END).forEach(driver::press);
        driver.type(" 2");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.expect("the banner", () -> driver.shows("Not saved: invalid JSON"));
        assertThat(driver.texts())
                .filteredOn(text -> text.contains("column"))
                .containsOnly("Invalid JSON at line 2, column 10: expected a comma or a closing bracket.");
    }

    @Test
    void nextKeyAddsNoNodesToTheScene() {
        for (int key = 0; key < 7; key++) {
            put(
                    "/routes/" + key,
                    "{\"methods\":[%s0],\"limit\":{\"count\":%d}}".formatted("\"GET\",".repeat(key % 3), key));
        }
        connect();
        driver.reveal("/routes/0");
        run(AppCommand.FOCUS_TREE);
        moveDown(3);
        SceneChanges changes =
                FxExtension.onFx(() -> new SceneChanges(driver.workspace().getScene()));

        moveDown(3);

        assertThat(shownText()).contains("\"count\": 6");

        assertThat(FxExtension.onFx(changes::added)).isEmpty();
        assertThat(FxExtension.onFx(changes::restyled)).isEmpty();
    }

    @Test
    void reusedTextTakesTheStyleOfTheNextValue() {
        put("/a", "# note\na: 1\nb: 2");
        put("/b", " ");
        put("/c", "plain");
        connect();
        List<Object> plain = styleOf("/c");

        assertThat(styleOf("/a")).isNotEqualTo(plain);
        assertThat(styleOf("/c")).isEqualTo(plain);
        assertThat(styleOf("/b")).isNotEqualTo(plain);
        assertThat(styleOf("/c")).isEqualTo(plain);
    }

    private List<Object> styleOf(String key) {
        focusKey(key);
        driver.advance(Duration.ofSeconds(1));
        return FxExtension.onFx(() -> {
            Text first = (Text) node("#value").lookup("TextFlow > .text");
            return List.of(first.getFont(), first.getFill(), first.isUnderline());
        });
    }

    private void moveDown(int keys) {
        for (int key = 0; key < keys; key++) {
            driver.press(KeyCode.DOWN);
            driver.expect("the value", () -> driver.shows("Valid"));
        }
    }
}
