package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.Screenshots;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FindWindowTest extends KitWindow {
    @BeforeEach
    void openKeys() {
        put("/app/one", "port=1");
        put("/app/two", "port=2");
        put("/web/port", "3");
        connect();
    }

    @Test
    void completesAPathAndEditsItsKeyWithoutLoadingTheDirectory() {
        driver.choose(AppCommand.GO_TO);
        type("/a");
        driver.press(KeyCode.TAB);
        type("t");
        driver.press(KeyCode.ENTER);
        driver.expect("the value", () -> driver.value().equals("port=2") && !driver.isInTree("/app/two"));
        driver.expect("the focus", () -> driver.usable(".editor").orElseThrow().isFocusWithin());
        driver.choose(AppCommand.EDIT);
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("new");
        assertThat(driver.isUsable("#delete")).isFalse();
        driver.click("#save");
        assertThat(get("/app/two")).isEqualTo("new");
        driver.click("#search-close");
        driver.expect("the key in the tree", () -> driver.isInTree("/app/two") && driver.hasFocus("#key-tree"));
    }

    @Test
    void statusCountsDirectoriesApartAndSaysWhatWasSearched() {
        driver.choose(SearchTool.OPEN);
        type("/a");
        assertThat(status()).isEqualTo("2 keys and 1 directory start with this path.");
        type("pp/o");
        assertThat(status()).isEqualTo("1 key starts with this path.");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        type("w");
        assertThat(status()).isEqualTo("2 matches (1 key and 1 directory) in 3 keys.");
        type("xyz");
        assertThat(status()).isEqualTo("No names match in 3 keys.");
        driver.click("#search-values");
        assertThat(status()).isEqualTo("No matches in 3 keys.");
    }

    @Test
    void searchesValuesOnRequestThenCopiesAndDeletesHits() {
        driver.choose(SearchTool.OPEN);
        type("port");
        assertThat(status()).isEqualTo("1 match in 3 keys.");
        driver.click("#search-values");
        assertThat(status()).isEqualTo("3 matches in 3 keys.");
        type("=");
        assertThat(status()).isEqualTo("This search reads every value.");
        driver.press(KeyCode.ENTER);
        driver.expect("nothing to delete", () -> !driver.isUsable("#search-delete"));
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.SHIFT, KeyCode.DOWN);
        driver.press(KeyCode.SHORTCUT, KeyCode.C);
        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .isEqualTo("/app/one\n/app/two");
        driver.click("#search-actions");
        driver.click("#search-copy");
        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .isEqualTo("/app/one\tport=1\n/app/two\tport=2");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#search-delete");
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(1));
        assertThat(get("/app/one") + get("/app/two") + get("/web/port")).isEqualTo("3");
        assertThat(status()).startsWith("No matches");
    }

    @Test
    void showsLiveValuesKeepsTheSelectionOnItsKeysAndOpensAPathAfterASearchInValues() {
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/app/port1", "first", lease);
        cluster.put("/app/port2", "other", lease);
        driver.choose(SearchTool.OPEN);
        type("port");
        driver.expect("the value", () -> driver.shows("first"));
        cluster.put("/app/port1", "second", lease);
        driver.expect("the new value", () -> driver.shows("second"));

        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.SHIFT, KeyCode.DOWN);
        put("/app/port0", "moves the rows");
        driver.advance(Duration.ofSeconds(1));
        assertThat(FxExtension.onFx(() -> driver.workspace().keys().selectedKeys()))
                .extracting(TreePath::text)
                .containsExactly("/app/port1", "/app/port2");
        cluster.delete("/app/port1");
        driver.advance(Duration.ofSeconds(1));
        cluster.expireLease(lease);
        driver.advance(Duration.ofSeconds(1));
        assertThat(FxExtension.onFx(() -> driver.workspace().keys().selectedKeys()))
                .isEmpty();

        driver.click("#search-values");
        driver.expect("the highlight", () -> driver.shows("=1"));
        driver.choose(AppCommand.GO_TO);
        type("/app/two");
        driver.press(KeyCode.ENTER);
        driver.expect("the key", () -> driver.value().equals("port=2"));
    }

    @Test
    void resultsHaveOneHeightAndTheirActionsAppearWithASelection() {
        put("top-o", "at the root");
        put("/dir-o/a", "");
        for (int i = 0; i < 40; i++) {
            put("/app/o" + i, "");
        }
        driver.choose(SearchTool.OPEN);
        type("-o");
        assertThat(shownCells())
                .hasSize(2)
                .extracting(Region::getHeight)
                .containsOnly(shownCells().getFirst().getHeight());
        assertThat(shownCells())
                .allMatch(cell -> cell.getGraphic().prefHeight(-1) <= cell.getHeight(), "both lines fit");
        driver.choose(SearchTool.OPEN);
        type("o");
        assertThat(driver.showsPartly("selected")).isFalse();
        assertThat(driver.isUsable("#search-actions")).isFalse();

        Hit last = shownCells().get(shownCells().size() - 2).getItem();
        driver.robot().clickOn(shownCells().get(shownCells().size() - 2));
        driver.expect("the row", () -> driver.shows("1 selected") && driver.isUsable("#search-time"));
        assertThat(shownCells()).extracting(HitCell::getItem).contains(last);
        driver.press(KeyCode.SHIFT, KeyCode.UP);
        driver.expect("the count", () -> driver.shows("2 selected"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    @Test
    void actionsStayOnOneLineInANarrowWindow() {
        for (int i = 0; i < 100; i++) {
            put("/app/o" + i, "");
        }
        driver.robot().interact(() -> wiring.window().window().setWidth(680));
        driver.choose(SearchTool.OPEN);
        type("o");
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.expect(
                "the selection", () -> driver.workspace().keys().selectedKeys().size() > 100);
        driver.settle();
        assertThat(driver.showsPartly("selected")).isTrue();
        Bounds more = boundsOf("#search-actions");
        assertThat(more.getCenterY())
                .isBetween(
                        boundsOf("#search-time").getMinY(),
                        boundsOf("#search-time").getMaxY());
        assertThat(more.getMaxX())
                .isLessThanOrEqualTo(boundsOf("#search-results").getMaxX());
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    private Bounds boundsOf(String query) {
        Node node = driver.robot().lookup(query).query();
        return FxExtension.onFx(() -> node.localToScene(node.getLayoutBounds()));
    }

    private List<HitCell> shownCells() {
        return FxExtension.onFx(
                () -> driver.robot().lookup("#search-results .list-cell").queryAllAs(HitCell.class).stream()
                        .filter(cell -> Driver.isShown(cell) && !cell.isEmpty())
                        .sorted(Comparator.comparingInt(HitCell::getIndex))
                        .toList());
    }

    @Test
    void wildcardPathCountsOnlyItsRangeAndOffersAllNames() {
        driver.choose(SearchTool.OPEN);
        type("/app/*o");
        assertThat(status()).isEqualTo("1 match in 2 keys.");
        driver.click("#search-names");
        assertThat(status()).isEqualTo("1 match in 3 keys.");
    }

    @Test
    void widensSearchFromDirectoryToAllKeys() {
        driver.reveal("/web");
        driver.choose(SearchTool.BELOW);
        type("o");
        assertThat(status()).isEqualTo("1 match in 1 key.");
        driver.click("#search-directory");
        assertThat(status()).isEqualTo("3 matches in 3 keys.");
    }

    @Test
    void reportsNoMatchesOnlyAfterCompleteSearch() {
        driver.advance(Duration.ofSeconds(5));
        driver.choose(SearchTool.OPEN);
        Hold response = cluster.traffic().holdNextResponse(SentRequest::isRead);
        type("nowhere(");
        assertThat(status()).isEqualTo("Searching\u2026");
        driver.press(KeyCode.ESCAPE);
        assertThat(status()).isEqualTo("Stopped before the end.");
        response.release();
        driver.click("#search-again");
        driver.advance(Duration.ofSeconds(1));
        assertThat(status()).isEqualTo("No names match in 3 keys.");
        driver.click("#search-options");
        driver.robot().clickOn("Regular expression");
        driver.settle();
        assertThat(status()).startsWith("Invalid regular expression");
        assertThat(driver.robot()
                        .lookup("#search-expression")
                        .queryButton()
                        .getTooltip()
                        .getText())
                .contains("stored text");
    }

    @Test
    void reportsAFailedSearch() {
        for (int i = 0; i < 100; i++) {
            cluster.traffic().refuseNext(SentRequest::isRead);
        }
        driver.choose(SearchTool.OPEN);
        type("one");
        assertThat(status()).startsWith("Search failed").doesNotContain("No matches", "No names");
    }

    @Test
    void searchAtPastRevisionMarksKeysThatChangedLater() {
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.advance(Duration.ofSeconds(1));
        put("/app/one", "changed");
        put("/app/only-now", "");
        driver.choose(SearchTool.OPEN);
        type("on");
        driver.advance(Duration.ofSeconds(2));
        assertThat(status()).isEqualTo("1 match in 3 keys.");
        driver.expect("the mark", () -> driver.isUsable("#search-results .list-cell:filled .change-mark"));
    }

    @Test
    void deletingSearchResultKeepsChildKeyCreatedAfterSearch() {
        selectResults("one", 1);
        put("/app/one/below", "kept");
        driver.expect("the value", () -> driver.value().equals("port=1"));
        driver.press(KeyCode.DELETE);
        confirm();
        assertThat(get("/app/one") + get("/app/one/below")).isEqualTo("kept");
    }

    @Test
    void resultOfPartialSearchShowsItsValueEvenIfItHasChildKeys() {
        selectInPartialScan(2);
        driver.expect("the value", () -> driver.value().equals("own"));
    }

    @Test
    void deletingPartialSearchResultsKeepsTheirChildKeys() {
        selectInPartialScan(3);
        driver.press(KeyCode.DELETE);
        confirm();
        assertThat(get("/p/b") + get("/p/b/below")).isEqualTo("kept");
    }

    @Test
    void movingPartialSearchResultsLeavesTheirChildKeys() {
        selectInPartialScan(3);
        driver.choose(AppCommand.RENAME);
        driver.enter("#transfer-place", "/to");
        confirm();
        confirm();
        assertThat(get("/to/b")).isEqualTo("own");
        assertThat(get("/p/b") + get("/p/b/below")).isEqualTo("kept");
    }

    @Test
    void exportsOnlySelectedResultsOfPartialSearch() {
        selectInPartialScan(3);
        driver.choose(AppCommand.EXPORT);
        driver.expect("three keys", () -> driver.showsPartly("3 keys. Read at revision"));
    }

    @Test
    void exportsKeyThatHasKeysBelowIt() throws IOException {
        put("/app/one/below", "kept");
        driver.robot()
                .interact(() ->
                        driver.workspace().keys().reveal(TreePath.of("/app/one").asOwnKey()));
        driver.settle();
        driver.choose(AppCommand.EXPORT);
        Path file = home.resolve("one.json");
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#export-place")
                        .queryTextInputControl()
                        .setText(file.toString()));
        confirm();
        assertThat(Files.readString(file)).isEqualToIgnoringWhitespace("{\"/app\":{\"one\":\"port=1\"}}");
    }

    @Test
    void restoresOnlySelectedResultsOfPartialSearch() {
        putBeyondFirstPage();
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.advance(Duration.ofSeconds(1));
        cluster.delete("/p/b");
        cluster.delete("/p/b/below");
        selectResults("/p/", 3);
        driver.click("#revision-restore");
        confirm();
        assertThat(get("/p/b") + get("/p/b/below")).isEqualTo("own");
    }

    @Test
    void setsTtlOfSelectedResultsOfPartialSearch() {
        putBeyondFirstPage();
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/p/b", "own", lease);
        selectResults("/p/", 3);
        driver.click("#search-time");
        driver.type("600");
        confirm();
        assertThat(cluster.entry("/p/b").orElseThrow().lease())
                .as("until the detach is confirmed")
                .isEqualTo(lease);
        confirm();
        assertThat(cluster.entry("/p/b").orElseThrow().lease()).isNotIn(0L, lease);
        assertThat(get("/p/b")).isEqualTo("own");
        assertThat(cluster.entry("/p/b/below").orElseThrow().lease()).isZero();
    }

    @Test
    void copiesOnlySelectedPartialSearchResultsToAnotherCluster() {
        TestCluster other = cluster;
        cluster = kit.cluster();
        connect();
        selectInPartialScan(3);
        driver.copyToOtherCluster();
        confirm();
        assertThat(other.value("/p/b")).contains("own");
        assertThat(other.value("/p/b/below")).isEmpty();
    }

    @Test
    void canSwitchToValueSearchWhileNameSearchIsRunning() {
        driver.advance(Duration.ofSeconds(5));
        driver.choose(SearchTool.OPEN);
        Hold response = cluster.traffic().holdNextResponse(SentRequest::isRead);
        type("port");
        assertThat(status()).isEqualTo("Searching\u2026");
        driver.click("#search-values");
        response.release();
        driver.advance(Duration.ofSeconds(1));
        assertThat(status()).isEqualTo("3 matches in 3 keys.");
    }

    @Test
    void deleteButtonOfADirectoryNamesAndDeletesAllSelectedResults() {
        put("/app/web", "selected");
        selectResults("web", 2);
        driver.click(".pane-header > .danger");
        driver.expect(
                "the other result",
                () -> Screenshots.windows()
                        .getLast()
                        .getScene()
                        .getRoot()
                        .lookupAll(".dialog-path")
                        .toString()
                        .contains("/app/web"));
        confirm();
        assertThat(get("/app/web") + get("/web/port")).isEmpty();
    }

    @Test
    void pressingDeleteRepeatedlyOpensOneConfirmation() {
        selectResults("/app/", 2);
        Hold response = cluster.traffic().holdNextResponse(SentRequest::isRead);
        driver.press(KeyCode.DELETE);
        driver.press(KeyCode.DELETE);
        response.release();
        driver.expect("one dialog", () -> driver.count("#delete-sentence") == 1);
    }

    @Test
    void deleteWarnsIfSelectedKeysCannotBeRead() {
        selectResults("/app/", 2);
        for (int i = 0; i < 100; i++) {
            cluster.traffic().refuseNext(SentRequest::isRead);
        }
        driver.press(KeyCode.DELETE);
        driver.expect("the warning", () -> driver.showsToast("2 selected items could not be read"));
    }

    private void selectInPartialScan(int count) {
        putBeyondFirstPage();
        selectResults("/p/", count);
    }

    /**
     * Writes {@code /p/b}, its child {@code /p/b/below}, and 500 keys that sort between them. The first page of a
     * search then contains the parent but not the child.
     */
    private void putBeyondFirstPage() {
        put("/p/a", "");
        put("/p/b", "own");
        put("/p/b/below", "kept");
        for (int i = 0; i < 500; i++) {
            put("/p/b-" + i, "");
        }
    }

    private void selectResults(String words, int count) {
        driver.advance(Duration.ofSeconds(5));
        driver.choose(SearchTool.OPEN);
        type(words);
        driver.press(KeyCode.DOWN);
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#search-results")
                        .queryListView()
                        .getSelectionModel()
                        .selectRange(0, count));
        driver.advance(Duration.ofSeconds(1));
    }

    private void confirm() {
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(1));
    }

    private void type(String text) {
        driver.type(text);
        driver.advance(Duration.ofMillis(400));
    }

    private String status() {
        return FxExtension.onFx(
                () -> driver.robot().lookup("#search-status").queryLabeled().getText());
    }
}
