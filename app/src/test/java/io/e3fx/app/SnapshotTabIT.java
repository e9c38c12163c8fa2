package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.e3fx.app.changes.ChangesTool;
import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.search.SearchTool;
import io.e3fx.app.session.ConnectionWriteRule;
import io.e3fx.files.Folders;
import io.e3fx.launcher.client.Key;
import io.e3fx.snapshot.SnapshotIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** A backup of the real etcd, opened in the app. */
class SnapshotTabIT extends V3Window {

    /** {@code /app/} and the bytes ff and 00, in base64. */
    private static final String BINARY_KEY = "L2FwcC//AA==";

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofEtcdWithoutV2(folder);
    }

    @Test
    void aDeletedAndCompactedPrefixIsRestoredFromABackupAndUndone() throws Exception {
        put("/app/config", "first");
        put("/app/config", "second");
        ask("put", "{\"key\":\"" + BINARY_KEY + "\",\"value\":\"/wA=\"}");
        String kept = grant();
        String revoked = grant();
        etcdctl("put", "/app/kept", "v", "--lease=" + kept);
        etcdctl("put", "/app/revoked", "v", "--lease=" + revoked);
        put("/other", "old");
        etcdctl("user", "add", "alice:secret");
        Path backup = folder.resolve("backup.db");
        etcdctl("snapshot", "save", backup.toString());
        byte[] saved = Files.readAllBytes(backup);
        etcdctl("del", "/app/", "--prefix");
        etcdctl("lease", "revoke", revoked);
        put("/other", "new");
        etcdctl("compact", "9", "--physical");
        connect();

        openSnapshot(backup);
        assertThat(driver.showsPartly("Revision 7 \u00b7 never compacted")).isTrue();
        assertThat(driver.showsPartly("5 keys")).isTrue();
        browse(kept);
        compareWithTheCluster();

        driver.reveal("/app");
        driver.await(
                "the selection", () -> driver.workspace().keys().selectedKeys().equals(List.of(Key.of("/app"))));
        driver.click("#snapshot-restoreKeys");
        driver.await(
                "the preview",
                () -> driver.shows("4 new.") && driver.showsPartly("1 key has a lease that was not found"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.await("the restore", () -> driver.showsToast("Restore /app"));
        assertThat(etcdctl("get", "/app/config", "--print-value-only")).isEqualTo("second\n");
        assertThat(ask("range", "{\"key\":\"" + BINARY_KEY + "\"}")).contains("\"/wA=\"");
        assertThat(etcdctl("lease", "timetolive", kept, "--keys")).contains("/app/kept");
        assertThat(etcdctl("get", "/app/revoked", "-w", "json")).contains("\"lease\":");
        assertThat(etcdctl("get", "/other", "--print-value-only")).isEqualTo("new\n");

        driver.choose(ChangesTool.UNDO);
        driver.await("the undo", () -> driver.showsToast("Undone: Restore /app"));
        assertThat(etcdctl("get", "/app/", "--prefix")).isEmpty();
        assertThat(backup).hasBinaryContent(saved);
    }

    @Test
    void unusableFilesAreExplainedAndADataDirectoryOpensWithAWarning() throws Exception {
        put("/k", "v");
        Path backup = folder.resolve("backup.db");
        etcdctl("snapshot", "save", backup.toString());
        byte[] saved = Files.readAllBytes(backup);
        expectError(Files.write(folder.resolve("cut.db"), Arrays.copyOf(saved, 3 * 4096)), "is truncated");
        expectError(Files.writeString(folder.resolve("text"), "text\n".repeat(5000)), "not an etcd snapshot");
        expectError(folder, "no readable member/snap/db");
        member.close();

        Path data = folder.resolve("member/data");
        Folders.delete(data.resolve("member/wal"));
        openSnapshot(data);
        assertThat(driver.shows("This file has no SHA-256 checksum")).isTrue();
        assertThat(driver.showsPartly("the latest writes may be missing")).isTrue();
        driver.click("#snapshot-localCopy");
        driver.await("the dialog", () -> driver.isUsable("#new-cluster-from"));
        assertThat(driver.robot()
                        .lookup("#new-cluster-from")
                        .queryTextInputControl()
                        .getText())
                .isEqualTo(data.toString());
        driver.await("the warning", () -> driver.shows("Start anyway"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        closeDialog();

        driver.reveal("/k");
        driver.await("the value", () -> driver.value().equals("v"));
        SnapshotIndex index = driver.workspace().cluster().session().snapshot().orElseThrow();
        driver.await("the tab is closed", () -> {
            if (driver.hasWorkspace()) {
                driver.menuItem(AppCommand.CLOSE_TAB).fire();
            }
            return !driver.hasWorkspace();
        });
        driver.await(
                "the file is closed",
                () -> catchThrowable(() -> index.read(index.changesFrom(1).getFirst())) instanceof IOException);
    }

    private void browse(String lease) throws Exception {
        driver.reveal("/app/config");
        driver.await("the history", () -> driver.value().equals("second") && driver.shows("first"));
        driver.reveal("/app/kept");
        driver.await("the stored TTL", () -> driver.shows("1 h (as stored)") && driver.isUsable("#lease"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        assertThat(List.of(
                        "#page-cluster",
                        "#allow-writing",
                        "#edit",
                        "#ttl-set",
                        "#expires",
                        "#tool-drafts",
                        "#tool-requests"))
                .noneMatch(driver::isUsable);
        assertThat(List.of("Live", "snapshot.invalid")).noneMatch(driver::showsPartly);
        assertThat(List.of(AppCommand.COPY_CURL, AppCommand.EDIT, AppCommand.RECONNECT))
                .noneMatch(command -> driver.menuItem(command).isVisible());
        ConnectionWriteRule rule = driver.workspace().cluster().session().writeRule();
        rule.allow();
        assertThat(rule.allowsWrites()).isFalse();

        driver.open("leases");
        driver.await("the leases", () -> driver.shows("2 shown") && driver.showsPartly(lease));
        assertThat(driver.shows("Time left")).isFalse();
        driver.open("access");
        driver.await("the user", () -> driver.showsPartly("alice"));
        driver.choose(SearchTool.OPEN);
        driver.type("revo");
        driver.press(KeyCode.ENTER);
        driver.await("the hit", () -> driver.showsPartly("/app/revoked"));
        driver.reveal(Key.ROOT);
        driver.await(
                "the root", () -> driver.workspace().cluster().chosenDirectory().isRoot());
    }

    private void compareWithTheCluster() {
        driver.click("#snapshot-compareWith");
        driver.click("#dialog-action");
        driver.await("the differences", () -> driver.shows("1 changed, 4 only here."));
        assertThat(driver.isUsable("#dialog-action")).isFalse();
        closeDialog();
    }

    private void openSnapshot(Path file) {
        driver.robot().interact(() -> wiring.window().openSnapshot(file));
        driver.await("the snapshot", ProcessDriver.START, () -> driver.shows("Snapshot, read-only"));
    }

    private void expectError(Path file, String cause) {
        driver.robot().interact(() -> wiring.window().openSnapshot(file));
        driver.await(cause, () -> driver.showsPartly(cause));
        closeDialog();
    }

    private void closeDialog() {
        driver.press(KeyCode.ESCAPE);
        driver.await("the dialog is closed", () -> Screenshots.windows().size() == 1);
    }

    private String grant() throws IOException, InterruptedException {
        return etcdctl("lease", "grant", "3600").split(" ", -1)[1];
    }

    private String etcdctl(String... words) throws IOException, InterruptedException {
        return Etcdctl.run(Stream.concat(Stream.of("--endpoints=" + member.url()), Stream.of(words))
                .toList());
    }
}
