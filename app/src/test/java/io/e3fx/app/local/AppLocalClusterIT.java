package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.LocalLogin;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.AppCluster;
import io.e3fx.launcher.cluster.AuthRecord;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.OmittedKeys;
import io.e3fx.launcher.cluster.RootLogin;
import io.e3fx.launcher.cluster.RunningCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.testkit.DefaultPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Tests the app against real member processes that the app starts. */
@ExtendWith(FxExtension.class)
@Tag("long")
@ExtendWith(DefaultPorts.class)
class AppLocalClusterIT {

    private static final Duration START = Duration.ofSeconds(60);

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

    /** All steps share one cluster, because starting a cluster takes seconds. */
    @Test
    void startsClusterEditsKeysInjectsFaultsAndRestarts() throws Exception {
        driver.click("#start-local");
        driver.await("the cluster is shown", START, driver::hasWorkspace);
        driver.await(
                "three members, one leader",
                START,
                () -> driver.count(".member-chip") == 3 && driver.count(".member-chip.leader") == 1);
        driver.requireLive(ApiVersion.V3);
        driver.switchTo(ApiVersion.V2);
        driver.await("the members", () -> driver.count(".member-chip") == 3);
        List<String> endpoints = driver.workspace().members().clusterProperty().get().members().stream()
                .map(member -> member.clientUrl().orElseThrow().toString())
                .toList();

        driver.put(endpoints.get(1) + "/v2/keys/config/greeting", "hello");
        driver.await("the tree shows the new directory", () -> driver.shows("/config"));
        driver.reveal("/config/greeting");
        driver.await("the value is shown", () -> driver.isUsable("#edit"));
        driver.click("#edit");
        driver.robot().push(KeyCode.SHORTCUT, KeyCode.A);
        driver.robot().write("good evening");
        driver.click("#save");
        driver.await("saved", () -> driver.isUsable("#edit"));
        for (String endpoint : endpoints) {
            driver.awaitCluster(
                    "seen at " + endpoint,
                    () -> driver.get(endpoint + "/v2/keys/config/greeting").contains("\"value\":\"good evening\""));
        }
        assertThat(driver.get(endpoints.getFirst() + "/v2/keys/config/greeting"))
                .contains("\"createdIndex\"");

        driver.open("overview");
        showsFaultsInjectedFromTheCommandLine();

        driver.click("#kill-etcd2");
        driver.await("etcd2 is down", () -> driver.count(".member-chip.down") == 1);
        omitsAddressThatAnotherProgramHas("etcd2");
        assertThat(new AppCluster(known()).isOwned()).isTrue();
        driver.click("#start-etcd2");
        driver.await(
                "etcd2 is back",
                START,
                () -> driver.count(".member-chip.down") == 0 && driver.count(".member-chip.degraded") == 0);

        driver.click("#stop-all");
        driver.await("the cluster is shown as stopped", () -> driver.showsPartly(" is stopped"));
        driver.click("Start cluster");
        driver.awaitRestart();
        driver.await(
                "the cluster restarts with its data",
                START,
                () -> driver.shows("Live")
                        && driver.count(".member-chip.leader") == 1
                        && driver.count(".member-chip.follower") == 2);
        // Use a quorum read: two members can elect a leader while the third is still replaying its log.
        assertThat(driver.get(endpoints.getFirst() + "/v2/keys/config/greeting?quorum=true"))
                .contains("good evening");

        send(new ClusterCommand.Down());
        // The app must have released the cluster by the time Down returns, so that the next command need not wait.
        assertThat(known().readStatus().ownership()).isEqualTo(ClusterStatus.Ownership.NONE);
    }

    private void omitsAddressThatAnotherProgramHas(String stopped) throws Exception {
        Endpoint address = known().readStatus().layout().member(stopped).endpoint();
        driver.awaitCluster("the port is free", () -> PortProbe.ofLoopback().isFree(address.port()));
        try (ServerSocket _ = new ServerSocket(address.port(), 50, InetAddress.ofLiteral(address.host()))) {
            driver.await(
                    "the address is omitted",
                    START,
                    () -> !driver.workspace()
                            .cluster()
                            .session()
                            .access()
                            .endpoints()
                            .contains(address));
        }
    }

    private void showsFaultsInjectedFromTheCommandLine() throws Exception {
        send(new ClusterCommand.Isolate("etcd1", Duration.ofMinutes(5)));
        driver.await("the partition", () -> driver.shows("Isolated"));
        send(new ClusterCommand.Pause("etcd3"));
        driver.await("the pause", () -> driver.shows("Paused"));
        driver.await("no quorum", START, () -> driver.showsPartly("No quorum"));
        driver.await("the member is still isolated", () -> driver.shows("Isolated") && driver.showsPartly("Isolation"));
        driver.click("#heal-etcd1");
        driver.await("healed", START, () -> !driver.shows("Isolated") && driver.shows("Live"));
        send(new ClusterCommand.Resume("etcd3"));
        driver.await("all are up", START, () -> driver.count(".member-chip.follower") == 2);
    }

    @Test
    void restartsExternallyStartedClusterAndWipesFailedMember() throws Exception {
        Path data = new ClusterHome(folder).folder(ClusterName.DEFAULT);
        try (LocalCluster theirs = LocalCluster.open(data, NodeRuntime.find(), _ -> {})) {
            theirs.start();
            theirs.awaitReady(START);
            driver.await("the app has found it", () -> driver.hasWorkspace() || driver.shows("3 of 3 running"));
            driver.choose(AppCommand.START_LOCAL);
            driver.await("live", START, () -> driver.shows("Live"));
        }
        driver.await("the cluster is shown as stopped", () -> driver.showsPartly(" is stopped"));
        Files.writeString(data.resolve("etcd2.etcd/member/identity"), "not an identity");

        driver.click("Start cluster");
        driver.awaitRestart();

        driver.await(
                "the cluster is running again",
                START,
                () -> driver.shows("Live") && driver.count(".member-chip.leader") == 1);
        driver.open("overview");
        driver.await("etcd2 has failed", () -> driver.shows("Failed"));
        driver.await(
                "its reason and its log",
                () -> driver.showsPartly("etcd2 exited unexpectedly: ")
                        && driver.showsPartly(data.resolve("etcd2.log").toString()));

        driver.await("the other members are ready", START, () -> driver.isUsable("#wipe-etcd2"));
        driver.click("#wipe-etcd2");
        driver.click("#dialog-action");

        driver.await(
                "all are ready", START, () -> driver.count(".member-chip.follower") == 2 && !driver.shows("Failed"));

        resetsTheRunningCluster();
    }

    private void resetsTheRunningCluster() throws Exception {
        List<Endpoint> endpoints = known().readStatus().layout().endpoints();
        String key = endpoints.getFirst() + "/v2/keys/leftover";
        driver.put(key, "1");
        Workspace before = driver.workspace();

        driver.choose(AppCommand.RESET_LOCAL);
        driver.click("#dialog-action");

        driver.await("the new cluster", START, () -> !driver.workspace().equals(before) && driver.shows("Live"));
        assertThat(known().readStatus().layout().endpoints()).isEqualTo(endpoints);
        assertThat(driver.get(key + "?quorum=true")).contains("Key not found");
    }

    @Test
    void savesAndProtectsBothKeyspaces() throws Exception {
        driver.click("#start-local");
        driver.await("the cluster is ready", START, () -> driver.count(".member-chip.follower") == 2);
        driver.requireLive(ApiVersion.V3);
        List<Endpoint> endpoints = known().endpoints();
        Map<String, String> environment = Map.of("E3FX_HOME", folder.toString());
        assertThat(OmittedKeys.warning(environment, endpoints)).isEmpty();
        String key = endpoints.getFirst() + "/v2/keys/motto";
        ConnectionSettings v3 = ConnectionSettings.of(endpoints).with(ApiVersion.V3);
        assertThat(KeyCounts.NONE.otherKeyspaceInUse(v3, Optional.of(known()))).isEmpty();
        driver.put(endpoints.getFirst() + "/v2/keys/_hidden", "1");
        assertThat(KeyCounts.NONE.otherKeyspaceInUse(v3, Optional.of(known()))).contains("v2");
        driver.put(key, "fresh-plums");
        assertThat(OmittedKeys.warning(environment, endpoints)).isPresent();
        driver.requireLive(ApiVersion.V2);
        driver.switchTo(ApiVersion.V3);

        driver.open("overview");
        driver.await("maintenance", () -> driver.isUsable("#maintenance-SNAPSHOT"));
        driver.click("#maintenance-SNAPSHOT");
        driver.enter("#maintenance-typed", folder.resolve("both.e3fx").toString());
        driver.click("#dialog-action");
        driver.await("saved", START, () -> driver.showsPartly("Saved with v2 and v3 keys"));
        assertThat(folder.resolve("both.e3fx"))
                .content(StandardCharsets.ISO_8859_1)
                .contains("fresh-plums");

        driver.open("access");
        driver.await("the accounts", () -> driver.isUsable("#accounts-ENABLE"));
        driver.click("#accounts-ENABLE");
        driver.type("pw\tpw\n");
        driver.await("root's view", START, () -> driver.showsPartly("signed in as root"));
        assertThat(driver.get(key)).contains("Insufficient credentials");
        assertThat(login().credentials()).isEmpty();
        assertThat(login().advice()).isPresent();

        changePassword("second", true);
        assertThat(login().credentials().map(Credentials::password)).contains("second");
        copiedCommandsOmitOutdatedPassword();
        changePassword("third", false);
        assertThat(known().readStatus().layout().access().credentials()).isEmpty();
        driver.switchTo(ApiVersion.V2);
        driver.await(
                "root's view of v2",
                () -> driver.showsPartly("signed in as root") && driver.isUsable("#accounts-DISABLE"));
        driver.click("#accounts-DISABLE");
        driver.click("#dialog-action");
        driver.await("v2 is open", () -> driver.showsPartly("Authentication is disabled"));
        driver.switchTo(ApiVersion.V3);
        driver.await("v3 is open", START, () -> driver.showsPartly("Authentication is disabled"));
        assertThat(known().readStatus().layout().settings().security().auth()).isFalse();
    }

    private void copiedCommandsOmitOutdatedPassword() throws Exception {
        Credentials root = login().credentials().orElseThrow();
        ConnectionSettings tab = ConnectionSettings.of(known().endpoints()).withCredentials(root, Accounts.UNKNOWN);
        var _ = new AuthRecord(known().folder()).updateLogin(new Credentials("root", "pw"), true);
        assertThat(LocalLogin.usesFile(LocalLogin.verify(known(), tab))).isFalse();
        var _ = new AuthRecord(known().folder()).updateLogin(root, true);
        assertThat(LocalLogin.usesFile(LocalLogin.verify(known(), tab))).isTrue();
    }

    private void changePassword(String password, boolean stores) {
        driver.await("root is selected", () -> driver.isUsable("#accounts-SET_PASSWORD"));
        driver.click("#accounts-SET_PASSWORD");
        driver.type(password + "\t" + password);
        if (stores) {
            driver.click("#accounts-store");
        }
        driver.click("#dialog-action");
        driver.await(
                "signed in again",
                START,
                () -> driver.count("#accounts-password") == 0 && driver.showsPartly("signed in as root"));
    }

    private RootLogin login() throws Exception {
        return new AuthRecord(known().folder()).login(known().readStatus(), ApiVersion.values());
    }

    private void send(ClusterCommand command) throws Exception {
        new RunningCluster(known()).execute(command, NodeRuntime.find());
    }

    private KnownCluster known() {
        return new ClusterHome(folder).cluster(ClusterName.DEFAULT);
    }
}
