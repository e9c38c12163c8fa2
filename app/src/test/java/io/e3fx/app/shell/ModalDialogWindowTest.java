package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.diagnostics.Diagnostics;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fires menu items while a modal dialog is open, as the menu bar of macOS can. */
class ModalDialogWindowTest extends KitWindow {

    @BeforeEach
    void openKey() {
        put("/app/a", "stored");
        connect();
        driver.reveal("/app/a");
    }

    @Test
    void noCommandActsUntilTheLastDialogCloses() {
        driver.click("#edit");
        driver.type("draft");
        List<MenuItem> before = enabledItems();
        driver.choose(AppCommand.NEW_KEY);

        List.of(AppCommand.SAVE, AppCommand.REVERT, AppCommand.NEW_KEY, AppCommand.CLOSE_TAB, AppCommand.CLOSE_TAB)
                .forEach(driver::choose);

        assertThat(get("/app/a")).isEqualTo("stored");
        assertThat(driver.hasWorkspace()).isTrue();
        assertThat(driver.dialogs()).hasSize(1);
        for (AppCommand help : List.of(AppCommand.ABOUT, AppCommand.SHORTCUTS)) {
            driver.choose(help);
            assertThat(driver.dialogs()).hasSize(2);
            assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
            driver.cancel(driver.dialogs().getLast());
        }
        assertThat(enabledItems())
                .containsExactlyInAnyOrderElementsOf(Stream.of(
                                AppCommand.UNDO,
                                AppCommand.REDO,
                                AppCommand.CUT,
                                AppCommand.COPY,
                                AppCommand.PASTE,
                                AppCommand.QUIT,
                                AppCommand.SHORTCUTS,
                                AppCommand.ABOUT,
                                Diagnostics.MANUAL,
                                Diagnostics.WHATS_NEW,
                                Diagnostics.OPEN_LOG,
                                Diagnostics.COPY)
                        .map(driver::menuItem)
                        .toList());

        driver.cancel(driver.dialogs().getFirst());
        assertThat(enabledItems()).isEqualTo(before);
        driver.choose(AppCommand.SAVE);
        assertThat(get("/app/a")).contains("draft");
    }

    @Test
    void textEditingQuitAndTheDialogsShortcutsWork() {
        AtomicBoolean hasQuit = new AtomicBoolean();
        driver.robot().interact(() -> wiring.window().onQuit(() -> hasQuit.set(true)));
        driver.choose(AppCommand.NEW_KEY);
        driver.enter("#new-path", "/app/b");
        TextInputControl path = driver.robot().lookup("#new-path").queryTextInputControl();
        driver.robot().interact(path::selectAll);

        driver.choose(AppCommand.CUT);
        assertThat(path.getText()).isEmpty();
        driver.choose(AppCommand.PASTE);
        driver.choose(AppCommand.UNDO);
        assertThat(path.getText()).isEmpty();
        driver.choose(AppCommand.REDO);
        driver.choose(AppCommand.QUIT);
        assertThat(hasQuit).isTrue();

        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.expect("the new key", () -> cluster.value("/app/b").isPresent());
    }

    private List<MenuItem> enabledItems() {
        return driver.menuItems().stream()
                .filter(item -> item.getText() != null && !item.isDisable())
                .toList();
    }
}
