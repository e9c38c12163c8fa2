package io.e3fx.app.cluster.members;

import static io.e3fx.testkit.SentRequest.named;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.ReceivedChange;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.node.v3.Alarm;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteMembershipTest extends KitWindow {
    private static final String URL = "http://peers.invalid:2390";

    @Test
    void removesFailedMemberAndShowsFlagsForItsReplacement() {
        show(3);
        cluster.member("m3").kill();
        driver.advance(Duration.ofSeconds(5));
        driver.tabTo("#membership-menu");
        driver.press(KeyCode.SPACE);
        driver.click("Remove m3…");
        expect("Now: 2 of 3 voters healthy, quorum 2, tolerates no failure\nAfter: 2 of 2 voters healthy, quorum 2");
        confirm();
        assertThat(voters()).isEqualTo(2);

        add("new", URL);
        confirm();
        assertThat(flags())
                .contains(
                        "--name=new",
                        "--initial-advertise-peer-urls=" + URL,
                        "--initial-cluster-state=existing",
                        "--initial-cluster=m1=http://peers.invalid:2381,m2=http://peers.invalid:2382,new=" + URL);
        assertThat(voters()).isEqualTo(2);

        String first = flags();
        driver.click("#dialog-cancel");
        begin("FLAGS", 0);
        assertThat(flags()).isEqualTo(first);
    }

    @Test
    void promotesOnlyRunningLearner() {
        TestMember learner = cluster.addLearner();
        connect();
        driver.open("overview");
        driver.tabTo("#membership-menu");
        driver.press(KeyCode.SPACE);
        driver.click("Promote m2…");
        expect("After: 2 of 2 voters healthy, quorum 2");
        learner.kill();
        driver.advance(Duration.ofSeconds(3));
        expectBlocked("The learner is not known to be connected");
        learner.start();
        driver.advance(Duration.ofSeconds(3));
        confirm();
        assertThat(voters()).isEqualTo(2);
    }

    @Test
    void singleVoterClusterAllowsUrlChangeButNotAddingOrRemovingVoter() {
        show(1);
        begin("REMOVE", 0);
        expectBlocked("The last voter");
        driver.click("#dialog-cancel");
        add("new", URL);
        driver.click("#membership-learner");
        expectBlocked("Add it as a learner");
        driver.click("#dialog-cancel");
        begin("UPDATE", 0);
        driver.enter("#membership-urls", URL);
        confirm();
        assertThat(driver.count("#dialog-action")).isZero();
        driver.click("#menu-m1");
        driver.click("#members-details");
        expect(URL);
    }

    @Test
    void voterWithNewUrlCountsAsDownUntilItRestarts() {
        show(3);
        begin("UPDATE", 2);
        driver.enter("#membership-urls", URL);
        confirm();

        begin("UPDATE", 1);
        driver.enter("#membership-urls", URL + "1");
        expectBlocked("could lose the quorum");
        expect("with the new peer URLs: m3");

        cluster.member("m3").kill();
        driver.advance(Duration.ofSeconds(5));
        cluster.member("m3").start();
        driver.advance(Duration.ofSeconds(5));
        expect("Now: 3 of 3 voters healthy");
        confirm();
        assertThat(sent("MemberUpdate")).isEqualTo(2);
    }

    @Test
    void rejectsUrlThatIsTakenInvalidOrRisksQuorum() {
        show(2);
        begin("UPDATE", 0);
        driver.enter("#membership-urls", URL);
        expectBlocked("could lose the quorum");
        driver.enter("#membership-urls", "http://peers.invalid:2382");
        expectBlocked("already has this peer URL");
        driver.click("#dialog-cancel");
        add("m1", URL);
        driver.click("#dialog-action");
        expect("Enter a name");
        driver.enter("#membership-name", "new");
        for (String url :
                List.of("", "a.invalid:1", "http://a.invalid", "http://a.invalid:65536", "http://0.0.0.0:1")) {
            driver.enter("#membership-urls", url);
            driver.click("#dialog-action");
            expect("Enter each URL");
        }
        assertThat(sent("MemberAdd")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"3, stalled, could lose", "3, hidden, could lose", "5, killed, has changed"})
    @Tag("long")
    void rechecksMemberHealthAfterOtherFaults(int size, String fault, String message) {
        rechecksMemberHealthWhenChangeIsConfirmed(size, fault, message);
    }

    @ParameterizedTest
    @CsvSource("3, killed, could lose")
    void rechecksMemberHealthWhenChangeIsConfirmed(int size, String fault, String message) {
        cluster = kit.cluster(size);
        if (fault.equals("hidden")) {
            cluster.members().forEach(member -> member.listenAt(kit.freeEndpoint()));
        }
        connect();
        driver.open("overview");
        driver.advance(Duration.ofSeconds(16));
        begin("REMOVE", 2);
        driver.expect("a safe change", () -> driver.isUsable("#dialog-action"));
        if (fault.equals("stalled")) {
            cluster.member("m2").lag();
        } else {
            cluster.member("m2").kill();
        }
        driver.robot().clickOn("#dialog-action");
        driver.advance(Duration.ofSeconds(10));
        expect("The change was not sent");
        expect(message);
        assertThat(sent("MemberRemove")).isZero();
    }

    @Test
    void cancellingDuringHealthCheckDoesNotRemoveMember() {
        show(5);
        begin("REMOVE", 2);
        cluster.member("m2").lag();
        driver.click("#dialog-action");
        driver.click("#dialog-cancel");
        driver.advance(Duration.ofSeconds(10));
        assertThat(sent("MemberRemove")).isZero();
    }

    @Test
    void doesNotResendMemberAddAfterLostRequestOrResponse() {
        show(3);
        add("new", URL);
        cluster.traffic().dropNextRequest(named("MemberAdd"));
        confirm();
        expect("could not be confirmed");
        assertThat(sent("MemberAdd")).isOne();

        cluster.traffic().dropNextResponse(named("MemberAdd"));
        confirm();
        assertThat(flags()).contains("new=" + URL);
        assertThat(sent("MemberAdd")).isOne();
    }

    @Test
    void rejectsNewPeerUrlsForLearnerOfAffectedRelease() {
        cluster.addLearner();
        connect();
        driver.open("overview");
        begin("UPDATE", 1);
        expectBlocked("Remove the learner and add it again");
    }

    @Test
    void transfersLeadershipBeforeRemovingLeader() {
        show(3);
        begin("REMOVE", 0);
        expect("Leadership is transferred");
        cluster.traffic().dropNextResponse(named("MoveLeader"));
        confirm();
        assertThat(transfersAndRemovals()).containsExactly("MoveLeader", "MemberRemove");
        assertThat(voters()).isEqualTo(2);
        assertThat(String.join("\n", ReceivedChange.copyList(driver)))
                .contains(
                        "Remove member  m1 " + cluster.member("m1").id() + "  Applied",
                        "Transfer leadership  m1 → "
                                + cluster.leader().orElseThrow().name());
    }

    @Test
    void keepsLeaderIfNoOtherMemberTakesOver() {
        show(2);
        begin("REMOVE", 0);
        cluster.traffic().dropNextRequest(named("MoveLeader"));
        confirm();
        expect("no evidence that m2 can vote");
        assertThat(transfersAndRemovals()).containsExactly("MoveLeader");
    }

    @Test
    void removesFollowerAndLearnerWithoutTransfer() {
        cluster = kit.cluster(3);
        cluster.addLearner();
        connect();
        driver.open("overview");
        for (int row : List.of(3, 2)) {
            begin("REMOVE", row);
            confirm();
        }
        assertThat(transfersAndRemovals()).containsExactly("MemberRemove", "MemberRemove");
    }

    @Test
    void verifiesSecondVoterIfAnotherIsDown() {
        show(5);
        cluster.member("m5").kill();
        driver.advance(Duration.ofSeconds(5));
        begin("REMOVE", 3);
        expect("may be transferred");
        confirm();
        assertThat(transfersAndRemovals()).containsExactly("MoveLeader", "MemberRemove");
    }

    @Test
    void keepsLeadershipIfUserMayNotRemoveLeader() {
        cluster = kit.cluster(3);
        Credentials alice = cluster.addUser("alice", "/");
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(alice, Accounts.UNKNOWN));
        driver.open("overview");
        begin("REMOVE", 0);
        confirm();
        expect("Membership changes require the root role");
        assertThat(transfersAndRemovals()).isEmpty();
    }

    @Test
    void removesCorruptMember() {
        show(3);
        cluster.raiseAlarm(cluster.member("m3"), Alarm.Kind.CORRUPT);
        driver.advance(Duration.ofSeconds(2));
        driver.tabTo("#membership-menu");
        driver.press(KeyCode.SPACE);
        driver.click("Remove m3…");
        confirm();
        assertThat(voters()).isEqualTo(2);
    }

    @Test
    void explainsThatRootIsRequired() {
        Credentials alice = cluster.addUser("alice", "/");
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(alice, Accounts.UNKNOWN));
        driver.open("overview");
        add("new", URL);
        confirm();
        expect("Membership changes require the root role");
    }

    @Test
    void addMemberIsDisabledWhileReadOnly() {
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.open("overview");
        expect("Add member");
        assertThat(driver.isUsable("#membership-ADD")).isFalse();
    }

    @Test
    void requiresTypedConfirmationInProduction() {
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.open("overview");
        add("new", URL);
        confirm();
        assertThat(sent("MemberAdd")).isZero();
        driver.type("production");
        driver.press(KeyCode.ENTER);
        expect("Start new");
    }

    @Test
    void addMemberIsDisabledForV2WithoutV3Login() {
        cluster.enableAuth();
        openPage(ApiVersion.V2);
        driver.open("overview");
        expect("need the v3 API");
        assertThat(driver.isUsable("#membership-ADD")).isFalse();
    }

    private void show(int size) {
        cluster = kit.cluster(size);
        connect();
        driver.open("overview");
    }

    private void begin(String action, int row) {
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#members-table")
                        .queryTableView()
                        .getSelectionModel()
                        .select(row));
        driver.robot()
                .interact(() -> driver.usable("#members-table").orElseThrow().requestFocus());
        driver.press(KeyCode.SHIFT, KeyCode.F10);
        driver.click("#membership-" + action);
    }

    private void add(String name, String url) {
        driver.click("#membership-ADD");
        driver.enter("#membership-name", name);
        driver.enter("#membership-urls", url);
    }

    private void confirm() {
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(7));
    }

    private void expect(String text) {
        driver.expect(text, () -> driver.showsPartly(text));
    }

    private void expectBlocked(String reason) {
        expect(reason);
        assertThat(driver.isUsable("#dialog-action")).isFalse();
    }

    private String flags() {
        expect("Copy flags");
        return FxExtension.onFx(() -> driver.robot()
                .lookup("#membership-flags")
                .queryTextInputControl()
                .getText());
    }

    private int voters() {
        return cluster.state().membership().voters().size();
    }

    private List<String> transfersAndRemovals() {
        return cluster.traffic().takeRequests().stream()
                .flatMap(request -> Stream.of("MoveLeader", "MemberRemove")
                        .filter(method -> named(method).test(request)))
                .toList();
    }

    private long sent(String method) {
        return cluster.traffic().takeRequests().stream().filter(named(method)).count();
    }
}
