package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Link;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.SentRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
        driver.expect("the keys", () -> driver.shows("/shop/added, price, stock") && driver.shows("/shop/stock"));
        assertThat(driver.isUsable("#changes-undo")).isFalse();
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
    void changeOfMoreKeysThanItsLineNamesIsFoundInItsDirectory() throws Throwable {
        List<String> keys =
                IntStream.range(0, 300).mapToObj(i -> "/jobs/job-" + i).toList();
        keys.forEach(key -> put(key, "old"));
        put("/jobs/other", "old");
        importKeys(keys);
        put("/jobs/other", "later");
        restart(() -> {});

        driver.open("changes");
        assertThat(copied()).containsPattern("Import  /jobs/job-0, .* and others in /jobs/  300 keys  Applied");
        driver.click("#changes-restore");
        driver.click("Restore 300 keys, overwriting 300");

        assertThat(keys).allMatch(key -> get(key).equals("old"));
        assertThat(get("/jobs/other")).isEqualTo("later");
    }

    @Test
    void offersNoGuessIfAnotherClientWroteInTheDirectoryMeanwhile() throws Throwable {
        List<String> keys =
                IntStream.range(0, 300).mapToObj(i -> "/jobs/job-" + i).toList();
        previewImport(keys);
        // The first attempt is one transaction, which the member rejects as too large.
        cluster.traffic().beforeNext(SentRequest::isWrite, () -> {});
        cluster.traffic().beforeNext(SentRequest::isWrite, () -> {});
        cluster.traffic().beforeNext(SentRequest::isWrite, () -> put("/jobs/theirs", "new"));
        driver.click("#dialog-action");

        assertNoRestore("does not show which the others are");
    }

    @Test
    void saysThatTheHistoryIsCompacted() throws Throwable {
        importKeys(List.of("/a"));
        cluster.compact(cluster.revision());

        assertNoRestore("revision 1 has been compacted");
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
        assertThat(copied()).contains("Delete  /jobs/1, /jobs/2  2 keys", "Undo  /jobs/1, /jobs/2  2 keys");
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
        assertThat(copied().lines().toList().getLast()).contains("/jobs/0, ", "  2,000 keys  Applied");
        driver.click("#changes-table");
        driver.press(KeyCode.END);
        assertThat(driver.isUsable("#changes-undo"))
                .as("for the line of the first pass")
                .isFalse();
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

        assertThat(driver.showsPartly("/done: 2 keys")).isTrue();

        driver.click("#changes-undo");
        driver.expect("the mark", () -> driver.shows("Undone"));
        assertThat(copied()).contains("Undo  /jobs \u2192 /done: /done/1");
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
        byte[] recorded = Files.readAllBytes(
                Path.of(getClass().getResource("/changes-1.9.0.tsv").toURI()));
        importKeys(List.of("/a"));
        restart(() -> {
            try (Stream<Path> logs = Files.list(home.resolve("changes"))) {
                Files.write(logs.findAny().orElseThrow(), recorded);
            }
        });
        driver.open("changes");
        driver.click("#changeLog-ALL");

        assertThat(copied().lines())
                .hasSize(3)
                .anyMatch(line -> line.endsWith("Import  /  2 keys  Applied  revision 4"));
        assertThat(driver.shows("/  2 keys")).isTrue();
        assertThat(driver.showsPartly("corrupt")).isFalse();
        assertThat(driver.showsPartly("the log lacks its keys")).isTrue();
        assertThat(driver.isUsable("#changes-restore")).isFalse();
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
