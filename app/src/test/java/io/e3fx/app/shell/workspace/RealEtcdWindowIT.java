package io.e3fx.app.shell.workspace;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Etcdctl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.V3Curl;
import io.e3fx.app.Wiring;
import io.e3fx.app.cluster.clients.ClientsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/**
 * Tests the app against real etcd: a smoke test, and the features that depend on etcd's database file. Other scenarios
 * use {@link KitWindow}.
 */
@Tag("long")
@ExtendWith(FxExtension.class)
@Needs({ETCD, ETCDCTL, CURL})
class RealEtcdWindowIT {

    private static final String VALUE = "x".repeat(2_100);
    private static final String ROOT = "--user=root:r";
    private static final String ALARM = "NOSPACE alarm: writes are rejected";

    @TempDir
    static Path sharedFolder;

    private static OneMember shared;

    @TempDir
    Path home;

    private OneMember member = shared;
    private Wiring wiring;
    private ProcessDriver driver;

    @BeforeAll
    static void startEtcd() throws IOException, InterruptedException {
        shared = OneMember.ofEtcdWithoutV2(sharedFolder);
        shared.awaitReady();
    }

    @AfterAll
    static void stopEtcd() {
        shared.close();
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
        if (!member.equals(shared)) {
            member.close();
        }
        driver.close();
    }

    @Test
    void connectsEditsResolvesAConflictAndUndoesADelete() throws Exception {
        put("/app/greeting", "hello");
        put("plain", "no slash");
        driver.click("#address");
        driver.type(member.url());
        driver.click("#connect");
        driver.await("the cluster is shown", ProcessDriver.START, driver::hasWorkspace);
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        driver.await("a leader", () -> driver.count(".member-chip.leader") == 1);
        driver.await(
                "no Clients",
                () -> !driver.workspace()
                        .commands()
                        .offeredProperty(ClientsTool.OPEN)
                        .get());
        driver.await("the directory", () -> driver.shows("/app"));
        driver.reveal("/app/greeting");
        driver.await("the value", () -> driver.value().equals("hello"));

        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("mine");
        put("/app/greeting", "theirs");
        driver.await("the banner", () -> driver.showsPartly("Modified by another client"));
        driver.click("#save");
        driver.await("the conflict", () -> driver.showsPartly("Not saved: modified by another client"));
        assertThat(get("/app/greeting")).isEqualTo("theirs");
        driver.click("Overwrite with mine");
        driver.awaitCluster("mine", () -> get("/app/greeting").equals("mine"));

        driver.click("#delete");
        driver.click("#dialog-action");
        driver.awaitCluster("the key is deleted", () -> get("/app/greeting").isEmpty());
        driver.await("its directory, too", () -> !driver.isInTree("/app"));
        driver.click("#toast-action");
        driver.awaitCluster("the restored key", () -> get("/app/greeting").equals("mine"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    @Test
    void savesASnapshotThatEtcdctlAndTheAppCanRead() throws Exception {
        put("/saved", "in the snapshot");
        Path file = home.resolve("snapshot.db");
        connect();
        driver.open("overview");
        driver.click("#maintenance-SNAPSHOT");
        driver.await("the dialog", () -> driver.hasFocus("#maintenance-typed"));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(file.toString());
        driver.press(KeyCode.ENTER);
        driver.await("the report", () -> driver.showsPartly("Saved: "));

        etcdctl("snapshot", "status", file.toString());
        openSnapshot(file);
        driver.reveal("/saved");
        driver.await("the value", () -> driver.value().equals("in the snapshot"));
    }

    @Test
    void opensACopiedDataDirectory() throws Exception {
        put("/stored", "on disk");
        // Taking a snapshot forces etcd to commit its pending writes to the database file.
        etcdctl("snapshot", "save", home.resolve("unused.db").toString());
        Path data = home.resolve("data");
        Files.copy(
                sharedFolder.resolve("data/member/snap/db"),
                Files.createDirectories(data.resolve("member/snap")).resolve("db"));

        openSnapshot(data);

        driver.click("#banners-more");
        assertThat(driver.shows("This file has no SHA-256 checksum")).isTrue();
        driver.reveal("/stored");
        driver.await("the value", () -> driver.value().equals("on disk"));
    }

    @Test
    void reclaimingSpaceClearsNospaceOnceTheKeysFit() throws Exception {
        member = OneMember.ofEtcdWithoutV2(
                home.resolve("small"), "--quota-backend-bytes=140000", "--backend-batch-limit=1");
        member.awaitReady();
        put("/kept", "yes");
        connect();
        driver.open("overview");
        driver.await("the quota is read", ProcessDriver.START, () -> driver.shows("Healthy"));
        driver.open("keys");
        fill();
        driver.await("the status line", () -> driver.shows("Live, unhealthy") && driver.shows(ALARM));
        assertThat(driver.count("#banners .banner")).isEqualTo(1);

        reclaim();
        driver.await("the operation stops", ProcessDriver.START, () -> driver.showsPartly("Still over quota"));
        assertThat(etcdctl("alarm", "list")).contains("NOSPACE");

        etcdctl("del", "--prefix", "/big/");
        long deleted = revision();
        driver.await(
                "the delete is polled",
                () -> driver.workspace()
                                .members()
                                .clusterProperty()
                                .get()
                                .etcdIndex()
                                .orElse(0)
                        >= deleted);
        driver.robot().interact(() -> driver.workspace().run(AppCommand.PRODUCTION));
        reclaim();
        driver.await("the production safeguard", () -> driver.isUsable("#production-word"));
        assertThat(etcdctl("alarm", "list")).contains("NOSPACE");
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#production-word")
                        .queryAs(TextField.class)
                        .setText("production"));
        driver.click("#dialog-action");

        driver.await("the alarm is disarmed", ProcessDriver.START, () -> driver.showsPartly("NOSPACE was disarmed."));
        driver.await("the banner disappears", () -> driver.shows("Live") && !driver.shows(ALARM));
        assertThat(etcdctl("alarm", "list")).isBlank();
        etcdctl("put", "/new", "accepted");
        assertThat(etcdctl("get", "/kept", "--print-value-only")).isEqualToIgnoringNewLines("yes");
    }

    /**
     * After the restore, the app still holds an auth token that contains a Raft index from the old cluster. Instead of
     * rejecting that token, etcd blocks each request until it reaches that index. The app must recover anyway.
     */
    @Test
    void reloadsARestoredClusterWithAuthAndOverwritesNothing() throws Exception {
        member = OneMember.ofEtcdWithoutV2(home.resolve("member")).awaitReady();
        Path snapshot = home.resolve("snapshot.db");
        etcdctl(ROOT, "put", "/k", "in the snapshot");
        etcdctl(ROOT, "user", "add", "root:r");
        etcdctl(ROOT, "user", "grant-role", "root", "root");
        etcdctl(ROOT, "auth", "enable");
        etcdctl(ROOT, "snapshot", "save", snapshot.toString());
        ConnectionSettings access = ConnectionSettings.of(Endpoint.parseList(member.url()))
                .with(ApiVersion.V3)
                .withCredentials(new Credentials("root", "r"), Accounts.UNKNOWN);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.requireLive(ApiVersion.V3);
        driver.reveal("/k");
        type("lost");
        driver.click("#save");
        type("draft");
        etcdctl(ROOT, "put", "/later", "lost");
        driver.await("revision 4", () -> driver.isInTree("/later"));

        member.restore(snapshot);

        driver.await("the notice", ProcessDriver.START, () -> driver.showsToast("rolled back from revision 4 to 2"));
        driver.await("reloaded", ProcessDriver.START, () -> driver.shows("Live") && driver.isInTree("/k"));
        assertThat(driver.isInTree("/later")).isFalse();
        // After the restore, this put reuses revision 3, which the app's earlier save also had. The app must not
        // overwrite the put, although the mod revision is the one that it expects.
        etcdctl(ROOT, "put", "/k", "theirs");
        assertThat(FxExtension.onFx(() -> driver.workspace()
                        .cluster()
                        .changes()
                        .journalProperty()
                        .get()
                        .nextUndo()))
                .isEmpty();
        driver.reveal("/k");
        driver.await("the draft", () -> driver.isUsable("#save") && driver.isUsable("#editor-notice"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.SAVE));
        driver.await("the conflict", () -> driver.showsPartly("Not saved"));
        assertThat(etcdctl(ROOT, "get", "/k")).contains("theirs");
    }

    private void type(String text) {
        driver.await("the key is editable", () -> driver.isUsable("#edit"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.EDIT));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(text);
    }

    /**
     * Fills the database so far that it exceeds its quota even after defragmentation. etcd accepts the transaction
     * because the request itself is small, but each value then occupies a whole database page.
     */
    private void fill() {
        String puts = IntStream.range(0, 40)
                .mapToObj(i -> "{\"request_put\":{\"key\":\"%s\",\"value\":\"%s\"}}"
                        .formatted(
                                Bytes.of("/big/" + i).base64(), Bytes.of(VALUE).base64()))
                .collect(Collectors.joining(","));
        assertThat(ProcessDriver.curl(member.url() + "/v3/kv/txn", "-d", "{\"success\":[" + puts + "]}"))
                .contains("succeeded");
        assertThat(ProcessDriver.curl(member.url() + "/v3/kv/put", "-d", "{\"key\":\"YQ==\"}"))
                .contains("space exceeded");
        driver.await("the banner", () -> driver.shows(ALARM));
    }

    private void reclaim() {
        driver.click("#reclaim-space");
        driver.await("the data loss warning", () -> driver.showsPartly("all deleted keys are lost permanently"));
        driver.click("#dialog-action");
    }

    private void connect() {
        ConnectionSettings access =
                ConnectionSettings.of(Endpoint.parseList(member.url())).with(ApiVersion.V3);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.requireLive(ApiVersion.V3);
    }

    private void openSnapshot(Path file) {
        driver.robot().interact(() -> wiring.window().openSnapshot(file));
        driver.await("the snapshot", ProcessDriver.START, () -> driver.shows("Snapshot, read-only"));
    }

    private void put(String key, String value) {
        new V3Curl(member.url(), List.of()).put(key, value);
    }

    private String get(String key) {
        return new V3Curl(member.url(), List.of()).get(key);
    }

    private long revision() throws Exception {
        return Long.parseLong(etcdctl("get", "/kept", "-w", "json").replaceAll("(?s).*?\"revision\":(\\d+).*", "$1"));
    }

    private String etcdctl(String... arguments) throws Exception {
        return Etcdctl.run(Stream.concat(Stream.of("--endpoints=" + member.url()), Stream.of(arguments))
                .toList());
    }
}
