package io.e3fx.app.everyday;

import static io.e3fx.app.ProcessDriver.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.cluster.maintenance.MaintenanceTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LastSnapshot;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.Clipboard;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Does the everyday tasks that need the files and the ports of a real member. */
@ExtendWith(FxExtension.class)
@Tag("long")
class EverydayLocalTasksIT {

    @TempDir
    static Path home;

    private Path folder;
    private Wiring wiring;
    private ProcessDriver driver;

    @Start
    void start(Stage stage) throws IOException {
        folder = Files.createTempDirectory(home, "app");
        wiring = new Wiring(stage, Optional.of(folder), Settings.defaults());
        wiring.window().show();
    }

    @BeforeEach
    void drive(FxRobot robot) {
        driver = new ProcessDriver(robot, wiring);
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        driver.close();
    }

    @Test
    void savesAClusterWithOnlyV2KeysEmptiesItAndGetsTheKeysBack() {
        createCluster();
        driver.put(greeting("default"), "good-morning");
        driver.requireLive(ApiVersion.V2);
        save();

        reset();
        assertThat(driver.get(greeting("default"))).contains("Key not found");

        driver.open("overview");
        driver.click("#maintenance-restore");
        driver.click("#dialog-action");
        driver.click("Start a local copy…");
        driver.enter("#new-cluster-name", "copy");
        startOnFreePorts();
        driver.requireLive(ApiVersion.V2);
        driver.await("the restored key", () -> driver.isInTree("/greeting"));
        assertThat(driver.get(greeting("copy"))).contains("good-morning");

        driver.reveal("/greeting");
        driver.await("the value", () -> driver.value().equals("good-morning"));
        driver.copyToOtherCluster();
        driver.await("the preview", () -> driver.shows("Copy 1 key") && driver.isLive(ApiVersion.V2));
        confirm();
        driver.awaitCluster(
                "the key is back", () -> driver.get(greeting("default")).contains("good-morning"));
    }

    @Test
    void returnsToTheSavedStateOnTheSamePorts() throws Exception {
        createCluster();
        String key = greeting("default");
        driver.put(key, "before");
        driver.requireLive(ApiVersion.V2);
        save();
        driver.put(key, "migrated");

        Object process = processId();
        driver.choose(AppCommand.RESET_LOCAL);
        driver.click("#reset-snapshot");
        Path saved = folder.resolve("saved.e3fx");
        byte[] whole = Files.readAllBytes(saved);
        Files.write(saved, Arrays.copyOf(whole, whole.length - 1));
        driver.click("#dialog-action");
        driver.await("the last snapshot is checked", () -> driver.showsPartly(saved + " is corrupt"));
        driver.click("#dialog-cancel");
        assertThat(processId()).isEqualTo(process);
        assertThat(driver.get(key)).contains("migrated");

        Files.write(saved, whole);
        driver.click("#maintenance-restore");
        driver.click("#dialog-action");
        driver.click("Reset to this snapshot…");
        confirmRestart();
        assertThat(driver.get(key)).contains("before");
        assertThat(driver.get(key + "?wait=true&waitIndex=1")).contains("the requested history has been cleared");
        driver.requireLive(ApiVersion.V2);
        assertThat(new LastSnapshot(known()).find()).contains(saved);

        driver.open("overview");
        driver.click("#maintenance-SNAPSHOT");
        driver.click("Include v2 keys (e3fx format)");
        driver.enter("#maintenance-typed", folder.resolve("v3.db").toString());
        confirm();
        driver.await("saved without v2", () -> !new LastSnapshot(known()).find().equals(Optional.of(saved)));
        driver.choose(AppCommand.RESET_LOCAL);
        driver.click("#reset-snapshot");
        driver.click("#dialog-action");
        driver.await("the warning about v2 keys", () -> driver.shows("Reset default anyway"));
        assertThat(driver.get(key)).contains("before");
        confirmRestart();
        assertThat(driver.get(key)).contains("Key not found");
    }

    @Test
    void shrinksAClusterThatIsFullOfHistoryAndKeepsItsKeys() {
        createCluster();
        String v3 = known().endpoints().getFirst() + "/v3/kv/";
        // Each write adds 1 MiB, so that only a status from after the last one shows 12 MiB.
        String value = "QUFB".repeat((1 << 20) / 3);
        for (int i = 0; i < 12; i++) {
            driver.post(v3 + "put", "{\"key\":\"YQ==\",\"value\":\"" + value + "\"}");
        }
        driver.put(greeting("default"), "kept");
        assertThat(known().sizeBytes()).isGreaterThan(12 << 20);
        driver.open("overview");
        driver.await("the status after the writes", () -> driver.showsPartly("12 MiB"));

        driver.choose(MaintenanceTool.RECLAIM);
        confirm();

        driver.await(
                "the result",
                () -> driver.showsPartly("etcd1: 12 MiB → 1.0 MiB. The cluster’s files on disk: 12 MiB → "));
        assertThat(known().sizeBytes()).isLessThan(2 << 20);
        assertThat(driver.post(v3 + "range", "{\"key\":\"YQ==\"}")).contains(value);
        assertThat(driver.get(greeting("default"))).contains("kept");
    }

    @Test
    void settingsRestartARunningClusterOnlyForAValidChange() throws Exception {
        createCluster();
        driver.put(greeting("default"), "kept");
        Object process = processId();
        driver.choose(AppCommand.LOCAL_SETTINGS);
        confirm();

        driver.choose(AppCommand.LOCAL_SETTINGS);
        int port = FreePorts.next();
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            driver.enter("#cluster-port", Integer.toString(port));
            driver.click("Save and restart");
            driver.await("the error", () -> driver.showsPartly("Port " + port + " is in use"));
        }
        assertThat(processId()).isEqualTo(process);

        confirmRestart();
        assertThat(driver.get("http://127.0.0.1:" + port + "/v2/keys/greeting")).contains("kept");
    }

    @Test
    void letsAColleagueConnectOnlyWithThePassword() throws Exception {
        boolean isOnline = !ListenAddress.ALL.networkAddresses(Optional.empty()).isEmpty();
        var _ = ExternalProgram.CURL.path();
        createCluster();
        enableAuthWithoutStoringThePassword();

        driver.choose(AppCommand.SHARE_LOCAL);
        driver.await("the offer", () -> driver.shows("Share and restart"));
        confirmRestart();
        driver.await(
                "the address is announced",
                () -> driver.showsToast(
                        isOnline ? "default accepts other computers at http://" : "no network address"));
        driver.choose(AppCommand.SHARE_LOCAL);
        driver.click("#share-password");
        String password = FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
        String url = FxExtension.onFx(() -> driver.robot()
                .lookup(".dialog-body .command-text")
                .queryLabeled()
                .getText());
        assertThat(url).doesNotContain("127.0.0.1");
        driver.click("Close");
        requiresPassword(url, password);

        driver.open("access");
        driver.click("#accounts-DISABLE");
        driver.await("auth stays", () -> driver.shows("This cluster needs authentication"));
        driver.click("Close");
        reset();
        requiresPassword(url, password);

        driver.open("overview");
        driver.await(
                "where it is shared",
                () -> driver.showsPartly(isOnline ? "Shared with other computers at " + url : "Shared, but"));
        driver.choose(AppCommand.UNSHARE_LOCAL);
        confirmRestart();
        driver.await("it is private", () -> !driver.isUsable("#overview-unshare"));
        assertThat(curl(known().endpoints().getFirst() + "/v2/keys/a", "-u", "root:" + password))
                .contains("createdIndex");
        assertThat(new ClusterHome(folder).cluster("default").listenAddress()).isEmpty();
        if (isOnline) {
            assertThat(curl(url + "/version")).startsWith("curl: (7)");
        }
    }

    private static void requiresPassword(String url, String password) {
        String v2 = url + "/v2/keys/a?value=1";
        assertThat(curl(v2)).contains("Insufficient credentials");
        assertThat(curl(v2, "-XPUT")).contains("Insufficient credentials");
        assertThat(curl(v2, "-XPUT", "-u", "root:" + password)).contains("createdIndex");

        String v3 = url + "/v3/kv/put";
        String put = "{\"key\":\"YQ==\"}";
        String login = "{\"name\":\"root\",\"password\":\"%s\"}".formatted(password);
        String token =
                curl(url + "/v3/auth/authenticate", "-d", login).replaceFirst("(?s).*\"token\":\"([^\"]*).*", "$1");
        assertThat(curl(v3, "-d", put)).contains("user name is empty");
        assertThat(curl(v3, "-d", put, "-H", "Authorization: " + token)).contains("raft_term");
    }

    private static String curl(String url, String... options) {
        // Without a network, the app shows only the address for containers.
        String target = url.replace("host.docker.internal", "127.0.0.1");
        List<String> arguments = new ArrayList<>(List.of("--globoff", "--noproxy", "*", target));
        arguments.addAll(List.of(options));
        return ProcessDriver.curl(arguments.toArray(String[]::new));
    }

    private void save() {
        driver.open("overview");
        String file = folder.resolve("saved.e3fx").toString();
        driver.click("#maintenance-SNAPSHOT");
        driver.enter("#maintenance-typed", file);
        driver.click("#dialog-action");
        driver.await("saved", () -> driver.showsPartly("Saved with v2 and v3 keys"));
    }

    private void createCluster() {
        driver.choose(AppCommand.NEW_LOCAL);
        driver.click("#new-cluster-1");
        startOnFreePorts();
        driver.requireLive(ApiVersion.V3);
    }

    private void startOnFreePorts() {
        driver.enter("#cluster-port", Integer.toString(FreePorts.next()));
        confirm();
        driver.awaitRestart();
    }

    private void enableAuthWithoutStoringThePassword() {
        driver.open("access");
        driver.click("#accounts-ENABLE");
        driver.type("pw\tpw\n");
        driver.await("root's view", START, () -> driver.showsPartly("signed in as root"));
    }

    private void confirmRestart() {
        confirm();
        driver.awaitRestart();
        driver.await("signed in", START, () -> driver.shows("Live"));
    }

    private KnownCluster known() {
        return new ClusterHome(folder).cluster("default");
    }

    private Object processId() throws Exception {
        return known().readStatus().members().getFirst().state().processId().orElseThrow();
    }

    private void reset() {
        Object before = driver.workspace();
        driver.choose(AppCommand.RESET_LOCAL);
        confirm();
        driver.await("the new cluster", START, () -> !driver.workspace().equals(before) && driver.shows("Live"));
    }

    private void confirm() {
        driver.click("#dialog-action");
        driver.await("the dialog has closed", START, () -> driver.count("#dialog-action") == 0);
    }

    private String greeting(String cluster) {
        return new ClusterHome(folder).cluster(cluster).endpoints().getFirst() + "/v2/keys/greeting";
    }
}
