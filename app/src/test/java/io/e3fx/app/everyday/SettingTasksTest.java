package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.keys.search.Hit;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.AccessibleAttribute;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import javafx.stage.Window;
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

    @Test
    void readsAJobsTimeAndPayloadInPlace() {
        String job = "{\"create_time\":1700000000,\"payload\":\"{\\\"to\\\":[\\\"\\\\u5317\\\\u4eac\\\"]}\",\"n\":1}";
        String payload = "{\n  \"to\": [\n    \"北京\"\n  ]\n}";
        put("/jobs/1", job);
        connect();
        long revision = cluster.revision();
        focusKey("/jobs/1");
        assertThat(tip()).isEmpty();

        rest("1700000000");
        assertThat(tip()).contains("in seconds").endsWith("2023-11-14 22:13:20 UTC");
        rest("\"create_time\"");
        assertThat(tip()).isEmpty();
        rest("u5317");
        assertThat(tip()).isEqualTo(payload);

        List.of(KeyCode.DOWN, KeyCode.END, KeyCode.LEFT).forEach(driver::press);
        driver.choose(AppCommand.DECODE);
        rest("\"n\"");
        assertThat(tip()).as("the pointer does not dismiss it").endsWith("22:13:20 UTC");

        List.of(KeyCode.DOWN, KeyCode.END, KeyCode.LEFT).forEach(driver::press);
        assertThat(tip()).isEmpty();
        driver.choose(AppCommand.DECODE);
        driver.expect("the dialog", () -> driver.shows("JSON in payload"));
        assertThat(FxExtension.onFx(() -> node("#decoded-json").queryAccessibleAttribute(AccessibleAttribute.TEXT)))
                .isEqualTo(payload);
        driver.press(KeyCode.ESCAPE);
        driver.expect("no dialog", () -> !driver.shows("JSON in payload"));
        assertThat(cluster.revision()).isEqualTo(revision);
        assertThat(driver.isUsable("#save")).isFalse();
    }

    @Test
    void escapeClosesOnlyTheTooltip() {
        put("/a", "t: 1700000000\nb: 1");
        connect();
        focusKey("/a");
        driver.choose(AppCommand.FIND);
        driver.click("#value");
        rest("1700000000");
        assertThat(tip()).isNotEmpty();

        driver.press(KeyCode.ESCAPE);

        assertThat(tip()).isEmpty();
        assertThat(driver.isUsable("#find-query")).isTrue();
    }

    @Test
    void readsATimeInTheTable() {
        put("/jobs/last-run", "1700000000123");
        connect();
        driver.reveal("/jobs");
        driver.expect("the value", () -> driver.isUsable(".child-row .child-value"));

        driver.robot().moveTo(node(".child-row .child-value"));

        assertThat(FxExtension.onFx(() ->
                        ((Label) node(".child-row .child-value")).getTooltip().getText()))
                .contains("in milliseconds")
                .endsWith("2023-11-14 22:13:20.123 UTC");
    }

    /** Rests the pointer on the token of the value that has this text. */
    private void rest(String text) {
        driver.robot()
                .moveTo(FxExtension.onFx(() -> node("#value").lookupAll(".text").stream()
                        .filter(token ->
                                token instanceof Text part && part.getText().contains(text))
                        .findFirst()
                        .orElseThrow()));
        driver.advance(Duration.ofSeconds(1));
    }

    private String tip() {
        return FxExtension.onFx(() -> Window.getWindows().stream()
                .map(window -> window instanceof Tooltip tip && "decoded-tip".equals(tip.getId()) ? tip.getText() : "")
                .collect(Collectors.joining()));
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
