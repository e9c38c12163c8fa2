package io.e3fx.app.keys.importexport;

import static io.e3fx.testkit.SentRequest.named;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.settings.SettingsFile;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.testkit.Hold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SaveFilesTest extends KitWindow {

    @TempDir
    Path folder;

    @Test
    void snapshotNameHasClusterAndTime() {
        openSnapshotDialog();

        Path suggested =
                Path.of(FxExtension.onFx(() -> field("#maintenance-typed").getText()));
        assertThat(suggested.getFileName().toString())
                .matches("etcd-[\\w.-]+-\\d{4}-\\d\\d-\\d\\d-\\d{6}\\.db")
                .contains("-" + cluster.endpoints().getFirst().port() + "-");
    }

    @Test
    void snapshotReplacesFileOnlyAfterConfirmation() throws IOException {
        Path file = Files.writeString(folder.resolve("a.db"), "morning");
        openSnapshotDialog();
        save("#maintenance-typed", file);
        expect("Replace a.db?");
        driver.press(KeyCode.ESCAPE);
        assertThat(file).hasContent("morning");

        driver.click("#dialog-action");
        driver.click("Replace file");
        expect("Saved: " + file);
        assertThat(Files.size(file)).isGreaterThan(1000);
    }

    @Test
    void snapshotKeepsFileThatAppearsDuringDownload() throws IOException {
        Path file = folder.resolve("a.db");
        openSnapshotDialog();
        Hold download = cluster.traffic().holdNextRequest(named("Snapshot"));
        save("#maintenance-typed", file);
        Files.writeString(file, "theirs");
        download.release();

        expect("Saved: ");
        assertThat(Files.size(file)).isEqualTo("theirs".length());
        expect("Saved: " + folder.resolve("a-2.db"));
        expect("was not replaced");
    }

    @Test
    void snapshotRejectsFolderBeforeDownload() {
        openSnapshotDialog();
        save("#maintenance-typed", folder);

        expect("Enter a different name");
    }

    @Test
    void exportKeepsFileThatChangedAfterTheQuestion() throws IOException {
        Path file = Files.writeString(folder.resolve("a.json"), "old");
        put("/app/a", "1");
        connect();
        driver.reveal("/app");
        driver.expect("the directory", () -> driver.isInTree("/app/a"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.EXPORT));
        save("#export-place", file);
        Files.writeString(file, "changed");
        driver.click("Replace file");

        assertThat(file).hasContent("changed");
        driver.expect("the warning", () -> driver.showsToast("a.json was not replaced"));
        assertThat(folder.resolve("a-2.json")).content().contains("\"1\"");
    }

    @Test
    void corruptSettingsDoNotReplaceAnEarlierCopy() throws IOException {
        Path earlier = Files.writeString(folder.resolve("settings.json.damaged"), "earlier");
        Files.writeString(folder.resolve("settings.json"), "{");

        assertThat(new SettingsFile(folder).load().corruptFile().orElseThrow()).hasContent("{");
        assertThat(earlier).hasContent("earlier");
    }

    private void openSnapshotDialog() {
        connect();
        driver.open("overview");
        driver.click("#maintenance-SNAPSHOT");
    }

    private void save(String query, Path file) {
        driver.expect("the dialog", () -> driver.isUsable("#dialog-action"));
        driver.robot().interact(() -> field(query).setText(file.toString()));
        driver.click("#dialog-action");
    }

    private TextInputControl field(String query) {
        return driver.robot().lookup(query).queryTextInputControl();
    }

    private void expect(String text) {
        driver.expect(text, () -> driver.showsPartly(text));
    }
}
