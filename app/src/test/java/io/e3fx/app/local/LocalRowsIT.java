package io.e3fx.app.local;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.testkit.DefaultPorts;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.AccessibleAttribute;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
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

/** Manages local clusters in the app, with real members, through the operations that the command line also offers. */
@ExtendWith(FxExtension.class)
@Tag("long")
@ExtendWith(DefaultPorts.class)
@Needs({CURL, ETCDCTL})
class LocalRowsIT {

    private static final Duration START = Duration.ofSeconds(60);

    @TempDir
    Path home;

    private Wiring wiring;
    private ProcessDriver driver;

    @Start
    void start(Stage stage) {
        wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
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
    void managesNamedClusterFromCreationToDeletion() throws Exception {
        createCluster("demo", 1);
        assertThat(driver.shows("demo (local)")).isTrue();

        driver.open("overview");
        driver.click("#menu-etcd1");
        driver.await("the menu", () -> driver.shows("Show log"));
        assertThat(List.of("Wipe\u2026", "Remove\u2026"))
                .allMatch(driver::shows)
                .noneMatch(driver::isUsable);
        driver.press(KeyCode.ESCAPE);
        driver.await("the menu is closed", () -> !driver.shows("Show log"));
        driver.click("#add-member");
        driver.click("#dialog-action");
        driver.await("the member has joined", START, () -> driver.count(".member-chip.follower") == 1);
        wipe("etcd2");
        driver.open("logs");
        driver.await("the merged logs", () -> log().contains("etcd1 | ") && log().contains("etcd2 | "));
        choose("etcd2", "Show log");
        driver.await("its log", () -> log().contains("etcd2") && !log().contains("etcd1 | "));
        int before = log().length();
        choose("etcd2", "Kill");
        driver.await("the member is down", START, () -> driver.count(".member-chip.down") == 1);
        driver.click("#start-etcd2");
        driver.open("logs");
        driver.await("the log continues", START, () -> log().length() > before);
        driver.await("the member is up again", START, () -> driver.count(".member-chip.follower") == 1);
        choose("etcd2", "Remove\u2026");
        driver.click("#dialog-action");
        driver.await("the member is removed", START, () -> driver.count(".member-chip") == 1);
        Path data = new ClusterHome(home).folder("demo").resolve("etcd2.etcd");
        driver.await("its data is deleted", START, () -> !Files.exists(data));

        startDefaultCluster();
        pasteFirstCommands();
        runTerminalExamples();
        stopStartAndDelete("demo");
    }

    private void createCluster(String name, int members) {
        driver.click("#new-local");
        driver.await("the dialog", () -> driver.isUsable("#new-cluster-name"));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(name);
        driver.click("#new-cluster-" + members);
        driver.click("#cluster-flags");
        driver.type("--debug=false");
        enterMemory("512m");
        driver.await("the cluster is shown", START, driver::hasWorkspace);
        driver.await("the connection is live", START, () -> driver.shows("Live"));
        driver.await("its size", () -> driver.count(".member-chip") == members);
    }

    private void enterMemory(String size) {
        driver.click("#cluster-memory");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(size);
        driver.click("#dialog-action");
    }

    private void wipe(String member) {
        String before = id(member);
        choose(member, "Wipe\u2026");
        driver.click("#dialog-action");
        driver.await(
                "the member has rejoined with a new ID",
                START,
                () -> !id(member).equals(before) && driver.count(".member-chip.follower") == 1);
    }

    private void choose(String member, String command) {
        driver.open("overview");
        driver.await(
                "the previous command is done",
                START,
                () -> !driver.workspace().members().actions().isBusy());
        driver.click("#menu-" + member);
        driver.await(command + " is enabled", START, () -> driver.isUsable(command));
        driver.click(command);
    }

    /** Returns the member's ID; empty while the cluster has no such member. */
    private String id(String name) {
        return FxExtension.onFx(() -> driver.workspace().members().clusterProperty().get().members().stream()
                .filter(member -> member.name().equals(name))
                .map(ObservedMember::id)
                .findFirst()
                .orElse(""));
    }

    private String log() {
        return FxExtension.onFx(() -> String.valueOf(
                driver.robot().lookup("#log").query().queryAccessibleAttribute(AccessibleAttribute.TEXT)));
    }

    private void startDefaultCluster() {
        driver.click(".clusters .tab");
        driver.click("#start-local");
        driver.await("the default cluster", START, () -> driver.count(".member-chip") == 3);
        driver.await("the connection is live", START, () -> driver.shows("Live"));
    }

    /** A first key appears without a click, whether it comes from the app's example or from a v2 curl command. */
    private void pasteFirstCommands() throws Exception {
        driver.click("#first-example .command .button");
        String example = FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
        assertThat(paste(example)).contains("OK");
        driver.await("the example's key", () -> driver.isInTree("hello"));

        assertThat(paste(example.replace("put hello world", "del hello"))).contains("1");
        driver.click("#first-endpoints");
        String url = FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString())
                .split(",", 2)[0];
        assertThat(paste("curl -L " + url + "/v2/keys/foo -XPUT -d value=\"Hello foo\""))
                .contains("Hello foo");
        driver.await("the v2 key", () -> driver.isInTree("/foo"));
    }

    private static String paste(String line) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", line);
        shell.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
        Process run = shell.redirectErrorStream(true).start();
        String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(run.waitFor()).as("%s: %s", line, output).isZero();
        return output;
    }

    /** Runs the welcome page's example commands verbatim. */
    private void runTerminalExamples() throws Exception {
        driver.click(".clusters .tab");
        driver.click("#menu-local");
        driver.click("#terminal-local");
        driver.await("the examples", () -> driver.shows("curl for v3"));
        List<String> lines = FxExtension.onFx(
                () -> driver.robot().lookup(".terminal-example .command-text").queryAllAs(Label.class).stream()
                        .map(Label::getText)
                        .toList());
        assertThat(lines).hasSize(6);
        driver.click(".request-dialog .button-bar .button");
        for (String line : lines) {
            String output = paste(line);
            if (line.contains("/v3/kv/put")) {
                assertThat(output).contains("revision");
            } else {
                assertThat(output).containsAnyOf("OK", "world", "d29ybGQ=");
            }
        }
    }

    private void stopAndOpenMenu(String name) {
        driver.click("#stop-local-" + name);
        driver.await("the cluster has stopped", () -> driver.isUsable("#start-local-" + name));
        driver.click("#menu-local-" + name);
    }

    private void stopStartAndDelete(String name) throws IOException {
        Path folder = new ClusterHome(home).folder(name);
        driver.click(".clusters .tab");
        stopAndOpenMenu(name);
        driver.click("#settings-local-" + name);
        enterMemory("lots");
        driver.await("the error", () -> driver.showsPartly("Enter a size"));
        assertThat(Files.readString(folder.resolve("cluster.json"))).contains("\"512m\"");
        enterMemory("3 GB");
        driver.await("the dialog is closed", () -> driver.count("#cluster-memory") == 0);
        assertThat(Files.readString(folder.resolve("cluster.json"))).contains("\"3g\"", "--debug=false");
        driver.click("#start-local-" + name);
        driver.awaitRestart();
        driver.await("the connection is live", START, () -> driver.shows("Live"));
        driver.click(".clusters .tab");
        stopAndOpenMenu(name);
        driver.click("#delete-local-" + name);
        driver.await("the folder to delete is named", () -> driver.showsPartly(folder.toString()));
        assertThat(Files.exists(folder)).isTrue();
        driver.click("#dialog-action");
        driver.await("the folder is deleted", () -> !Files.exists(folder));
        driver.await("its tab, too", () -> !driver.shows(name + " (local)"));
        assertThat(driver.isUsable("#show-local")).isTrue();
    }
}
