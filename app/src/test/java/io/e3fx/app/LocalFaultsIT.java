package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.e3fx.app.changes.Task;
import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.health.CompareTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.MemberView;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.app.shell.Settings;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.v2.V2Client;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterSpec;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.Order;
import io.e3fx.testkit.FreePorts;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.scene.control.TabPane;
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

/** What the window says and does when members of its local cluster fail, or strangers take their place. */
@ExtendWith(FxExtension.class)
@Tag("long")
class LocalFaultsIT {

    private static final Duration START = Duration.ofSeconds(60);
    private static final int MANY_KEYS = 2_000;

    @TempDir
    static Path home;

    private Path folder;
    private Wiring wiring;
    private ProcessDriver driver;
    private List<String> urls;

    @Start
    void start(Stage stage) throws Exception {
        folder = Files.createTempDirectory(home, "app");
        found(folder);
        wiring = new Wiring(stage, Optional.of(folder), Settings.defaults());
        wiring.window().show();
    }

    /** On ports of its own, which a stranger can take then. */
    private static void found(Path folder) throws Exception {
        LocalCluster.open(
                        new ClusterHome(folder).folder(ClusterHome.DEFAULT_CLUSTER),
                        ClusterSpec.of(3, FreePorts.next()),
                        NodeRuntime.find(),
                        _ -> {})
                .close();
    }

    @BeforeEach
    void startCluster(FxRobot robot) {
        driver = new ProcessDriver(robot, wiring);
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        driver.switchTo(ApiVersion.V2);
        driver.await("a leader", START, () -> driver.count(".member-chip.leader") == 1);
        driver.await("live", START, () -> driver.shows("Live"));
        urls = members().stream()
                .map(member -> member.clientUrl().orElseThrow().toString())
                .toList();
    }

    @AfterEach
    void end() throws InterruptedException {
        driver.close();
    }

    @Test
    void aStrangerInTheClustersPlaceIsToldAndNothingIsWrittenToIt() throws Exception {
        assumeTrue(OneMember.isEtcdInstalled(), "the real etcd is not installed");
        String key = urls.getFirst() + "/v2/keys/k";
        driver.put(key, "ours");
        edit("mine");
        driver.open("overview");
        driver.click("#stop-all");
        driver.open("keys");
        driver.await("stopped", () -> driver.showsPartly("local cluster is stopped"));
        int port = Endpoint.parse(urls.getFirst()).uri().getPort();
        try (OneMember stranger = OneMember.ofEtcdAt(folder.resolve("stranger"), port)) {
            stranger.awaitServing();
            for (int i = 0; i < 20; i++) {
                driver.put(key, "theirs");
            }
            driver.await("told", START, () -> driver.showsPartly("A different cluster is responding"));
            driver.click("#save");
            driver.await("refused", START, () -> driver.shows("Not saved"));
            assertThat(driver.shows("Live")).isFalse();
            assertThat(driver.get(key)).contains("\"value\":\"theirs\"");

            driver.robot().clickOn("Start cluster");
            driver.await("ours, elsewhere", START, () -> driver.shows("Live"));
            assertThat(tabs()).containsOnlyOnce("Local cluster");
            driver.reveal("/k");
            driver.await("the draft is back", () -> driver.isUsable("#save"));
            driver.click("#save");
            driver.await(
                    "saved",
                    () -> driver.get(driver.workspace().cluster().endpoint() + "/v2/keys/k")
                            .contains("\"value\":\"mine\""));
            assertThat(driver.get(key)).contains("\"value\":\"theirs\"");
        }
    }

    @Test
    void whatIsShownIsReadFromAMemberInTouchWithTheLeaderOrSaidToBeOld() throws Exception {
        String first = readFrom();
        BlockingQueue<WatchUpdate> told = new LinkedBlockingQueue<>();
        Session byName = byName(driver.workspace().cluster().endpoint(), told);
        give(new Order.Isolate(first, Duration.ofMinutes(5)));
        driver.await("it is said to be isolated", () -> driver.shows("Isolated"));
        driver.await("another one is read from", () -> !readFrom().equals(first) && driver.shows("Live"));
        driver.put(driver.workspace().cluster().endpoint() + "/v2/keys/k", "new");
        driver.await("what is new is shown", () -> driver.shows("/k"));
        driver.await(
                "it is told too who asked a member by another name",
                START,
                () -> told.stream().anyMatch(update -> update instanceof WatchUpdate.Changed));
        byName.close();
        driver.reveal("/k");
        driver.await("it is selected", () -> driver.value().equals("new"));
        driver.robot().interact(() -> driver.workspace().run(CompareTool.OPEN));
        driver.await(
                "only its copy is stale",
                START,
                () -> driver.count(".replica-stale #verdict-" + first) == 1 && driver.count(".replica-newest") == 2);
        driver.open("keys");

        String second = readFrom();
        give(new Order.Pause(second));
        driver.await("it is said to be paused", () -> driver.shows("Paused"));
        driver.await("there is no quorum", START, () -> driver.showsPartly("No quorum"));
        assertThat(driver.shows("Live")).isFalse();
        edit("mine");
        driver.click("#save");
        driver.await("the save says it too", START, () -> driver.shows("Not saved"));

        driver.open("overview");
        driver.await(
                "it is still isolated",
                () -> driver.shows("Isolated") && driver.count(".member-link.partitioned") == 2);
        driver.click("#heal-" + first);
        driver.open("keys");
        driver.await("live again", START, () -> driver.shows("Live"));
        driver.click("#save");
        driver.await("saved", START, () -> !driver.isUsable("#save"));
        give(new Order.Resume(second));
        driver.await("all are there", START, () -> driver.count(".member-chip.follower") == 2);
    }

    @Test
    void workOnManyKeysGoesOnWhenTheLeaderDies() throws Exception {
        try (V2Client other = new V2Client(urls.stream().map(Endpoint::parse).toList())) {
            for (int i = 0; i < MANY_KEYS; i++) {
                other.set("/many/k" + i, "v" + i);
            }
            driver.reveal("/many");
            driver.robot().interact(() -> driver.workspace().run(AppCommand.DUPLICATE));
            driver.click("#dialog-action");
            driver.await("the plan", () -> driver.isUsable("#plan-items"));
            driver.robot().interact(this::killLeaderAfterATenth);
            driver.click("#dialog-action");
            driver.await("the leader is down", START, () -> driver.count(".member-chip.down") == 1);
            driver.await("it has ended", START, () -> task().state() instanceof Task.State.Finished);
            assertThat(((Task.State.Finished) task().state()).report().isAllDone())
                    .as("all done: %s", task().state())
                    .isTrue();
            assertThat(other.get("/many-copy").value().nodes()).hasSize(MANY_KEYS);
        }
    }

    /** Uses a listener, because the task may finish before a poll sees its progress or the mouse reaches a button. */
    private void killLeaderAfterATenth() {
        AtomicBoolean wasKilled = new AtomicBoolean();
        driver.workspace().cluster().tasks().tasks().subscribe(() -> {
            List<MemberView> leaders = members(MemberView.Standing.LEADER);
            if (done() > MANY_KEYS / 10 && !leaders.isEmpty() && !wasKilled.getAndSet(true)) {
                driver.workspace().members().kill(leaders.getFirst().name());
            }
        });
    }

    /** A connection to one member at an address that it does not advertise. */
    private Session byName(Endpoint member, BlockingQueue<WatchUpdate> told) {
        Endpoint named = Endpoint.parse("http://localhost:" + member.uri().getPort());
        Session session = new Session(ClusterAccess.of(List.of(named)), told::add, _ -> {}, _ -> {});
        session.start();
        driver.await("live", () -> told.stream().anyMatch(WatchUpdate.Live.class::isInstance));
        return session;
    }

    private void edit(String draft) {
        driver.reveal("/k");
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(draft);
    }

    private void give(Order order) throws Exception {
        new ClusterHome(folder).cluster(ClusterHome.DEFAULT_CLUSTER).give(order, NodeRuntime.find());
    }

    private Task task() {
        return driver.workspace().cluster().tasks().tasks().getFirst();
    }

    private int done() {
        return driver.workspace().cluster().tasks().tasks().stream()
                .map(Task::state)
                .mapToInt(state -> state instanceof Task.State.Running running ? running.doneCount() : 0)
                .sum();
    }

    private String readFrom() {
        URI url = FxExtension.onFx(() -> driver.workspace().cluster().endpoint().uri());
        return members().stream()
                .filter(member -> member.clientUrl().equals(Optional.of(url)))
                .findFirst()
                .orElseThrow()
                .name();
    }

    private List<MemberView> members(MemberView.Standing standing) {
        return members().stream()
                .filter(member -> member.standing() == standing)
                .toList();
    }

    private List<MemberView> members() {
        return FxExtension.onFx(
                () -> driver.workspace().members().clusterProperty().get().members());
    }

    private List<String> tabs() {
        return FxExtension.onFx(() -> driver.robot().lookup(".clusters").<TabPane>query().getTabs().stream()
                .map(tab -> tab.getText())
                .toList());
    }
}
