package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.auth.Accounts;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.List;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator reads on the Cluster page while members are down. */
class OutageTasksTest extends KitWindow {

    private static final String LAST_FAILURE = "One more failure stops the cluster";

    @BeforeEach
    void useThreeMembers() {
        cluster = kit.cluster(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"m1", "m3"})
    void opensProductionWithoutAQuorumAndSaysWhichTwoMembersAreDown(String survivor) throws Throwable {
        cluster.enableAuth();
        driver.choose(AppCommand.CONNECT);
        driver.type(cluster.url());
        driver.enter("#connection-name", "shop");
        driver.enter("#connect-user", TestCluster.ROOT.user());
        driver.enter("#connect-password", TestCluster.ROOT.password());
        driver.click("#dialog-action");
        driver.requireLive(ApiVersion.V3);
        driver.advance(Duration.ofSeconds(2));
        List<TestMember> lost = cluster.members().stream()
                .filter(member -> !member.name().equals(survivor))
                .toList();

        restart(() -> lost.forEach(TestMember::kill));
        driver.advance(Duration.ofSeconds(1));
        driver.type(TestCluster.ROOT.password() + "\n");
        driver.advance(Duration.ofSeconds(20));
        driver.open("overview");

        assertThat(report())
                .contains("shop", survivor + ": No leader", "1 of 3 voting members respond")
                .contains("Down: " + lost.getFirst().name() + ", "
                        + lost.getLast().name())
                .doesNotContain("root", LAST_FAILURE);

        assertThat(driver.showsPartly("root role")).isFalse();

        lost.forEach(TestMember::start);
        driver.advance(Duration.ofSeconds(20));
        driver.expect("the recovery", () -> driver.shows("Healthy") && driver.shows("Live"));
    }

    @Test
    void membersStayListedAfterThePasswordWasChangedWithoutItBeingSentAgain() {
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(TestCluster.ROOT, Accounts.UNKNOWN));
        driver.open("overview");
        cluster.changePassword("root", "another");
        driver.advance(Duration.ofSeconds(10));
        driver.dialogs().forEach(driver::cancel);
        var _ = cluster.traffic().takeRequests();

        cluster.member("m2").kill();
        driver.advance(Duration.ofSeconds(20));

        assertThat(report()).contains("m1: Leader", "m2: Down", "m3: Follower", "Checked without a login");
        assertThat(cluster.traffic().takeRequests()).noneMatch(SentRequest.named("Authenticate"));
    }

    @Test
    void saysWhetherAnotherMemberMayBeRestarted() {
        cluster = kit.cluster(5);
        connect();
        driver.open("overview");
        assertThat(report()).doesNotContain("failure");

        cluster.member("m5").kill();
        driver.advance(Duration.ofSeconds(5));
        driver.expect("the margin", () -> driver.shows("Tolerates 1 more failure"));

        cluster.member("m4").freeze();
        driver.advance(Duration.ofSeconds(10));
        driver.expect("no margin", () -> driver.shows(LAST_FAILURE));
        assertThat(report()).contains(LAST_FAILURE);
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        driver.maintain("DEFRAGMENT");
        driver.expect("the warning", () -> driver.showsPartly("3 of 5 voting members work, and a quorum needs 3"));
        driver.press(KeyCode.ESCAPE);
    }

    @Test
    void downCountsFromTheLastResponse() {
        connect();
        driver.open("overview");
        TestMember lost = cluster.member("m3");
        lost.listenAt(kit.freeEndpoint());
        driver.advance(Duration.ofSeconds(20));
        assertThat(report()).contains("m3: Not responding");

        lost.kill();
        driver.advance(Duration.ofSeconds(20));

        assertThat(report()).containsPattern("m3: Down 4\\d");
    }

    private String report() {
        driver.click("#members-copyOverview");
        return FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
    }
}
