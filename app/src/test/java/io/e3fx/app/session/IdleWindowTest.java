package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Badge;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.scene.control.TabPane;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.TextFieldSkin;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a minimized window or a hidden tab sends to three members, and what it still notices. */
class IdleWindowTest extends KitWindow {

    private static final int MAX_REQUESTS_PER_MINUTE = 60;

    private final TestCluster local = kit.cluster(3);

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        return new KitClusterControl(folder, local, kit.clock());
    }

    @BeforeEach
    void useThreeMembers() {
        cluster = kit.cluster(3);
    }

    @Test
    void visibleTabReadsNoKeysUntilTheRaftIndexMoves() {
        cluster = local;
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        seconds(30);

        List<String> idle = requestsIn(60);

        assertThat(idle).doesNotContain("HEAD");
        assertThat(Collections.frequency(idle, "Status")).isGreaterThanOrEqualTo(3 * 60);
        assertThat(Collections.frequency(idle, "Range"))
                .as("the reads of the health checks")
                .isLessThan(60);

        cluster.putV2("/new", "1");
        assertThat(requestsIn(2)).contains("HEAD", "Range");
    }

    @Test
    void everyPageIsQuietWhileMinimized() {
        cluster.put("/app/leased", "1", cluster.grantLease(Duration.ofHours(1)));
        connect();
        for (String page : List.of("overview", "timeline", "leases", "clients", "access", "storage")) {
            driver.open(page);
            minimize();
            assertQuiet();
            setMinimized(false);
        }
    }

    @Test
    void shortLeasesAreNotReadWhileMinimized() {
        cluster.put("/app/leased", "1", cluster.grantLease(Duration.ofSeconds(35)));
        connect();
        driver.reveal("/app/leased");
        driver.expect("the value", () -> driver.value().equals("1"));
        minimize();

        assertThat(requestsIn(10)).doesNotContain("LeaseTimeToLive");
        setMinimized(false);
        assertThat(takeRequests()).contains("LeaseTimeToLive");
    }

    @Test
    void localTabWithBothKeyspacesIsQuietBehindHome() {
        cluster = local;
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        driver.switchTo(ApiVersion.V2);
        driver.open("timeline");
        TabPane tabs = driver.robot().lookup(".clusters").query();
        driver.robot().interact(() -> tabs.getSelectionModel().selectFirst());
        seconds(2);

        assertQuiet();
    }

    @Test
    void restrictedUserIsQuiet() {
        Credentials user = cluster.addUser("reader", "/app/");
        cluster.enableAuth();
        open(new ConnectionSettings(cluster.endpoints(), Optional.of(user), Optional.empty(), AddressMap.NONE)
                .with(ApiVersion.V3));
        minimize();

        assertQuiet();
    }

    @Test
    void narrowedWatchIsQuietAndNotifies() {
        put("/noted/key", "0");
        connect();
        driver.reveal("/noted");
        driver.choose(EventsTool.WATCH);
        minimize();
        put("/flood", "x".repeat(1 << 20));
        seconds(2);
        assertQuiet();

        put("/noted/key", "1");
        seconds(2);
        assertThat(driver.isUsable("#notice")).isTrue();
    }

    @Test
    void staysHealthyAndRefreshesAtOnceWhenRestored() {
        connect();
        driver.open("overview");
        seconds(2);
        minimize();
        for (int i = 0; i < 5; i++) {
            seconds(20);
            driver.expect("the verdict", () -> driver.shows("Healthy"));
        }
        TestMember next = cluster.members().getLast();
        cluster.changeLeader(next);

        setMinimized(false);

        assertThat(FxExtension.onFx(() ->
                        driver.workspace().members().clusterProperty().get().leader()))
                .hasValueSatisfying(leader -> assertThat(leader.name()).isEqualTo(next.name()));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    @Tag("long")
    void noticesSeveralHungMembersWithin30Seconds(int count) {
        noticesHungMembersWithin30Seconds(count);
    }

    @ParameterizedTest
    @ValueSource(ints = 1)
    void noticesHungMembersWithin30Seconds(int count) {
        connect();
        minimize();
        cluster.members().reversed().subList(0, count).forEach(TestMember::freeze);

        seconds(29);

        assertThat(badge()).isPresent();
        seconds(40);
        assertThat(badge()).isPresent();
        assertQuiet();
    }

    @Test
    void noticesLostQuorumWithin30Seconds() {
        connect();
        minimize();
        cluster.members().forEach(TestMember::isolate);

        seconds(29);

        assertThat(badge()).contains("No quorum");
    }

    @Test
    void confirmsStalledProposalsWithoutWaitingForLaterPolls() {
        connect();
        minimize();
        // Only every second poll sends a proposal.
        seconds(20);
        cluster.traffic()
                .setServerTime(100, sent -> Duration.ofSeconds(sent.method().equals("Alarm") ? 10 : 0));

        seconds(33);

        assertThat(badge()).contains("Unhealthy");
    }

    @Test
    void noticesDeadClusterAtOnceAndReconnectsWhenRestored() {
        connect();
        minimize();
        cluster.members().forEach(TestMember::kill);
        seconds(1);
        assertThat(badge()).isPresent();
        seconds(30);
        cluster.members().forEach(TestMember::start);

        setMinimized(false);

        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void connectionChangeDoesNotCountAnOldPollAsLag() {
        connect();
        minimize();
        TestMember follower = cluster.members().getLast();
        driver.open("overview");
        seconds(18);
        follower.lag();
        put("/key", "1");
        seconds(3);
        follower.heal();
        seconds(10);

        put("/flood", "x".repeat(1 << 20));

        driver.expect("no finding", () -> driver.shows("Refreshing periodically") && !driver.shows("Degraded"));
    }

    @Test
    void caretOfAFieldWithoutTheFocusIsNotAnimated() {
        AtomicBoolean isAnimating = new AtomicBoolean();
        driver.robot().interact(() -> {
            StackPane root = (StackPane) wiring.window().window().getScene().getRoot();
            TextField field = new TextField();
            field.setSkin(new TextFieldSkin(field) {
                @Override
                public void setCaretAnimating(boolean value) {
                    isAnimating.set(value);
                }
            });

            root.getChildren().add(field);
            field.requestFocus();
            root.requestFocus();
            field.appendText("moves the caret");
        });

        driver.expect("no animation", () -> !isAnimating.get());
    }

    /** Minimizes the window, and returns just after its last frequent poll. */
    private void minimize() {
        setMinimized(true);
        seconds(1);
    }

    private void setMinimized(boolean isMinimized) {
        driver.robot().interact(() -> ((Stage) wiring.window().window()).setIconified(isMinimized));
        driver.settle();
    }

    private void assertQuiet() {
        assertThat(requestsIn(60)).isNotEmpty().hasSizeLessThanOrEqualTo(MAX_REQUESTS_PER_MINUTE);
    }

    private List<String> requestsIn(int seconds) {
        var _ = takeRequests();
        seconds(seconds);
        return takeRequests();
    }

    private List<String> takeRequests() {
        return cluster.traffic().takeRequests().stream()
                .map(SentRequest::method)
                .toList();
    }

    private Optional<String> badge() {
        return FxExtension.onFx(
                () -> driver.workspace().cluster().health().badge().map(Badge::text));
    }

    private void seconds(int count) {
        driver.advance(Duration.ofSeconds(count));
    }
}
