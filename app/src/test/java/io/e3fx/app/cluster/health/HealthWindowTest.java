package io.e3fx.app.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.check.ConnectionCheck;
import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.launcher.health.SilentMember;
import io.e3fx.node.v3.Alarm;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Tests the app with a cluster that has lost its quorum or run out of space. */
class HealthWindowTest extends KitWindow {

    @Test
    void overviewIsTheSameInBothKeyspaces() throws Exception {
        open(access(ApiVersion.V2));
        driver.click("#page-cluster");
        for (String next : List.of("#api-v3", "#api-v2", "#page-keys")) {
            driver.advance(Duration.ofSeconds(30));
            driver.expect("the checks", () -> driver.shows("6 checks passed"));
            assertThat(driver.showsPartly(Texts.load().get("maintenance.v2"))).isFalse();
            driver.click(next);
        }
        assertThat(driver.workspace().cluster().session().access().api()).isEqualTo(ApiVersion.V2);
    }

    @Test
    void showsStaleDataReadOnlyUntilQuorumReturns() throws Exception {
        cluster = kit.cluster(2, MemberFlags.DEFAULT.withoutV2());
        put("/app/who", "old");
        cluster.member("m2").kill();
        ConnectionSettings access = access(ApiVersion.V3);

        driver.robot().interact(() -> wiring.window().openRemote(access));
        KeyAccess keys = driver.workspace().cluster().access();
        Future<KeyAccess.Lookup> forPlans = kit.clock().submit(() -> keys.list(TreePath.of("/app/who"), Listing.NONE));
        var check = kit.clock().submit(new ConnectionCheck(access, kit.clock(), _ -> {})::run);
        driver.advance(Duration.ofSeconds(20));
        assertThat(check.resultNow().failure()).contains(new ConnectionFinding.NoQuorum());

        driver.expect("the mark", () -> driver.showsPartly("at revision 2, and may be stale"));
        assertThat(driver.showsPartly("repair the network. The keys are those of"))
                .as("the cause comes first, because a narrow window cuts the text")
                .isTrue();
        driver.reveal("/app/who");
        driver.expect("the value", () -> driver.value().equals("old"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.DELETE));
        driver.expect("the denial", () -> driver.showsToast("own data is read-only"));
        assertThat(forPlans.exceptionNow())
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(Reason.NO_QUORUM));

        cluster.member("m2").start();
        driver.advance(Duration.ofSeconds(3));
        driver.expect("live", () -> driver.shows("Live"));
        put("/app/who", "new");
        put("/other/key", "1");
        driver.expect("the change", () -> driver.value().equals("new"));
        driver.reveal("/other/key");
        driver.expect("a read after that revision", () -> driver.value().equals("1"));
        assertThat(driver.showsPartly("may be stale")).isFalse();
    }

    @Test
    void connectionCheckFindsMemberThatWaitsForQuorum() {
        cluster = kit.cluster(2);
        cluster.member("m1").freeze();
        Endpoint silent = cluster.member("m1").endpoint();
        Endpoint metrics = cluster.member("m2").endpoint();
        ConnectionSettings access = ConnectionSettings.of(List.of(silent))
                .withEnvironment(kit.options().environment())
                .withMetricsUrl(Optional.of(metrics.uri()));

        var check = kit.clock().submit(new ConnectionCheck(access, kit.clock(), _ -> {})::run);
        driver.advance(Duration.ofSeconds(20));

        assertThat(check.resultNow().failure())
                .contains(new ConnectionFinding.NotServing(new SilentMember(silent, Optional.of(metrics))));
    }

    @Test
    void nospaceBannerDisarmsOnlyThatAlarmAndKeepsTheHistory() {
        connect();
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.CORRUPT);
        driver.advance(Duration.ofSeconds(2));
        driver.open("overview");

        driver.click("#disarm-nospace");
        driver.click("#dialog-action");

        assertThat(cluster.http("POST", "/v3/maintenance/alarm", "{}"))
                .contains("CORRUPT")
                .doesNotContain("NOSPACE");
        assertThat(cluster.traffic().takeRequests()).noneMatch(SentRequest.named("Compact"));
    }

    @Test
    void readOnlyConnectionShowsNospaceAlarmButCannotReclaimSpace() throws Exception {
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the banner", () -> driver.shows("NOSPACE alarm: writes are rejected"));

        assertThat(driver.isUsable("#reclaim-space")).isFalse();
        driver.press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.R);
        driver.click("#show-health");
        driver.expect("the reason", () -> driver.shows(Texts.load().get("maintenance.readOnly")));
        assertThat(driver.count("#dialog-action")).isZero();
        assertThat(cluster.http("POST", "/v3/maintenance/alarm", "{}")).contains("NOSPACE");
    }
}
