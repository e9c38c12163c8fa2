package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.keys.search.Hit;
import io.e3fx.app.ui.FxExtension;
import java.time.Duration;
import java.util.List;
import javafx.scene.AccessibleAttribute;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Finds and reads the settings of values. */
class SettingTasksTest extends EditorWindow {

    @Test
    void findsEveryValueThatSetsASetting() {
        put("/conf/a.yaml", "mail:\n  host: mx\nspring:\n  redis:\n    host: cache-1\n");
        put("/conf/b", "{\"spring\":{\"redis\":{\"host\":\"cache-2\"}}}");
        put("/conf/c.properties", "spring.redis.host=cache-3\n");
        put("/conf/d.yaml", "spring:\n  redis:\n    port: 6379\n  mail:\n    host: mx\n");
        connect();

        searchValues("spring.redis.host");

        assertThat(results())
                .containsExactly(
                        "/conf/a.yaml spring.redis.host: cache-1",
                        "/conf/b spring.redis.host: cache-2",
                        "/conf/c.properties spring.redis.host=cache-3");
        driver.press(KeyCode.DOWN);
        expectSelected("host: cache-1", "host");
        driver.press(KeyCode.DOWN);
        expectSelected("\"host\"", "\"host\"");
    }

    @Test
    void listsTheRoutesOfAnUpstreamAndTheOneThatIsNotJson() {
        put("/routes/1", "{\"uri\":\"/a\",\"upstream_id\":7}");
        put("/routes/2", "{\"uri\":\"/b\",\"upstream_id\":\"7\"}");
        put("/routes/3", "{\"uri\":\"/c\",\"upstream_id\":17,\"priority\":7}");
        put("/routes/4", "{\"uri\":\"/d\" \"upstream_id\":8}");
        put("/routes/note", "Ask before you delete one: really");
        connect();

        searchValues("upstream_id = 7");
        assertThat(results()).containsExactly("/routes/1 upstream_id: 7", "/routes/2 upstream_id: 7");

        driver.click("#search-close");
        driver.click("#search-options");
        driver.robot().clickOn("Has a syntax error");
        driver.expect("the route", () -> driver.shows("1 match in 5 keys."));
        assertThat(results()).containsExactly("/routes/4 {\"uri\":\"/d\" \"upstream_id\":8}");
        driver.click(".search-hit");
        driver.expect("the error", () -> driver.showsPartly("Invalid JSON"));
        assertThat(driver.isUsable("#find-query")).isFalse();
    }

    @Test
    void replaceChangesOnlyTheTextThatWasTyped() {
        String nested = "redis:\n  host: a\n";
        put("/a.yaml", nested);
        put("/b.properties", "redis.host=b\n");
        connect();
        searchValues("redis.host");

        driver.click("#search-replace");
        driver.type("redis.name");
        driver.press(KeyCode.ENTER);
        driver.expect("the reason", () -> driver.shows("The value does not contain this text"));
        driver.click("#dialog-action");

        driver.expect("the new name", () -> get("/b.properties").equals("redis.name=b\n"));
        assertThat(get("/a.yaml")).isEqualTo(nested);
    }

    private void searchValues(String text) {
        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type(text);
        driver.advance(Duration.ofSeconds(1));
        driver.click("#search-values");
        driver.expect("the results", () -> driver.showsPartly("matches in"));
    }

    private List<String> results() {
        return FxExtension.onFx(() -> ((ListView<?>) node("#search-results"))
                .getItems().stream()
                        .map(Hit.class::cast)
                        .map(hit -> hit.key() + " " + hit.excerpt())
                        .toList());
    }

    /** Expects a selection that starts where {@code place} does. */
    private void expectSelected(String place, String selected) {
        driver.advance(Duration.ofSeconds(1));
        int start = shownText().indexOf(place);
        assertThat(FxExtension.onFx(() -> List.of(
                        node("#value").queryAccessibleAttribute(AccessibleAttribute.SELECTION_START),
                        node("#value").queryAccessibleAttribute(AccessibleAttribute.SELECTION_END))))
                .containsExactly(start, start + selected.length());
    }
}
