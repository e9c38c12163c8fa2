package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.messages.RangeRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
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
    void directoryOffersItsKeysAsTextAndAnImportIntoIt() {
        driver.press(KeyCode.LEFT);
        driver.press(KeyCode.CONTEXT_MENU);
        assertThat(driver.texts()).contains("Compare with…", "Copy to…").doesNotContain("Copy value");
        List<MenuItem> top = shownMenu();
        assertThat(labels(top).size() + labels(submenu(top, "More")).size()).isLessThanOrEqualTo(22);
        driver.robot().interact(submenu(top, "Copy as").getFirst()::fire);
        driver.expect("the keys and values", () -> clipboard().equals("etcdctl put /tls/ca.pem pem"));

        driver.click("Import…");
        assertThat(((TextField) driver.usable("#differences-directory").orElseThrow()).getText())
                .isEqualTo("/tls");
        driver.click("#dialog-cancel");
    }

    @Test
    void refreshesOnlyOneDirectory() {
        put("/other/a", "1");
        driver.reveal("/other/a");
        driver.reveal("/tls");
        driver.press(KeyCode.CONTEXT_MENU);
        MenuItem refresh = submenu(shownMenu(), "More").stream()
                .filter(item -> "Refresh directory".equals(item.getText()))
                .findFirst()
                .orElseThrow();
        driver.press(KeyCode.ESCAPE);
        var _ = cluster.traffic().takeRequests();

        driver.robot().interact(refresh::fire);
        driver.settle();

        assertThat(cluster.traffic().takeRequests())
                .map(sent -> sent.message().orElse(null) instanceof RangeRequest range
                        ? range.getKey().toStringUtf8()
                        : "")
                .anyMatch(key -> key.startsWith("/tls"))
                .noneMatch(key -> key.startsWith("/other"));
    }

    private static List<MenuItem> shownMenu() {
        return FxExtension.onFx(() -> Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .map(popup -> List.copyOf(((ContextMenu) popup).getItems()))
                .findFirst()
                .orElseThrow());
    }

    private static List<MenuItem> submenu(List<MenuItem> items, String label) {
        return items.stream()
                .filter(item -> label.equals(item.getText()))
                .flatMap(item -> ((Menu) item).getItems().stream())
                .toList();
    }

    private static List<String> labels(List<MenuItem> items) {
        return items.stream()
                .filter(MenuItem::isVisible)
                .map(MenuItem::getText)
                .filter(Objects::nonNull)
                .toList();
    }

    @Test
    void historyOfADirectoryListsItsChangesNewestFirst() {
        put("/tls/old", "gone");
        put(KEY, "renewed");
        put("/elsewhere", "1");
        cluster.delete("/tls/old");
        driver.reveal("/tls");
        driver.choose(AppCommand.HISTORY);
        driver.advance(Duration.ofSeconds(2));

        assertThat(driver.texts().stream()
                        .filter(text -> text.matches("Revision \\d.*: .* /.*"))
                        .distinct())
                .map(text -> text.substring(text.indexOf(": ") + 2))
                .containsExactlyInAnyOrder(
                        "deleted /tls/old",
                        "changed /tls/ca.pem (pem → renewed)",
                        "created /tls/old",
                        "created /tls/ca.pem");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.expect("the newest change", () -> driver.shows("/tls/old at revision 6"));
        driver.press(KeyCode.END);
        driver.press(KeyCode.ENTER);
        driver.click("Restore this version");
        driver.expect("the first version", () -> get(KEY).equals("pem"));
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
