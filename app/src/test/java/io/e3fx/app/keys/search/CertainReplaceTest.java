package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import java.time.Duration;
import java.util.Map;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Replace and Save write nothing unseen that a program would misread. */
class CertainReplaceTest extends EditorWindow {

    @Test
    void passwordWithPunctuationIsWrittenOnlyWhereItReadsBack() {
        Map<String, String> doubtful = Map.of(
                "/yaml", "db:\n  password: hunter2\n",
                "/properties", "db.user=app\ndb.password=hunter2\n",
                "/url", "postgres://application:hunter2@db.example.com:5432/shop",
                "/url-in-json", "{\"url\":\"pg://app:hunter2@db/shop\"}");
        doubtful.forEach(this::put);
        put("/json", "{\"password\":\"hunter2\"}");
        put("/quoted-yaml", "db:\n  password: 'hunter2'\n");
        put("/password", "hunter2");
        connect();

        replaceInResults("hunter2", "&a@b\\t");
        driver.expect("the doubts", () -> driver.shows("4 to check first"));
        assertThat(driver.showsPartly("“&” “@” “\\” may be misread")).isTrue();
        assertThat(driver.shows("…hunter2… → …&a@b\\t…"))
                .as("the row of the URL")
                .isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("Replace in 3 values");

        assertThat(get("/json")).isEqualTo("{\"password\":\"&a@b\\\\t\"}");
        assertThat(get("/quoted-yaml")).isEqualTo("db:\n  password: '&a@b\\t'\n");
        assertThat(get("/password")).isEqualTo("&a@b\\t");
        doubtful.forEach((key, value) -> assertThat(get(key)).isEqualTo(value));
    }

    @Test
    void matchesInAnotherCaseAreCountedAndKept() {
        previewLogLevels();
        assertThat(driver.shows("1 replacement, 1 in another case kept")).isTrue();
        assertThat(driver.shows("It matches only in another case")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("Replace in 1 value");

        assertThat(get("/env")).isEqualTo("DEBUG=false\nLEVEL=info\n");
        assertThat(get("/level")).isEqualTo("Debug");
    }

    @Test
    void oneClickIncludesTheMatchesInAnotherCase() {
        previewLogLevels();
        driver.click("Include 2 matches in another case");
        driver.click("Replace in 2 values");

        assertThat(get("/env")).isEqualTo("info=false\nLEVEL=info\n");
        assertThat(get("/level")).isEqualTo("info");
    }

    private void previewLogLevels() {
        put("/env", "DEBUG=false\nLEVEL=debug\n");
        put("/level", "Debug");
        connect();
        replaceInResults("debug", "info");
        driver.expect("the count", () -> driver.shows("Include 2 matches in another case"));
    }

    @Test
    void replaceSelectsNoProtobufMessage() {
        put("/binary", "B\u0007a-sync!");
        put("/printable", "B\tsemi-sync");
        put("/text", "semi-sync");
        connect();

        replaceInResults("sync", "synchronous");
        driver.expect("the doubt", () -> driver.showsPartly("may be protobuf"));
        driver.click("Replace in 1 value");

        assertThat(get("/binary")).isEqualTo("B\u0007a-sync!");
        assertThat(get("/printable")).isEqualTo("B\tsemi-sync");
        assertThat(get("/text")).isEqualTo("semi-synchronous");
    }

    @Test
    void saveAsksBeforeItBreaksProtobufThatLooksLikeText() {
        put("/keyspace", "B\tsemi-sync");
        connect();
        focusKey("/keyspace");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type("hronous");

        run(AppCommand.SAVE);
        driver.expect("the warning", () -> driver.showsPartly("may be a protobuf message"));
        assertThat(get("/keyspace")).isEqualTo("B\tsemi-sync");
        driver.click("Save anyway");
        assertThat(get("/keyspace")).isEqualTo("B\tsemi-synchronous");
    }

    @Test
    void saveNamesARepeatedSetting() {
        put("/app.properties", "pay.retry=2\npay.host=a\n");
        connect();
        focusKey("/app.properties");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type("pay.retry=9");

        run(AppCommand.SAVE);
        driver.expect("the warning", () -> driver.showsPartly("“pay.retry” is set more than once"));
        assertThat(get("/app.properties")).doesNotContain("9");
        driver.click("Save anyway");
        assertThat(get("/app.properties")).endsWith("pay.retry=9");
    }

    @Test
    void errorsNameTheFormatOfTheExtension() {
        put("/app.toml", "port = 80\n");
        connect();
        replaceInResults("80", "http");
        driver.expect("the doubt", () -> driver.showsPartly("no longer valid TOML"));
        driver.click("Cancel");

        focusKey("/app.toml");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type("host = db");
        run(AppCommand.SAVE);

        driver.expect("the warning", () -> driver.shows("Not saved: invalid TOML"));
        driver.expect("the error", () -> driver.showsPartly("Invalid TOML at line 2"));
    }

    @Test
    void saveAsksNothingAboutAddressesThatParseAsProtobuf() {
        String addresses = "192.109.82.120:2379,10.238.10.172:2379,192.35.158.21:2379";
        put("/endpoints", addresses);
        connect();
        focusKey("/endpoints");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type("0");

        run(AppCommand.SAVE);
        driver.expect("the saved value", () -> get("/endpoints").equals(addresses + "0"));
    }

    @Test
    void noteOfTheSelectedRowIsShownWhole() {
        put("/a", "db:\n  password: hunter2\n");
        put("/b", "<password>hunter2</password>");
        connect();

        replaceInResults("hunter2", "&a");
        driver.expect("the first note", () -> note().contains("changes its meaning as YAML"));
        driver.click("…hunter2… → …&a…");
        driver.expect("the second note", () -> note().contains("no longer valid XML"));
    }

    @Test
    void noteDoesNotDescribeAnEditedValue() {
        put("/url", "pg://app:hunter2@db/shop");
        connect();
        replaceInResults("hunter2", "a@b");
        driver.expect("the doubt", () -> note().startsWith("“@” may be misread"));

        driver.click("Edit value");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("pg://app:a%40b@db/shop");

        driver.expect("the outdated doubt", () -> note().startsWith("before the edit: “@” may be misread"));
        driver.click("Replace in 1 value");
        assertThat(get("/url")).isEqualTo("pg://app:a%40b@db/shop");
    }

    private String note() {
        return driver.usable("#differences-row")
                .map(node -> ((Label) node).getText())
                .orElse("");
    }

    private void replaceInResults(String old, String by) {
        driver.choose(SearchTool.OPEN);
        driver.type(old);
        driver.advance(Duration.ofSeconds(1));
        driver.click("#search-values");
        driver.click("#search-replace");
        driver.type(by + "\n");
    }
}
