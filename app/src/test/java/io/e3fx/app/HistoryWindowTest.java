package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.value.ValuePane;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.lease.Lease;
import io.e3fx.testkit.Hold;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Browsing earlier revisions and restoring deleted keys. A new cluster is at revision 1. */
class HistoryWindowTest extends KitWindow {

    @Test
    void browsesAnEarlierRevisionReadOnly() {
        long lease = cluster.grantLease(Duration.ofMinutes(10));
        cluster.put("/app/a", "first", lease);
        put("/app/a", "second");
        put("/app/later", "new");
        connect();
        driver.reveal("/app/a");
        run(AppCommand.BROWSE_REVISION);
        driver.expect("the current revision", () -> driver.shows("Not live: revision 4") && value().equals("second"));
        assertThat(driver.shows("Version 2")).isTrue();

        driver.click("#revision-previous");
        driver.expect(
                "the previous revision", () -> driver.shows("Not live: revision 3") && rows().contains("a second"));
        assertThat(FxExtension.onFx(this::rows)).doesNotContain("later");

        openRevision("2");
        driver.expect("the first version", () -> value().equals("first") && rows().contains("a first"));
        assertThat(driver.shows("Version 1") && driver.shows("Lease " + Lease.name(lease)))
                .isTrue();
        assertThat(driver.count("#revision-tree .ttl")).isZero();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#past-copy-value");
        driver.expect(
                "the copy", () -> "first".equals(Clipboard.getSystemClipboard().getString()));

        driver.click(".past-value #value");
        driver.type("x");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.click("#revision-tree .key-cell:selected");
        driver.press(KeyCode.DELETE);
        assertThat(FxExtension.onFx(this::value)).isEqualTo("first");
        assertThat(Screenshots.windows()).hasSize(2);

        openRevision("soon");
        driver.expect("the hint", () -> driver.showsPartly("Enter a whole number"));
        openRevision("5");
        driver.expect("nothing was written", () -> driver.shows("The current revision is 4."));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    @Test
    void previewsOldValuesUntilTheRevisionIsCompacted() {
        fill("/big/", 0, 120, "old");
        fill("/big/", 0, 120, "new");
        put("/big/00000", "newest");
        connect();
        driver.reveal("/big");
        run(AppCommand.BROWSE_REVISION);
        driver.expect("the current revision", () -> driver.shows("Not live: revision 4"));
        openRevision("2");
        driver.expect("the previews", () -> rows().contains("00003 old3"));
        assertThat(FxExtension.onFx(this::rows)).doesNotContain("new");

        cluster.compact(3);
        driver.click("#revision-tree .key-cell:selected");
        driver.press(KeyCode.END);
        driver.expect("the message", () -> driver.shows("Revision 2 has been compacted"));
        assertThat(driver.count("#revision-tree")).isZero();
        driver.click("#revision-open");
        driver.expect("the oldest", () -> driver.shows("Not live: revision 3") && value().equals("new119"));
    }

    @Test
    void opensTheRevisionOfAVersionOrADeletion() {
        put("/app/a", "first");
        put("/app/a", "second");
        put("/app/gone", "last value");
        cluster.deletePrefix("/app/gone");
        connect();
        driver.reveal("/app/a");
        driver.expect("the key", () -> driver.value().equals("second"));
        run(AppCommand.HISTORY);
        driver.click("#history-browse");
        driver.expect("the version", () -> driver.shows("Not live: revision 2") && value().equals("first"));
        closeDialog();
        closeDialog();

        run(AppCommand.DELETED);
        driver.click("#deleted-browse");
        driver.expect("the tree", () -> driver.shows("Not live: revision 4") && rows().contains("gone last value"));
    }

    @Test
    void restoresDeletedKeysWithoutOverwriting() {
        fill("/jobs/", 0, 12, "job");
        put("/app/a", "1");
        cluster.deletePrefix("/jobs/");
        cluster.deletePrefix("/app/");
        connect();
        run(AppCommand.DELETED);
        driver.expect("the newest", () -> driver.shows("Revision 5: 1 key\n/app/a") && value().equals("1"));
        assertThat(driver.shows("Revision 4: 12 keys\n/jobs/000\u2026")).isTrue();
        driver.click("#deleted-filter");
        driver.type("0001");
        driver.expect("the matches", () -> driver.showsPartly("Revision 4: 3 of 12 keys"));
        driver.robot().clickOn(driver.label("/jobs/00011"));
        driver.expect("the preview", () -> value().equals("job11") && driver.shows("Restore all 3 listed keys"));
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
        driver.expect("the report", () -> driver.showsToast("Created 10 keys. 1 skipped or failed."));
        assertThat(count("/jobs/")).isEqualTo(12);
        assertThat(get("/jobs/00003") + get("/jobs/00004") + get("/app/a")).isEqualTo("theirsjob4");
    }

    @Test
    void restoresNothingAfterCompaction() {
        put("/old/a", "1");
        cluster.deletePrefix("/old/");
        connect();
        run(AppCommand.DELETED);
        driver.expect("the preview", () -> value().equals("1"));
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
        open(access(ApiVersion.V3).as(ann, accounts));
        run(AppCommand.DELETED);
        driver.expect("her key", () -> driver.shows("Revision 4: 1 key\n/app/mine/a") && value().equals("mine"));
        driver.click("#deleted-browse");
        driver.expect("her tree", () -> rows().contains("a mine"));
        assertThat(FxExtension.onFx(this::rows)).doesNotContain("secret");
        closeDialog();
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
        // Restore in stages, because on a busy machine the test kit would mistake one long operation for a hang.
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
        driver.expect("the report", () -> driver.showsToast("Created " + keys + " keys."));
        assertThat(count("/many/")).isEqualTo(count);
        assertThat(get("/many/" + (count - 1))).isEqualTo(value + (count - 1));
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
        driver.expect("the deletion", () -> driver.shows("Revision 3: 1 key\n/old/a") && value().equals("1"));
        assertThat(driver.count("#past-further")).isZero();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    private void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
    }

    private void closeDialog() {
        driver.robot().interact(() -> Screenshots.windows().getLast().hide());
    }

    private void openRevision(String typed) {
        driver.click("#revision");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(typed);
        driver.press(KeyCode.ENTER);
    }

    /** The value in the topmost dialog; empty while it shows none. */
    private String value() {
        return Screenshots.windows().getLast().getScene().getRoot().lookup(".past-value .value-pane")
                                instanceof ValuePane pane
                        && pane.getParent().isVisible()
                ? pane.valueProperty().get().text()
                : "";
    }

    /** The names and previews in the tree of the earlier revision. */
    private String rows() {
        return driver.robot().lookup("#revision-tree .key-cell").queryAll().stream()
                .filter(Node::isVisible)
                .map(cell -> ((Label) cell.lookup(".key-name")).getText() + " "
                        + ((Label) cell.lookup(".key-preview")).getText())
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
