package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A selected view stays with its key for as long as that is open. */
class ValueViewsWindowTest extends EditorWindow {

    @BeforeEach
    void openTwoKeys() {
        put("/plain", "text");
        put("/token", "aGVsbG8gd29ybGQh");
        connect();
        for (String key : new String[] {"/plain", "/token"}) {
            driver.reveal(key);
            run(AppCommand.OPEN_IN_TAB);
        }
    }

    @Test
    void staysAcrossTabsAndChangesUntilTheKeyIsClosed() {
        select("Base64 as text");
        expectText("hello world!");
        driver.reveal("/plain");
        expectText("text");
        driver.reveal("/token");
        expectText("hello world!");

        put("/token", "not base64!");
        expectText("not base64!");
        put("/token", "Z29vZGJ5ZSB3b3JsZA==");
        expectText("goodbye world");

        driver.choose(AppCommand.CLOSE_TAB);
        driver.reveal("/token");
        expectText("Z29vZGJ5ZSB3b3JsZA==");
    }

    @Test
    void binaryValueIsEditedAndSavedInTheSelectedEncoding() {
        putBase64("//4A");
        select("Base64");
        expectText("//4A");

        run(AppCommand.FOCUS_EDITOR);
        driver.press(KeyCode.END);
        driver.type("AAAA");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        assertThat(stored("/token")).containsExactly(-1, -2, 0, 0, 0, 0);
        expectText("//4AAAAA");

        putBase64("dGV4dA==");
        expectText("dGV4dA==");
    }

    @Test
    void decodedViewGivesWayToAnEditAndReturns() {
        select("Base64 as text");
        driver.click("#edit");
        expectText("aGVsbG8gd29ybGQh");
        driver.click("#revert");
        expectText("hello world!");

        select("As stored");
        driver.reveal("/plain");
        driver.reveal("/token");
        expectText("aGVsbG8gd29ybGQh");
    }

    private void putBase64(String value) {
        String key = Base64.getEncoder().encodeToString("/token".getBytes(StandardCharsets.UTF_8));
        callKv("put", "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(key, value));
        driver.settle();
    }

    private void select(String view) {
        driver.click("#value-display");
        driver.click(view);
    }

    private void expectText(String text) {
        driver.expect(text, () -> shownText().strip().equals(text));
    }
}
