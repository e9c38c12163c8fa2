package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ProcessTable;
import io.e3fx.launcher.cluster.process.ProcessIdentity;
import io.e3fx.launcher.cluster.process.Signals;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.testkit.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests what Home says about local clusters. It reads only files and processes, so idle processes act as members. */
class HomeClustersTest extends KitWindow {
    private final List<Process> members = new ArrayList<>();

    @AfterEach
    void killMembers() {
        members.forEach(Process::destroyForcibly);
    }

    @Test
    void showsEachClusterOnceByName() throws Exception {
        assertThat(names()).containsExactly("default");
        assertThat(driver.shows("Start a local cluster")).isTrue();

        create("demo");
        assertThat(names()).containsExactly("default", "demo");
        assertThat(states()).containsExactly("Not created yet", "Stopped");
        assertThat(driver.shows("Start a local cluster")).isFalse();

        create("default");
        assertThat(names()).containsExactly("default", "demo");
        assertThat(states()).containsExactly("Stopped", "Stopped");
        assertThat(enabledItems("#menu-local")).contains("Settings\u2026", "Delete\u2026");
        assertThat(List.of("#start-local", "#new-local")).allMatch(driver::isUsable);

        driver.press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.P);
        driver.type("demo");
        driver.expect("the palette's entry", () -> driver.shows("Start demo"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP to pause a process")
    void stateFollowsTheMemberProcesses() throws Exception {
        ClusterFiles files = create("default");
        files.markDetached();
        Files.writeString(files.setupFile(), "token");
        runMembers(files);
        assertThat(states()).containsExactly("Not ready: the seed or auth is not in place yet, detached");

        Files.delete(files.setupFile());
        assertThat(states()).containsExactly("3 of 3 running, detached");
        assertThat(List.of("#show-local", "#stop-local", "#new-local")).allMatch(driver::isUsable);
        assertThat(driver.isUsable("#start-local")).isFalse();
        assertThat(enabledItems("#menu-local")).noneMatch(item -> item.matches("(Start|Delete).*"));

        members.get(0).destroyForcibly().waitFor();
        assertThat(states()).containsExactly("2 of 3 running, detached");
        assertThat(enabledItems("#menu-local")).contains("Start all members");

        Signals.pause(members.get(1).pid());
        assertThat(states()).containsExactly("No quorum: 1 of 3 running, 1 paused, detached");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        members.get(2).destroyForcibly().waitFor();
        assertThat(states()).containsExactly("Paused: 0 of 3 running, detached");

        members.get(1).destroyForcibly().waitFor();
        assertThat(states()).containsExactly("Stopped");
        assertThat(driver.isUsable("#start-local")).isTrue();
    }

    @Test
    void sortsNumbersInNamesByValue() throws Exception {
        create("team10");
        create("team2");

        assertThat(names()).containsExactly("default", "team2", "team10");
    }

    @Test
    void measuresTheFolderRarelyAndOnlyWhileHomeIsShown() throws Exception {
        Path data = create("demo").setupFile().resolveSibling("data");
        assertThat(names()).containsExactly("default", "demo");
        Labeled size = (Labeled) driver.usable(".home-size").orElseThrow();

        Files.write(data, new byte[3 << 20]);
        driver.advance(Duration.ofSeconds(10));
        assertThat(size.getText()).doesNotContain("MiB");
        driver.advance(Duration.ofSeconds(30));
        assertThat(size.getText()).isEqualTo("3.0 MiB on disk");

        connect();
        Files.write(data, new byte[5 << 20]);
        driver.advance(Duration.ofMinutes(2));
        assertThat(size.getText()).isEqualTo("3.0 MiB on disk");
        driver.click("Home");
        driver.expect("the new size", () -> driver.shows("5.0 MiB on disk"));
    }

    @Test
    void newClusterMovesNeitherTheOrderNorTheFocus() throws Exception {
        create("shop");
        assertThat(names()).hasSize(2);
        driver.tabTo("#start-local-shop");

        create("alpha");
        create("default");

        assertThat(names()).containsExactly("default", "alpha", "shop");
        assertThat(textsAfterRefresh(".home-address")).hasSize(3).doesNotHaveDuplicates();
        assertThat(driver.robot().lookup("#start-local-shop").query().isFocused())
                .isTrue();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs cat")
    void offersCommandsOnlyForARunningCluster() throws Exception {
        create("default");
        ClusterFiles demo = create("demo");
        assertThat(enabledItems("#menu-local-demo")).doesNotContain("Use in a terminal\u2026");

        demo.markDetached();
        runMembers(demo);
        assertThat(enabledItems("#menu-local-demo")).contains("Use in a terminal\u2026");
        driver.click("#menu-local-demo");
        driver.click("#terminal-local-demo");
        driver.expect("only etcdctl", () -> driver.showsPartly("put hello world") && driver.count(".command") == 3);
        driver.click("curl for v2");
        driver.expect("only curl", () -> driver.showsPartly("/v2/keys/hello") && driver.count(".command") == 3);
        driver.press(KeyCode.ESCAPE);

        for (Process member : members) {
            member.destroyForcibly().waitFor();
        }
        assertThat(enabledItems("#menu-local-demo")).doesNotContain("Use in a terminal\u2026");
    }

    @Test
    void stoppedClusterMentionsItsUnfinishedSeed() throws Exception {
        Files.writeString(create("default").seedingMarker(), "");

        assertThat(states()).containsExactly("Stopped; Start finishes the seed");
    }

    @Test
    void scrollsToTheFailureOfTheLastCluster() throws Exception {
        for (String name : List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m", "n")) {
            create(name);
        }
        Path lock = create("z").lock();
        Files.delete(lock);
        Files.createDirectory(lock);
        assertThat(names()).hasSize(16);
        Button start = driver.robot().lookup("#start-local-z").queryButton();

        driver.robot().interact(start::fire);

        driver.expect("the failure", () -> driver.isUsable("#retry-start"));
        driver.choose(AppCommand.RESET_LOCAL);
        driver.expect(
                "the tab's cluster, not the default",
                () -> driver.shows(Texts.load().get("resetCluster.title", "z")));
        driver.press(KeyCode.ESCAPE);
        driver.press(KeyCode.SHORTCUT, KeyCode.W);
        driver.expect("Retry is in view", () -> {
            Node page = driver.robot().lookup(".welcome").query();
            return page.localToScene(page.getLayoutBounds()).contains(start.localToScene(start.getLayoutBounds()));
        });
    }

    @Test
    void corruptDefaultClusterCanOnlyBeDeleted() throws Exception {
        Path folder = Files.createDirectories(new ClusterHome(home).folder("default"));
        Files.writeString(folder.resolve("cluster.json"), "{");
        assertThat(states()).containsExactly("Cannot read the cluster file");
        assertThat(driver.isUsable("#start-local")).isFalse();
        assertThat(enabledItems("#menu-local")).containsExactly("Delete\u2026");

        driver.click("#menu-local");
        driver.click("#delete-local");
        driver.click("#dialog-action");

        assertThat(names()).containsExactly("default");
        assertThat(driver.shows("Start a local cluster")).isTrue();
    }

    @Test
    void stoppedClusterDoesNotCopyAddressOfAnotherProgram() throws Exception {
        int port = FreePorts.next();
        LocalClusterControl.create(new ClusterHome(home).folder("default"), ClusterSpec.of(1, port));
        assertThat(textsAfterRefresh(".home-address")).containsExactly("127.0.0.1:" + port);

        try (var _ = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            driver.click(".home-address");

            driver.expect("the reason", () -> driver.showsPartly("Nothing was copied"));
        }
    }

    @Test
    void addressCopiesAllEndpoints() throws Exception {
        LocalClusterControl.create(new ClusterHome(home).folder("default"), ClusterSpec.of(3, FreePorts.next()));
        String first = textsAfterRefresh(".home-address").getFirst();

        driver.click(".home-address");

        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString())
                        .split(",", -1))
                .hasSize(3)
                .startsWith("http://" + first);
    }

    @Test
    void emptyClusterOffersTerminalCommands() {
        connect();

        driver.click("Use in a terminal\u2026");

        driver.expect("the command", () -> driver.showsPartly(cluster.url() + " put hello world"));
    }

    private List<String> enabledItems(String menu) {
        driver.advance(Duration.ofSeconds(2));
        return FxExtension.onFx(() -> driver.robot().lookup(menu).queryAs(MenuButton.class).getItems().stream()
                .filter(item -> item.getText() != null && !item.isDisable())
                .map(MenuItem::getText)
                .toList());
    }

    private ClusterFiles create(String name) throws Exception {
        Path folder = new ClusterHome(home).folder(name);
        LocalClusterControl.create(folder, ClusterSpec.ANY);
        return new ClusterFiles(folder);
    }

    private void runMembers(ClusterFiles files) throws Exception {
        ProcessTable table = ProcessTable.EMPTY;
        for (String name : List.of("etcd1", "etcd2", "etcd3")) {
            Process member = new ProcessBuilder("cat").start();
            members.add(member);
            table = table.with(name, new ProcessTable.Run(ProcessIdentity.of(member.toHandle()), Optional.empty()));
        }
        files.saveProcessTable(table);
    }

    private List<String> names() {
        return textsAfterRefresh(".local-row .home-name .label");
    }

    private List<String> states() {
        return textsAfterRefresh(".cluster-state");
    }

    private List<String> textsAfterRefresh(String... selectors) {
        driver.advance(Duration.ofSeconds(2));
        return FxExtension.onFx(() -> Stream.of(selectors)
                .flatMap(selector -> driver.robot().lookup(selector).queryAllAs(Labeled.class).stream())
                .map(Labeled::getText)
                .toList());
    }
}
