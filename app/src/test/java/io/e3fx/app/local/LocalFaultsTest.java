package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.cluster.health.MemberComparisonTool;
import io.e3fx.app.keys.changes.Task;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.testkit.TestCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.control.TabPane;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the app when members of its local cluster fail, or when another cluster takes their address. */
class LocalFaultsTest extends KitWindow {

    private static final int MANY_KEYS = 2_000;

    private KitClusterControl control;

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        cluster = kit.cluster(3);
        control = new KitClusterControl(folder, cluster, kit.clock());
        return control;
    }

    @BeforeEach
    void startClusterByKeyboard() {
        driver.tabTo("#start-local");
        driver.press(KeyCode.SPACE);
        driver.requireLive(ApiVersion.V3);
        driver.switchTo(ApiVersion.V2);
        driver.expect(
                "three members, one leader",
                () -> driver.count(".member-chip") == 3 && driver.count(".member-chip.leader") == 1);
    }

    @Test
    void neverWritesToAnotherClusterAtTheSameAddress() {
        cluster.putV2("/k", "ours");
        edit("mine");
        driver.open("overview");
        driver.click("#stop-all");
        driver.advance(Duration.ofSeconds(5));
        driver.expect(
                "no failure",
                () -> driver.count(".unhealthy") + driver.count(".outage") + driver.count(".member-chip.down") == 0);
        driver.expect("nothing left to stop", () -> !driver.isUsable("#stop-all"));
        driver.expect("no Remove in place of Stop", () -> !driver.shows("Remove\u2026"));
        driver.open("keys");
        driver.expect("stopped", () -> driver.showsPartly("local cluster is stopped") && !driver.shows("No leader"));
        TestCluster other = kit.cluster();
        other.member("m1").listenAt(cluster.member("m1").endpoint());
        for (int i = 0; i < 20; i++) {
            other.putV2("/k", "theirs");
        }
        driver.advance(Duration.ofSeconds(5));
        driver.expect("the banner", () -> driver.showsPartly("local cluster is stopped"));
        assertThat(driver.shows("Switch to that cluster")).isFalse();
        assertThat(driver.isUsable("#save")).isFalse();
        driver.robot().interact(driver.workspace().editor()::save);
        driver.expect("rejected", () -> driver.shows("Not saved"));
        assertThat(driver.shows("Live")).isFalse();
        assertThat(other.http("GET", "/v2/keys/k", "")).contains("\"value\":\"theirs\"");

        // Simulate the launcher, which assigns a new port to a member whose port is taken.
        cluster.member("m1").listenAt(kit.freeEndpoint());
        driver.click("Start cluster");
        driver.expect("the local cluster is connected at another address", () -> driver.shows("Live"));
        assertThat(tabs()).containsOnlyOnce("default (local)");
        driver.reveal("/k");
        driver.expect("the draft is restored", () -> driver.isUsable("#save"));
        driver.click("#save");
        assertThat(cluster.http("GET", "/v2/keys/k", "")).contains("\"value\":\"mine\"");
        assertThat(other.http("GET", "/v2/keys/k", "")).contains("\"value\":\"theirs\"");
    }

    @Test
    void overviewDoesNotAdviseStartingMembersWhoseAddressAnotherClusterHas() {
        driver.open("overview");
        TestCluster other = kit.cluster(3);
        for (String name : List.of("m1", "m2", "m3")) {
            cluster.member(name).kill();
            other.member(name).listenAt(cluster.member(name).endpoint());
        }
        driver.advance(Duration.ofSeconds(30));

        driver.expect("the banner", () -> driver.showsPartly("has another ID"));
        assertThat(driver.texts()).noneMatch(text -> text.contains("Start or resume"));
    }

    @Test
    void backgroundTabNoticesThatItsMembersWereStarted() {
        control.execute(new ClusterCommand.Kill("m1"));
        control.execute(new ClusterCommand.Kill("m2"));
        driver.click("Home");
        driver.advance(Duration.ofSeconds(65));
        driver.expect("the badge", () -> driver.shows("No quorum"));

        control.execute(new ClusterCommand.Start(List.of("m1", "m2")));
        driver.advance(Duration.ofSeconds(6));

        assertThat(driver.texts()).doesNotContain("No quorum");
    }

    @Test
    void browsingPastRevisionDisablesExperiments() {
        put("/k", "1");
        put("/k", "2");
        driver.switchTo(ApiVersion.V3);

        for (boolean isPast : List.of(true, false)) {
            driver.robot().interact(() -> driver.workspace().run(AppCommand.BROWSE_REVISION));
            driver.advance(Duration.ofSeconds(1));
            driver.open("experiments");
            assertThat(driver.isUsable("#experiment-action")).isEqualTo(!isPast);
        }
    }

    @Test
    void readsFromAConnectedMemberOrReportsNoQuorum() {
        String first = readFrom();
        BlockingQueue<WatchUpdate> updates = new LinkedBlockingQueue<>();
        Session byName = byName(driver.workspace().cluster().endpoint(), updates);
        control.execute(new ClusterCommand.Isolate(first, Duration.ofMinutes(5)));
        driver.advance(Duration.ofSeconds(2));
        driver.expect("the member is shown as isolated", () -> driver.shows("Isolated"));
        driver.advance(Duration.ofSeconds(5));
        driver.expect("another one is read from", () -> !readFrom().equals(first) && driver.shows("Live"));
        cluster.putV2("/k", "new");
        driver.expect("the new key is shown", () -> driver.shows("/k"));
        driver.expect(
                "a session at an unadvertised address gets it too",
                () -> updates.stream().anyMatch(update -> update instanceof WatchUpdate.Changed));
        byName.close();
        driver.reveal("/k");
        driver.expect("the key is selected", () -> driver.value().equals("new"));
        driver.robot().interact(() -> driver.workspace().run(MemberComparisonTool.OPEN));
        driver.expect(
                "only its copy is stale",
                () -> driver.count(".replica-stale #verdict-" + first) == 1 && driver.count(".replica-newest") == 2);
        driver.open("keys");

        String second = readFrom();
        control.execute(new ClusterCommand.Pause(second));
        driver.advance(Duration.ofSeconds(3));
        driver.expect("the member is shown as paused", () -> driver.shows("Paused"));
        driver.advance(Duration.ofSeconds(30));
        driver.expect("there is no quorum", () -> driver.showsPartly("No quorum"));
        assertThat(driver.count("#banners .banner.danger")).isEqualTo(1);
        assertThat(driver.shows("Live")).isFalse();
        edit("mine");
        assertThat(driver.isUsable("#save")).isFalse();
        driver.robot().interact(driver.workspace().editor()::save);
        driver.advance(Duration.ofSeconds(55));
        driver.expect("the save fails", () -> driver.shows("Not saved"));

        driver.open("overview");
        driver.expect(
                "the member is still isolated", () -> driver.shows("Isolated") && driver.showsPartly("Isolation"));
        driver.click("#heal-" + first);
        driver.open("keys");
        driver.advance(Duration.ofSeconds(30));
        driver.expect("live again", () -> driver.shows("Live"));
        driver.click("#save");
        driver.expect("saved", () -> !driver.isUsable("#save"));
        control.execute(new ClusterCommand.Resume(second));
        driver.advance(Duration.ofSeconds(5));
        driver.expect("all are present", () -> driver.count(".member-chip.follower") == 2);
    }

    @Test
    void healthOffersTheRemedyForEachInjectedFault() {
        driver.open("overview");
        remedy(new ClusterCommand.Kill("m2"), "m2 was killed", "START");
        remedy(new ClusterCommand.Stop("m2"), "m2 is stopped", "START");
        remedy(new ClusterCommand.Pause("m2"), "m2 is paused", "RESUME");
        remedy(new ClusterCommand.Isolate("m2", Duration.ofMinutes(5)), "m2 is isolated", "HEAL");
    }

    @Test
    void adviceForASlowDiskSuitsALocalCluster() {
        driver.switchTo(ApiVersion.V3);
        driver.open("overview");
        driver.advance(Duration.ofSeconds(15));

        cluster.member("m1").reportFsyncs(5, Duration.ofSeconds(2));
        driver.advance(Duration.ofSeconds(30));

        driver.expect("the advice", () -> driver.showsPartly("set E3FX_HOME") && !driver.showsPartly("--wal-dir"));
    }

    @Test
    void injectsClientFaultsFromTheMemberMenu() {
        driver.open("overview");
        askForClientFault();
        driver.click("#clientFault-duration");
        driver.type("2h");
        driver.click("#dialog-action");
        driver.expect("the limit", () -> driver.showsPartly("from 1ms to 1h"));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("5m");
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(3));
        driver.expect("the badge", () -> driver.showsPartly("Lost responses"));
        driver.open("keys");
        driver.expect("the tab's mark", () -> driver.shows("Client fault"));
        driver.open("overview");
        driver.click("#heal-m2");
        driver.advance(Duration.ofSeconds(3));
        driver.expect("no mark", () -> !driver.shows("Client fault"));

        askForClientFault();
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#clientFault-kind")
                        .queryComboBox()
                        .getSelectionModel()
                        .selectLast());
        driver.click("#dialog-action");
        driver.expect("the confirmation", () -> driver.showsPartly("This deletes every lease and all its keys"));
        assertThat(control.faults()).isEmpty();
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(3));
        driver.open("timeline");
        driver.expect(
                "the events",
                () -> driver.showsPartly("Lost responses cleared on m2")
                        && driver.showsPartly("Lease expiry injected on m2"));
    }

    @Test
    void makeLeaderAsksOnProduction() {
        driver.choose(AppCommand.PRODUCTION);
        driver.open("overview");
        driver.advance(Duration.ofSeconds(2));
        driver.click("#menu-m2");
        driver.click("#LEAD-m2");

        driver.expect("the question", () -> driver.shows("Confirm a change in production"));
        assertThat(driver.shows("m2: Make leader")).isTrue();
    }

    @Test
    void clientFaultAsksOnProduction() {
        driver.choose(AppCommand.PRODUCTION);
        driver.open("experiments");
        driver.click("#experiments-clientFault");
        driver.click("#dialog-action");

        driver.expect("the question", () -> driver.shows("Confirm a change in production"));
        assertThat(control.faults()).isEmpty();
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(3));
        assertThat(control.faults()).hasSize(3);
    }

    @Test
    void slowsAllMembersFromExperimentsAndHealsThemWithOneClick() {
        driver.open("experiments");
        driver.click("#experiments-clientFault");
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(3));
        assertThat(control.faults()).hasSize(3);
        driver.expect("the badges", () -> driver.showsPartly("Client delay"));
        driver.expect("no badge pushes the button out of view", () -> top("#heal-all") < top("Heal"));
        control.execute(new ClusterCommand.Pause("m2"));
        control.execute(new ClusterCommand.Kill("m3"));
        driver.advance(Duration.ofSeconds(3));

        driver.click("#heal-all");
        driver.advance(Duration.ofSeconds(5));

        assertThat(control.faults()).isEmpty();
        assertThat(control.read().startCommands()).isEmpty();
        driver.expect("nothing to heal", () -> !driver.isUsable("#heal-all"));
    }

    private double top(String query) {
        return driver.robot().lookup(query).query().localToScene(0, 0).getY();
    }

    private void askForClientFault() {
        driver.click("#menu-m2");
        driver.click("#CLIENT_FAULT-m2");
    }

    private void remedy(ClusterCommand fault, String finding, String command) {
        control.execute(fault);
        driver.advance(Duration.ofSeconds(5));
        driver.expect(finding, () -> driver.shows(finding) && !driver.showsPartly("network"));
        boolean isMarked = fault instanceof ClusterCommand.Pause || fault instanceof ClusterCommand.Isolate;
        assertThat(driver.count(".tab-problem.warning")).isEqualTo(isMarked ? 1 : 0);
        assertThat(driver.shows("Member isolated")).isEqualTo(fault instanceof ClusterCommand.Isolate);
        driver.click(command.equals("HEAL") ? "#heal-m2" : "#members-" + command + "-m2");
        driver.advance(Duration.ofSeconds(5));
        driver.expect("recovered", () -> !driver.shows(finding) && driver.count(".member-chip.follower") == 2);
    }

    @Test
    void bulkCopySurvivesTheLossOfTheLeader() throws Exception {
        try (V2Client other = new V2Client(cluster.endpoints(), kit.options())) {
            for (int i = 0; i < MANY_KEYS; i++) {
                cluster.putV2("/many/k" + i, "v" + i);
            }
            driver.reveal("/many");
            driver.robot().interact(() -> driver.workspace().run(AppCommand.DUPLICATE));
            driver.click("#dialog-action");
            driver.expect("the plan", () -> driver.isUsable("#differences-table"));
            AtomicInteger writes = new AtomicInteger();
            cluster.traffic()
                    .dropNextResponse(
                            request -> request.isWrite() && writes.incrementAndGet() == MANY_KEYS / 10,
                            () -> control.execute(new ClusterCommand.Kill(
                                    cluster.leader().orElseThrow().name())));
            driver.click("#dialog-action");
            driver.advance(Duration.ofSeconds(5));
            driver.expect("the leader is down", () -> driver.count(".member-chip.down") == 1);
            driver.expect("the task has finished", () -> task().state() instanceof Task.State.Finished);
            assertThat(((Task.State.Finished) task().state()).report().isAllDone())
                    .as("all done: %s", task().state())
                    .isTrue();
            assertThat(other.get("/many-copy").value().nodes()).hasSize(MANY_KEYS);
        }
    }

    @Test
    void sessionWithOneEndpointFailsOverToDiscoveredMembers() throws Exception {
        BlockingQueue<WatchUpdate> updates = new LinkedBlockingQueue<>();
        BlockingQueue<ObservedCluster> seen = new LinkedBlockingQueue<>();
        try (Session session = new Session(
                ConnectionSettings.of(List.of(cluster.member("m2").endpoint())).withEnvironment(kit.environment()),
                updates::add,
                poll -> seen.add(poll.cluster()),
                _ -> {},
                _ -> {},
                new PasswordGuard.Sightings())) {
            session.start();
            driver.expect("live", () -> updates.stream().anyMatch(WatchUpdate.Live.class::isInstance));
            driver.expect("all members are polled", () -> seen.stream().anyMatch(view -> view.upCount() == 3));
            driver.open("overview");
            driver.click("#kill-m2");
            driver.advance(Duration.ofSeconds(2));
            driver.expect("m2 is down", () -> driver.count(".member-chip.down") == 1);
            assertThat(session.keys().create(Key.of("/config/after"), Bytes.of("1"), Ttl.NONE))
                    .isInstanceOf(WriteOutcome.Applied.class);
            driver.expect(
                    "its watch continues elsewhere",
                    () -> updates.stream()
                            .anyMatch(update -> update instanceof WatchUpdate.Changed changed
                                    && changed.event().node().path().equals(TreePath.of("/config/after"))));
        }
    }

    /** Connects to one member through {@code localhost}, an address that the member does not advertise. */
    private Session byName(Endpoint member, BlockingQueue<WatchUpdate> updates) {
        Endpoint named = Endpoint.parse("http://localhost:" + member.uri().getPort());
        Session session = new Session(
                ConnectionSettings.of(List.of(named)).withEnvironment(kit.environment()),
                updates::add,
                _ -> {},
                _ -> {},
                _ -> {},
                new PasswordGuard.Sightings());
        session.start();
        driver.expect("live", () -> updates.stream().anyMatch(WatchUpdate.Live.class::isInstance));
        return session;
    }

    private void edit(String draft) {
        driver.reveal("/k");
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(draft);
    }

    private Task task() {
        return driver.workspace().cluster().tasks().tasks().getFirst();
    }

    private String readFrom() {
        URI url = FxExtension.onFx(() -> driver.workspace().cluster().endpoint().uri());
        return members().stream()
                .filter(member -> member.clientUrl().equals(Optional.of(url)))
                .findFirst()
                .orElseThrow()
                .name();
    }

    private List<ObservedMember> members() {
        return FxExtension.onFx(
                () -> driver.workspace().members().clusterProperty().get().members());
    }

    private List<String> tabs() {
        return FxExtension.onFx(() -> driver.robot().lookup(".clusters").<TabPane>query().getTabs().stream()
                .map(tab -> tab.getText())
                .toList());
    }
}
