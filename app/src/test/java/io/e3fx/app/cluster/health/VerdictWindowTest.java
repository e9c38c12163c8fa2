package io.e3fx.app.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.messages.RangeRequest;
import io.e3fx.node.v3.Alarm;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what the app takes as proof of health, and what it does with addresses of different clusters. */
class VerdictWindowTest extends KitWindow {

    @Test
    void healthyNeedsReadsAndCommitsEvenInAReadOnlyTab() {
        cluster = kit.cluster(3);
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.open("overview");
        driver.click("#health-checks");
        driver.expect("proof", () -> driver.shows("Healthy") && driver.shows("Proposals commit: passed"));

        cluster.members().forEach(TestMember::lag);
        driver.advance(Duration.ofSeconds(35));
        driver.expect(
                "the stall",
                () -> driver.shows("Unhealthy")
                        && driver.shows("Linearizable reads: failed")
                        && driver.shows("Proposals do not commit: writes fail"));

        cluster.members().forEach(TestMember::heal);
        driver.advance(Duration.ofSeconds(10));
        driver.expect("recovery", () -> driver.shows("Healthy"));
    }

    @Test
    void checksOfAnIdleTabWriteNoKeyAndAddFewRequests() {
        cluster = kit.cluster(3);
        connect();
        driver.advance(Duration.ofSeconds(30));
        var _ = cluster.traffic().takeRequests();

        driver.advance(Duration.ofSeconds(60));

        List<SentRequest> sent = cluster.traffic().takeRequests();
        assertThat(sent).noneMatch(SentRequest::isWrite);
        assertThat(sent)
                .filteredOn(request ->
                        request.message().orElse(null) instanceof RangeRequest range && !range.getSerializable())
                .hasSizeBetween(3 * 5, 3 * 6);
        assertThat(sent).filteredOn(SentRequest.named("Alarm")).hasSizeBetween(1, 2);
    }

    @Test
    void sendsNoAlarmRequestToAReleaseThatMayNotRestartAfterIt() {
        cluster = kit.cluster(1, MemberFlags.ETCD_3_5_4);
        connect();
        driver.open("overview");
        driver.click("#health-checks");
        driver.expect("proof", () -> driver.shows("Healthy") && driver.shows("Proposals commit: passed"));
        assertThat(cluster.traffic().takeRequests()).noneMatch(SentRequest.named("Alarm"));

        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        driver.advance(Duration.ofSeconds(45));

        driver.expect(
                "the alarm", () -> driver.shows("No alarms: failed") && driver.shows("Proposals commit: not checked"));
        assertThat(cluster.traffic().takeRequests())
                .noneMatch(SentRequest.named("Alarm").or(SentRequest.named("Txn")));
    }

    @Test
    void readOnlyTabProposesNothingToAReleaseWhereListingAlarmsIsUnsafe() {
        cluster = kit.cluster(1, MemberFlags.ETCD_3_5_4);
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.open("overview");
        driver.click("#health-checks");

        driver.expect(
                "the gap",
                () -> driver.shows("Linearizable reads: passed") && driver.shows("Proposals commit: not checked"));
        assertThat(cluster.traffic().takeRequests())
                .noneMatch(SentRequest.named("Alarm").or(SentRequest.named("Txn")));
    }

    @Test
    void totalOutageIsNotMerelyDegraded() {
        cluster = kit.cluster(3);
        connect();
        driver.open("overview");
        driver.click("#health-checks");
        driver.expect("proof", () -> driver.shows("Healthy"));

        cluster.members().forEach(TestMember::kill);
        driver.advance(Duration.ofSeconds(20));

        driver.expect("the outage", () -> driver.shows("Down or unreachable") && !driver.shows("Degraded"));
    }

    @Test
    void v2TabWithoutV3LoginSaysWhatItCannotCheck() {
        cluster.enableAuth();
        openPage(ApiVersion.V2);
        driver.open("overview");
        driver.click("#health-checks");

        driver.expect("the gaps", () -> driver.shows("Not fully checked") && driver.shows("No alarms: not checked"));
    }

    @Test
    void reportsALearnerAtAnotherRevision() {
        cluster = kit.cluster(2);
        TestCluster twin = cluster.twin();
        TestMember learner = cluster.addLearner();
        twin.addLearner().listenAt(learner.endpoint());
        learner.listenAt(kit.freeEndpoint());
        cluster.put("/a", "1");
        connect();
        driver.advance(Duration.ofSeconds(2));
        // Bring the learner to the same Raft index, with entries that change no revision.
        for (long i = raftIndex(twin); i < raftIndex(cluster); i++) {
            twin.delete("/a");
        }
        driver.advance(Duration.ofSeconds(4));

        driver.expect("the banner", () -> driver.shows("Members have diverged: revisions 2 (m1), 2 (m2), 1 (m3)"));
    }

    private long raftIndex(TestCluster of) {
        return kit.clock()
                .call(() -> of.otherClient(ApiVersion.V3).stats().raftIndex().orElseThrow());
    }

    @Test
    void divergedMemberThatWasEnteredCountsAsUpAndIsCompared() {
        cluster = kit.cluster(3);
        TestCluster twin = cluster.twin();
        Endpoint entered = cluster.member("m3").endpoint();
        cluster.members()
                .forEach(member ->
                        twin.member(member.name()).advertise(member.endpoint().toString()));
        twin.member("m3").listenAt(entered);
        cluster.member("m3").listenAt(kit.freeEndpoint());
        cluster.put("/a", "1");
        ConnectionSettings access =
                ConnectionSettings.of(List.of(entered)).with(ApiVersion.V3).withEnvironment(kit.environment());
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.advance(Duration.ofSeconds(30));
        driver.open("overview");
        driver.click("#health-checks");

        driver.expect("the finding", () -> driver.shows("Equal revisions: failed") && driver.shows("3 of 3 up"));

        driver.maintain("CHECK");
        driver.press(KeyCode.ENTER);
        driver.advance(Duration.ofSeconds(2));
        driver.expect("the comparison", () -> driver.shows("Members differ at revision 2: m1, m2 \u2260 m3"));
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void asksWhichClusterIsMeantAndChangesNothingUntilThen(ApiVersion api) {
        TestCluster other = kit.cluster();
        other.put("/shop", "v3");
        other.putV2("/shop", "v2");
        ConnectionSettings both = ConnectionSettings.of(Endpoint.parseList(cluster.url() + "," + other.url()))
                .with(api)
                .withEnvironment(kit.environment());
        driver.robot().interact(() -> wiring.window().openRemote(both));
        driver.advance(Duration.ofSeconds(2));
        driver.expect("the question", () -> driver.shows("Which cluster do you mean?"));

        driver.press(KeyCode.ESCAPE);
        assertThat(List.of(AppCommand.NEW_KEY, AppCommand.IMPORT, AppCommand.EXPORT, AppCommand.ALLOW_CHANGES))
                .noneMatch(command ->
                        driver.workspace().commands().enabledProperty(command).getValue());

        driver.open("overview");
        assertThat(driver.robot().lookup("#maintenance-SNAPSHOT").<Node>queryAll())
                .allMatch(Node::isDisabled);
        driver.open("keys");

        driver.click("#choose-cluster");
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#cluster-choice")
                        .queryAs(ComboBox.class)
                        .getSelectionModel()
                        .selectLast());
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(2));
        driver.reveal("/shop");

        driver.expect("the other cluster's key", () -> driver.value().equals(api.toString()));
        assertThat(driver.count("#choose-cluster")).isZero();
        assertThat(wiring.window().clusters())
                .allMatch(shown -> shown.session().access().endpoints().equals(other.endpoints()));
    }
}
