package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.Screenshots;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Keystrokes;
import io.e3fx.app.ui.Texts;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

/** Tests the menus, the command palette, the details and the dialogs while the app is connected to a cluster. */
class MenusTest extends KitWindow {

    @Test
    void escapeClosesTheHistoryWhereverTheFocusIs() {
        put("/app/a", "first");
        put("/app/a", "second");
        put("/app/gone", "");
        cluster.delete("/app/gone");
        connect();
        driver.reveal("/app/a");
        for (AppCommand command : List.of(AppCommand.HISTORY, AppCommand.DELETED)) {
            for (int stop = 0, stops = 1; stop < stops; stop++) {
                driver.choose(command);
                driver.expect(
                        "the content",
                        () -> Stream.of("#history-browse", "#deleted-keys .list-cell:filled")
                                .anyMatch(driver::isUsable));
                Stage dialog = Screenshots.windows().getLast();
                List<Node> controls = FxExtension.onFx(() -> dialog.getScene().getRoot().lookupAll("*").stream()
                        .filter(node -> node.isFocusTraversable() && Driver.isShown(node) && !node.isDisabled())
                        .toList());
                stops = controls.size();
                Node control = controls.get(Math.min(stop, stops - 1));
                driver.robot().interact(control::requestFocus);
                driver.press(KeyCode.ESCAPE);
                driver.expect(command.name() + " closes from " + control, () -> !dialog.isShowing());
            }
        }
    }

    @Test
    void navigatesInspectsCopiesMarksAndDeletesKeys() {
        put("/app/alpha", "first");
        put("/app/alpha", "second");
        put("/app/beta", "other");
        connect();
        driver.reveal("/app/beta");
        driver.expect("the loaded keys", () -> driver.isInTree("/app/alpha"));
        runInPalette("alph", "Find \u201calph\u201d");
        driver.advance(Duration.ofMillis(400));
        driver.press(KeyCode.ENTER);
        driver.click("#search-close");
        driver.openDetails();
        driver.expect("the history", () -> driver.shows("Version 1, revision 2") && driver.shows("first"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        MenuButton copyAs = driver.robot().lookup("#copy-as").queryAs(MenuButton.class);
        driver.robot().interact(copyAs.getItems().getFirst()::fire);
        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .isEqualTo("second");
        MenuItem command = copyAs.getItems().get(4);
        assertThat(copyCommand(command, 0)).contains("etcdctl", "get", "/app/alpha");
        assertThat(copyCommand(command, 1)).endsWith(" put /app/alpha second");
        assertThat(copyCommand(command, 2)).contains("txn", "second");
        assertThat(copyCommand(command, 3)).endsWith("watch /app/alpha");

        CheckMenuItem bookmark = (CheckMenuItem) driver.menuItem(SearchTool.BOOKMARK);
        driver.press(KeyCode.SHORTCUT, KeyCode.B);
        driver.expect("the check mark", bookmark::isSelected);
        driver.press(Keystrokes.shortcut("Alt+Left"));
        driver.expect("the key before", () -> driver.value().equals("other") && !bookmark.isSelected());
        driver.click("#go-forward");
        driver.expect("the key after", () -> driver.value().equals("second") && bookmark.isSelected());
        assertThat(driver.menuItem(AppCommand.FORWARD).isDisable()).isTrue();

        driver.choose(AppCommand.FOCUS_TREE);
        // Fire Command+Backspace as an event, because the headless robot cannot press the Command key.
        Node tree = driver.robot().lookup("#key-tree").query();
        driver.robot()
                .interact(() -> tree.fireEvent(
                        new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.BACK_SPACE, false, false, false, true)));
        driver.click("#dialog-action");
        driver.expect("the deletion", () -> !driver.isInTree("/app/alpha"));
    }

    @Test
    void defragmentationFromThePaletteNamesProduction() {
        connect();
        driver.choose(AppCommand.PRODUCTION);
        driver.expect("the check mark", ((CheckMenuItem) driver.menuItem(AppCommand.PRODUCTION))::isSelected);
        runInPalette("defrag", Texts.load().get("maintenance.DEFRAGMENT.title"));
        driver.click("#dialog-action");
        driver.expect("the confirmation", () -> driver.hasFocus("#production-word"));
        assertThat(driver.texts()).anyMatch(text -> text.startsWith("Changes here go to production"));
    }

    private String copyCommand(MenuItem item, int operation) {
        driver.robot().interact(item::fire);
        ComboBox<?> operations =
                (ComboBox<?>) driver.usable("#copyCommand-operation").orElseThrow();
        driver.robot().interact(() -> operations.getSelectionModel().select(operation));
        driver.press(KeyCode.ENTER);
        return FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
    }

    private void runInPalette(String typed, String firstTitle) {
        driver.choose(AppCommand.PALETTE);
        driver.type(typed);
        driver.expect(
                firstTitle,
                () ->
                        driver
                                .robot()
                                .lookup("#palette-list .list-cell:selected .palette-title")
                                .queryAllAs(Label.class)
                                .stream()
                                .anyMatch(title ->
                                        Driver.isShown(title) && title.getText().equals(firstTitle)));
        driver.press(KeyCode.ENTER);
    }
}
