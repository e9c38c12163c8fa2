package io.e3fx.app.local.experiments;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.ReadOption;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.Observation;
import io.e3fx.launcher.experiment.Observation.Operation;
import io.e3fx.launcher.experiment.Outcome;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
import org.testfx.framework.junit5.Start;

/**
 * Runs every experiment on one local cluster. The test owns the cluster, as {@code e3fx up} would, and the app connects
 * to it.
 */
@ExtendWith(FxExtension.class)
@Tag("long")
class ExperimentsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    @TempDir
    static Path home;

    private static LocalCluster cluster;
    private static KnownCluster known;

    private Wiring wiring;
    private ProcessDriver driver;
    private ExperimentsViewModel model;

    @BeforeAll
    static void startCluster() throws Exception {
        known = new ClusterHome(home).cluster(ClusterName.DEFAULT);
        cluster = LocalCluster.open(known.folder(), ClusterSpec.of(3, FreePorts.next()), NodeRuntime.find(), _ -> {});
        cluster.start();
        cluster.awaitReady(TIMEOUT);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @Start
    void start(Stage stage) {
        wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
        wiring.window().show();
    }

    @BeforeEach
    void connect(FxRobot robot) {
        driver = new ProcessDriver(robot, wiring);

        driver.requireLive(ApiVersion.V3);
        model = driver.workspace().cluster().experiments().orElseThrow();
        robot.interact(() -> driver.workspace().run(ExperimentsTool.OPEN));
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        driver.close();
    }

    @Test
    void everyExperimentHealsItsFaultsAndLeavesKeysUnchanged() throws Exception {
        try (V3Client client = new V3Client(cluster.endpoints(), ClientOptions.defaults())) {
            client.calls()
                    .call(
                            V3Method.PUT,
                            PutRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("k"))
                                    .build());
        }
        try (V2Client client = new V2Client(cluster.endpoints())) {
            client.set("/k", "v");
        }
        List<String> before = contents();
        driver.robot().interact(() -> model.holdProperty().set(Duration.ofSeconds(1)));

        Report killed = complete(Experiment.KILL_LEADER);
        Observation.Leader first = all(killed, Observation.Leader.class).getFirst();
        assertThat(all(killed, Observation.Elected.class)).singleElement().satisfies(next -> {
            assertThat(next.member()).isNotEqualTo(first.member());
            assertThat(next.raftTerm()).isGreaterThan(first.raftTerm());
        });
        assertThat(caughtUp(killed)).containsExactly(first.member());
        driver.await("the observation", () -> driver.showsPartly(first.member() + " caught up after"));

        Report partitioned = complete(Experiment.PARTITION_LEADER);
        assertThat(all(partitioned, Observation.Elected.class)).hasSize(1);
        assertOnlySerializableReadsAreServed(partitioned);

        Report withoutQuorum = complete(Experiment.LOSE_QUORUM);
        assertOnlySerializableReadsAreServed(withoutQuorum);
        assertThat(all(withoutQuorum, Observation.NoLeader.class)).isNotEmpty();
        assertThat(caughtUp(withoutQuorum)).hasSize(2);

        assertThat(caughtUp(complete(Experiment.ROLLING_RESTART))).containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3");

        assertThat(all(complete(Experiment.SLOW_FOLLOWER), Observation.Request.class)
                        .getLast()
                        .latency())
                .isGreaterThanOrEqualTo(Experiment.DELAY);

        List<String> ids = voterIds();
        assertThat(all(complete(Experiment.WIPE_AND_REJOIN), Observation.Rejoined.class))
                .singleElement()
                .satisfies(rejoined -> assertThat(rejoined.memberId()).isNotIn(ids));
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void cancellingFromAnotherPageHealsFaults() throws Exception {
        hold(Experiment.KILL_LEADER);
        assertThat(cluster.quorum().running()).isEqualTo(2);

        driver.open(ToolPanes.KEYS);
        driver.click("#experiment-cancel");

        assertThat(awaitEnd(Experiment.KILL_LEADER).outcome()).contains(new Outcome.Cancelled());
        assertHealed();
    }

    @Test
    void closingTabHealsFaults() throws Exception {
        hold(Experiment.PARTITION_LEADER);

        driver.press(KeyCode.SHORTCUT, KeyCode.W);

        assertThat(awaitEnd(Experiment.PARTITION_LEADER).outcome()).contains(new Outcome.Cancelled());
        assertHealed();
    }

    private void hold(Experiment experiment) {
        driver.robot().interact(() -> model.holdProperty().set(Experiment.MAX_HOLD));
        begin(experiment);
        driver.await(
                "the hold phase",
                TIMEOUT,
                () -> report(experiment).events().stream().anyMatch(ExperimentEvent.Holding.class::isInstance));
    }

    private void begin(Experiment experiment) {
        driver.click("#experiment-" + experiment);
        driver.click("#experiment-action");
        if (experiment == Experiment.WIPE_AND_REJOIN) {
            driver.click("#dialog-action");
        }
    }

    /**
     * Runs the experiment to completion. Does not require the report to show the expected behaviour, because on a busy
     * machine a write may time out.
     */
    private Report complete(Experiment experiment) throws Exception {
        begin(experiment);
        Report report = awaitEnd(experiment);
        assertThat(report.outcome()).as("%s", report).containsInstanceOf(Outcome.Completed.class);
        assertThat(all(report, Observation.Writes.class))
                .singleElement()
                .satisfies(writes -> assertThat(writes.acknowledged()).isPositive());
        driver.await("the outcome", () -> driver.shows("The cluster is healed."));
        assertHealed();
        return report;
    }

    private Report awaitEnd(Experiment experiment) {
        driver.await(
                "the end of " + experiment,
                TIMEOUT,
                () -> report(experiment).outcome().isPresent());
        return report(experiment);
    }

    private Report report(Experiment experiment) {
        return FxExtension.onFx(
                () -> model.reports().getOrDefault(experiment, new Report(experiment, List.of(), Optional.empty())));
    }

    private static void assertOnlySerializableReadsAreServed(Report report) {
        assertThat(all(report, Observation.Request.class))
                .hasSize(3)
                .filteredOn(Observation.Request::isServed)
                .extracting(Observation.Request::operation)
                .containsExactly(Operation.SERIALIZABLE_READ);
    }

    private static void assertHealed() throws Exception {
        assertThat(cluster.quorum().running()).isEqualTo(3);
        for (MemberLayout member : cluster.layout().members()) {
            try (AdminClient admin = new MemberAdmin(member, ClientLimits.defaults()).client()) {
                assertThat(admin.faults().hasNoActiveFaults()).as(member.name()).isTrue();
                admin.barrier();
            }
        }
    }

    private static List<String> voterIds() throws Exception {
        try (AdminClient admin =
                new MemberAdmin(cluster.layout().members().getFirst(), ClientLimits.defaults()).client()) {
            return admin.raft().voterIds();
        }
    }

    /**
     * Returns each member's keys and v3 revision. Omits the v2 index, because a membership change increases it even
     * though no key has changed.
     */
    private static List<String> contents() throws Exception {
        List<String> contents = new ArrayList<>();
        for (Endpoint endpoint : cluster.endpoints()) {
            try (V3Client v3 = new V3Client(List.of(endpoint), ClientOptions.defaults());
                    V2Client v2 = new V2Client(List.of(endpoint))) {
                var range = v3.calls()
                        .call(
                                V3Method.RANGE,
                                RangeRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8("k"))
                                        .build());
                contents.add(range.value().getKvsList() + " " + range.etcdIndex() + " "
                        + v2.get("/k", ReadOption.QUORUM).value());
            }
        }
        return contents;
    }

    private static List<String> caughtUp(Report report) {
        return all(report, Observation.CaughtUp.class).stream()
                .map(Observation.CaughtUp::member)
                .toList();
    }

    private static <T extends Observation> List<T> all(Report report, Class<T> type) {
        return report.events().stream()
                .flatMap(event -> event instanceof ExperimentEvent.Observed observed
                        ? Stream.of(observed.observation())
                        : Stream.empty())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }
}
