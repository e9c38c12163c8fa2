package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.V3Curl;
import io.e3fx.app.cluster.maintenance.MaintenanceTool;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.keys.events.ObservedEvent;
import io.e3fx.app.keys.search.Hit;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.undo.JournalDriver;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javafx.scene.control.TableView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Browsing, editing and watching keys, and maintenance. */
class V3WindowTest extends KitWindow {

    @Test
    void connectsByAddressResolvesAConflictAndUndoesADelete() throws Exception {
        put("/app/greeting", "hello");
        put("plain", "no slash");
        driver.click("#address");
        driver.type(cluster.url());
        driver.click("#connect");
        driver.expect("the cluster is shown", driver::hasWorkspace);
        driver.expect("live", () -> driver.shows("Live"));
        driver.expect("a leader", () -> driver.count(".member-chip.leader") == 1);
        driver.expect("the directory", () -> driver.shows("/app"));
        driver.reveal("/app/greeting");
        driver.expect("the value", () -> driver.value().equals("hello"));

        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("mine");
        put("/app/greeting", "theirs");
        driver.expect("the banner", () -> driver.showsPartly("Modified by another client"));
        driver.click("#save");
        driver.expect("the conflict", () -> driver.showsPartly("Not saved: modified by another client"));
        assertThat(get("/app/greeting")).isEqualTo("theirs");
        driver.click("Overwrite with mine");
        driver.expect("mine", () -> get("/app/greeting").equals("mine"));

        driver.click("#delete");
        driver.click("#dialog-action");
        driver.expect("the key is deleted", () -> get("/app/greeting").isEmpty());
        driver.expect("its directory, too", () -> !driver.isInTree("/app"));
        driver.click("#toast-action");
        driver.expect("the restored key", () -> get("/app/greeting").equals("mine"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    @Test
    void warnsOfAFailedSaveOfAKeyThatIsNoLongerShown() {
        put("/a", "1");
        put("/b", "2");
        connect();
        driver.reveal("/a");
        driver.click("#edit");
        driver.type("0");
        Hold write = cluster.traffic().holdNextRequest(SentRequest::isWrite);
        driver.click("#save");
        driver.reveal("/b");
        put("/a", "theirs");

        write.release();

        driver.expect("the toast", () -> driver.showsToast("Not saved: /a has changed on the server"));
        assertThat(driver.count(".notification.warning")).isOne();
    }

    @Test
    void changesPaneOpensKeyThatSharesItsNameWithAnUnloadedDirectory() {
        put("/a/b/c/d", "below");
        connect();
        driver.choose(RequestsTool.RUN);
        driver.enter("#run-line", "put /a/b/c own");
        driver.click("#dialog-action");
        driver.click("#dialog-cancel");
        driver.open("changes");
        TableView<?> changes = driver.robot().lookup("#changes-table").queryTableView();
        driver.expect("the change", () -> changes.getItems().size() == 1);
        driver.robot().interact(changes::requestFocus);

        driver.press(KeyCode.ENTER);

        driver.expect("the value", () -> driver.value().equals("own"));
    }

    @Test
    void createsAKeyWithTheKeyboard() throws Exception {
        connect();
        driver.robot().interact(() -> driver.workspace().run(AppCommand.NEW_KEY));
        driver.expect("the dialog", () -> driver.hasFocus("#new-path"));
        driver.type("session/one");
        driver.tabTo("#new-value");
        driver.type("first");
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.expect("the new key", () -> get("/session/one").equals("first"));
        driver.expect("shown", () -> driver.value().equals("first"));
    }

    @Test
    void usesTheSelectedSeparator() {
        put("app:db:host", "one");
        put("app:db:port", "5432");
        put("web/one", "1");
        driver.click("#connect-options");
        driver.click("#connect-advanced");
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#connect-separator")
                        .<Character>queryComboBox()
                        .setValue(':'));
        driver.click("#connect-start");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup(".connect-dialog #address")
                        .queryTextInputControl()
                        .setText(cluster.url()));
        driver.click("#dialog-action");
        driver.expect("the cluster is shown", driver::hasWorkspace);
        driver.expect("the tree", () -> driver.isInTree(TreePath.parse("app", ':')));
        driver.reveal(TreePath.parse("app:db:host", ':'));
        driver.expect("the value", () -> driver.value().equals("one"));

        driver.robot().interact(() -> driver.workspace().run(AppCommand.NEW_KEY));
        driver.expect("the dialog", () -> driver.hasFocus("#new-path"));
        driver.type("user:name");
        driver.tabTo("#new-value");
        driver.type("two");
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.expect("the new key", () -> get("app:db:user:name").equals("two"));
        driver.expect("shown", () -> driver.value().equals("two"));

        driver.reveal(TreePath.parse("app:db", ':'));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.RENAME));
        driver.expect("the dialog", () -> driver.hasFocus("#transfer-place"));
        driver.type("data");
        driver.press(KeyCode.ENTER);
        driver.expect("the plan", () -> driver.showsPartly("Move 3 keys"));
        driver.expect("the focus on Cancel", () -> driver.hasFocus("#dialog-cancel"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the end of the move", () -> driver.showsToast("Moved 3 keys."));
        assertThat(get("app:data:user:name")).isEqualTo("two");
        assertThat(get("app:db:host")).isEmpty();

        driver.reveal(TreePath.parse("app", ':'));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.DELETE));
        driver.expect("the keys", () -> driver.showsPartly("Delete 3 keys"));
        put("app:late", "kept");
        driver.click("#dialog-action");
        driver.expect("the report", () -> driver.showsToast("Deleted 3 keys. Kept 1 key."));
        assertThat(driver.showsToast("added after the preview")).isTrue();
        assertThat(get("app:data:host")).isEmpty();
        assertThat(get("app:late")).isEqualTo("kept");
        assertThat(get("web/one")).isEqualTo("1");
    }

    @Test
    void restoresAnEarlierVersionAndADeletedPrefix() throws Exception {
        put("/app/greeting", "first\nline\n");
        put("/app/greeting", "second\nline\n");
        put("/old/a", "1");
        put("/old/b/c", "2");
        cluster.deletePrefix("/old/");
        connect();
        driver.reveal("/app/greeting");
        driver.expect("the value", () -> driver.value().startsWith("second"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.HISTORY));
        driver.expect("the versions", () -> driver.hasFocus("#history-versions"));
        driver.press(KeyCode.DOWN);
        driver.expect("the previous version", () -> driver.isUsable("#dialog-action"));
        driver.expect("the diff", () -> driver.isUsable("#difference"));
        assertThat(driver.hasFocus("#history-versions")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.expect("the key is restored", () -> get("/app/greeting").startsWith("first"));
        driver.click("#toast-action");
        driver.expect("the change is undone", () -> get("/app/greeting").startsWith("second"));

        driver.reveal("/old");
        driver.click("#bring-back");
        driver.expect("both keys", () -> driver.showsPartly("2 keys (2 bytes) will be restored"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.expect("the folder is back", () -> get("/old/a").equals("1") && driver.isInTree("/old/b"));
        assertThat(get("/old/b/c")).isEqualTo("2");
        driver.click("#toast-action");
        driver.expect("all changes are undone", () -> !driver.isInTree("/old"));
        assertThat(get("/old/a") + get("/old/b/c")).isEmpty();
    }

    @Test
    void compactsAndDefragments() {
        put("/app/greeting", "first");
        put("/app/greeting", "second");
        connect();
        driver.open("overview");
        driver.maintain("COMPACT");
        driver.expect("the confirmation", () -> driver.hasFocus("#maintenance-typed"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("done", () -> driver.showsPartly("Compacted up to revision 3. Defragment"));
        assertThat(callKv("range", "{\"key\":\"%s\",\"revision\":\"2\"}".formatted(V3Curl.base64("/app/greeting"))))
                .contains("compacted");
        driver.maintain("DEFRAGMENT");
        driver.click("#dialog-action");
        driver.expect("its size", () -> driver.showsPartly("m1: "));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        assertThat(get("/app/greeting")).isEqualTo("second");
    }

    @Test
    void savesASnapshot() {
        Path file = home.resolve("snapshot.db");
        put("/app/greeting", "hello");
        connect();
        driver.open("overview");
        driver.click("#maintenance-SNAPSHOT");
        driver.expect("the confirmation", () -> driver.hasFocus("#maintenance-typed"));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(file.toString());
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.ENTER);
        driver.expect("the report", () -> driver.showsPartly("Saved: "));
        assertThat(file).isNotEmptyFile();
    }

    @Test
    void listsPastAndLiveEventsOfAPrefix() {
        put("/app/greeting", "first");
        put("/app/greeting", "second");
        put("/else", "1");
        cluster.compact(2);
        connect();
        driver.reveal("/app");
        driver.expect("the directory", () -> driver.isInTree("/app/greeting"));
        driver.robot().interact(() -> driver.workspace().run(EventsTool.OPEN));
        driver.expect("history", () -> events().equals(List.of("CHANGED /app/greeting")));
        driver.expect("the compaction notice", () -> driver.showsPartly("Compacted up to revision 2. Values"));

        put("/app/in/new", "live");
        put("/else", "2");
        cluster.delete("/app/greeting");
        driver.expect(
                "the live events",
                () -> events().equals(
                                List.of("DELETED /app/greeting", "CREATED /app/in/new", "CHANGED /app/greeting")));
        assertThat(driver.shows("This window")).isFalse();
        JournalDriver.asNewChange(driver.workspace().cluster().access())
                .create(Key.of("/app/mine"), Bytes.of("1"), Ttl.NONE);
        driver.expect("this window's write", () -> driver.shows("This window"));

        assertThat(driver.hasFocus("#events-table")).isTrue();
        driver.press(KeyCode.END);
        driver.expect("the diff", () -> driver.isUsable("#difference"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.robot().clickOn("/app/in/new");
        driver.expect("the key", () -> driver.value().equals("live"));
    }

    @Test
    void notifiesOfChangeToWatchedKeyWhileAnotherTabIsShown() {
        put("/app/greeting", "hello");
        connect();
        driver.reveal("/app/greeting");
        driver.expect("the value", () -> driver.value().equals("hello"));
        driver.robot().interact(() -> driver.workspace().run(EventsTool.WATCH));
        driver.expect("the watch icon", () -> driver.count(".key-cell > .icon-bell") == 1);
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("mine");
        driver.click("#save");
        driver.expect("saved", () -> get("/app/greeting").equals("mine"));

        driver.robot().clickOn("Home");
        driver.expect("another tab", () -> !driver.hasWorkspace());
        put("/app/greeting", "theirs");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the notice", () -> driver.showsPartly("/app/greeting: mine \u2192 theirs"));
        assertThat(driver.showsPartly("earlier change"))
                .as("own writes cause no notice")
                .isFalse();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#notice");
        driver.expect("the diff", () -> driver.isUsable("#difference"));
        assertThat(driver.count("#notice")).isZero();
        assertThat(events().getFirst()).isEqualTo("CHANGED /app/greeting");
    }

    @Test
    void distinguishesSimilarKeyNamesWhenOpeningAndCopying() {
        Map<String, String> rows = Map.of("foo", "foo", "/foo", "/foo", "foo ", "\"foo \"", "foo\r", "\"foo\\r\"");
        rows.forEach((key, row) -> put(key, "value of " + row));
        connect();
        rows.forEach((key, row) -> {
            driver.expect("the row " + row, () -> driver.shows(row));
            String exact = key.endsWith("\r") ? row : key;
            driver.robot().interact(() -> driver.workspace().run(AppCommand.GO_TO));
            driver.expect("the field", () -> driver.hasFocus("#search-words"));
            driver.press(KeyCode.SHORTCUT, KeyCode.A);
            driver.type(exact);
            driver.press(KeyCode.ENTER);
            driver.advance(Duration.ofMillis(400));
            driver.expect("the value of " + row, () -> driver.value().equals("value of " + row));
            driver.robot().interact(() -> driver.workspace().run(AppCommand.COPY_PATH));
            assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                    .isEqualTo(exact);
            driver.click("#search-close");
        });
    }

    @Test
    void keepsADraftWhenItsKeyGainsChildren() {
        put("/h", "one");
        connect();
        driver.reveal("/h");
        driver.expect("the value", () -> driver.value().equals("one"));
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("mine");
        put("/h/c", "child");
        driver.expect("the directory", () -> driver.workspace().keys().isDirectory(TreePath.of("/h")));
        assertThat(driver.count("#save")).isOne();
        put("/h", "theirs");
        driver.expect("the banner", () -> driver.showsPartly("Modified by another client"));
        driver.click("#editor-notice");
        driver.click("Overwrite with mine");
        driver.expect("the save", () -> get("/h").equals("mine"));
        driver.expect("the table", () -> driver.count("#directory-table") == 1);
        assertThat(get("/h/c")).isEqualTo("child");
    }

    @Test
    void createsAKeyWithoutALeadingSlash() {
        connect();
        driver.robot().interact(() -> driver.workspace().run(AppCommand.NEW_KEY));
        driver.expect("the dialog", () -> driver.hasFocus("#new-path"));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("plain");
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        assertThat(cluster.entry("plain")).isPresent();
    }

    @Test
    void editsABinaryValueLosslessly() {
        callKv("put", "{\"key\":\"%s\",\"value\":\"/wD+YQ==\"}".formatted(V3Curl.base64("/bytes")));
        connect();
        driver.reveal("/bytes");
        driver.expect(
                "bytes",
                () -> driver.workspace().editor().stateProperty().get().shown().isPresent());
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type(" 0a");
        driver.click("#save");
        assertThat(callKv("range", "{\"key\":\"%s\"}".formatted(V3Curl.base64("/bytes"))))
                .contains("/wD+YQo=");
    }

    @Test
    void starAddsAndRemovesTheBookmarkOfTheOpenKey() {
        put("/a/key", "value");
        connect();
        driver.reveal("/a/key");
        driver.click("#bookmarks");

        driver.click("Bookmark /a/key");
        driver.expect("the bookmark", () -> foundKeys().equals(List.of("/a/key")));
        driver.click("Remove bookmark /a/key");
        driver.expect("no bookmark", () -> foundKeys().isEmpty());
    }

    @Test
    void supportsSearchBookmarksAndPathCompletion() {
        put("/deep/in/a/place", "needle");
        put("/deep/other", "hay");
        connect();
        driver.expect("the directory", () -> driver.shows("/deep"));
        driver.robot().interact(() -> driver.workspace().run(SearchTool.OPEN));
        driver.expect("the pane", () -> driver.hasFocus("#search-words"));
        driver.type("needle");
        driver.advance(Duration.ofMillis(400));
        driver.click("#search-values");
        driver.robot().clickOn(driver.label("place"));
        driver.click("#search-close");
        driver.expect("opened", () -> driver.value().equals("needle"));
        driver.robot().interact(() -> driver.workspace().run(SearchTool.BOOKMARK));
        driver.expect("the bookmark icon", () -> driver.count(".key-cell > .icon-star") == 1);
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        driver.robot().interact(() -> driver.workspace().run(AppCommand.GO_TO));
        driver.expect("the bookmark", () -> foundKeys().contains("/deep/in/a/place"));
        driver.type("deep/o");
        driver.advance(Duration.ofMillis(400));
        driver.expect("the name", () -> foundKeys().equals(List.of("/deep/other")));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.ENTER);
        driver.expect("the completed key", () -> driver.value().equals("hay"));
    }

    @Test
    void detectingKubernetesDataBlocksKeyWritesButNotMaintenance() throws Exception {
        put("/registry/services/web", "not Kubernetes");
        connect();
        KeyAccess keys = JournalDriver.asNewChange(driver.workspace().cluster().access());
        Write write = Write.put(Key.of("/x"), Bytes.of("1"), Ttl.NONE);
        assertThat(keys.write(write)).isInstanceOf(WriteOutcome.Applied.class);

        put("/custom/secrets/default/web", "k8s:enc:aescbc:v1:key1:data");
        driver.expect("the chip", () -> driver.count("#kubernetes-guard") == 1);
        driver.reveal("/x");
        driver.expect("the value", () -> driver.value().equals("1"));
        assertThat(driver.isUsable("#edit")).isFalse();
        assertThat(keys.write(write)).isInstanceOf(WriteOutcome.Rejected.class);
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        driver.click("#kubernetes-guard");
        driver.click("#lift-guard");
        driver.expect("the confirmation", () -> driver.hasFocus("#dialog-cancel"));
        assertThat(keys.write(write)).isInstanceOf(WriteOutcome.Rejected.class);
        driver.click("#dialog-action");
        driver.expect("the key is editable", () -> driver.isUsable("#edit"));
        assertThat(keys.write(write)).isInstanceOf(WriteOutcome.Applied.class);
        driver.click("#guard-lifted");
        driver.click("#reinstate-guard");
        driver.expect("the chip again", () -> driver.count("#kubernetes-guard") == 1);
        assertThat(keys.write(write)).isInstanceOf(WriteOutcome.Rejected.class);

        driver.robot().interact(() -> driver.workspace().run(MaintenanceTool.RECLAIM));
        driver.click("#dialog-action");
        driver.expect("reclaimed", () -> driver.showsPartly("Compacted to revision"));
    }

    @Test
    void recursiveDeleteAndCompactionNeedTypedConfirmationOnProductionCluster() throws Exception {
        put("/app/one", "1");
        put("/app/two", "2");
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.expect("the mark", () -> driver.count("#production-mark") == 1);
        driver.reveal("/app");
        driver.expect("the directory", () -> driver.isInTree("/app/one"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.DELETE));
        driver.click("#dialog-action");
        driver.expect("the confirmation", () -> driver.hasFocus("#production-word"));
        driver.type("prod");
        driver.press(KeyCode.ENTER);
        driver.expect("not yet", () -> driver.showsPartly("or cancel"));
        assertThat(get("/app/one")).isEqualTo("1");
        driver.type("uction");
        driver.press(KeyCode.ENTER);
        driver.expect("gone", () -> get("/app/one").isEmpty() && get("/app/two").isEmpty());

        driver.open("overview");
        driver.maintain("COMPACT");
        driver.click("#dialog-action");
        driver.expect("another confirmation", () -> driver.hasFocus("#production-word"));
    }

    @Test
    void copiesV2KeysToV3WithTheirTtls() {
        cluster.http("PUT", "/v2/keys/old/a", "value=1");
        cluster.http("PUT", "/v2/keys/old/in/b", "value=2&ttl=500");
        openPage(ApiVersion.V2);
        driver.expect("the directory", () -> driver.shows("/old") && driver.isUsable("#api-v3"));
        driver.copyToOtherApi();
        driver.expect("the plan", () -> driver.showsPartly("Copy 2 keys"));
        driver.click("#dialog-action");
        driver.expect(
                "both are present",
                () -> get("/old/a").equals("1")
                        && cluster.entry("/old/in/b").orElseThrow().lease() != 0);
        driver.expect("the key is shown", () -> driver.shows("/old"));
    }

    @Test
    void listsLiveV2Events() {
        openPage(ApiVersion.V2);
        cluster.http("PUT", "/v2/keys/d/short", "value=1&ttl=1");
        driver.expect("the directory", () -> driver.shows("/d"));
        driver.robot().interact(() -> driver.workspace().run(EventsTool.OPEN));
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the expiry", () -> events().equals(List.of("EXPIRED /d/short", "CREATED /d/short")));
        driver.expect("the hint", () -> driver.showsPartly("The v2 API does not provide earlier events"));
        driver.click("#events-watch");
        cluster.http("DELETE", "/v2/keys/d?recursive=true", "");
        driver.expect("the deletion", () -> events().getFirst().equals("DELETED /d"));
        driver.expect("the notice", () -> driver.showsPartly("Another client deleted /d"));
    }

    @Test
    void restoringClusterReloadsKeysClearsUndoAndPutsDraftInConflict() throws Exception {
        put("/k", "in the snapshot");
        cluster.enableAuth();
        var backup = cluster.state();
        open(access(ApiVersion.V3).withCredentials(TestCluster.ROOT, Accounts.UNKNOWN));
        driver.reveal("/k");
        type("lost");
        driver.click("#save");
        type("draft");
        put("/later", "lost");
        driver.expect("revision 4", () -> driver.isInTree("/later"));

        cluster.restore(backup);
        driver.advance(Duration.ofSeconds(3));

        driver.expect("the notice", () -> driver.showsToast("rolled back from revision 4 to 2"));
        driver.expect(
                "it stays beside the conflict",
                () -> driver.count("#banners .banner") == 1 && driver.isUsable("#editor-notice"));
        driver.expect("reloaded", () -> driver.shows("Live") && driver.isInTree("/k"));
        assertThat(driver.isInTree("/later")).isFalse();
        // The draft is based on revision 3 from before the restore, and this put creates a different revision 3. Saving
        // the draft must report a conflict even though the revision numbers match.
        put("/k", "theirs");
        assertThat(FxExtension.onFx(() -> driver.workspace()
                        .cluster()
                        .changes()
                        .journalProperty()
                        .get()
                        .nextUndo()))
                .isEmpty();
        driver.reveal("/k");
        driver.expect("the draft", () -> driver.isUsable("#save") && driver.isUsable("#editor-notice"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.SAVE));
        driver.expect("the conflict", () -> driver.showsPartly("Not saved"));
        assertThat(get("/k")).isEqualTo("theirs");
    }

    private void type(String text) {
        driver.expect("the key is editable", () -> driver.isUsable("#edit"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.EDIT));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(text);
    }

    /** The listed events, newest first. */
    private List<String> events() {
        return driver.robot().lookup("#events-table").<ObservedEvent>queryTableView().getItems().stream()
                .map(seen -> seen.kind() + " " + seen.event().node().path())
                .toList();
    }

    private List<String> foundKeys() {
        return FxExtension.onFx(() -> driver.robot().lookup("#search-results").<Hit>queryListView().getItems().stream()
                .map(hit -> hit.key().toString())
                .toList());
    }
}
