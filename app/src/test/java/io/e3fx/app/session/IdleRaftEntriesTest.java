package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An idle page makes etcd commit at most one Raft entry every 30 s. */
class IdleRaftEntriesTest extends KitWindow {

    /** The reads that etcd sends through Raft, unlike the kit's members. */
    private static final Set<String> LOGGED =
            Set.of("Alarm", "Authenticate", "AuthStatus", "UserList", "UserGet", "RoleList", "RoleGet");

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"root", "team"})
    void everyPage(String user) {
        Credentials team = cluster.addUser("team", "/team/");
        cluster.put("/team/a", "1", cluster.grantLease(Duration.ofHours(1)));
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(user.equals("root") ? TestCluster.ROOT : team, Accounts.UNKNOWN));
        for (String page : List.of("keys", "overview", "leases", "clients", "access", "storage", "activity")) {
            driver.open(page);
            assertQuiet(page);
        }
    }

    @Test
    void accessPageReadsOnlyAfterAChange() {
        connect();
        driver.open("access");
        assertQuiet("access");

        cluster.addUser("newcomer");
        driver.advance(Duration.ofSeconds(12));

        driver.expect("the user", () -> driver.shows("newcomer") && !driver.isUsable("#accounts-refresh"));
    }

    @Test
    void accessPageWithoutMetricsSaysThatItIsNotLive() {
        cluster.traffic()
                .setServerTime(100, sent -> Duration.ofMinutes(sent.target().equals("/metrics") ? 10 : 0));
        connect();
        driver.open("access");
        assertQuiet("access");
        cluster.addUser("newcomer");
        driver.expect("the note", () -> driver.showsPartly("does not update automatically"));

        driver.click("#accounts-refresh");

        driver.expect("the user", () -> driver.shows("newcomer"));
    }

    @Test
    void userWhoMayNotReadTheStatus() {
        cluster = kit.cluster(1, MemberFlags.NOT_ROOT);
        connect();
        assertQuiet("keys");
    }

    @Test
    void minimizedWindow() {
        connect();
        driver.robot().interact(() -> ((Stage) wiring.window().window()).setIconified(true));
        assertQuiet("minimized");
    }

    private void assertQuiet(String page) {
        driver.advance(Duration.ofSeconds(12));
        var _ = cluster.traffic().takeRequests();
        driver.advance(Duration.ofSeconds(60));
        assertThat(cluster.traffic().takeRequests())
                .filteredOn(sent -> LOGGED.contains(sent.method()) || isProposal(sent))
                .extracting(SentRequest::method)
                .as(page)
                .hasSizeLessThanOrEqualTo(2);
    }

    private static boolean isProposal(SentRequest sent) {
        return sent.method().equals("Txn") && !sent.isReadOnlyTxn();
    }
}
