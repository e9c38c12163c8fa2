package io.e3fx.app.keys.editor;

import static io.e3fx.app.ui.Keystrokes.composed;
import static io.e3fx.app.ui.Keystrokes.pressed;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.client.Bytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** The editor shows and keeps what is easy to overlook in a text: its line endings and its character set. */
class ExactTextWindowTest extends EditorWindow {
    private static final Charset SHIFT_JIS = Charset.forName("Shift_JIS");

    @Test
    void pasteOverEverythingBringsItsOwnLineEndings() {
        put("/script", "a\r\nb\r\n");
        connect();
        focusKey("/script");
        driver.robot().interact(() -> ClipboardText.copy("c\nd\n"));

        driver.press(KeyCode.SHORTCUT, KeyCode.V);
        assertThat(shownText()).isEqualTo("c\r\nd\r\na\r\nb\r\n");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.press(KeyCode.SHORTCUT, KeyCode.V);
        driver.click("#save");

        assertThat(get("/script")).isEqualTo("c\nd\n");
    }

    @Test
    void lineEndingIsShownBelowTheValueAndChangedThere() {
        put("/mixed", "a\r\nb\nc\rd");
        put("/word", "a");
        connect();
        focusKey("/word");
        assertThat(driver.isUsable("#line-ending")).isFalse();
        focusKey("/mixed");

        driver.click("LF and CRLF");
        driver.click("CRLF (Windows)");
        driver.expect("the new ending", () -> driver.shows("CRLF"));
        driver.press(KeyCode.SHORTCUT, KeyCode.Z);
        driver.click("LF and CRLF");
        driver.click("LF (Linux, macOS)");
        assertThat(get("/mixed")).isEqualTo("a\r\nb\nc\rd");
        driver.click("#save");

        assertThat(get("/mixed")).isEqualTo("a\nb\nc\rd");
    }

    @Test
    void finalLineEndingOfFormattedJsonCanBeChanged() {
        put("/json", "{\"a\":\"\\u5317\",\"b\":2}\r\n");
        connect();
        focusKey("/json");

        driver.click("CRLF");
        driver.click("LF (Linux, macOS)");
        driver.click("#save");

        assertThat(get("/json")).isEqualTo("{\"a\":\"\\u5317\",\"b\":2}\n");
    }

    @Test
    void draftKeepsACharacterThatItsCharsetLacksAcrossARestart() throws Throwable {
        edit("東?", SHIFT_JIS);
        send(pressed("END"), pressed("BACK_SPACE"), composed("é", ""));

        restartAtTheDraft();
        assertThat(shownText()).isEqualTo("東é");
        run(AppCommand.SAVE);
        driver.expect("the reason", () -> driver.showsPartly("Shift_JIS has no “é”"));
        assertThat(stored("/key")).isEqualTo("東?".getBytes(SHIFT_JIS));
        selectCharset(StandardCharsets.UTF_8);
        driver.click("#save");

        assertThat(get("/key")).isEqualTo("東é");
    }

    @Test
    void draftKeepsItsCharsetAcrossARestart() throws Throwable {
        edit("東", SHIFT_JIS);
        send(pressed("END"), composed("表", ""));

        restartAtTheDraft();
        assertThat(shownText()).isEqualTo("東表");
        driver.click("#save");

        assertThat(stored("/key")).isEqualTo("東表".getBytes(SHIFT_JIS));
    }

    private void edit(String text, Charset charset) {
        cluster.put(Bytes.of("/key"), Bytes.of(text.getBytes(charset)), 0);
        connect();
        focusKey("/key");
        selectCharset(charset);
    }

    private void restartAtTheDraft() throws Throwable {
        restart(() -> {});
        connect();
        focusKey("/key");
        driver.expect("the draft", () -> driver.isUsable("#save"));
    }
}
