package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A paste, a copy or an export takes the keys that the user saw. */
class CopyWindowTest extends KitWindow {

    @BeforeEach
    void fill() {
        put("/live/limit", "good");
        put("/saved/note", "x");
    }

    @Test
    void pastesThePastValueAndUndoesIt() {
        put("/live/limit", "broken");
        connect();
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.click("#revision");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("3");
        driver.press(KeyCode.ENTER);
        copyRows("/live");
        driver.choose(AppCommand.BROWSE_REVISION);
        pasteInto("/saved");
        driver.click("#dialog-action");
        driver.expect("the old value", () -> get("/saved/limit").equals("good"));
        driver.press(KeyCode.SHORTCUT, KeyCode.Z);
        driver.expect("the undo", () -> get("/saved/limit").isEmpty());
    }

    @Test
    void pastesKeysIntoAnotherClusterAfterOneWasDeleted() {
        put("/live/other", "1");
        connect();
        copyRows("/live");
        cluster.delete("/live/limit");
        cluster = kit.cluster();
        put("/there/a", "1");
        connect();
        pasteInto("/there");
        driver.click("#dialog-action");
        driver.expect("both keys", () -> (get("/there/limit") + get("/there/other")).equals("good1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/live/limit", "/live/second"})
    void pasteAtTheRootOfAnotherClusterKeepsThePathsOfOneKeyOrSeveral(String key) {
        put(key, "copied");
        connect();
        copyRows("/live");
        cluster = kit.cluster();
        put("/there/a", "1");
        connect();
        pasteInto("/");
        driver.click("#dialog-action");
        driver.expect("the same path", () -> get(key).equals("copied"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pastesAfterAClickOnTheClustersTab(boolean hasKeys) {
        connect();
        copyRows("/live");
        cluster = kit.cluster();
        if (hasKeys) {
            put("/there/a", "1");
        }
        connect();
        driver.click(".clusters > .tab-header-area .tab:selected");
        driver.press(KeyCode.SHORTCUT, KeyCode.V);
        driver.click("#dialog-action");
        driver.expect("the key", () -> get("/live/limit").equals("good"));
    }

    @Test
    void compactionStopsAPasteOnlyIfTheKeyHasChanged() {
        connect();
        copyRows("/live");
        put("/saved/note", "y");
        cluster.compact(4);
        pasteInto("/saved");
        driver.expect("the plan", () -> driver.shows("Copy 1 key"));
        driver.click("#dialog-cancel");
        put("/live/limit", "broken");
        pasteInto("/saved");
        driver.expect("the reason", () -> driver.showsPartly("revision 3, which has been compacted"));
    }

    @Test
    void reportsThatACopiedV2KeyHasChanged() {
        cluster.http("PUT", "/v2/keys/a/k", "value=1");
        cluster.http("PUT", "/v2/keys/b/other", "value=1");
        openPage(ApiVersion.V2);
        copyRows("/a");
        cluster.http("PUT", "/v2/keys/a/k", "value=2");
        pasteInto("/b");
        driver.expect("the note", () -> driver.showsPartly("1 key has been written since"));
    }

    @Test
    void previewNamesTheKeyThatBlocksAnEmptyV2Directory() {
        cluster.http("PUT", "/v2/keys/a/d", "dir=true");
        cluster.http("PUT", "/v2/keys/b/d", "value=1");
        openPage(ApiVersion.V2);
        copyRows("/a");
        pasteInto("/b");
        driver.expect("the note", () -> driver.showsPartly("Skips 1 empty directory (/b/d is a key here"));
    }

    @Test
    void copyOfSearchResultsKeepsTheirPaths() {
        put("/saved/deep/limit", "2");
        connect();
        driver.choose(SearchTool.OPEN);
        driver.type("limit");
        driver.advance(Duration.ofSeconds(2));
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.copyToOtherApi();
        driver.click("#dialog-action");
        assertThat(v2Keys())
                .contains("\"/live/limit\"", "\"/saved/deep/limit\"")
                .doesNotContain("note");
    }

    @Test
    void previewOfACopyCanGoOnToAnotherDestination() {
        TestCluster other = cluster;
        connect();
        driver.choose(AppCommand.PRODUCTION);
        Workspace production = driver.workspace();
        cluster = kit.cluster();
        put("/mine/a", "1");
        connect();
        Workspace staging = driver.workspace();
        driver.reveal("/mine/a");
        driver.choose(AppCommand.COPY_TO);
        driver.press(KeyCode.ENTER);
        driver.expect("the own cluster at first", () -> driver.showsPartly("source and destination are the same"));
        driver.click("#dialog-cancel");

        driver.copyToOtherCluster();
        driver.expect("the preview", () -> driver.shows("Copy 1 key") && driver.isUsable("#production-line"));
        assertThat(driver.workspace()).isSameAs(production);
        assertThat(driver.showsPartly("The selected key")).isFalse();
        driver.enter("#transfer-place", "/mine/b");
        driver.selectOtherCluster();
        assertThat(driver.isUsable("#production-line")).isFalse();
        assertThat(driver.shows("Copy 1 key")).isFalse();
        driver.click("Continue");
        driver.click("Copy 1 key");

        driver.expect("the copy", () -> get("/mine/b").equals("1"));
        assertThat(driver.workspace()).isSameAs(staging);
        assertThat(other.value("/mine/a")).isEmpty();
        assertThat(other.value("/mine/b")).isEmpty();
    }

    @Test
    void copiesTheRoot() {
        connect();
        driver.reveal("/");
        driver.copyToOtherApi();
        driver.expect("the scope", () -> driver.showsPartly("All keys in the keyspace."));
        driver.click("#dialog-action");
        assertThat(v2Keys()).contains("\"/live/limit\"", "\"/saved/note\"");
    }

    @Test
    void emptySelectionStandsForTheDisplayedDirectory() {
        put("/live/other", "1");
        connect();
        focusTable("/live");
        driver.press(KeyCode.HOME);
        cluster.delete("/live/limit");
        driver.settle();
        for (AppCommand command : List.of(AppCommand.EXPORT, AppCommand.COMPARE_WITH)) {
            driver.choose(command);
            String count = command.equals(AppCommand.COMPARE_WITH) ? " It has 1 key." : "";
            driver.expect("the scope of " + command, () -> driver.shows("All keys in /live." + count));
            driver.click("#dialog-cancel");
        }
        driver.copyToOtherApi();
        driver.expect("the scope of the copy", () -> driver.showsPartly("All keys in /live."));
    }

    @Test
    void contextMenuOpensTheClickedRowOfSeveral() {
        put("/live/other", "1");
        connect();
        focusTable("/live");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.robot().interact(() -> {
            Node row = driver.robot().from(table()).lookup("other").query();
            Point2D at = row.localToScene(2, 2);
            row.fireEvent(new ContextMenuEvent(
                    ContextMenuEvent.CONTEXT_MENU_REQUESTED, at.getX(), at.getY(), at.getX(), at.getY(), false, null));
        });
        driver.expect("Export", () -> driver.shows("Export\u2026"));
        driver.robot().clickOn(driver.label("Open"));
        assertThat(driver.workspace().keys().shownProperty().get()).contains(TreePath.of("/live/other"));
    }

    private String v2Keys() {
        return cluster.http("GET", "/v2/keys/?recursive=true", "");
    }

    private void copyRows(String directory) {
        focusTable(directory);
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.press(KeyCode.SHORTCUT, KeyCode.C);
    }

    private void pasteInto(String directory) {
        focusTable(directory);
        driver.press(KeyCode.SHORTCUT, KeyCode.V);
    }

    private void focusTable(String directory) {
        driver.reveal(directory);
        driver.expect("the table", () -> driver.isUsable("#directory-table"));
        driver.robot().interact(() -> table().requestFocus());
    }

    private Node table() {
        return driver.workspace().lookup("#directory-table");
    }
}
