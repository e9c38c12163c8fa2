package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import java.nio.file.Path;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeyMenuWindowTest extends EditorWindow {

    private static final String KEY = "/tls/ca.pem";

    @BeforeEach
    void selectKey() {
        put(KEY, "pem");
        connect();
        driver.reveal(KEY);
        run(AppCommand.FOCUS_TREE);
    }

    @Test
    void copiesValueAndPathFromTheTopLevel() {
        driver.press(KeyCode.CONTEXT_MENU);
        driver.click("Copy value");
        assertThat(clipboard()).isEqualTo("pem");
        driver.press(KeyCode.SHIFT, KeyCode.F10);
        driver.click("Copy path");
        assertThat(clipboard()).isEqualTo(KEY);
    }

    @Test
    void directoryOffersCompareAndImport() {
        driver.press(KeyCode.LEFT);
        driver.press(KeyCode.CONTEXT_MENU);
        assertThat(driver.texts()).contains("Compare with…", "Import here…").doesNotContain("Copy value");
        driver.press(KeyCode.ESCAPE);
    }

    @Test
    void savesTheExactBytesOfATableRowAndAsksBeforeReplacing() {
        put(KEY, "\uFEFF证书\r\n\0".repeat(500));
        focusKey("/tls");
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.CONTEXT_MENU);
        driver.click("Save value to file…");
        Path file = home.resolve("ca.pem");
        saveTo(file);
        assertThat(file).hasBinaryContent(stored(KEY));

        put(KEY, "new");
        driver.choose(AppCommand.SAVE_VALUE);
        saveTo(file);
        driver.click("Replace file");
        assertThat(file).hasContent("new");
    }

    private void saveTo(Path file) {
        driver.robot().interact(() -> ((TextField) node("#value-file")).setText(file.toString()));
        driver.click("#dialog-action");
    }

    private static String clipboard() {
        return FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
    }
}
