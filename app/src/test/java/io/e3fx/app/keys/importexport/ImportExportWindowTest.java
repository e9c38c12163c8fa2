package io.e3fx.app.keys.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.changes.Task;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.KeyNames;
import io.e3fx.keyspace.formats.ListMode;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Import, export, comparison and copying between keyspaces. */
class ImportExportWindowTest extends KitWindow {

    @Test
    void importShowsPreviewAndSkipsKeysModifiedAfterIt() throws Exception {
        put("/app/a", "1");
        put("/app/b", "1");
        put("/app/same", "x");
        Path file = Files.writeString(home.resolve("app.env"), "a=2\nb='it is 2'\nc=3\nsame=x\n");
        openPage(ApiVersion.V3);
        driver.expect("the directory", () -> driver.isInTree("/app"));
        driver.reveal("/app");
        driver.expect("the key is selected", () -> driver.isInTree("/app/a"));
        importIntoSelection();
        driver.expect("the dialog", () -> driver.hasFocus("#import-file"));
        driver.type(file.toString());
        driver.press(KeyCode.ENTER);
        driver.expect(
                "the preview",
                () -> driver.shows("Create 1")
                        && driver.shows("Overwrite 2")
                        && driver.shows("1 identical")
                        && driver.shows("27 B"));
        driver.expect("the totals", () -> driver.shows("Create 1 key, overwrite 2 keys"));
        assertThat(driver.showsPartly("\u2192 it is 2")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        put("/app/a", "theirs");
        driver.click("#dialog-action");
        driver.expect("the others are done", () -> get("/app/c").equals("3"));
        driver.expect("one conflict", () -> skipped() == 1);
        assertThat(get("/app/a")).isEqualTo("theirs");
        assertThat(get("/app/b")).isEqualTo("it is 2");

        run(ChangesTool.UNDO);
        driver.expect("undone together", () -> get("/app/c").isEmpty());
        driver.expect("the previous value is restored", () -> get("/app/b").equals("1"));
        assertThat(get("/app/a")).isEqualTo("theirs");
    }

    @Test
    void countsValuesThatDifferOnlyInOrderOrSpacingSeparately() throws Exception {
        put("/order", "{\"a\":1,\"b\":2}");
        put("/spacing", "[1,2]");
        put("/data", "[1,2]");
        Path file = Files.writeString(
                home.resolve("app.env"), "order='{\"b\":2,\"a\":1}'\nspacing='[1, 2]'\ndata='[2,1]'\n");
        openPage(ApiVersion.V3);
        importIntoSelection();
        driver.expect("the dialog", () -> driver.hasFocus("#import-file"));
        driver.type(file.toString());
        driver.press(KeyCode.ENTER);
        driver.expect("the counts", () -> driver.showsPartly("2 different only in order, comments or layout"));
    }

    @Test
    void importStoresListsAsSelected() throws Exception {
        Path file = Files.writeString(home.resolve("app.yaml"), "hosts: [a, b]\n");
        openPage(ApiVersion.V3);
        importIntoSelection();
        driver.expect("the dialog", () -> driver.hasFocus("#import-file"));
        driver.type(file.toString());
        driver.press(KeyCode.ENTER);
        driver.expect("a key per item", () -> driver.shows("Create 2 keys"));
        choose("#import-lists", ListMode.JSON);
        driver.click("#dialog-action");
        driver.expect("one key", () -> driver.shows("Create 1 key"));
        driver.click("#dialog-action");
        driver.expect("the list as JSON", () -> get("/hosts").equals("[\"a\",\"b\"]"));
    }

    @Test
    void importsSelectedDocumentsAndListsSkippedEntries() throws Exception {
        Path file = Files.writeString(home.resolve("app.yaml"), "port: 1\na:\nb:\nc:\nfourth:\n---\nport: 2\n");
        openPage(ApiVersion.V3);
        importIntoSelection();
        driver.expect("the dialog", () -> driver.hasFocus("#import-file"));
        driver.type(file.toString());
        driver.press(KeyCode.ENTER);
        driver.click("#import-documents");
        driver.type("1,2");
        driver.press(KeyCode.ENTER);
        driver.expect("the preview", () -> driver.shows("Create 1 key") && driver.shows("fourth"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the later value", () -> get("/port").equals("2"));
    }

    @Test
    void exportRoundTripsIntoAnotherKeyspace() throws Exception {
        put("/app/formula", "=1+1");
        put("/app/in/text", "two\nlines");
        openPage(ApiVersion.V3);
        driver.expect("the directory", () -> driver.isInTree("/app"));
        driver.reveal("/app");
        driver.expect("the key is selected", () -> driver.isInTree("/app/in"));
        run(AppCommand.EXPORT);
        driver.expect("the keys", () -> driver.shows("2 keys. Read at revision 3."));
        choose("#export-format", FileFormat.CSV);
        assertThat(boundsOf("#export-names").getMinX())
                .isGreaterThan(boundsOf("#export-format").getMaxX() + 2);
        Path file = home.resolve("app.csv");
        driver.expect("the table", () -> driver.isUsable("#dialog-action"));
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#export-place")
                        .queryTextInputControl()
                        .setText(file.toString()));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the file", () -> Files.exists(file));

        openPage(ApiVersion.V2);
        run(AppCommand.IMPORT);
        driver.expect("the dialog", () -> driver.hasFocus("#import-file"));
        driver.type(file.toString());
        driver.tabTo("#differences-directory");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("/copy");
        driver.press(KeyCode.ENTER);
        driver.expect("all are new", () -> driver.shows("Create 2"));
        driver.click("#dialog-action");
        driver.expect("the end of the import", () -> driver.showsToast("Created 2 keys by importing into /copy."));
        assertThat(cluster.http("GET", "/v2/keys/copy/formula", "")).contains("\"=1+1\"");

        cluster.http("PUT", "/v2/keys/copy/alone", "value=1");
        run(AppCommand.COMPARE_WITH);
        driver.expect("the dialog", () -> driver.isUsable("#compare-directory"));
        driver.robot().interact(() -> {
            driver.robot()
                    .lookup("#compare-cluster")
                    .queryComboBox()
                    .getSelectionModel()
                    .selectLast();
            driver.robot().lookup("#compare-directory").queryTextInputControl().setText("/app");
            driver.robot()
                    .lookup("#differences-directory")
                    .queryTextInputControl()
                    .setText("/copy");
        });
        driver.click("#dialog-action");
        driver.expect("only one differs", () -> driver.showsPartly("1 only in ") && driver.shows("2 identical"));
        assertThat(driver.shows("Copy as text")).isTrue();
        assertThat(top("#differences-directory"))
                .as("one row of fields leaves the height to the differences")
                .isEqualTo(top("#compare-directory"));
        driver.click("#differences-DELETE");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        assertThat(cluster.http("GET", "/v2/keys/copy/alone", "")).contains("\"errorCode\":100");
        assertThat(cluster.http("GET", "/v2/keys/copy/formula", "")).contains("\"=1+1\"");
    }

    @Test
    void importThatWillNotFitTheQuotaWritesOnlyIfTheUserInsists() throws Exception {
        cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2().withQuotaBytes(100_000));
        put("plain", "1");
        Path file = Files.writeString(home.resolve("large.env"), "large=" + "x".repeat(99_000));
        connect();
        driver.expect("the key", () -> driver.isInTree("plain"));

        run(AppCommand.IMPORT);
        driver.expect("the dialog", () -> driver.hasFocus("#import-file"));
        driver.type(file.toString());
        driver.press(KeyCode.ENTER);
        driver.expect("the size", () -> driver.showsPartly("97 KiB"));
        driver.click("#dialog-action");
        driver.expect("the refusal", () -> driver.showsPartly("its quota is 98 KiB"));
        assertThat(get("large")).isEmpty();

        driver.click("#dialog-action");
        driver.expect(
                "the key has no leading slash, like the other keys",
                () -> get("large").length() == 99_000);
    }

    @Test
    void importStopsWhenAnotherClientTakesTheSpaceAndCanBeContinued() throws Exception {
        cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2().withQuotaBytes(4_000_000));
        put("plain", "1");
        Path file = Files.write(
                home.resolve("many.env"),
                IntStream.range(0, 600)
                        .mapToObj(i -> "k" + i + "=" + "x".repeat(3_500))
                        .toList());
        connect();
        driver.expect("the key", () -> driver.isInTree("plain"));
        run(AppCommand.IMPORT);
        driver.expect("the dialog", () -> driver.hasFocus("#import-file"));
        driver.type(file.toString());
        driver.press(KeyCode.ENTER);
        driver.expect("the size", () -> driver.showsPartly("2.0 MiB"));
        cluster.traffic()
                .beforeNext(
                        request -> request.isWrite()
                                && request.message().orElseThrow().getSerializedSize() > 100_000,
                        () -> cluster.put("other", "x".repeat(2_500_000)));

        driver.click("#dialog-action");
        kit.clock().advance(Duration.ofSeconds(1));
        driver.expect("the reason", () -> driver.showsPartly("so they were not sent"));
        assertThat(cluster.state().v3().spaceQuota().alarms()).isEmpty();
        assertThat(cluster.entries()).hasSizeBetween(100, 500);

        cluster.delete("other");
        cluster.compact(cluster.revision());
        driver.advance(Duration.ofSeconds(5));
        driver.click("Continue");
        kit.clock().advance(Duration.ofSeconds(1));
        driver.expect("all keys", () -> cluster.entries().size() == 601);
    }

    @Test
    void importKeepsFullNamesAndOffersOnlyOptionsThatMatter() throws Exception {
        put("/svc/name", "web");
        connect();
        driver.reveal("/svc/name");
        run(AppCommand.IMPORT);
        preview("ttl.csv", "key,value,ttl\n/svc/name,web,60\n");
        assertThat(driver.isUsable("#import-ttls")).isTrue();
        preview("relative.yaml", "hosts: [a]\n");
        assertThat(driver.isUsable("#import-lists")).isTrue();
        assertThat(driver.showsPartly("do not start with /")).isTrue();

        preview("keys.yaml", "/app/host: db\n");
        assertThat(List.of("#import-lists", "#import-documents", "#import-ttls"))
                .noneMatch(driver::isUsable);
        driver.click("Create 1 key");
        assertThat(get("/app/host")).isEqualTo("db");
    }

    @Test
    void exportFollowsTheTypedExtensionAndIsImportedWhereItCameFrom() throws Exception {
        put("/app/host", "db1");
        put("/svc/names/0", "web");
        connect();
        driver.reveal("/app");
        run(AppCommand.EXPORT);
        Path file = Files.createDirectory(home.resolve("out")).resolve("app.yml");
        driver.enter("#export-place", file.toString());
        choose("#export-names", KeyNames.RELATIVE);
        assertThat(driver.isUsable("#export-lists")).isFalse();
        driver.click("#dialog-action");
        assertThat(file).hasContent("host: \"db1\"");

        driver.reveal("/svc");
        run(AppCommand.EXPORT);
        assertThat(FxExtension.onFx(() -> driver.robot()
                        .lookup("#export-place")
                        .queryTextInputControl()
                        .getText()))
                .isEqualTo(file.resolveSibling("svc.json").toString());
        driver.expect("the option for lists", () -> driver.isUsable("#export-lists"));
        driver.click("#dialog-cancel");
        run(AppCommand.IMPORT);
        preview("out/app.yml", "host: db2\n");
        driver.click("Overwrite 1 key");
        assertThat(get("/app/host")).isEqualTo("db2");
    }

    @Test
    void directoryOfAReceivedFileIsReplacedOnlyIfTheUserSelectsIt() throws Exception {
        put("/production/db/host", "old");
        connect();
        driver.reveal("/production");
        importIntoSelection();
        preview("received.yaml", "/staging:\n  db:\n    host: new\n");
        driver.expect("a new key", () -> driver.shows("Create 1 key"));

        driver.click("#import-source");
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.ENTER);
        driver.expect(
                "the refreshed preview",
                () -> driver.shows("In each name, the destination takes the place of /staging/")
                        && driver.shows("Overwrite 1 key"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        assertThat(get("/production/db/host")).isEqualTo("old");
        driver.click("Overwrite 1 key");
        assertThat(get("/production/db/host")).isEqualTo("new");
    }

    @ParameterizedTest
    @EnumSource(names = {"CSV", "ETCDCTL"})
    void destinationReplacesTheDirectoryOfARememberedExport(FileFormat format) {
        put("/apps/pay/db/host", "db");
        put("/sandbox/note", "x");
        connect();
        driver.reveal("/apps/pay");
        run(AppCommand.EXPORT);
        choose("#export-format", format);
        String file = home.resolve("out." + format.extension()).toString();
        driver.enter("#export-place", file);
        driver.click("#dialog-action");

        driver.reveal("/sandbox");
        importIntoSelection();
        driver.enter("#import-file", file);
        driver.click("Show differences");
        driver.click("Create 1 key");
        assertThat(get("/sandbox/db/host")).isEqualTo("db");
    }

    @Test
    void namesThatCollideInTheDestinationCanAllBePrefixed() throws Exception {
        put("/copy/note", "x");
        connect();
        driver.reveal("/copy");
        importIntoSelection();
        driver.enter(
                "#import-file",
                Files.writeString(home.resolve("all.yaml"), "/a: 1\n/copy/a: 2\n")
                        .toString());
        driver.click("Show differences");
        driver.expect("the list", () -> driver.isUsable("#import-source"));
        choose("#import-source", Bytes.EMPTY);
        driver.click("Create 2 keys");
        assertThat(List.of(get("/copy/a"), get("/copy/copy/a"))).containsExactly("1", "2");
    }

    @Test
    void exportOfADirectoryIsComparedOnlyWithThatDirectory() throws Exception {
        List.of("/app/host", "/app/added", "/other/host").forEach(key -> put(key, "1"));
        connect();
        run(AppCommand.IMPORT);
        preview("app.yaml", "/app:\n  host: 1\n");
        driver.click("#differences-find");
        driver.expect(
                "the added key", () -> driver.shows("Delete 1 that the source lacks") && driver.shows("1 identical"));
    }

    @Test
    void importClaimsNothingAboutKeysThatItHasNotRead() throws Exception {
        List.of("/app/host", "/app/port", "/app/added").forEach(key -> put(key, "1"));
        connect();
        run(AppCommand.IMPORT);
        preview("app.yaml", "/app:\n  host: 1\n  port: 1\n");

        assertThat(driver.texts()).contains("The destination already has these keys and values.");
    }

    @Test
    void exportMentionsTheOtherKeyspaceOnlyIfItHasKeys() {
        cluster.http("PUT", "/v2/keys/a", "value=1");
        openPage(ApiVersion.V2);
        run(AppCommand.EXPORT);
        driver.expect("the keys", () -> driver.showsPartly("1 key."));
        assertThat(driver.showsPartly("The v3 keys")).isFalse();
        driver.click("#dialog-cancel");

        put("/b", "1");
        driver.advance(Duration.ofSeconds(10));
        run(AppCommand.EXPORT);
        driver.expect("the warning", () -> driver.showsPartly("The v3 keys"));
    }

    @Test
    void swappedComparisonChangesTheOtherClusterUnderItsSafeguards() {
        TestCluster production = cluster;
        put("/app/a", "old");
        connect();
        driver.choose(AppCommand.PRODUCTION);
        cluster = kit.cluster();
        put("/staging/a", "new");
        connect();
        driver.reveal("/staging");
        run(AppCommand.COMPARE_WITH);
        driver.enter("#compare-directory", "/app");
        driver.click("#compare-swap");
        driver.expect("the direction", () -> driver.showsPartly("old \u2192 new"));
        driver.click("1 different");
        assertThat(driver.isUsable("#production-line")).isTrue();
        driver.click("Overwrite 1 key");
        assertThat(get("/staging/a")).isEqualTo("new");

        cluster = production;

        assertThat(get("/app/a")).isEqualTo("new");
    }

    private void preview(String name, String content) throws Exception {
        driver.enter(
                "#import-file", Files.writeString(home.resolve(name), content).toString());
        driver.click("Show differences");
        driver.expect("the preview", () -> driver.isUsable("#differences-find"));
    }

    @Test
    void copiesKeysToAnotherOpenCluster() throws Exception {
        put("/app/a", "1");
        TestCluster other = kit.cluster();
        driver.robot().interact(() -> wiring.window().openRemote(Endpoint.parseList(other.url())));
        driver.requireLive(ApiVersion.V2);
        openPage(ApiVersion.V3);
        driver.expect("the directory", () -> driver.isInTree("/app"));
        driver.reveal("/app");
        driver.expect("the key is selected", () -> driver.isInTree("/app/a"));
        driver.copyToOtherCluster();
        driver.expect("the plan for the target cluster", () -> driver.showsPartly("Copy 1 key"));
        driver.click("#dialog-action");
        assertThat(other.http("GET", "/v2/keys/app/a", "")).contains("\"value\":\"1\"");
    }

    /** The number of keys that the last task skipped; 0 while it runs. */
    private int skipped() {
        Task task = driver.workspace().cluster().tasks().tasks().getFirst();
        return task.state() instanceof Task.State.Finished(TaskReport report)
                ? report.failures().size()
                : 0;
    }

    private double top(String query) {
        return FxExtension.onFx(
                () -> driver.robot().lookup(query).query().localToScene(0, 0).getY());
    }

    private <T> void choose(String query, T item) {
        driver.robot()
                .interact(() -> driver.robot().lookup(query).<T>queryComboBox().setValue(item));
    }

    private void importIntoSelection() {
        run(AppCommand.IMPORT);
        driver.click("#import-selected");
    }

    private void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
    }

    private Bounds boundsOf(String query) {
        return FxExtension.onFx(() -> {
            Node node = driver.robot().lookup(query).query();
            return node.localToScene(node.getLayoutBounds());
        });
    }
}
