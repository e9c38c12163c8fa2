package io.e3fx.app.connect.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.e3fx.app.Driver;
import io.e3fx.app.KitSnapshots;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.Screenshots;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CopyCommands.CopyAs;
import io.e3fx.app.session.connection.ConnectionWriteRule;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.TreePath;
import io.e3fx.snapshot.SnapshotIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** A snapshot file, opened in the app. */
class SnapshotWindowTest extends KitWindow {

    /** {@code /app/} and the bytes ff and 00, in base64. */
    private static final String BINARY_KEY = "L2FwcC//AA==";

    private static final int CHECKSUM_BYTES = 32;

    @Test
    void restoresDeletedAndCompactedPrefixFromSnapshotAndUndoesTheRestore() throws Exception {
        put("/app/config", "first");
        put("/app/config", "second");
        callKv("put", "{\"key\":\"" + BINARY_KEY + "\",\"value\":\"/wA=\"}");
        long kept = cluster.grantLease(Duration.ofHours(1));
        long revoked = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/app/kept", "v", kept);
        cluster.put("/app/revoked", "v", revoked);
        put("/other", "old");
        cluster.addUser("alice");
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        byte[] saved = Files.readAllBytes(backup);
        cluster.deletePrefix("/app/");
        cluster.expireLease(revoked);
        put("/other", "new");
        cluster.compact(9);
        connect();

        openSnapshot(backup);
        assertThat(driver.showsPartly("Revision 7 \u00b7 never compacted")).isTrue();
        assertThat(driver.showsPartly("5 keys")).isTrue();
        browse(Lease.hexId(kept));
        compareWithTheCluster();

        driver.reveal("/app");
        driver.expect(
                "the selection", () -> driver.workspace().keys().selectedKeys().equals(List.of(TreePath.of("/app"))));
        driver.click("#snapshot-restoreKeys");
        driver.expect(
                "the preview",
                () -> driver.shows("Restore 2 keys") && driver.shows("New lease, 1 h: its lease is gone"));
        driver.click("#differences-LEASED");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the restore", () -> driver.showsToast("by restoring /app"));
        assertThat(get("/app/config")).isEqualTo("second");
        assertThat(callKv("range", "{\"key\":\"" + BINARY_KEY + "\"}")).contains("\"/wA=\"");
        assertThat(cluster.entry("/app/kept").orElseThrow().lease()).isEqualTo(kept);
        assertThat(cluster.entry("/app/revoked").orElseThrow().lease()).isNotZero();
        assertThat(get("/other")).isEqualTo("new");

        driver.choose(ChangesTool.UNDO);
        driver.expect("the undo", () -> driver.showsToast("Undone: Restore /app"));
        assertThat(cluster.entries()).containsExactly(cluster.entry("/other").orElseThrow());
        assertThat(backup).hasBinaryContent(saved);
    }

    @Test
    void sortingByTtlPutsLeasedKeysFirstAndSaysThatTtlsAreUnknown() throws Exception {
        put("/jobs/forever", "1");
        cluster.put("/jobs/long", "1", cluster.grantLease(Duration.ofHours(2)));
        cluster.put("/jobs/short", "1", cluster.grantLease(Duration.ofMinutes(10)));
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        openSnapshot(backup);
        driver.reveal("/jobs");

        Node header = driver.robot().lookup(".child-names").query();
        driver.robot().clickOn(driver.robot().from(header).lookup("TTL").<Node>query());

        driver.expect("the footer", () -> driver.showsPartly("Unknown TTLs are not sorted"));
        assertThat(Stream.of("forever", "long", "short").sorted(Comparator.comparingDouble(this::rowY)))
                .containsExactly("long", "short", "forever");
    }

    private double rowY(String name) {
        Node table = driver.robot().lookup("#directory-table").query();
        Node label =
                driver.robot().from(table).lookup(name).match(Driver::isShown).query();
        return FxExtension.onFx(() -> label.localToScene(0, 0).getY());
    }

    @Test
    void clusterPageRestoresFromASnapshotAndListsAddedKeysUnselected() throws Exception {
        put("/app/changed", "old");
        put("deleted", "old");
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        put("/app/changed", "new");
        put("/added", "new");
        cluster.delete("deleted");
        connect();
        driver.open("overview");

        driver.click("#maintenance-restore");
        driver.enter("#snapshot-path", backup.toString());
        driver.click("#dialog-action");
        driver.expect("the differences", () -> driver.shows("Overwrite 1") && driver.shows("Delete 1 only here"));
        driver.click("Create 1 key, overwrite 1 key");

        assertThat(List.of(get("/app/changed"), get("deleted"), get("/added"))).containsExactly("old", "old", "new");
    }

    @Test
    void restoreDoesNotClaimThatKeysWereAddedSinceTheSnapshot() throws Exception {
        put("/app/host", "staging");
        Path backup = home.resolve("staging.db");
        KitSnapshots.save(cluster, backup);
        cluster = kit.cluster();
        put("/app/own", "production");
        connect();
        openSnapshot(backup);
        driver.reveal("/app");

        driver.click("#snapshot-restoreKeys");

        driver.expect("the preview", () -> driver.shows("/app/own"));
        assertThat(driver.showsPartly("added since")).isFalse();
        assertThat(driver.showsPartly("Delete 1 not in the snapshot")).isTrue();
    }

    @Test
    void restoreDestinationFollowsTheSourceUntilItIsEdited() throws Exception {
        put("/staging/db/host", "old");
        put("/other", "1");
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        put("/staging/db/host", "new");
        connect();
        driver.open("overview");
        driver.click("#maintenance-restore");
        driver.enter("#snapshot-path", backup.toString());
        driver.click("#dialog-action");

        driver.enter("#compare-directory", "/staging");
        driver.click("Show differences");
        driver.expect("only that directory", () -> driver.shows("Overwrite 1 key") && !driver.showsPartly("only here"));

        driver.enter("#differences-directory", "/staging/db");
        driver.enter("#compare-directory", "/staging/db");
        driver.enter("#compare-directory", "/staging");
        driver.click("Show differences");
        driver.click("Create 1 key");
        assertThat(get("/staging/db/db/host")).isEqualTo("old");
    }

    @Test
    void restoreNeedsAnOpenCluster() throws Exception {
        put("/a", "1");
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        openSnapshot(backup);
        driver.expect(
                "the reason",
                () -> driver.showsPartly("No cluster is open") && !driver.isUsable("#snapshot-restoreKeys"));
        connect();
        driver.robot().clickOn(driver.label("backup.db"));
        driver.expect(
                "enabled", () -> !driver.showsPartly("No cluster is open") && driver.isUsable("#snapshot-restoreKeys"));
    }

    @Test
    void restoreOffersEachOpenClusterByName() throws Exception {
        put("/a", "1");
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        connect();
        driver.choose(AppCommand.PRODUCTION);
        cluster = kit.cluster();
        connect();
        openSnapshot(backup);

        driver.click("#snapshot-restoreKeys");

        driver.expect("the choice", () -> driver.isUsable("#other-cluster"));
        assertThat(FxExtension.onFx(() -> {
                    ComboBox<Object> choice =
                            driver.robot().lookup("#other-cluster").queryComboBox();
                    return Stream.of(choice.getValue(), choice.getItems().getLast())
                            .map(each -> choice.getConverter().toString(each).endsWith("(production)"))
                            .toList();
                }))
                .as("whether the suggested cluster, and the last one, are production")
                .containsExactly(false, true);
        assertThat(FxExtension.onFx(() ->
                        driver.robot().lookup("#other-cluster").queryComboBox().getHeight()))
                .isLessThan(50);
        driver.click("#dialog-action");
        driver.expect("the preview", () -> driver.shows("From") && driver.shows("Restore keys"));
        closeDialog();
    }

    @Test
    void timeTravelOffersNoEventsInASnapshot() throws Exception {
        while (cluster.revision() < 3_000) {
            put("/noise", "");
        }
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        connect();
        openSnapshot(backup);
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.expect("the newest change", () -> driver.shows("Revision 3,000 changed /noise"));
        assertThat(FxExtension.onFx(() -> driver.usable("#revision-changes").orElseThrow()))
                .isInstanceOf(Label.class);

        driver.enter("#revision", "8");
        driver.press(KeyCode.ENTER);
        driver.advance(Duration.ofSeconds(3));

        assertThat(driver.shows("2,992 revisions ago")).isTrue();
        assertThat(driver.showsPartly("Show what revision")).isFalse();
    }

    @Test
    void restoresAnEarlierRevisionOfASnapshotWithItsTtls() throws Exception {
        long lease = cluster.grantLease(Duration.ofHours(1));
        long expired = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/app/a", "first", lease);
        cluster.put("/app/b", "gone", expired);
        cluster.expireLease(expired);
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        cluster.expireLease(lease);
        connect();
        openSnapshot(backup);
        driver.reveal("/app");
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.click("#revision-previous");
        driver.expect("the expired key", () -> driver.shows("1 revision ago"));

        driver.click("#revision-restore");
        driver.expect("the source", () -> driver.showsPartly("backup.db at revision 3"));
        driver.expect(
                "the rows",
                () -> driver.shows("New lease, 1 h: its lease is gone")
                        && driver.shows("No expiry: its lease is gone"));
        assertThat(FxExtension.onFx(() -> driver.isUsable("#dialog-action"))).isFalse();
        driver.click("#differences-LEASED");
        driver.click("#dialog-action");
        driver.expect("the restore", () -> driver.showsToast("by restoring /app"));
        assertThat(get("/app/a")).isEqualTo("first");
        assertThat(cluster.entry("/app/b").orElseThrow().lease()).isZero();
        assertThat(cluster.entry("/app/a").orElseThrow().lease()).isNotZero();
    }

    @Test
    void explainsUnusableFilesAndOpensADataDirectoryWithAWarning() throws Exception {
        put("/k", "v");
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        byte[] saved = Files.readAllBytes(backup);
        expectError(Files.write(home.resolve("cut.db"), Arrays.copyOf(saved, 3 * 4096)), "is truncated");
        expectError(Files.writeString(home.resolve("text"), "text\n".repeat(5000)), "not an etcd snapshot");
        expectError(home, "several snapshots: backup.db, cut.db");
        expectError(Files.createDirectory(home.resolve("empty")), "has no snapshot");

        Path data = home.resolve("data");
        Files.write(
                Files.createDirectories(data.resolve("member/snap")).resolve("db"),
                Arrays.copyOf(saved, saved.length - CHECKSUM_BYTES));
        openSnapshot(data);
        driver.click("#banners-more");
        assertThat(driver.shows("This file has no SHA-256 checksum")).isTrue();
        driver.press(KeyCode.ESCAPE);
        assertThat(driver.showsPartly("the latest writes may be missing")).isTrue();
        driver.click("#snapshot-localCopy");
        driver.expect("the dialog", () -> driver.isUsable("#new-cluster-from"));
        assertThat(driver.robot()
                        .lookup("#new-cluster-from")
                        .queryTextInputControl()
                        .getText())
                .isEqualTo(data.toString());
        driver.expect("the warning", () -> driver.shows("Start anyway"));
        driver.enter(
                "#new-cluster-seed",
                Files.writeString(home.resolve("seed.env"), "a").toString());
        driver.click("Start anyway");
        driver.expect("the error in the seed file", () -> driver.shows("Line 1: expected a key and a value."));
        driver.enter("#new-cluster-name", "no name");
        driver.click("Start anyway");
        driver.expect(
                "both errors",
                () -> driver.isUsable("#new-cluster-name-problem") && driver.isUsable("#new-cluster-seed-problem"));
        driver.enter("#new-cluster-name", "copy");
        driver.expect("the corrected name", () -> !driver.isUsable("#new-cluster-name-problem"));
        driver.enter(
                "#new-cluster-seed",
                Files.writeString(home.resolve("seed.yml"), "a: 1\n---\na: 2").toString());
        driver.enter("#import-documents", "2");
        driver.click("Start anyway");
        driver.expect("the selection", () -> driver.shows("1 YAML document is not selected: number 1"));
        driver.expect("no earlier error", () -> !driver.shows("Line 1: expected a key and a value."));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        closeDialog();

        driver.reveal("/k");
        driver.expect("the value", () -> driver.value().equals("v"));
        SnapshotIndex index = driver.workspace().cluster().session().snapshot().orElseThrow();
        driver.choose(AppCommand.CLOSE_TAB);
        assertThat(driver.hasWorkspace()).as("only the key's tab is closed").isTrue();
        driver.choose(AppCommand.CLOSE_TAB);
        assertThat(driver.hasWorkspace()).isFalse();
        driver.expect(
                "the file is closed",
                () -> catchThrowable(() -> index.read(index.changesFrom(1).getFirst())) instanceof IOException);
    }

    private void browse(String lease) throws Exception {
        driver.reveal("/app/config");
        driver.openDetails();
        driver.expect("the history", () -> driver.value().equals("second") && driver.shows("first"));
        driver.reveal("/app/kept");
        driver.openTtl();
        driver.expect("the stored TTL", () -> driver.shows("TTL 1 h (as stored)") && driver.isUsable("#lease"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        assertThat(List.of(
                        "#page-cluster",
                        "#read-only",
                        "#edit",
                        "#ttl-set",
                        "#expires",
                        "#tool-changes",
                        "#tool-requests"))
                .noneMatch(driver::isUsable);
        assertThat(List.of("Live", "snapshot.invalid")).noneMatch(driver::showsPartly);
        assertThat(List.of(CopyAs.CURL.command(), AppCommand.EDIT, AppCommand.RECONNECT))
                .allMatch(command -> driver.menuItem(command).isDisable());
        ConnectionWriteRule rule = driver.workspace().cluster().session().writeRule();
        rule.allow();
        assertThat(rule.allowsWrites()).isFalse();

        driver.open("leases");
        driver.expect("the leases", () -> driver.shows("2 shown") && driver.showsPartly(lease));
        assertThat(driver.shows("Time left")).isFalse();
        driver.open("access");
        driver.expect("the user", () -> driver.showsPartly("alice"));
        driver.choose(SearchTool.OPEN);
        driver.type("revo");
        driver.advance(Duration.ofMillis(400));
        driver.expect("the hit", () -> driver.shows("revoked") && driver.showsPartly("1 match"));
        driver.press(KeyCode.ESCAPE);
        driver.reveal(TreePath.ROOT);
        driver.expect(
                "the root",
                () -> driver.workspace().cluster().selectedDirectory().isRoot());
    }

    private void compareWithTheCluster() {
        driver.click("#snapshot-compareWith");
        driver.click("#dialog-action");
        driver.expect("the differences", () -> driver.showsPartly("1 different, 4 only in "));
        assertThat(driver.shows("Copy as text")).isTrue();
        closeDialog();
    }

    private void openSnapshot(Path file) {
        driver.robot().interact(() -> wiring.window().openSnapshot(file));
        driver.expect("the snapshot", () -> driver.shows("Snapshot, read-only"));
    }

    private void expectError(Path file, String cause) {
        driver.robot().interact(() -> wiring.window().openSnapshot(file));
        driver.expect(cause, () -> driver.showsPartly(cause));
        closeDialog();
    }

    private void closeDialog() {
        driver.press(KeyCode.ESCAPE);
        driver.expect("the dialog is closed", () -> Screenshots.windows().size() == 1);
    }
}
