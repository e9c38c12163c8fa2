package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.client.ApiVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The quick paths for one key write what they show. */
class OneKeyTasksTest extends EditorWindow {

    private static final String CONFIG = "/db/config";

    @Test
    void restoresAnOldVersionAfterShowingWhatThatChanges() {
        openConfigInProduction();
        driver.choose(AppCommand.HISTORY);
        driver.expect("the previous version", () -> driver.shows("sync: true \u2192 false"));
        driver.press(KeyCode.END);
        driver.expect("both fields", () -> driver.showsPartly("\"8MB\" \u2192 \"4MB\""));
        assertThat(driver.showsPartly("sync: removed")).isTrue();

        driver.click("Restore this version");

        assertThat(get(CONFIG)).isEqualTo("{\"mem\":\"4MB\"}");
    }

    @Test
    void noButtonRestoresBelowAnotherDiff() {
        openConfigInProduction();
        driver.choose(AppCommand.HISTORY);
        driver.click("What it changed");
        assertThat(driver.isUsable("#history-previous")).isFalse();
        driver.click("#history-versions");
        driver.press(KeyCode.END);

        driver.click("#dialog-action");

        assertThat(get(CONFIG)).contains("8MB");
        driver.expect("the restore", () -> driver.showsPartly("sync: removed") && driver.shows("Restore this version"));
    }

    @Test
    void undoInProductionShowsWhatItWrites() {
        openConfigInProduction();
        driver.choose(AppCommand.HISTORY);
        driver.click("#history-previous");
        driver.click("#toast-action");

        driver.expect("the undo", () -> driver.shows("sync: false \u2192 true"));
        driver.click("#dialog-action");

        assertThat(get(CONFIG)).contains("true");
    }

    @Test
    void secondRecordNeverHasTheOldAddress() {
        put("/dns/x1", "10.0.1.100");
        connect();
        focusKey("/dns/x1");

        driver.press(KeyCode.SHORTCUT, KeyCode.D);
        driver.expect("the dialog", () -> driver.hasFocus("#new-path"));
        driver.type("x2");
        driver.press(KeyCode.TAB);
        driver.press(KeyCode.END);
        driver.press(KeyCode.BACK_SPACE);
        driver.type("1");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);

        assertThat(get("/dns/x2")).isEqualTo("10.0.1.101");
        assertThat(cluster.entry("/dns/x2").orElseThrow().version()).isOne();
        assertThat(get("/dns/x1")).isEqualTo("10.0.1.100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"efbbbf610d0a620a", "ff00fe", "7b2261223a20225c7534653061227d"})
    void duplicateKeepsBytesAndLease(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        cluster.http("POST", "/v3/lease/grant", "{\"ID\":77,\"TTL\":600}");
        callKv(
                "put",
                "{\"key\":\"L2E=\",\"lease\":77,\"value\":\"%s\"}"
                        .formatted(Base64.getEncoder().encodeToString(bytes)));
        connect();
        focusKey("/a");

        driver.choose(AppCommand.DUPLICATE);
        driver.click("Create key");

        assertThat(stored("/a-copy")).isEqualTo(bytes);
        assertThat(cluster.entry("/a-copy").orElseThrow().lease()).isEqualTo(77);
    }

    @Test
    void buttonThatRenamesSaysSo() {
        put("/a", "1");
        connect();
        focusKey("/a");

        driver.choose(AppCommand.RENAME);
        driver.enter("#transfer-place", "/b");
        assertThat(driver.shows("Continue")).isFalse();
        driver.click("Rename");

        assertThat(get("/b")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/shop/config.yaml", "/shop/config"})
    void pastedYamlWithAWrongColonIsNotWrittenUnasked(String key) {
        connect();
        driver.choose(AppCommand.NEW_KEY);
        driver.enter("#new-path", key);
        driver.press(KeyCode.TAB);
        paste("server:\n  port: 80\ndata\uff1a\n  pool: 8\n");
        driver.expect("the error", () -> driver.showsPartly("Invalid YAML"));

        driver.click("#dialog-action");
        assertThat(cluster.entry(key)).isEmpty();
        driver.click("Write anyway");

        assertThat(get(key)).contains("pool");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void enterAloneDoesNotWriteAnInvalidValue(boolean startsOnButton) {
        connect();
        driver.choose(AppCommand.NEW_KEY);
        driver.enter("#new-path", "/a.json");
        driver.press(KeyCode.TAB);
        paste("{");
        driver.click(startsOnButton ? "#dialog-action" : "#new-path");

        driver.press(KeyCode.ENTER);
        driver.press(KeyCode.ENTER);
        assertThat(cluster.entries()).isEmpty();
        assertThat(driver.shows("Write anyway")).isTrue();

        for (int i = 0; i < 15 && !driver.hasFocus("#dialog-action"); i++) {
            driver.press(KeyCode.TAB);
        }
        driver.press(KeyCode.SPACE);
        assertThat(get("/a.json")).isEqualTo("{");
    }

    @Test
    void enterCreatesTheKeyOnceItsValueIsValid() {
        connect();
        driver.choose(AppCommand.NEW_KEY);
        driver.enter("#new-path", "/a.json");
        driver.press(KeyCode.TAB);
        paste("{");
        driver.click("#dialog-action");

        driver.enter("#new-path", "/a.txt");
        driver.press(KeyCode.ENTER);

        assertThat(get("/a.txt")).isEqualTo("{");
    }

    @Test
    void newKeyWritesALineNumberAsTheEditorDoes() {
        connect();
        driver.choose(AppCommand.NEW_KEY);
        driver.enter("#new-path", "/a.json");
        driver.press(KeyCode.TAB);
        paste("[" + "\n".repeat(1000) + "x]");

        driver.click("#dialog-action");

        assertThat(driver.texts()).contains("Not written: invalid JSON at line 1001.");
    }

    @Test
    void saveChecksAgainstTheStoredFormat() {
        put("/config", "name: shop\nport: 80\n");
        connect();
        focusKey("/config");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        paste("cache:\n\u00a0 size: 64\n");
        driver.expect("the error", () -> driver.showsPartly("indented with a no-break"));

        run(AppCommand.SAVE);

        driver.expect("the question", () -> driver.shows("Save anyway"));
        assertThat(get("/config")).startsWith("name");
    }

    @Test
    void comparisonWithAFileReadsFromThenToNowUntilItWrites() throws IOException {
        Path file = Files.writeString(home.resolve("then.json"), "{\"/sync\": \"false\", \"/z\": \"1\"}");
        put("/sync", "true");
        connect();
        driver.choose(AppCommand.COMPARE_WITH);
        driver.click(driver.workspace().texts().get("compare.with.file"));
        driver.type(file.toString());
        driver.press(KeyCode.ENTER);
        driver.expect(
                "then to now", () -> driver.shows("false \u2192 true") && driver.showsPartly("(then.json \u2192"));
        driver.click("#dialog-action");
        driver.expect(
                "the text", () -> Clipboard.getSystemClipboard().getString().contains("- false\n+ true"));

        driver.click("#differences-OVERWRITE");

        driver.expect("what is written", () -> driver.shows("true \u2192 false") && !driver.shows("false \u2192 true"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoredDraftOfAChangedKeyIsMarked(boolean isInSaveAll) throws Throwable {
        put("/a", "1");
        put("/b", "1");
        connect();
        focusKey("/a");
        driver.type("2");
        focusKey("/b");
        driver.type("2");
        restart(() -> put("/a", "theirs"));
        driver.requireLive(ApiVersion.V3);

        if (isInSaveAll) {
            driver.choose(AppCommand.SAVE_ALL);
        } else {
            driver.open("drafts");
        }

        driver.expect("the mark", () -> driver.shows("Changed on the server"));
        assertThat(driver.showsPartly("/a has changed on the server")).isEqualTo(isInSaveAll);
    }

    private void paste(String text) {
        driver.robot().interact(() -> ClipboardText.copy(text));
        driver.press(KeyCode.SHORTCUT, KeyCode.V);
    }

    private void openConfigInProduction() {
        put(CONFIG, "{\"mem\":\"4MB\"}");
        put(CONFIG, "{\"mem\":\"8MB\",\"sync\":false}");
        put(CONFIG, "{\"mem\":\"8MB\",\"sync\":true}");
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.reveal(CONFIG);
    }
}
