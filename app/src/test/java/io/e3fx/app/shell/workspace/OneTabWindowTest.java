package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.keys.operations.WriteForm;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.testkit.MemberFlags;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import org.junit.jupiter.api.Test;

/** The v3 and v2 keys of a cluster in one tab. */
class OneTabWindowTest extends KitWindow {

    private static final Duration KEY_COUNT_POLL = Duration.ofSeconds(2);

    @Test
    void emptyClusterOpensOnV3AndCountsKeysOfBothApis() {
        connectByAddress();
        driver.requireLive(ApiVersion.V3);
        driver.expect("both are empty", () -> showsCounts(0, 0) && driver.shows("No keys yet"));

        driver.click("#api-v3");
        cluster.putV2("/foo", "of v2");
        driver.advance(KEY_COUNT_POLL);
        driver.expect("the v2 key", () -> showsCounts(0, 1) && driver.shows("1 key in v2"));
        assertThat(FxExtension.onFx(() -> driver.shows("No keys yet"))).isFalse();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#show-other-api");
        driver.requireLive(ApiVersion.V2);
        driver.expect("its row", () -> driver.isInTree("/foo"));

        put("foo", "of v3");
        put("/a/b", "of v3");
        driver.advance(KEY_COUNT_POLL);
        driver.expect("the v3 keys", () -> showsCounts(2, 1));
        cluster.http("DELETE", "/v2/keys/foo", "");
        driver.advance(KEY_COUNT_POLL);
        driver.expect("v2 points to v3", () -> showsCounts(2, 0) && driver.shows("2 keys in v3"));
        driver.expect("no claim about hidden keys", () -> driver.showsPartly("v2 lists no keys."));
        assertThat(tabs()).hasSize(2);
    }

    @Test
    void switchingKeyspacePreservesOpenKeyAndDraftAndUndoHistory() {
        put("/k", "3");
        cluster.putV2("/k", "2");
        connectByAddress();
        driver.requireLive(ApiVersion.V3);
        edit("3", "saved in v3");
        driver.click("#save");
        driver.expect("saved", () -> get("/k").equals("saved in v3"));
        driver.switchTo(ApiVersion.V2);
        edit("2", "draft in v2");

        driver.switchTo(ApiVersion.V3);
        driver.expect("its open key", () -> driver.value().equals("saved in v3"));
        run(ChangesTool.UNDO);
        driver.expect("undone", () -> get("/k").equals("3"));

        driver.switchTo(ApiVersion.V2);
        driver.click("#save");
        assertThat(cluster.http("GET", "/v2/keys/k", "")).contains("draft in v2");
        assertThat(get("/k")).isEqualTo("3");
    }

    @Test
    void clusterWithOnlyV2KeysOpensOnV2() {
        cluster.putV2("/old", "1");
        connectByAddress();
        driver.requireLive(ApiVersion.V2);
        driver.expect("the counts", () -> showsCounts(0, 1));
        assertThat(menuItems()).contains("New directory\u2026");
    }

    @Test
    void reopensInDetectedV2AfterFirstV3Key() {
        cluster.putV2("/old", "1");
        connectByAddress();
        driver.requireLive(ApiVersion.V2);
        put("/k", "3");
        driver.click(".clusters .tab-close-button");
        driver.expect("closed", () -> !driver.hasWorkspace());
        connectByAddress();
        driver.requireLive(ApiVersion.V2);
    }

    @Test
    void reopensTheLastUsedKeyspace() throws Throwable {
        put("/k", "3");
        connectByAddress();
        driver.switchTo(ApiVersion.V2);
        restart(() -> {});
        driver.requireLive(ApiVersion.V2);

        driver.click(".clusters .tab-close-button");
        driver.expect("closed", () -> !driver.hasWorkspace());
        connectByAddress();
        driver.requireLive(ApiVersion.V2);

        driver.switchTo(ApiVersion.V3);
        restart(() -> {});
        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void mergesTwoTabsSavedByAnEarlierRelease() throws Throwable {
        put("/three", "3");
        cluster.putV2("/two", "2");
        openPage(ApiVersion.V2);
        String id = driver.workspace().cluster().session().clusterId().orElseThrow();
        restart(() -> Files.writeString(
                home.resolve("settings.json"), """
                {"version":1,
                 "tabs":[{"cluster":"ID","paths":["/two"],"shown":"/two"},
                         {"cluster":"ID-v3","paths":["/three"],"shown":"/three"}],
                 "bookmarks":[{"cluster":"ID","paths":[],"watched":["/two"]}],
                 "open":[{"name":"Orders","api":"v2","addresses":"URL"},{"name":"Orders","api":"v3","addresses":"URL"}]}
                """.replace("ID", id).replace("URL", cluster.url())));

        driver.requireLive(ApiVersion.V3);
        driver.expect("the open v3 key", () -> driver.value().equals("3"));
        driver.expect(
                "v2 is watched in the background",
                () -> wiring.window().clusters().size() == 2
                        && wiring.window().clusters().getLast().editor().stateProperty().get().shown().stream()
                                .anyMatch(node -> node instanceof KeyRow));
        cluster.putV2("/two", "changed");
        driver.advance(Duration.ofSeconds(1));
        driver.click("#notice");
        driver.requireLive(ApiVersion.V2);
        driver.expect("the open v2 key", () -> driver.value().equals("changed"));
        assertThat(tabs()).containsExactly("Home", "Orders");
    }

    @Test
    void v3PageShowsNoV2OnlyFeatures() {
        put("/_private", "1");
        connectByAddress();
        driver.expect("its row", () -> driver.isInTree("/_private") && driver.isUsable("#api-v2"));
        assertThat(menuItems()).contains("Switch between v3 and v2 keys").doesNotContain("New directory\u2026");
        assertNoV2Words();
        driver.reveal("/_private");
        driver.expect("its value", () -> driver.value().equals("1"));
        run(EventsTool.OPEN);
        run(AppCommand.WRITE);
        driver.expect("the dialog", () -> driver.shows("Mod revision equals"));
        assertNoV2Words();
    }

    @Test
    void recursiveDeleteInTheWriteDialogKeepsKeysCreatedAfterThePreview() {
        put("/d/previewed", "1");
        connectByAddress();
        driver.expect("its row", () -> driver.isInTree("/d"));
        run(AppCommand.WRITE);
        driver.expect("the dialog", () -> driver.isUsable("#write-method"));
        FxExtension.onFx(() -> {
            driver.robot().lookup("#write-method").queryComboBox().setValue(WriteForm.Method.DELETE);
            driver.robot().lookup("#write-key").queryTextInputControl().setText("/d");
            return true;
        });
        driver.click("#write-recursive");
        driver.click("Send");
        driver.expect("the preview", () -> driver.shows("Delete 1 key"));

        put("/d/later", "2");
        driver.click("Delete 1 key");

        driver.expect("the report", () -> driver.showsToast("Deleted 1 key. Kept 1 key."));
        driver.reveal("/d/later");
        driver.expect("the later key", () -> driver.value().equals("2"));
    }

    @Test
    void v2TabFallsBackToV3WhenV2IsDisabled() throws Exception {
        cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2());
        put("/k", "3");
        openPage(ApiVersion.V2);

        driver.requireLive(ApiVersion.V3);
        driver.expect("the key", () -> driver.isInTree("/k"));
        assertThat(driver.count("#api-v2")).isZero();
        assertThat(menuItems()).doesNotContain("Switch between v3 and v2 keys");
    }

    private void assertNoV2Words() {
        List<String> words = FxExtension.onFx(() -> driver.robot().lookup(Driver::isShown).queryAll().stream()
                .flatMap(node ->
                        Stream.of(node.getAccessibleText(), node instanceof Labeled labeled ? labeled.getText() : null))
                .filter(Objects::nonNull)
                .toList());
        assertThat(words)
                .noneMatch(Pattern.compile("(?i)hidden|new directory|prev(value|exist)|^dir$|(?<!raft )index")
                        .asPredicate());
    }

    private void connectByAddress() {
        driver.click("#address");
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#address")
                        .queryTextInputControl()
                        .setText(cluster.url()));
        driver.click("#connect");
        driver.expect("the tab", driver::hasWorkspace);
    }

    private void edit(String value, String draft) {
        driver.reveal("/k");
        driver.expect("the value", () -> driver.value().equals(value));
        driver.click("#edit");
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of(draft)));
    }

    private void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
    }

    @Test
    void showsKeyCountsInTabAndDirectoryTable() {
        List.of("/app/a/1", "/app/a/2", "/app/b/1", "/top").forEach(key -> put(key, "v"));
        connect();
        driver.reveal("/app");

        driver.expect(
                "the counts",
                () -> driver.shows("4 keys")
                        && driver.shows("2 keys")
                        && driver.shows("3 keys in total \u00b7 2 directories at this level"));

        driver.click(".clusters > .tab-header-area .tab");
        put("/app/a/3", "v");
        kit.clock().advance(Duration.ofSeconds(10));
        driver.expect("no recount in the background", () -> driver.shows("≈5 keys"));
        driver.click("#key-total");
        driver.expect("the recount", () -> driver.shows("5 keys"));
    }

    private boolean showsCounts(int v3, int v2) {
        return driver.showsPartly("v3 (" + v3 + " key")
                && (v2 == 0 ? driver.shows("v2") : driver.showsPartly("v2 (" + v2 + " key"));
    }

    private List<String> tabs() {
        return FxExtension.onFx(() -> driver.robot().lookup(".clusters").queryAs(TabPane.class).getTabs().stream()
                .map(Tab::getText)
                .toList());
    }

    private List<String> menuItems() {
        return FxExtension.onFx(() -> driver.menuItems().stream()
                .filter(item -> !item.isDisable())
                .map(MenuItem::getText)
                .toList());
    }
}
