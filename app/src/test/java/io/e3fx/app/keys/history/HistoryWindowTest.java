package io.e3fx.app.keys.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.Screenshots;
import io.e3fx.app.V3Curl;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.lease.Lease;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.testkit.Hold;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests browsing earlier revisions and restoring deleted keys. The revision numbers rely on a new cluster starting at
 * revision 1.
 */
class HistoryWindowTest extends KitWindow {

    @Test
    void showsAnEarlierRevisionReadOnly() {
        long lease = cluster.grantLease(Duration.ofMinutes(10));
        cluster.put("/app/a", "first", lease);
        put("/app/a", "second");
        put("/app/later/b", "new");
        connect();
        driver.reveal("/app/a");
        run(AppCommand.BROWSE_REVISION);
        driver.expect("the current revision", () -> isAt(4) && driver.value().equals("second"));
        driver.click("#revision-previous");
        driver.expect("before the key's change", () -> isAt(2) && driver.value().equals("first"));
        driver.expect("the marks", () -> rows().contains("a first changed since") && rows().contains("later +1"));
        driver.openDetails();
        driver.expect("the lease of that time", () -> driver.shows(Lease.hexId(lease)));
        assertThat(driver.count("#key-tree .ttl")).isZero();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        run(AppCommand.COPY_VALUE);
        driver.expect(
                "the copy", () -> "first".equals(Clipboard.getSystemClipboard().getString()));

        driver.click("#value");
        driver.type("x");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.click("#key-tree .key-cell:selected");
        driver.press(KeyCode.DELETE);
        assertThat(Screenshots.windows()).hasSize(1);
        assertThat(cluster.revision()).isEqualTo(4);

        cluster.deletePrefix("/app/");
        driver.expect(
                "only the marks change",
                () -> rows().contains("a first deleted since")
                        && !rows().contains("later")
                        && driver.value().equals("first"));
        driver.click("#revision-next");
        driver.expect("the key's next change", () -> isAt(3) && driver.value().equals("second"));
        openRevision("soon");
        driver.expect("the hint", () -> driver.showsPartly("Enter a revision"));
        openRevision("6");
        driver.expect(
                "the newest",
                () -> driver.showsPartly("the newest is 5.")
                        && driver.shows("No such key or directory at this revision"));
        assertThat(FxExtension.onFx(() -> driver.isUsable("#revision-restore"))).isFalse();
        openRevision("-3");
        driver.expect(
                "the same selection and expansion",
                () -> rows().contains("a first") && driver.value().equals("first"));
    }

    @Test
    void draftSurvivesBrowsingPastRevisionAndShowsConcurrentChange() {
        put("/a", "first");
        put("/a", "second");
        connect();
        driver.reveal("/a");
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("mine");
        run(AppCommand.BROWSE_REVISION);
        openRevision("2");
        put("/a", "theirs");
        driver.expect("the old value", () -> driver.value().equals("first"));
        driver.press(KeyCode.ESCAPE);
        driver.expect(
                "the draft",
                () -> driver.workspace().editor().stateProperty().get().typed().equals(Optional.of(Bytes.of("mine")))
                        && driver.shows("Modified by another client"));
    }

    @Test
    void restoresPrefixDeletedLongAgoByKeyboard() {
        long lease = cluster.grantLease(Duration.ofMinutes(10));
        fill("/jobs/", 0, 12, "job");
        cluster.put("/jobs/leased", "l", lease);
        cluster.deletePrefix("/jobs/");
        IntStream.range(0, 1000).forEach(_ -> put("/busy", ""));
        put("/jobs/new", "kept");
        connect();
        driver.reveal("/jobs");
        driver.press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.H);
        driver.expect("the bar", () -> driver.hasFocus("#revision"));
        driver.press(KeyCode.SHIFT, KeyCode.F7);
        driver.expect("before the addition", () -> isAt(1004));
        driver.press(KeyCode.SHIFT, KeyCode.F7);
        driver.advance(Duration.ofSeconds(1));
        driver.expect("before the deletion", () -> isAt(3) && rows().contains("jobs +1 \u221213"));
        driver.press(KeyCode.SHORTCUT, KeyCode.R);
        driver.expect("the preview", () -> driver.shows("Restore 12 keys"));
        driver.press(KeyCode.ENTER);
        driver.expect(
                "the present", () -> !driver.workspace().cluster().source().isPast());
        assertThat(count("/jobs/")).isEqualTo(13);
        assertThat(cluster.entry("/jobs/leased")).isEmpty();
    }

    @Test
    void draggingSliderReadsOnlyFinalRevision() {
        IntStream.range(0, 20).forEach(i -> put("/d/a", "v" + i));
        connect();
        driver.reveal("/d/a");
        run(AppCommand.BROWSE_REVISION);
        driver.expect("the bar", () -> isAt(21));
        driver.advance(Duration.ofSeconds(1));
        cluster.traffic().takeRequests();
        Slider slider = driver.robot().lookup("#revision-slider").queryAs(Slider.class);
        for (int i = 0; i < 10; i++) {
            driver.robot().interact(slider::decrement);
            driver.advance(Duration.ofMillis(50));
        }
        driver.expect("the last position", () -> isAt(11) && driver.value().equals("v9"));
        assertThat(cluster.traffic().takeRequests().stream().flatMap(request -> request.message().stream()))
                .noneMatch(message -> message instanceof WatchRequest
                        || (message instanceof RangeRequest range
                                && range.getRevision() > 11
                                && range.getRevision() < 21));
    }

    @Test
    void readsTheHistoryOfABulkLoadOnlyOnRequest() {
        IntStream.range(0, 250).forEach(i -> fill("/bulk/", 125 * i, 125, ""));
        put("/a", "1");
        connect();
        run(AppCommand.BROWSE_REVISION);
        openRevision("2");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("no marks", () -> driver.showsPartly("are not marked. Only revisions 14 to 252"));
        driver.click("#revision-further");
        driver.expect("the marks", () -> rows().contains("bulk +31,125"));
    }

    @Test
    @Tag("long")
    void readsTheHistoryOfAMassDeleteOnlyOnRequest() {
        IntStream.range(0, 250).forEach(i -> fill("/bulk/", 125 * i, 125, ""));
        cluster.deletePrefix("/bulk/");
        connect();
        cluster.traffic().takeRequests();
        run(AppCommand.BROWSE_REVISION);
        driver.expect("the hint", () -> isAt(252) && driver.showsPartly("Drag the slider"));
        driver.click("#revision");
        driver.press(KeyCode.ESCAPE);

        put("/a", "1");
        run(AppCommand.BROWSE_REVISION);
        openRevision("251");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("no marks", () -> driver.shows("Changes since this revision are not marked."));
        assertThat(cluster.traffic().takeRequests().stream().flatMap(request -> request.message().stream()))
                .noneMatch(WatchRequest.class::isInstance);

        driver.click("#revision-further");
        driver.expect("the marks", () -> rows().contains("bulk \u221231,250"));
    }

    @Test
    @Tag("long")
    void readsTheHistoryOfABulkOverwriteOnlyOnRequest() {
        IntStream.range(0, 640).forEach(_ -> fill("/bulk/", 0, 125, ""));
        IntStream.range(0, 640).forEach(_ -> put("/busy", ""));
        connect();
        cluster.traffic().takeRequests();

        run(AppCommand.BROWSE_REVISION);
        openRevision("2");
        driver.advance(Duration.ofSeconds(2));

        // Count the overwrites that the app's watches would make etcd scan. For each watch, etcd scans all revisions
        // from the start revision to the newest, even if the client stops reading.
        long scannedOverwrites = cluster.traffic().takeRequests().stream()
                .flatMap(request -> request.message().stream())
                .mapToLong(message -> message instanceof WatchRequest watch && watch.hasCreateRequest()
                        ? 125 * Math.max(0, 642 - watch.getCreateRequest().getStartRevision())
                        : 0)
                .sum();
        assertThat(scannedOverwrites).isBetween(1L, 40_000L);
        driver.expect("no marks", () -> driver.showsPartly("are not marked"));
        driver.click("#revision-further");
        driver.expect("the marks", () -> rows().contains("bulk \u0394125"));
    }

    @Test
    void oneSearchFurtherClickLoadsChangeMarksEvenIfValuesAreLarge() {
        put("/old/a", "1");
        cluster.deletePrefix("/old/");
        IntStream.range(0, 1000).forEach(i -> put("/busy", i < 990 ? "" : "x".repeat(900_000)));
        put("/busy", "");
        connect();
        run(AppCommand.BROWSE_REVISION);
        openRevision("2");
        driver.advance(Duration.ofSeconds(2));
        driver.expect("no marks", () -> driver.showsPartly("are not marked"));

        driver.click("#revision-further");

        driver.advance(Duration.ofSeconds(2));
        driver.expect("the marks", () -> rows().contains("old \u22121"));
        driver.expect("the focus", () -> driver.hasFocus("#revision"));
    }

    @Test
    void copyToAnotherClusterUsesOnlyCurrentKeysAndKeepsTtls() {
        long lease = cluster.grantLease(Duration.ofMinutes(10));
        cluster.put("/a", "old", lease);
        cluster.put("/a", "current", lease);
        connect();
        run(AppCommand.BROWSE_REVISION);
        openRevision("2");
        var past = FxExtension.onFx(driver::workspace);
        cluster = kit.cluster();
        connect();

        for (AppCommand command : List.of(AppCommand.COPY_TO, AppCommand.COMPARE_WITH)) {
            driver.robot().interact(() -> past.run(command));
            driver.settle();
            assertThat(Screenshots.windows()).hasSize(1);
        }
        run(AppCommand.COMPARE_WITH);
        driver.click("#dialog-action");
        driver.expect("the TTL warning", () -> driver.showsPartly("a new lease with the remaining TTL"));
        driver.expect("the source", () -> driver.showsPartly("Its latest keys are compared, not those of revision 2."));
        driver.click("#differences-CREATE");
        driver.click("#dialog-action");

        driver.expect("the copy", () -> get("/a").equals("current"));
        assertThat(cluster.entries()).allMatch(entry -> entry.lease() != 0);
    }

    @Test
    void explainsThatDirectoryWasAddedAfterDisplayedRevision() {
        put("/a", "1");
        fill("/later/", 0, 3, "");
        connect();
        driver.reveal("/later");

        run(AppCommand.BROWSE_REVISION);
        openRevision("2");

        driver.expect("the explanation", () -> driver.shows("3 keys have been added in /later since this revision."));
        put("/later/more", "");
        driver.expect("the new count", () -> driver.showsPartly("4 keys have been added"));
        driver.click("#revision-next");
        driver.expect("the directory", () -> isAt(3) && driver.isUsable("#directory-table"));
    }

    @Test
    void deletedKeySearchCanChangeScopeAndShowsProgress() {
        put("/app/sub/kept", "");
        for (String key : List.of("/app/sub/a", "/app/b", "/other/c")) {
            put(key, "");
            cluster.deletePrefix(key);
        }
        connect();
        driver.reveal("/app/sub");
        run(AppCommand.DELETED);
        driver.expect("one directory", () -> driver.shows("/app/sub/a") && !driver.showsPartly("/app/b"));

        Hold search =
                cluster.traffic().holdNextRequest(request -> request.message().orElse(null) instanceof WatchRequest);
        driver.click("#deleted-parent");
        driver.press(KeyCode.ENTER);
        driver.expect("progress", () -> driver.isUsable("#past-progress") && !driver.isUsable("#dialog-action"));
        search.release();
        driver.expect("the parent", () -> driver.shows("/app/b") && !driver.showsPartly("/other/c"));
        assertThat(driver.count("#past-progress")).isZero();

        driver.click("#deleted-everywhere");
        driver.expect("all keys", () -> driver.shows("/other/c") && !driver.isUsable("#deleted-parent"));

        driver.click("#deleted-scope");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("/other");
        driver.press(KeyCode.ENTER);
        driver.expect("the typed path", () -> driver.shows("/other/c") && !driver.showsPartly("/app/b"));
        assertThat(count("/")).isEqualTo(1);
    }

    @Test
    void deletingDirectoryDoesNotMarkKeyOfSameNameAsChanged() {
        put("/a", "own");
        put("/a/b", "below");
        connect();
        driver.reveal("/a/b");
        run(AppCommand.BROWSE_REVISION);
        driver.expect("the bar", () -> isAt(3));

        cluster.deletePrefix("/a/");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("only the deletion", () -> driver.shows("Keys since this revision: \u22121 deleted."));
    }

    @Test
    void showsARestoredDirectory() {
        fill("/jobs/", 0, 3, "job");
        cluster.deletePrefix("/jobs/");
        put("/other", "");
        connect();
        driver.click("#time-travel");
        driver.click("#revision-deleted");
        driver.click("#deleted-browse");
        driver.click("#revision-restore");
        Hold write = cluster.traffic().holdNextRequest(request -> request.isWrite());
        driver.click("#dialog-action");
        write.release();
        driver.expect("its keys", () -> driver.isUsable("#directory-table") && driver.shows("job2"));
    }

    @Test
    void previewsOldValuesUntilTheRevisionIsCompacted() {
        fill("/big/", 0, 120, "old");
        fill("/big/", 0, 120, "new");
        put("/big/00000", "newest");
        connect();
        driver.reveal("/big/00000");
        run(AppCommand.BROWSE_REVISION);
        openRevision("2");
        driver.expect("the previews", () -> rows().contains("00003 old3") && !rows().contains("new"));
        cluster.compact(3);
        driver.advance(Duration.ofSeconds(5));
        driver.expect(
                "the message",
                () -> driver.showsPartly("Revision 2 has been compacted") && !driver.isUsable("#revision-restore"));
        driver.click("#revision-oldest");
        driver.expect("the oldest", () -> isAt(3) && driver.value().equals("new0"));
        openRevision("2");
        driver.expect("the nearest", () -> isAt(3) && driver.showsPartly("Revision 2 has been compacted"));
    }

    @Test
    void browsesPastRevisionFromKeyHistoryAndFromDeletedKeys() {
        put("/app/a", "first");
        put("/app/a", "second");
        put("/app/gone", "last value");
        cluster.deletePrefix("/app/gone");
        connect();
        driver.reveal("/app/a");
        driver.expect("the key", () -> driver.value().equals("second"));
        run(AppCommand.HISTORY);
        driver.click("Revision 2: created");
        driver.click("#history-browse");
        driver.expect("the version", () -> isAt(2) && driver.value().equals("first"));
        driver.click("#revision-deleted");
        driver.click("#deleted-browse");
        driver.expect("the tree", () -> isAt(4) && rows().contains("gone last value deleted since"));
    }

    @Test
    void restoresDeletedKeysWithoutOverwriting() {
        fill("/jobs/", 0, 12, "job");
        put("/app/a", "1");
        cluster.deletePrefix("/jobs/");
        cluster.deletePrefix("/app/");
        connect();
        run(AppCommand.DELETED);
        driver.expect("the newest", () -> driver.shows("Revision 5: 1 key\n/app/a"));
        assertThat(driver.shows("Revision 4: 12 keys\n/jobs/000\u2026")).isTrue();
        driver.click("#deleted-filter");
        driver.type("0001");
        driver.expect("the matches", () -> driver.showsPartly("Revision 4: 3 of 12 keys"));
        driver.robot().clickOn(driver.label("/jobs/00011"));
        driver.expect("the selection", () -> driver.shows("Restore all 3 listed keys"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("one key", () -> driver.isInTree("/jobs"));
        assertThat(get("/jobs/00011")).isEqualTo("job11");
        assertThat(count("/jobs/")).isEqualTo(1);

        run(AppCommand.DELETED);
        driver.expect("the rest", () -> driver.showsPartly("Revision 4: 11 keys"));
        driver.press(KeyCode.DOWN);
        driver.expect("the deletion", () -> driver.shows("Restore 11 keys"));
        put("/jobs/00003", "theirs");
        driver.click("#dialog-action");
        driver.expect("the report", () -> driver.showsToast("Created 10 keys. Kept 1 key."));
        assertThat(count("/jobs/")).isEqualTo(12);
        assertThat(get("/jobs/00003") + get("/jobs/00004") + get("/app/a")).isEqualTo("theirsjob4");
    }

    @Test
    void restoreMessageShowsCommonParentOfRestoredKeys() {
        put("/mail/a/x", "1");
        put("/mail/b", "2");
        cluster.deletePrefix("/mail/");
        connect();
        run(AppCommand.DELETED);
        driver.expect("the deletion", () -> driver.shows("Restore 2 keys"));

        driver.click("#dialog-action");

        driver.expect("the report", () -> driver.showsToast("Created 2 keys by restoring /mail."));
    }

    @Test
    void changeMarkDoesNotHideNameOfDeeplyNestedKey() {
        String key = "/a/b/c/d/e/f/g/leaf";
        put(key, "first");
        put(key, "second");
        connect();
        driver.reveal(key);

        run(AppCommand.BROWSE_REVISION);
        openRevision("2");

        driver.expect("the mark", () -> rows().contains("leaf first changed since"));
        Label name =
                driver.robot().lookup("#key-tree .key-cell:selected .key-name").queryAs(Label.class);
        driver.expect("the whole name", () -> name.getWidth() >= name.prefWidth(-1));
    }

    @Test
    void restoreFailsIfRevisionWasCompactedWhileDialogWasOpen() {
        put("/old/a", "1");
        cluster.deletePrefix("/old/");
        connect();
        run(AppCommand.DELETED);
        driver.expect("the deletion", () -> driver.shows("Restore 1 key"));
        cluster.compact(3);
        driver.click("#dialog-action");
        driver.expect("the reason", () -> driver.showsPartly("Nothing was restored. The revision has been compacted"));
        assertThat(count("/old/")).isZero();
    }

    @Test
    void restrictedUserBrowsesAndRestoresPermittedKeys() throws Exception {
        put("/app/mine/a", "mine");
        put("/app/secret", "secret");
        cluster.deletePrefix("/app/");
        Credentials ann = cluster.addUser("ann", "/app/mine/");
        Accounts accounts = cluster.otherClient(ApiVersion.V3).accounts().read();
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(ann, accounts));
        run(AppCommand.DELETED);
        driver.expect("her key", () -> driver.shows("Revision 4: 1 key\n/app/mine/a"));
        driver.click("#deleted-browse");
        driver.expect("her tree", () -> rows().contains("a mine"));
        assertThat(FxExtension.onFx(this::rows)).doesNotContain("secret");
        driver.click("#revision-restore");
        driver.click("#dialog-action");
        driver.expect("the restored key", () -> driver.value().equals("mine"));
    }

    @Test
    @Tag("long")
    void restoresALargeDeletionCompletely() {
        int count = 50_000;
        String keys = String.format(Locale.ENGLISH, "%,d", count);
        String value = "v".repeat(400);
        for (int first = 0; first < count; first += 125) {
            fill("/many/", first, 125, value);
        }
        cluster.deletePrefix("/many/");
        connect();
        run(AppCommand.DELETED);
        driver.expect(
                "the deletion", () -> driver.showsPartly("Revision " + (count / 125 + 2) + ": " + keys + " keys"));
        driver.click("#deleted-keys");
        driver.expect("one key", () -> driver.shows("Restore 1 key"));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.expect("all keys", () -> driver.shows("Restore " + keys + " keys"));
        driver.click("#deleted-keys");
        // Pause the restore several times. On a busy machine, the test kit would mistake one long, uninterrupted
        // operation for a hang.
        long deleted = cluster.revision();
        List<Hold> stages = IntStream.rangeClosed(1, 7)
                .mapToObj(stage -> cluster.traffic()
                        .holdNextRequest(request -> request.isWrite() && cluster.revision() >= deleted + 50L * stage))
                .toList();
        driver.click("#deleted-restore-all");
        for (Hold stage : stages) {
            assertThat(count("/many/")).isLessThan(count);
            stage.release();
            driver.settle();
        }
        driver.expect("the report", () -> driver.showsToast("Created " + keys + " keys by restoring /many."));
        assertThat(count("/many/")).isEqualTo(count);
        assertThat(get("/many/" + (count - 1))).isEqualTo(value + (count - 1));
    }

    @Test
    void deletedKeySearchRestartsAtNewestRevisionWhenScopeIsWidened() {
        put("/app/kept", "1");
        IntStream.range(0, 10_001).forEach(_ -> put("/busy", ""));
        connect();
        driver.reveal("/app");
        run(AppCommand.DELETED);
        driver.expect("the limit", () -> driver.showsPartly("Only revisions 4 to 10,003"));

        Hold search =
                cluster.traffic().holdNextRequest(request -> request.message().orElse(null) instanceof WatchRequest);
        driver.click("#past-further");
        assertThat(List.of("#deleted-parent", "#deleted-everywhere")).noneMatch(driver::isUsable);
        search.release();
        driver.click("#deleted-everywhere");

        driver.expect("the same limit", () -> driver.showsPartly("Only revisions 4 to 10,003"));
    }

    @Test
    void searchesOlderRevisionsForDeletionsOnlyOnRequest() throws Exception {
        put("/old/a", "1");
        cluster.deletePrefix("/old/");
        for (int i = 0; i < 10_000; i++) {
            put("/busy", "");
        }
        connect();
        run(AppCommand.DELETED);
        driver.expect("nothing", () -> driver.showsPartly("No deleted keys were found. Only revisions 4 to 10,003"));
        assertThat(FxExtension.onFx(() -> driver.isUsable("#dialog-action"))).isFalse();
        driver.click("#past-further");
        driver.expect("the deletion", () -> driver.shows("Revision 3: 1 key\n/old/a"));
        assertThat(driver.count("#past-further")).isZero();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.expect("the size", () -> driver.showsPartly("1 key (1 byte) will"));
        driver.click("#deleted-browse");
        driver.expect("no marks", () -> driver.value().equals("1") && driver.showsPartly("are not marked"));
        driver.click("#revision-further");
        driver.advance(Duration.ofSeconds(2));
        driver.expect("the marks", () -> rows().contains("a 1 deleted since"));
    }

    private void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
    }

    private boolean isAt(long revision) {
        return driver.workspace().cluster().source() instanceof KeySource.Past past && past.revision() == revision;
    }

    private void openRevision(String typed) {
        driver.click("#revision");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(typed);
        driver.press(KeyCode.ENTER);
    }

    /** The names, previews and marks in the tree. */
    private String rows() {
        return driver.robot().lookup("#key-tree .key-cell").queryAll().stream()
                .filter(Node::isVisible)
                .map(cell -> Stream.of(".key-name", ".key-preview", ".change-mark")
                        .map(part ->
                                cell.lookup(part) instanceof Label label && label.isVisible() ? label.getText() : "")
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining("\n"));
    }

    /** Writes numbered keys in one revision. */
    private void fill(String prefix, int first, int count, String value) {
        String puts = IntStream.range(first, first + count)
                .mapToObj(i -> "{\"request_put\":{\"key\":\"%s\",\"value\":\"%s\"}}"
                        .formatted(b64("%s%05d".formatted(prefix, i)), b64(value + i)))
                .collect(Collectors.joining(","));
        assertThat(callKv("txn", "{\"success\":[" + puts + "]}")).contains("\"succeeded\":true");
    }

    private long count(String prefix) {
        return cluster.entries().stream()
                .filter(entry -> new String(entry.key().unsafeArray(), StandardCharsets.UTF_8).startsWith(prefix))
                .count();
    }

    private static String b64(String text) {
        return V3Curl.base64(text);
    }
}
