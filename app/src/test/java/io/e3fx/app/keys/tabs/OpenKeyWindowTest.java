package io.e3fx.app.keys.tabs;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which key is open after a command, and which keys the next command takes. */
class OpenKeyWindowTest extends KitWindow {

    @BeforeEach
    void openKey() {
        List.of("/d/a", "/d/b", "/d/c").forEach(key -> put(key, "old"));
        openPage(ApiVersion.V3);
        driver.reveal("/d/a");
    }

    @Test
    void typingAfterDuplicateAndRenameEditsTheResult() {
        driver.choose(AppCommand.FOCUS_EDITOR);
        transfer(AppCommand.DUPLICATE, "/d/copy");
        append("1");
        assertThat(get("/d/copy")).isEqualTo("old1");
        transfer(AppCommand.RENAME, "/d/new");
        append("2");
        assertThat(get("/d/new")).isEqualTo("old12");
        assertThat(get("/d/a")).isEqualTo("old");
        assertThat(driver.workspace().cluster().tabs().paths()).doesNotContain(TreePath.of("/d/copy"));
    }

    @Test
    void slowDuplicateLeavesAnotherKeyOpen() {
        Hold response = cluster.traffic().holdNextResponse(SentRequest::isWrite);
        transfer(AppCommand.DUPLICATE, "/d/copy");
        driver.reveal("/d/b");
        response.release();
        driver.advance(Duration.ofSeconds(1));
        assertThat(targets()).containsExactly("/d/b");
    }

    @Test
    void renamedKeyIsNotCalledDeletedBeforeTheResponse() {
        Hold response = cluster.traffic().holdNextResponse(SentRequest::isWrite);
        transfer(AppCommand.RENAME, "/d/new");
        driver.expect("the old name", () -> driver.shows("/d/a does not exist."));
        response.release();
        driver.expect("the new name", () -> driver.value().equals("old"));
    }

    @Test
    void draftOfARenamedKeyMovesToTheNewName() {
        driver.choose(AppCommand.EDIT);
        driver.type("x");
        transfer(AppCommand.RENAME, "/d/new");
        driver.expect("the draft", () -> driver.isUsable("#save") && !driver.isUsable("#editor-notice"));
        driver.choose(AppCommand.BACK);
        driver.expect("the old name", () -> driver.shows("/d/a does not exist.") && !driver.showsPartly("Deleted"));
    }

    @Test
    void renameTakesTheOpenKeyAndStaysInTheResults() {
        driver.choose(SearchTool.OPEN);
        driver.type("b");
        driver.advance(Duration.ofSeconds(1));
        transfer(AppCommand.RENAME, "/d/new");
        assertThat(get("/d/a")).isEmpty();
        assertThat(targets()).containsExactly("/d/new");

        driver.choose(SearchTool.OPEN);
        driver.press(KeyCode.DOWN);
        transfer(AppCommand.RENAME, "/d/b2");
        assertThat(get("/d/b")).isEmpty();
        assertThat(targets()).containsExactly("/d/b2");
        driver.expect("the results", () -> driver.isUsable("#search-results"));
    }

    @Test
    void tableSelectsARenamedRowAndOpensADuplicate() {
        selectFirstRow();
        transfer(AppCommand.RENAME, "/d/new");
        assertThat(targets()).containsExactly("/d/new");
        driver.expect("the table", () -> driver.isUsable("#directory-table"));
        transfer(AppCommand.DUPLICATE, "/d/copy");
        assertThat(driver.workspace().keys().shownProperty().get()).contains(TreePath.of("/d/copy"));
    }

    @Test
    void deleteSparesARowThatAnotherClientChangedAfterItWasSelected() {
        selectFirstRow();
        driver.press(KeyCode.SHIFT, KeyCode.DOWN);
        driver.choose(AppCommand.TTL);
        driver.type("500");
        confirm();
        put("/d/b", "running");
        driver.advance(Duration.ofSeconds(1));
        driver.press(KeyCode.SHIFT, KeyCode.DOWN);
        driver.choose(AppCommand.DELETE);
        confirm();
        assertThat(List.of(get("/d/a"), get("/d/b"), get("/d/c"))).containsExactly("", "running", "");
    }

    @Test
    void changeThatTheEditorShowedCountsAsSeen() {
        put("/d/a", "new");
        driver.expect("the change", () -> driver.value().equals("new"));
        driver.choose(AppCommand.FOCUS_TREE);
        driver.press(KeyCode.SHIFT, KeyCode.DOWN);
        driver.choose(AppCommand.DELETE);
        confirm();
        assertThat(get("/d/a") + get("/d/b")).isEmpty();
    }

    private void selectFirstRow() {
        driver.reveal("/d");
        driver.choose(AppCommand.FOCUS_EDITOR);
        driver.press(KeyCode.HOME);
    }

    private void transfer(AppCommand command, String target) {
        driver.choose(command);
        driver.enter(command.equals(AppCommand.DUPLICATE) ? "#new-path" : "#transfer-place", target);
        confirm();
    }

    private void confirm() {
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(1));
    }

    private void append(String text) {
        driver.press(KeyCode.END);
        driver.type(text);
        driver.choose(AppCommand.SAVE);
        driver.advance(Duration.ofSeconds(1));
    }

    private List<String> targets() {
        return FxExtension.onFx(() -> driver.workspace().cluster().selection().paths().stream()
                .map(TreePath::text)
                .toList());
    }
}
