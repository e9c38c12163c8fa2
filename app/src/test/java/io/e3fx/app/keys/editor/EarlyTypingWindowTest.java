package io.e3fx.app.keys.editor;

import static io.e3fx.app.ui.Keystrokes.pressed;
import static io.e3fx.app.ui.Keystrokes.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.Keystrokes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is typed while a dialog's write is in flight goes to the key that the dialog creates. */
class EarlyTypingWindowTest extends EditorWindow {

    @BeforeEach
    void openKey() {
        put("/old", "1");
        connect();
        focusKey("/old");
    }

    @Test
    void reachesANewKeyItsCopyAndItsNewName() {
        Hold create = submit(AppCommand.NEW_KEY, "#new-path", "/new");
        send(typed("a"), Keystrokes.composed("\u4f60", ""));
        releaseAndSave(create);
        assertThat(get("/new")).isEqualTo("a\u4f60");

        Hold copy = submit(AppCommand.DUPLICATE, "#new-path", "/copy");
        send(pressed("END"), typed("b"), typed("x"), pressed("BACK_SPACE"));
        releaseAndSave(copy);
        assertThat(get("/copy")).isEqualTo("a\u4f60b");

        Hold rename = submit(AppCommand.RENAME, "#transfer-place", "/renamed");
        driver.expect("the old key is gone", () -> !driver.hasFocus("#value"));
        send(pressed("END"), typed("c"));
        releaseAndSave(rename);
        assertThat(get("/renamed")).isEqualTo("a\u4f60bc");
        assertThat(driver.workspace().editor().draftKeys()).isEmpty();
    }

    @Test
    void reachesTheNewNameOfASearchResult() {
        put("/dir/found", "2");
        run(AppCommand.GO_TO);
        driver.enter("#search-words", "/dir/found");
        driver.press(KeyCode.ENTER);
        driver.expect("the found key", () -> shownText().equals("2") && driver.hasFocus("#value"));

        Hold rename = submit(AppCommand.RENAME, "#transfer-place", "/renamed");
        send(pressed("END"), typed("a"));
        releaseAndSave(rename);

        assertThat(get("/renamed")).isEqualTo("2a");
    }

    @Test
    void reachesTheCopyFromTheDialog() {
        run(AppCommand.DUPLICATE);

        send(pressed("ENTER"), pressed("END"), typed("2"));

        driver.expect("the typed key", () -> shownText().equals("12"));
        assertThat(driver.workspace().editor().draftKeys()).hasSize(1).doesNotContain(TreePath.of("/old"));
    }

    @Test
    void reachesNoKeyIfTheWriteFails() {
        cluster.traffic().beforeNext(SentRequest::isWrite, () -> put("/copy", "theirs"));
        run(AppCommand.DUPLICATE);
        driver.enter("#new-path", "/copy");
        send(pressed("ENTER"), typed("x"));
        driver.expect("the other value", () -> get("/copy").equals("theirs"));
        driver.click("#dialog-cancel");

        send(pressed("END"), typed("2"));

        driver.expect("only the later key", () -> shownText().equals("12"));
    }

    private Hold submit(AppCommand command, String field, String path) {
        run(command);
        driver.enter(field, path);
        Hold write = cluster.traffic().holdNextResponse(SentRequest::isWrite);
        driver.click("#dialog-action");
        return write;
    }

    private void releaseAndSave(Hold write) {
        write.release();
        driver.expect("a draft", () -> driver.isUsable("#save"));
        run(AppCommand.SAVE);
    }
}
