package io.e3fx.app.connect.snapshot;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Etcdctl;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Screenshots;
import io.e3fx.app.V3Curl;
import io.e3fx.app.Wiring;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/** The data directory of a real etcd that was killed after a delete, a compaction and a defragmentation. */
@Tag("long")
@ExtendWith(FxExtension.class)
@Needs({ETCD, ETCDCTL, CURL})
class RecoveryWindowIT {

    private static final String SEGMENT = "member/wal/0000000000000000-0000000000000000.wal";

    @TempDir
    static Path folder;

    private static Path data;

    @TempDir
    Path home;

    private Wiring wiring;
    private ProcessDriver driver;

    @BeforeAll
    static void killEtcd() throws Exception {
        try (OneMember etcd = OneMember.ofEtcdWithoutV2(folder).awaitReady()) {
            for (String command : List.of(
                    "put /app/a first",
                    "put /app/b second",
                    "put /other x",
                    "del --prefix /app/",
                    "del /other",
                    "put /kept y",
                    "compact --physical 7",
                    "defrag")) {
                Etcdctl.run(List.of(("--endpoints=" + etcd.url() + " " + command).split(" ")));
            }
        }
        data = folder.resolve("data");
    }

    @BeforeEach
    void startApp(FxRobot robot) {
        robot.interact(() -> {
            Stage stage = new Stage();
            stage.setX(0);
            stage.setY(0);
            wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
            wiring.window().show();
        });
        driver = new ProcessDriver(robot, wiring);
    }

    @AfterEach
    void quitApp() throws InterruptedException {
        driver.close();
    }

    @Test
    void opensBeforeADeleteSavesThatStateAndRestoresItsKeys() throws Exception {
        try (OneMember live = OneMember.ofEtcdWithoutV2(Files.createDirectory(home.resolve("live")))
                .awaitReady()) {
            var access = ConnectionSettings.of(Endpoint.parseList(live.url())).with(ApiVersion.V3);
            driver.robot().interact(() -> wiring.window().openRemote(access));
            driver.requireLive(ApiVersion.V3);
            open(data, "The recovery is exact");

            driver.click("#recovered-deletes");
            await("Revisions within reach: 1 to 7.");
            assertThat(driver.shows("/other")).isTrue();
            driver.enter("#deletes-prefix", "/app/");
            driver.press(KeyCode.ENTER);
            driver.await(
                    "only the prefix",
                    ProcessDriver.START,
                    () -> driver.shows("/app/a to /app/b") && !driver.shows("/other"));
            assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
            driver.click("#dialog-action");
            await("data (revision 4)");
            assertThat(driver.shows("data")).as("the first tab stays").isTrue();

            save();
            driver.click("#snapshot-localCopy");
            driver.await(
                    "the same revision",
                    ProcessDriver.START,
                    () -> driver.count("#new-cluster-from") == 1
                            && driver
                                    .robot()
                                    .lookup(".request-dialog .banner-sentence")
                                    .queryAllAs(Label.class)
                                    .stream()
                                    .anyMatch(label -> label.getText().endsWith("3 keys at revision 4.")));
            closeDialog();

            driver.reveal("/app");
            driver.click("#snapshot-restoreKeys");
            await("Restore 2 keys");
            driver.click("#dialog-action");
            driver.await("the restore", () -> driver.showsToast("by restoring /app"));
            assertThat(new V3Curl(live.url(), List.of()).get("/app/b")).isEqualTo("second");
        }
    }

    private void save() throws Exception {
        driver.click("#recovered-save");
        driver.enter("#recovered-path", data.resolve("member/snap/db").toString());
        driver.click("#dialog-action");
        await("would change the source");
        Path saved = home.resolve("saved.db");
        driver.enter("#recovered-path", saved.toString());
        driver.click("#dialog-action");
        await("etcdutl snapshot restore " + saved);
        closeDialog();
        try (SnapshotFile file = SnapshotFile.open(saved, _ -> {})) {
            assertThat(file.hasHash()).isTrue();
            assertThat(file.info().revision()).isEqualTo(4);
        }
    }

    @Test
    void showsARefusalAndAPartialResultWithTheirDamage() throws Exception {
        Path copy = home.resolve("copy");
        Files.createDirectories(copy.resolve("member/wal"));
        Files.writeString(copy.resolve(SEGMENT), "not a WAL".repeat(1000));
        open(copy, "Damaged: db: it is missing.");
        assertThat(driver.showsPartly("no sound starting point")).isTrue();
        closeDialog();

        Files.copy(
                data.resolve("member/snap/db"),
                Files.createDirectories(copy.resolve("member/snap")).resolve("db"));
        open(copy, "Partial recovery");
        assertThat(driver.showsPartly("Acknowledged writes may be missing")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    private void open(Path directory, String expected) {
        driver.robot().interact(() -> wiring.window().openSnapshot(directory));
        await(expected);
    }

    private void await(String text) {
        driver.await(text, ProcessDriver.START, () -> driver.showsPartly(text));
    }

    private void closeDialog() {
        driver.press(KeyCode.ESCAPE);
        driver.await("the dialog is closed", () -> Screenshots.windows().size() == 1);
    }
}
