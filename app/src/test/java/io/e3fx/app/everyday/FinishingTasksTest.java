package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.TestCluster;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Everyday tasks that change several keys in one go, with the mouse and the keyboard. */
class FinishingTasksTest extends EditorWindow {

    @Test
    void returnsToTheStateBeforeATestRunAndUndoesThat() {
        put("/app/changed", "old");
        put("/app/deleted", "old");
        long revision = cluster.revision();
        Map<String, String> before = values(cluster);
        put("/app/changed", "new");
        cluster.delete("/app/deleted");
        put("/app/added", "new");
        put("/scratch/added", "new");
        Map<String, String> after = values(cluster);
        connect();

        previewRestoreOf(revision);
        driver.expect("the added keys", () -> driver.shows("/app/added") && driver.shows("/scratch/added"));
        assertThat(driver.shows("Restore 2 keys, overwriting 1")).isTrue();
        driver.click("#differences-DELETE");
        driver.click("Create 1 key, overwrite 1 key, delete 2 keys");
        assertThat(values(cluster)).isEqualTo(before);

        driver.choose(ChangesTool.UNDO);
        driver.expect("the undo", () -> values(cluster).equals(after));
    }

    @Test
    void restoreDeletesOnlyInItsDirectoryAndOnlyWhatWasPreviewed() {
        put("/app/kept", "old");
        long revision = cluster.revision();
        List.of("/app/added", "/app/rewritten", "/app2", "/other/added").forEach(key -> put(key, "new"));
        connect();
        driver.reveal("/app");

        previewRestoreOf(revision);
        driver.expect("the added keys", () -> driver.showsPartly("2 added since"));
        assertThat(driver.isUsable("#dialog-action")).isFalse();
        driver.click("#differences-DELETE");
        put("/app/rewritten", "newer");
        driver.click("Delete 2 keys");

        assertThat(values(cluster)).containsOnlyKeys("/app/kept", "/app/rewritten", "/app2", "/other/added");
    }

    @Test
    void timeTravelFromADirectorysHistoryRestoresTheWholeDirectory() {
        put("/app/changed", "old");
        put("/app/changed", "new");
        put("/app/added", "new");
        connect();
        driver.reveal("/app");

        driver.choose(AppCommand.HISTORY);
        driver.expect("the changes", () -> driver.isUsable("#directoryHistory-browse"));
        driver.press(KeyCode.DOWN);
        driver.click("#directoryHistory-browse");
        driver.click("#revision-restore");

        driver.expect("both changes", () -> driver.shows("Overwrite 1") && driver.shows("Delete 1 added since"));
    }

    @Test
    void restoreOfADirectoryThatWasAddedLaterLeavesItsParentAlone() {
        put("/app/kept", "old");
        put("/app/test/added", "new");
        put("/app/kept", "new");
        connect();
        driver.reveal("/app/test");

        driver.choose(AppCommand.HISTORY);
        driver.expect("the change", () -> driver.isUsable("#directoryHistory-browse"));
        driver.click("#directoryHistory-browse");
        driver.expect("the past", () -> driver.shows("This directory was added later"));
        driver.click("#revision-restore");
        driver.expect("the added key", () -> driver.showsPartly("1 added since"));
        driver.click("#differences-DELETE");
        driver.click("#dialog-action");

        assertThat(values(cluster)).isEqualTo(Map.of("/app/kept", "new"));
    }

    @Test
    void promotesAKeyWithAnotherHost() {
        TestCluster production = cluster;
        connect();
        driver.choose(AppCommand.PRODUCTION);
        cluster = kit.cluster();
        put("/app/db", "{\"host\":\"staging\",\"pool\":20}");
        connect();
        driver.reveal("/app/db");

        driver.copyToOtherCluster();
        driver.expect("the value", () -> driver.isUsable("#preview-value"));
        replaceInPreview("staging", "prod");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");

        assertThat(values(production)).isEqualTo(Map.of("/app/db", "{\"host\":\"prod\",\"pool\":20}"));
        assertThat(production.entry("/app/db").orElseThrow().version()).isEqualTo(1);
        assertThat(get("/app/db")).contains("staging");
        driver.open("changes");
        driver.click("#changeLog-copy");
        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("Copy  " + cluster.endpoints().getFirst().authority() + " v3 /app/db → ", "(1 value edited)");
    }

    @Test
    void enterAloneDoesNotCopyAnInvalidEdit() {
        TestCluster destination = cluster;
        connect();
        cluster = kit.cluster();
        put("/app/db", "{\"pool\":20}");
        connect();
        driver.reveal("/app/db");
        driver.copyToOtherCluster();
        driver.expect("the value", () -> driver.isUsable("#preview-value"));
        replaceInPreview("20", "x");

        driver.click("#dialog-action");
        driver.press(KeyCode.ENTER);
        assertThat(values(destination)).isEmpty();

        driver.click("#dialog-action");
        assertThat(values(destination)).containsOnlyKeys("/app/db");
    }

    @Test
    void previewOnProductionShowsSeveralLinesOfAValue() {
        connect();
        driver.choose(AppCommand.PRODUCTION);
        cluster = kit.cluster();
        IntStream.range(0, 8).forEach(i -> put("/app/db" + i, "{\"host\":\"staging\",\"pool\":20}"));
        connect();
        driver.reveal("/app");

        driver.copyToOtherCluster();
        driver.expect("the value", () -> driver.isUsable("#preview-value") && driver.showsPartly("bytes, 1 line"));

        Node value = driver.usable("#preview-value").orElseThrow();
        assertThat(FxExtension.onFx(() -> value.getLayoutBounds().getHeight())).isGreaterThan(70);
    }

    @Test
    void copiedLogNamesTheOnlyKeyOfAnImport() throws Exception {
        Path file = Files.writeString(home.resolve("keys.properties"), "/app/a=1\n");
        connect();
        driver.choose(AppCommand.IMPORT);
        driver.type(file + "\n");
        driver.expect("the preview", () -> driver.shows("Create 1 key"));
        driver.click("#dialog-action");

        driver.click("My changes");
        driver.click("#changeLog-copy");

        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("Import  keys.properties: /app/a  Applied");
    }

    @Test
    void editedValueOverwritesTheOnlyExistingKey() {
        put("/staging/db", "host=staging");
        put("/prod/db", "host=old");
        previewCopy("/staging/db", "/prod/db");

        driver.click("#preview-edit");
        replaceInPreview("staging", "prod");
        assertThat(driver.shows("Overwrite 1 key")).isTrue();
        driver.click("#preview-discard");
        assertThat(driver.shows("Overwrite 1 key"))
                .as("with the source's value")
                .isFalse();
        replaceInPreview("staging", "prod");
        driver.click("#dialog-action");

        assertThat(get("/prod/db")).isEqualTo("host=prod");
    }

    @Test
    void editSelectsOnlyItsOwnExistingKey() {
        List.of("a", "b").forEach(name -> put("/staging/" + name, "host=staging"));
        List.of("a", "b").forEach(name -> put("/prod/" + name, "host=old"));
        previewCopy("/staging", "/prod");
        assertThat(driver.isUsable("#dialog-action")).isFalse();
        clickRow("/prod/b");
        driver.click("#preview-edit");
        replaceInPreview("staging", "prod");
        driver.click("Overwrite 1 key");
        assertThat(values(cluster)).containsEntry("/prod/a", "host=old").containsEntry("/prod/b", "host=prod");
    }

    private void previewCopy(String from, String to) {
        connect();
        driver.reveal(from);
        driver.choose(AppCommand.COPY_TO);
        driver.enter("#transfer-place", to);
        driver.press(KeyCode.ENTER);
    }

    @Test
    void editedCopyOfAnIdenticalKeyDetachesItsLeaseOnlyIfSelected() {
        put("/staging/db", "same");
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/prod/db", "same", lease);
        previewCopy("/staging/db", "/prod/db");

        replaceInPreview("same", "other");
        driver.expect("the warning", () -> driver.showsPartly("expiry would change"));
        assertThat(driver.texts()).contains("1 existing key is detached from its lease if overwritten.");
        assertThat(driver.isUsable("#transfer-place")).isFalse();
        assertThat(driver.isUsable("#differences-table"))
                .as("the table of a single row")
                .isFalse();
        assertThat(top("#differences-LEASED")).isLessThan(top("#preview-value"));
        assertThat(driver.shows("Overwrite 1 key")).isFalse();
        driver.click("#differences-LEASED");
        assertThat(driver.shows("Overwrite 1 key")).isTrue();
        driver.click("#preview-discard");

        assertThat(driver.isUsable("#transfer-place")).isTrue();
        assertThat(driver.shows("Overwrite 1 key")).isFalse();
    }

    @Test
    void copyWarnsOfAnEditInADeselectedRow() {
        put("/staging/db", "same");
        put("/staging/new", "1");
        cluster.put("/prod/db", "same", cluster.grantLease(Duration.ofHours(1)));
        previewCopy("/staging", "/prod");
        driver.click("1 identical");
        clickRow("/prod/db");
        replaceInPreview("same", "other");
        driver.click("#dialog-action");
        assertThat(driver.showsPartly("/prod/db is edited but not selected")).isTrue();
        driver.click("#differences-LEASED");
        driver.click("Create 1 key, overwrite 1 key");
        assertThat(get("/prod/db")).isEqualTo("other");
    }

    @Test
    void importWarnsOnceOfAnEditInADeselectedRow() throws Exception {
        put("/a", "same");
        previewImport("/a=staging\n/b=new\n");
        clickRow("/b");
        replaceInPreview("new", "edited");
        clickRow("/b");
        driver.press(KeyCode.SPACE);

        driver.click("#dialog-action");
        assertThat(driver.showsPartly("/b is edited but not selected")).isTrue();
        assertThat(get("/a")).isEqualTo("same");
        driver.click("#dialog-action");

        assertThat(values(cluster)).isEqualTo(Map.of("/a", "staging"));
    }

    @Test
    void filesAsKeysIsDisabledWhileAValueIsEdited() throws Exception {
        previewImport("/a=staging\n");
        assertThat(driver.isUsable("#import-browse")).isTrue();

        replaceInPreview("staging", "prod");
        assertThat(driver.isUsable("#import-browse")).isFalse();
        driver.click("#preview-discard");
        assertThat(driver.isUsable("#import-browse")).isTrue();
    }

    private void previewImport(String properties) throws Exception {
        Path file = Files.writeString(home.resolve("keys.properties"), properties);
        connect();
        driver.choose(AppCommand.IMPORT);
        driver.type(file + "\n");
        driver.expect("the preview", () -> driver.isUsable("#differences-CREATE"));
    }

    @Test
    void importWritesEditedValuesAfterAWarningOfBrokenJson() throws Exception {
        put("/a", "{\"host\":\"prod\"}");
        put("/b", "same");
        Path file = Files.writeString(
                home.resolve("keys.properties"), "/a={\"host\":\"staging\"}\r\n/b=same\r\n/c=staging\r\n");
        connect();
        driver.choose(AppCommand.IMPORT);
        driver.type(file + "\n");
        driver.expect("the preview", () -> driver.shows("Create 1 key, overwrite 1 key"));
        driver.click("1 identical");
        clickRow("/a");
        driver.click("#preview-edit");
        replaceInPreview("staging", "prod");
        driver.expect("nothing to update", () -> driver.shows("Create 1 key"));
        replaceInPreview("}", "");
        clickRow("/b");
        replaceInPreview("same", "other");
        driver.expect("both edits", () -> driver.shows("Create 1 key, overwrite 2 keys"));
        assertThat(driver.isUsable("#differences-directory")).isFalse();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the warning", () -> driver.showsPartly("The edited value of /a is not valid JSON"));
        clickRow("/a");
        driver.click("#preview-value");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("[]");
        driver.click("#dialog-action");

        assertThat(values(cluster)).isEqualTo(Map.of("/a", "[]", "/b", "other", "/c", "staging"));
    }

    @Test
    void replacesAPasswordInThreeDirectoriesInOneTransaction() {
        put("/billing/db", "{\"city\":\"\\u5317\\u4eac\",\"password\":\"hunter2\"}");
        put("/cart/url", "pg://app:hunter2@db\r\n");
        put("/pay/password", "hunter2");
        put("/notes/hunter2", "retired");
        connect();
        long revision = cluster.revision();

        replaceInResults("hunter2", "s3$cret");
        driver.expect("the key that is left out", () -> driver.shows("The value does not contain this text"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        assertThat(cluster.revision()).isEqualTo(revision);
        assertThat(driver.showsPartly("“$” may be misread")).isTrue();
        driver.click("1 to check first");
        driver.click("Replace in 3 values");

        assertThat(cluster.revision()).isEqualTo(revision + 1);
        assertThat(values(cluster))
                .isEqualTo(Map.of(
                        "/billing/db", "{\"city\":\"\\u5317\\u4eac\",\"password\":\"s3$cret\"}",
                        "/cart/url", "pg://app:s3$cret@db\r\n",
                        "/pay/password", "s3$cret",
                        "/notes/hunter2", "retired"));
    }

    @Test
    void replaceKeepsASelectedCharsetAndLeavesADraftAlone() {
        Charset charset = Charset.forName("GB18030");
        String value = Base64.getEncoder().encodeToString("old 北京".getBytes(charset));
        callKv("put", "{\"key\":\"L2E=\",\"value\":\"" + value + "\"}");
        put("/b", "old");
        connect();
        focusKey("/a");
        selectCharset(charset);
        focusKey("/b");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type("er");

        replaceInResults("old", "new");
        driver.expect("the draft", () -> driver.showsPartly("It has a draft"));
        driver.click("Replace in 1 value");

        assertThat(stored("/a")).isEqualTo("new 北京".getBytes(charset));
        assertThat(get("/b")).isEqualTo("old");
    }

    @Test
    void replaceInV2KeepsTheTtl() {
        cluster.http("PUT", "/v2/keys/a?value=old&ttl=600", "");
        openPage(ApiVersion.V2);
        replaceInResults("old", "new");
        driver.click("Replace in 1 value");
        assertThat(cluster.http("GET", "/v2/keys/a", "")).contains("\"new\"", "\"ttl\"");
    }

    @Test
    void replaceWritesNothingIfOneKeyHasChangedAndKeepsLeases() {
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/a", "old", lease);
        put("/b", "old");
        connect();
        replaceInResults("old", "new");
        put("/b", "old, theirs");
        driver.click("Replace in 2 values");
        driver.expect("the conflict", () -> driver.showsToast("Nothing was changed"));
        assertThat(get("/a")).isEqualTo("old");

        driver.click("#search-replace");
        driver.type("new\n");
        driver.click("Replace in 2 values");
        assertThat(values(cluster)).isEqualTo(Map.of("/a", "new", "/b", "new, theirs"));
        assertThat(cluster.entry("/a").orElseThrow().lease()).isEqualTo(lease);
        driver.choose(ChangesTool.UNDO);
        driver.expect("the undo", () -> get("/a").equals("old"));
    }

    @Test
    void replacesAnAddressIn150ValuesAfterCorrectingATypingError() {
        IntStream.range(0, 150).forEach(i -> put("/t/%03d".formatted(i), "10.0.0.5:6379"));
        put("/a/longer", "10.0.0.51:6379");
        Map<String, String> before = values(cluster);
        connect();
        replaceInResults("10.0.0.5", "10.0.9.77");
        driver.expect("the error", () -> driver.showsPartly("10.0.9.77:6379") && driver.showsPartly("not atomic"));
        assertThat(driver.shows("1 inside a longer word, 1 replacement")).isTrue();
        double height = dialogHeight();
        driver.press(KeyCode.BACK_SPACE);
        assertThat(dialogHeight()).isEqualTo(height);
        driver.press(KeyCode.ENTER);
        driver.click("Replace in 150 values");
        assertThat(values(cluster).values()).filteredOn("10.0.9.7:6379"::equals).hasSize(150);
        assertThat(get("/a/longer")).isEqualTo("10.0.0.51:6379");

        driver.choose(ChangesTool.UNDO);
        driver.expect("the undo", () -> values(cluster).equals(before));
    }

    private double dialogHeight() {
        Node cancel = driver.usable("#dialog-cancel").orElseThrow();
        return FxExtension.onFx(() -> cancel.getScene().getHeight());
    }

    @Test
    void undoingATestRunLeavesTheKeysOfARestartedService() {
        long ended = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/svc/first", "1", ended);
        put("/svc/limit", "10");
        long revision = cluster.revision();
        cluster.expireLease(ended);
        cluster.put("/svc/second", "2", cluster.grantLease(Duration.ofHours(1)));
        put("/svc/limit", "99");
        put("/svc/test", "x");
        connect();
        previewRestoreOf(revision);
        driver.click("Delete 1 added since");
        assertThat(driver.shows("2 with a lease or TTL")).isTrue();
        driver.click("#dialog-action");
        assertThat(values(cluster)).isEqualTo(Map.of("/svc/limit", "10", "/svc/second", "2"));
    }

    @Test
    void restoreOfOneKeyOffersAllKeys() {
        List.of("/a/key", "/b/key").forEach(key -> put(key, "old"));
        long revision = cluster.revision();
        List.of("/a/key", "/b/key").forEach(key -> put(key, "new"));
        connect();
        driver.reveal("/a/key");
        previewRestoreOf(revision);
        driver.expect("the key", () -> driver.shows("Restore 1 key, overwriting 1"));
        driver.click("#restoreKeys-all");
        driver.click("Restore 2 keys, overwriting 2");
        assertThat(values(cluster).values()).containsExactly("old", "old");
    }

    @Test
    void comparesADirectoryWithItsExportAndMakesItMatch() {
        put("/pay/version", "4.11");
        put("/pay/legacy", "true");
        put("/other", "1");
        Map<String, String> before = values(cluster);
        connect();
        driver.reveal("/pay");
        driver.choose(AppCommand.EXPORT);
        Path file = home.resolve("pay.json");
        driver.enter("#export-place", file.toString());
        driver.click("#dialog-action");
        driver.expect("the file", () -> Files.exists(file));
        put("/pay/version", "4.12");
        put("/pay/wallet", "true");
        cluster.delete("/pay/legacy");

        driver.choose(AppCommand.COMPARE_WITH);
        driver.click("Compare with a file\u2026");
        driver.type(file + "\n");
        driver.click("Select all");
        driver.click("Create 1 key, overwrite 1 key, delete 1 key");
        assertThat(values(cluster)).isEqualTo(before);
    }

    private double top(String query) {
        Node node = driver.usable(query).orElseThrow();
        return FxExtension.onFx(() -> node.localToScene(0, 0).getY());
    }

    /** The table behind the dialog has the same keys. */
    private void clickRow(String key) {
        Node table = driver.usable("#differences-table").orElseThrow();
        Node cell = driver.robot().from(table).lookup(key).query();
        driver.robot().clickOn(cell);
        driver.settle();
    }

    private void replaceInResults(String old, String by) {
        driver.choose(SearchTool.OPEN);
        driver.type(old);
        driver.advance(Duration.ofSeconds(1));
        driver.click("#search-values");
        driver.click("#search-replace");
        driver.type(by + "\n");
    }

    private void previewRestoreOf(long revision) {
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.enter("#revision", String.valueOf(revision));
        driver.press(KeyCode.ENTER);
        driver.click("#revision-restore");
    }

    private void replaceInPreview(String old, String by) {
        driver.click("#preview-value");
        driver.press(KeyCode.SHORTCUT, KeyCode.F);
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(old);
        driver.advance(Duration.ofSeconds(1));
        driver.press(KeyCode.ESCAPE);
        driver.press(KeyCode.BACK_SPACE);
        driver.type(by);
    }

    private static Map<String, String> values(TestCluster of) {
        return of.entries().stream()
                .collect(Collectors.toMap(
                        entry -> entry.key().toString(), entry -> entry.value().toString()));
    }
}
