package io.e3fx.app.keys.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.e3fx.app.KitSnapshots;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Link;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.Folders;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The one list of My changes, and taking back a change after a restart. */
class MyChangesTest extends KitWindow {

    @Test
    void yesterdaysImportNamesItsKeysAndIsPutBack() throws Throwable {
        put("/shop/price", "old");
        put("/shop/price/history", "below");
        put("/shop/stock", "old");
        put("/shop/untouched", "old");
        importKeys(List.of("/shop/price", "/shop/stock", "/shop/added"));
        put("/shop/stock", "a colleague's");
        put("/shop/untouched", "a colleague's");
        put("/shop/added/later", "a colleague's");
        restart(() -> kit.clock().advance(Duration.ofDays(1)));

        driver.open("changes");
        driver.expect("no row", () -> driver.shows("All has 1 earlier change."));
        driver.click("#changeLog-ALL");
        driver.expect(
                "the keys", () -> driver.shows("3 keys in /shop/: added, price, stock") && driver.shows("/shop/stock"));
        assertThat(driver.shows("Undo")).isFalse();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#changes-restore");
        driver.expect("the preview", () -> driver.shows("1 written again since"));
        driver.click("#differences-DELETE");
        driver.click("Overwrite 1 key, delete 1 key");

        assertThat(values())
                .isEqualTo(Map.of(
                        "/shop/price", "old",
                        "/shop/price/history", "below",
                        "/shop/stock", "a colleague's",
                        "/shop/untouched", "a colleague's",
                        "/shop/added/later", "a colleague's"));
    }

    @Test
    void lineOfManyKeysCountsThemFirstAndNamesAFew() throws Throwable {
        List<String> keys =
                IntStream.range(0, 300).mapToObj(i -> "/jobs/job-" + i).toList();
        keys.forEach(key -> put(key, "old"));
        put("/jobs/other", "old");
        importKeys(keys);
        put("/jobs/other", "later");
        restart(() -> {});

        driver.open("changes");
        assertThat(copied())
                .contains("Import  300 keys: /jobs/job-0, /jobs/job-1, /jobs/job-10 and others in /jobs/  Applied");
        driver.expect("all keys", () -> listedKeyCount() == 300);
        driver.click("#changes-restore");
        driver.click("Restore 300 keys, overwriting 300");

        assertThat(keys).allMatch(key -> get(key).equals("old"));
        assertThat(get("/jobs/other")).isEqualTo("later");
    }

    @Test
    void restoresOnlyItsOwnKeysAlthoughAnotherClientWroteAmongThem() throws Throwable {
        importBesideAnotherClient();
        restart(() -> {});

        driver.open("changes");
        driver.click("#changes-restore");
        driver.click("#differences-DELETE");
        driver.click("Delete 300 keys");

        assertThat(values()).containsOnlyKeys("/jobs/theirs");
    }

    @Test
    void offersTimeTravelIfTheListOfKeysIsGoneAndTheHistoryCannotReplaceIt() throws Throwable {
        put("/jobs/job-0", "old");
        importBesideAnotherClient();
        restart(() -> Folders.delete(home.resolve("changes/keys")));

        driver.open("changes");
        driver.click("#changes-restore");
        driver.expect("the reason", () -> driver.showsPartly("does not show which the others are"));
        driver.click("#restoreChange-travel");

        driver.expect(
                "the past",
                () -> driver.workspace().cluster().source() instanceof KeySource.Past(long revision, var _)
                        && revision == 2);
    }

    @Test
    void deleteBesideAServiceIsUndoneAfterANewPasswordAndRestoredAfterARestart() throws Throwable {
        // Enough keys for many transactions, and for a list beside the log.
        List<String> jobs = IntStream.range(0, 600).mapToObj(i -> "/jobs/" + i).toList();
        jobs.forEach(key -> put(key, "done"));
        cluster.enableAuth();
        driver.choose(AppCommand.CONNECT);
        driver.type(cluster.url());
        driver.enter("#connection-name", "shop");
        driver.enter("#connect-user", TestCluster.ROOT.user());
        driver.enter("#connect-password", TestCluster.ROOT.password());
        driver.click("#connection-keychain");
        driver.click("#dialog-action");
        driver.requireLive(ApiVersion.V3);
        deleteJobsBesideAService();

        driver.open("access");
        driver.click("#accounts-SET_PASSWORD");
        driver.type("pebble\tpebble\n");
        driver.advance(Duration.ofSeconds(2));
        driver.requireLive(ApiVersion.V3);
        driver.choose(AppCommand.KEYS_PAGE);
        driver.choose(ChangesTool.UNDO);
        driver.expect("the keys", () -> values().keySet().containsAll(jobs));

        deleteJobsBesideAService();
        Set<String> added = values().keySet();
        assertThat(added).isNotEmpty().doesNotContainAnyElementsOf(jobs);
        restart(() -> {});
        driver.advance(Duration.ofSeconds(1));
        if (driver.hasFocus("#accounts-password")) {
            driver.type("pebble\n");
        }
        driver.requireLive(ApiVersion.V3);
        driver.open("changes");
        driver.click("#changes-restore");
        driver.expect("the preview", () -> driver.isUsable("#differences-CREATE"));
        driver.click("#dialog-action");

        assertThat(values().keySet()).containsAll(jobs).containsAll(added);
    }

    @Test
    void deleteThatKeptANewerKeyDoesNotReadAsUnfinished() throws Throwable {
        put("/jobs/a", "done");
        put("/jobs/b", "done");
        connect();
        driver.reveal("/jobs");
        driver.choose(AppCommand.DELETE);
        driver.expect("the count", () -> driver.isUsable("#dialog-action"));
        put("/jobs/new", "theirs");
        driver.click("#dialog-action");
        driver.open("changes");

        driver.expect("the state", () -> driver.shows("1 kept"));
        assertThat(values()).containsOnlyKeys("/jobs/new");

        restart(() -> {});
        driver.open("changes");
        driver.expect("the same state", () -> driver.shows("1 kept"));
        driver.click("Copy list");
        assertThat(FxExtension.onFx(ClipboardText::read)).contains("Applied  Kept 1 key.");
    }

    private void deleteJobsBesideAService() {
        driver.expect("its row", () -> driver.isInTree("/jobs"));
        driver.reveal("/jobs");
        driver.choose(AppCommand.DELETE);
        driver.expect("the count", () -> driver.isUsable("#dialog-action"));
        for (int i = 0; i < 4; i++) {
            cluster.traffic().beforeNext(SentRequest::isWrite, () -> put("/jobs/new-" + cluster.revision(), "theirs"));
        }
        driver.click("#dialog-action");
        driver.expect("the delete", () -> cluster.value("/jobs/599").isEmpty());
    }

    private void importBesideAnotherClient() {
        previewImport(IntStream.range(0, 300).mapToObj(i -> "/jobs/job-" + i).toList());
        // The first attempt is one transaction, which the member rejects as too large.
        cluster.traffic().beforeNext(SentRequest::isWrite, () -> {});
        cluster.traffic().beforeNext(SentRequest::isWrite, () -> {});
        cluster.traffic().beforeNext(SentRequest::isWrite, () -> put("/jobs/theirs", "new"));
        driver.click("#dialog-action");
    }

    @Test
    void takesNoPutOfAnotherClientForMyDeleteAfterTheClusterWasRestored() throws Throwable {
        put("/motd", "old");
        var backup = cluster.state();
        connect();
        driver.reveal("/motd");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        restart(() -> {
            cluster.restore(backup);
            put("/motd", "theirs");
        });

        assertNoRestore("the history of this cluster does not have it");
    }

    @Test
    void changeDuringWhichTheAppIsKilledHasAnUnknownOutcome() throws Throwable {
        connect();
        AtomicReference<String> atWrite = new AtomicReference<>();
        cluster.traffic()
                .beforeNext(
                        SentRequest::isWrite,
                        () -> atWrite.set(contentOf(logFile().toFile(), UTF_8)));
        create("/a");
        restart(() -> Files.writeString(logFile(), atWrite.get()));
        driver.open("changes");

        assertThat(copied().lines()).hasSize(2).last().asString().endsWith("Write key  /a  Unknown");
    }

    @Test
    void selectedRowsAreUndoneNewestFirstAfterOneQuestion() {
        importKeys(List.of("/a"));
        create("/b");
        driver.reveal("/a");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        driver.choose(AppCommand.PRODUCTION);
        driver.open("changes");
        driver.click("#changes-table");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);

        driver.click("Undo 3 changes");
        driver.enter("#production-word", "production");
        driver.click("#dialog-action");

        assertThat(driver.dialogs()).isEmpty();
        assertThat(values()).isEmpty();
        assertThat(copied().lines().filter(line -> line.contains("  Undo  ")).map(line -> line.split("  ")[2]))
                .containsExactly("/a", "/b", "/a");
    }

    @Test
    void arrowUndoesItsRow() {
        connect();
        create("/a");
        driver.open("changes");

        driver.click("#changes-undoRow");

        assertThat(values()).isEmpty();
    }

    @Test
    void runningTaskIsStoppedInTheStatusLine() {
        previewImport(IntStream.range(0, 2000).mapToObj(i -> "/jobs/" + i).toList());
        cluster.traffic().setRoundTrip(Duration.ofSeconds(1));
        driver.click("#dialog-action");
        for (int i = 0; i < 20 && cluster.entries().isEmpty(); i++) {
            driver.advance(Duration.ofSeconds(1));
        }
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        driver.click("#tasks-stop");
        cluster.traffic().setRoundTrip(Duration.ZERO);
        driver.advance(Duration.ofSeconds(2));

        assertThat(driver.isUsable("#tasks-status")).isFalse();
        assertThat(cluster.entries()).hasSizeBetween(1, 1999);
    }

    @Test
    void settingAndRemovingATtlReadDifferently() {
        put("/flag", "on");
        connect();
        driver.reveal("/flag");
        driver.openTtl();
        driver.enter("#ttl-typed", "330");
        driver.click("#ttl-set");
        driver.click("#ttl-remove");
        driver.open("changes");

        assertThat(copied()).contains("Set TTL  /flag", "Remove TTL  /flag");
    }

    @Test
    void importNamesItsFile() throws IOException {
        Path file = Files.writeString(home.resolve("shop.json"), "{\"/shop/a\": \"1\", \"/shop/b\": \"2\"}");
        connect();
        driver.choose(AppCommand.IMPORT);
        driver.type(file + "\n");
        driver.expect("the preview", () -> driver.isUsable("#differences-CREATE"));
        driver.click("#dialog-action");
        driver.open("changes");

        assertThat(copied()).contains("Import  2 keys: /shop/a, /shop/b  shop.json  Applied");
    }

    @Test
    void typedRevokeNamesItsKeysWhichCanBeRestored() {
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/svc/a", "up", lease);
        connect();
        driver.choose(RequestsTool.RUN);
        driver.enter("#run-line", "lease revoke " + Lease.hexId(lease));
        driver.click("#dialog-action");
        driver.click("Run lease revoke");
        driver.expect("the response", () -> driver.isUsable("#run-response"));
        driver.click("#dialog-cancel");
        driver.open("changes");

        assertThat(copied()).contains("lease revoke " + Lease.hexId(lease) + ": /svc/a  Applied");
        assertThat(driver.isUsable("#changes-restore")).isTrue();
    }

    @Test
    void compactedImportLosesItsUnchangedKeysAndNamesTheOverwrittenOnes() throws Throwable {
        put("/shop/price", "old");
        importKeys(List.of("/shop/price", "/shop/added", "/shop/adopted"));
        put("/shop/adopted", "a colleague's");

        restoreAfterCompaction();
        driver.expect("the name", () -> driver.shows("/shop/price") && driver.shows("overwritten; no old value"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("Delete 1 key");

        assertThat(values()).containsOnlyKeys("/shop/price", "/shop/adopted");
    }

    @Test
    void compactedImportIsTakenBackWithAnOlderSnapshot() throws Throwable {
        put("/shop/price", "old");
        put("/shop/stock", "last week's");
        Path backup = home.resolve("week.db");
        KitSnapshots.save(cluster, backup);
        put("/shop/stock", "yesterday's");
        importKeys(List.of("/shop/price", "/shop/stock", "/shop/added"));
        String imported = get("/shop/stock");

        restoreAfterCompaction();
        takeValuesFrom(backup);
        driver.expect("the doubt", () -> driver.shows("1 to check first"));
        driver.click("Overwrite 1 key, delete 1 key");

        assertThat(values()).isEqualTo(Map.of("/shop/price", "old", "/shop/stock", imported));
    }

    @Test
    void compactedRenameKeepsTheOnlyCopy() throws Throwable {
        put("/old", "last week's");
        Path backup = home.resolve("week.db");
        KitSnapshots.save(cluster, backup);
        put("/old", "yesterday's");
        connect();
        driver.reveal("/old");
        driver.choose(AppCommand.RENAME);
        driver.enter("#transfer-place", "/new");
        driver.click("#dialog-action");

        restoreAfterCompaction();
        driver.expect("no selection", () -> !driver.isUsable("#dialog-action") && driver.showsPartly("only copy"));
        takeValuesFrom(backup);
        driver.click("#dialog-action");

        assertThat(values()).isEqualTo(Map.of("/old", "last week's", "/new", "yesterday's"));
    }

    private void restoreAfterCompaction() throws Throwable {
        restart(() -> {
            put("/other", "1");
            cluster.delete("/other");
            cluster.compact(cluster.revision());
        });
        driver.open("changes");
        driver.click("#changeLog-ALL");
        driver.click("#changes-restore");
    }

    private void takeValuesFrom(Path backup) {
        driver.click("Take old values from a snapshot\u2026");
        driver.enter("#snapshot-path", backup.toString());
        driver.click("#dialog-action");
        driver.expect("the old values", () -> driver.showsPartly("The old values are those of"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void saysThatARestoredClusterLacksTheChange(int laterWrites) throws Throwable {
        var backup = cluster.state();
        importKeys(List.of("/a"));
        restart(() -> {
            cluster.restore(backup);
            IntStream.range(0, laterWrites).forEach(i -> put("/b", ""));
            if (laterWrites > 0) {
                put("/a", "theirs");
            }
        });

        assertNoRestore("the history of this cluster does not have it");
    }

    @Test
    void deletedDirectoryNamesItsKeysAndUndoGetsItsOwnRow() {
        List.of("/jobs/1", "/jobs/2").forEach(key -> put(key, "old"));
        connect();
        driver.reveal("/jobs");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        driver.open("changes");

        driver.click("#changes-undo");
        driver.expect("the mark", () -> driver.shows("Undone"));
        assertThat(copied()).contains("Delete  2 keys: /jobs/1, /jobs/2", "Undo  2 keys: /jobs/1, /jobs/2");
        driver.click("#changes-redo");

        assertThat(values()).isEmpty();
    }

    @Test
    void keyThatIsNamedLikeItsDirectoryHasItsWholeName() {
        importKeys(List.of("/app/", "/app/a"));
        driver.open("changes");

        driver.expect("both keys", () -> driver.shows("2 keys in /app/: \"/app/\", a"));
    }

    @Test
    void undoKeepsTheRowThatTheUserHasSelected() {
        connect();
        driver.open("changes");
        create("/first");
        create("/second");
        driver.click("#changes-table");
        driver.press(KeyCode.END);
        create("/third");

        driver.click("#changes-undo");

        assertThat(values()).containsOnlyKeys("/second", "/third");
    }

    @Test
    void runningTaskIsStoppedAndContinuedInItsRow() {
        previewImport(IntStream.range(0, 2000).mapToObj(i -> "/jobs/" + i).toList());
        cluster.traffic().setRoundTrip(Duration.ofSeconds(1));
        driver.click("#dialog-action");
        driver.open("changes");
        for (int i = 0; i < 20 && cluster.entries().isEmpty(); i++) {
            driver.advance(Duration.ofSeconds(1));
        }
        assertThat(driver.shows("My changes (1 running)")).isTrue();

        driver.click("#changes-stop");
        cluster.traffic().setRoundTrip(Duration.ZERO);
        driver.advance(Duration.ofSeconds(2));
        driver.expect("the stop", () -> driver.isUsable("#changes-continue"));
        assertThat(driver.shows(Texts.number(cluster.entries().size()) + " of 2,000"))
                .isTrue();
        assertThat(driver.hasFocus("#changes-table")).isTrue();
        driver.click("#changes-continue");

        driver.expect("all keys", () -> cluster.entries().size() == 2000);
        assertThat(copied().lines())
                .hasSize(2)
                .last()
                .asString()
                .contains("Import  2,000 keys: /jobs/0, ", "  Applied");
    }

    @Test
    void rowSuggestsNoKeyThatWasNotWritten() {
        importKeys(List.of("/app/db/host", "/app/name"));
        driver.open("changes");

        assertThat(driver.shows("2 keys in /app/: db/host, name")).isTrue();
    }

    @Test
    void rowCountsAMovedKeyOnce() {
        List.of("/jobs/1", "/jobs/2").forEach(key -> put(key, "old"));
        connect();
        driver.reveal("/jobs");
        driver.choose(AppCommand.RENAME);
        driver.enter("#transfer-place", "/done");
        driver.click("#dialog-action");
        driver.click("#dialog-action");
        driver.open("changes");

        assertThat(driver.showsPartly("2 keys: /jobs \u2192 /done")).isTrue();

        driver.click("#changes-undo");
        driver.expect("the mark", () -> driver.shows("Undone"));
        assertThat(copied()).contains("Undo  2 keys: /done/1, /done/2, /jobs/1, /jobs/2  /jobs \u2192 /done");
    }

    @Test
    void changeInV2SaysWhereItCanBeUndoneWhileV3IsShown() {
        connect();
        driver.switchTo(ApiVersion.V2);
        create("/message");
        driver.switchTo(ApiVersion.V3);
        driver.open("changes");

        driver.expect("the way to undo", () -> driver.showsPartly("while that tab shows v2"));
    }

    @Test
    void changeInV2PromisesNoUndoOnceItsOldValuesAreGone() throws Throwable {
        connect();
        driver.switchTo(ApiVersion.V2);
        create("/message");
        restart(() -> {});
        driver.open("changes");

        driver.expect("the reason", () -> driver.showsPartly("this tab has no old values for it"));
    }

    @Test
    void opensALogOfRelease190() throws Throwable {
        importKeys(List.of("/a"));
        restartWithFormat1("/changes-1.9.0.tsv");
        driver.open("changes");
        driver.click("#changeLog-ALL");

        assertThat(copied().lines())
                .hasSize(3)
                .anyMatch(line -> line.endsWith("Import  2 keys: /  Applied  revision 4"));
        assertThat(driver.shows("2 keys: /")).isTrue();
        assertThat(driver.showsPartly("corrupt")).isFalse();
        assertThat(driver.showsPartly("the log lacks its revision")).isTrue();
        assertThat(driver.isUsable("#changes-restore")).isFalse();
    }

    @Test
    void restoresADeleteThatRelease1100HasLogged() throws Throwable {
        // The recorded delete of /motd has revision 10.
        IntStream.rangeClosed(2, 9).forEach(_ -> put("/motd", "hello"));
        cluster.delete("/motd");
        importKeys(List.of("/a"));
        restartWithFormat1("/changes-1.10.0.tsv");
        driver.open("changes");
        driver.click("#changeLog-ALL");
        assertThat(copied())
                .contains("Move  /limit → /max  Applied", "Delete  300 keys: /jobs/000, /jobs/001, /jobs/002 and");
        driver.click("#changes-table");
        driver.press(KeyCode.HOME);
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.DOWN);

        driver.click("#changes-restore");
        driver.click("Restore 1 key");

        assertThat(get("/motd")).isEqualTo("hello");
    }

    @Test
    void selectsNothingIfAnOldLineDoesNotSayWhetherItPutOrDeleted() throws Throwable {
        // The cluster was restored, and has another client's delete at the revision of the logged import.
        put("/motd", "hello");
        cluster.delete("/motd");
        importKeys(List.of("/a"));
        restartWithLog("""
                e3fx changes 1
                2027-01-05T14:05:59Z\t\tV3\tIMPORT\td372c7c3f031d79b from 3, 1 in "/": "motd"; \t1\t3\tAPPLIED
                """);
        driver.open("changes");
        driver.click("#changeLog-ALL");
        driver.click("#changes-table");
        driver.press(KeyCode.HOME);

        driver.click("#changes-restore");
        driver.expect("the preview", () -> driver.shows("Recreate 1 that it deleted"));

        assertThat(driver.shows("Restore 1 key")).isFalse();
        assertThat(driver.showsPartly("does not say which keys were put")).isTrue();
        driver.click("#differences-CREATE");
        driver.click("Restore 1 key");
        assertThat(get("/motd")).isEqualTo("hello");
    }

    /** Replaces the log with a recorded one, as if that had been written through this connection. */
    private void restartWithFormat1(String resource) throws Throwable {
        restartWithLog(Files.readString(Path.of(getClass().getResource(resource).toURI())));
    }

    private void restartWithLog(String recorded) throws Throwable {
        String clusterId =
                driver.workspace().cluster().session().etcdClusterId().orElseThrow();
        restart(() -> {
            Path log = logFile();
            Files.writeString(
                    Path.of(log.toString().replace(".jsonl", ".tsv")), recorded.replace("d372c7c3f031d79b", clusterId));
            Files.delete(log);
        });
    }

    private Path logFile() {
        return home.resolve("changes").toFile().listFiles(File::isFile)[0].toPath();
    }

    private int listedKeyCount() {
        return driver.robot()
                .lookup("#changes-items")
                .queryListView()
                .getItems()
                .size();
    }

    private void assertNoRestore(String reason) throws Throwable {
        restart(() -> {});
        Map<String, String> before = values();
        driver.open("changes");
        driver.click("#changes-restore");
        driver.expect(reason, () -> driver.showsPartly(reason));
        driver.press(KeyCode.ENTER);
        assertThat(values()).isEqualTo(before);
    }

    private void create(String key) {
        driver.choose(AppCommand.NEW_KEY);
        driver.enter("#new-path", key);
        driver.click("#dialog-action");
    }

    private void importKeys(List<String> keys) {
        previewImport(keys);
        driver.click("#dialog-action");
    }

    private void previewImport(List<String> keys) {
        connect();
        String script =
                keys.stream().map(key -> "etcdctl put " + key + " new\n").collect(Collectors.joining());
        driver.robot()
                .interact(() -> driver.host()
                        .follow(driver.workspace().cluster(), new Link.ImportText(script, true, TreePath.ROOT)));
        driver.expect(
                "the preview",
                () -> driver.isUsable("#differences-CREATE") || driver.isUsable("#differences-OVERWRITE"));
    }

    private String copied() {
        driver.click("#changeLog-copy");
        return FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
    }

    private Map<String, String> values() {
        return cluster.entries().stream()
                .collect(Collectors.toMap(
                        entry -> entry.key().toString(), entry -> entry.value().toString()));
    }
}
