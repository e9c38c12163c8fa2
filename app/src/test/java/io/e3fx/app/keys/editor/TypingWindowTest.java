package io.e3fx.app.keys.editor;

import static io.e3fx.app.ui.Keystrokes.composed;
import static io.e3fx.app.ui.Keystrokes.pressed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.Screenshots;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;

class TypingWindowTest extends EditorWindow {

    @Test
    void typingStartsADraftAtTheCursor() {
        connect();
        focusValue("old");
        driver.press(KeyCode.RIGHT);
        driver.type("xy");
        assertThat(draft()).contains("oxyld");
        assertThat(get("/app/key")).isEqualTo("old");
        driver.click("Drafts (1)");
        driver.expect("the drafts", () -> driver.count("#drafts-list .table-row-cell:filled") == 1);
    }

    @Test
    void pressingDeleteStartsDraftButPressingTabDoesNot() {
        connect();
        focusValue("old");
        driver.press(KeyCode.TAB);
        assertThat(draft()).isEmpty();
        run(AppCommand.FOCUS_EDITOR);
        driver.press(KeyCode.DELETE);
        assertThat(draft()).contains("ld");
    }

    @Test
    void typingStartsNoDraftOnReadOnlyConnection() {
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        focusValue("old");
        driver.type("xy");
        assertThat(draft()).isEmpty();
        assertThat(driver.texts()).contains("old");
    }

    @Test
    void typingInFormattedJsonKeepsCursorPosition() {
        connect();
        focusValue("{\"a\":1,\"b\":2}");
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.END);
        driver.type("34");
        assertThat(draft()).contains("{\"a\":1,\"b\":234}");
    }

    @Test
    void typingInDecodedViewExplainsThatItIsReadOnly() {
        connect();
        focusValue("old");
        cluster.put(Bytes.of("/app/key"), Bytes.of(new byte[] {-1, -2, 0}), 0);
        driver.expect("binary data", () -> !driver.value().equals("old"));
        driver.type("1");
        assertThat(draft()).isEmpty();
        driver.expect("the reason", () -> driver.showsPartly("you cannot type in it"));
    }

    @Test
    void charactersTypedDuringASaveStartTheNextDraft() {
        connect();
        focusValue("old");
        driver.type("a");
        driver.robot().interact(() -> {
            driver.workspace().run(AppCommand.SAVE);
            for (String typed : List.of("b", "c")) {
                node("#value")
                        .fireEvent(new KeyEvent(
                                KeyEvent.KEY_TYPED, typed, "", KeyCode.UNDEFINED, false, false, false, false));
            }
        });
        driver.expect("saved", () -> get("/app/key").equals("aold"));
        assertThat(draft()).contains("abcold");
    }

    @Test
    void undoWritesOnlyFromTheTreeAndAsksInProduction() {
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        focusValue("old");
        driver.type("a");
        driver.click("#save");
        driver.click("#dialog-action");
        long revision = cluster.revision();
        send(pressed("Shortcut+Z"), pressed("Shortcut+Z"));
        assertThat(draft()).contains("old");
        run(AppCommand.REVERT);
        for (AppCommand focus : List.of(AppCommand.FOCUS_EDITOR, AppCommand.GO_TO)) {
            run(focus);
            send(pressed("Shortcut+Z"));
            driver.choose(AppCommand.UNDO);
            assertThat(Screenshots.windows()).hasSize(1);
        }
        run(AppCommand.FOCUS_TREE);
        send(pressed("Shortcut+Z"));
        assertThat(driver.robot().lookup(".comparison-title").queryAllAs(Label.class))
                .extracting(Label::getText)
                .contains("/app/key");
        assertThat(cluster.revision()).isEqualTo(revision);
        driver.click("#dialog-action");
        driver.expect("the old value", () -> get("/app/key").equals("old"));
    }

    @Test
    void focusStaysInTheEditorWhileAnotherKeyLoads() {
        put("/app/other", "1");
        connect();
        focusValue("old");
        driver.reveal("/app/other");
        driver.type("x");
        assertThat(draft()).contains("x1");
    }

    @Test
    void restoredDraftShowsTheVersionOfItsKey() throws Throwable {
        connect();
        focusValue("old");
        driver.type("x");
        restart(() -> {});
        connect();
        focusKey("/app/key");
        driver.openDetails();
        driver.expect("the version", () -> driver.shows("Version 1, revision 2"));
        assertThat(draft()).contains("xold");
    }

    @Test
    void editMenuActsOnTheFocusedText() {
        connect();
        focusValue("old");
        send(pressed("Shortcut+A"));
        List.of(AppCommand.CUT, AppCommand.PASTE, AppCommand.PASTE).forEach(driver::choose);
        assertThat(draft()).contains("oldold");
        driver.choose(AppCommand.UNDO);
        assertThat(draft()).contains("old");
        driver.choose(AppCommand.REDO);
        assertThat(draft()).contains("oldold");
        send(pressed("ESCAPE"), pressed("TAB"));
        assertThat(driver.hasFocus("#value")).isFalse();
    }

    @Test
    void inputMethodKeepsEnterAndEscapeInDialog() {
        connect();
        run(AppCommand.NEW_KEY);
        send(composed("", "bei"), pressed("ENTER"), pressed("ESCAPE"), composed("北", "jing"), pressed("TAB"));
        send(composed("", "´"), pressed("ESCAPE"), composed("é", ""), pressed("Shortcut+ENTER"));
        assertThat(cluster.entries()).hasSize(1);
        assertThat(get("/北")).isEqualTo("é");
    }

    @Test
    void newKeyAsksBeforeWritingBrokenJson() {
        connect();
        run(AppCommand.NEW_KEY);
        driver.type("new\t{\"a\": 1");
        driver.click("#dialog-action");
        driver.expect("the error", () -> driver.showsPartly("Not written: invalid JSON at line 1"));
        assertThat(cluster.entries()).isEmpty();
        driver.click("Write anyway");
        assertThat(get("/new")).isEqualTo("{\"a\": 1");
    }

    /** The second byte of 表 is a backslash, which must not count as broken JSON. */
    @Test
    void savesInSelectedCharsetOnceItHasEveryCharacter() {
        Charset charset = Charset.forName("Shift_JIS");
        byte[] before = "{\"a\":\"東\"}".getBytes(charset);
        cluster.put(Bytes.of("/jp"), Bytes.of(before), 0);
        put("/other", "1");
        connect();
        focusKey("/jp");
        selectCharset(charset);
        send(pressed("DOWN"), pressed("END"), pressed("LEFT"), composed("表é", ""), pressed("Shortcut+S"));
        focusKey("/other");
        focusKey("/jp");
        run(AppCommand.SAVE);
        driver.expect("the reason", () -> driver.showsPartly("Shift_JIS has no “é”"));
        assertThat(stored("/jp")).isEqualTo(before);
        driver.click("#value-problem");
        send(pressed("DELETE"), pressed("Shortcut+S"));
        assertThat(stored("/jp")).isEqualTo("{\"a\":\"東表\"}".getBytes(charset));
    }

    @Test
    void detailsPaneHidesForDirectoryAndReturnsWithSameWidth() {
        connect();
        focusValue("old");
        driver.openDetails();
        double tree = width("#key-tree");
        double details = width(".details");
        for (int i = 0; i < 5; i++) {
            driver.reveal("/app");
            driver.expect("no details", () -> driver.count(".details") == 0);
            assertThat(width("#key-tree")).isCloseTo(tree, within(1.0));
            focusValue("old");
            assertThat(width(".details")).isCloseTo(details, within(1.0));
        }
    }

    @Test
    void scrollBarThumbStaysLargeEnoughToGrabForLongValue() {
        connect();
        focusValue("line\n".repeat(20_000));
        assertThat(FxExtension.onFx(() -> node(".text-scroll:vertical > .thumb")
                        .getBoundsInLocal()
                        .getHeight()))
                .isGreaterThanOrEqualTo(30);
    }

    private void focusValue(String value) {
        put("/app/key", value);
        driver.expect("the directory", () -> driver.isInTree("/app"));
        driver.reveal("/app/key");
        driver.expect("the value", () -> driver.value().equals(value));
        run(AppCommand.FOCUS_EDITOR);
    }

    private double width(String query) {
        return FxExtension.onFx(() -> node(query).getLayoutBounds().getWidth());
    }

    private Optional<String> draft() {
        return FxExtension.onFx(
                () -> driver.workspace().editor().stateProperty().get().typed().map(Bytes::text));
    }
}
