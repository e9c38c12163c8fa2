package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.Event;
import io.e3fx.keyspace.undo.JournalDriver;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

/** The tab's watch on a cluster with more writes than it can afford to receive. */
class BusyClusterWindowTest extends KitWindow {

    private static final String NARROWED = "Refreshing periodically";
    private static final String MEBIBYTE = "x".repeat(1 << 20);

    private final List<Event> received = new CopyOnWriteArrayList<>();

    @Test
    void floodNarrowsTheWatchWhichReturnsAfterwards() {
        put("/app/open", "1");
        put("/app/gone", "1");
        put("/other/old", "1");
        start();
        driver.reveal("/other/old");
        driver.reveal("/app/open");
        driver.expect("the value", () -> driver.value().equals("1"));
        flood("/flood/key");
        driver.expect("the status", () -> driver.shows(NARROWED) && !driver.shows("Live"));

        received.clear();
        put("/app/open", "2");
        put("/app/new", "1");
        cluster.delete("/app/gone");
        cluster.delete("/other/old");
        driver.expect("the open key at once", () -> driver.value().equals("2"));
        for (int second = 0; second < 12; second++) {
            flood("/flood/key");
            driver.advance(Duration.ofSeconds(1));
        }
        assertThat(values()).containsExactly("2");
        driver.expect(
                "polled rows",
                () -> driver.shows(NARROWED)
                        && driver.isInTree("/app/new")
                        && !driver.isInTree("/app/gone")
                        && !driver.isInTree("/other"));

        seconds(30);
        driver.expect("live again", () -> driver.shows("Live"));
        put("/app/later", "1");
        driver.expect("a watched row", () -> driver.isInTree("/app/later"));
        assertThat(cluster.traffic().takeRequests())
                .filteredOn(SentRequest.named("Watch"))
                .noneMatch(sent -> sent.message().orElseThrow() instanceof WatchRequest watch
                        && watch.getCreateRequest().getPrevKv());
    }

    @Test
    void notifiedKeysGetEveryChangeOnceAcrossAllSwitches() {
        put("/noted/key", "0");
        put("/a", "0");
        start();
        driver.reveal("/noted");
        driver.choose(EventsTool.WATCH);
        for (int i = 0; i < 8; i++) {
            put("/flood/key", MEBIBYTE);
            put("/noted/key", "v" + i);
        }
        driver.expect("the status", () -> driver.shows(NARROWED));
        for (int i = 8; i < 24; i++) {
            put("/noted/key", "v" + i);
            if (i < 12) {
                driver.reveal(i % 2 == 0 ? "/noted/key" : "/a");
            }
            seconds(1);
        }
        seconds(2);
        driver.expect("live again", () -> driver.shows("Live") && driver.showsPartly("23 earlier changes"));
        assertThat(values())
                .filteredOn(value -> value.startsWith("v"))
                .hasSize(24)
                .doesNotHaveDuplicates();
    }

    @Test
    void keyThatFloodsIsPolledAndItsNotificationsPause() {
        put("/hot", "0");
        start();
        driver.reveal("/hot");
        driver.choose(EventsTool.WATCH);
        flood("/hot");
        flood("/hot");
        driver.expect("the warning", () -> driver.showsToast("Notifications for /hot are paused"));
        received.clear();
        put("/hot", "calm");
        seconds(6);
        driver.expect("the polled value", () -> driver.value().equals("calm"));
        assertThat(received).isEmpty();
    }

    @Test
    void pollReadsOnlyTheVisiblePartOfALargeDirectory() {
        for (int i = 0; i < 1500; i++) {
            put("/big/k%04d".formatted(i), "1");
        }
        start();
        driver.reveal("/big/k1200");
        flood("/flood/key");
        put("/big/k1199-new", "1");
        cluster.delete("/big/k1198");
        var _ = cluster.traffic().takeRequests();
        seconds(6);
        driver.expect(
                "polled rows",
                () -> driver.shows(NARROWED)
                        && driver.isInTree("/big/k1199-new")
                        && !driver.isInTree("/big/k1198")
                        && driver.isInTree("/big/k0500")
                        && driver.isInTree("/big/k1499"));
        assertThat(cluster.traffic().takeRequests())
                .noneMatch(sent -> sent.message().orElse(null) instanceof RangeRequest range && range.getLimit() > 200);
    }

    @Test
    void countsFollowARevisionThatExceedsTheBudgetByItself() {
        for (int i = 0; i < 6; i++) {
            put("/many/" + i + MEBIBYTE, "");
        }
        start();
        cluster.deletePrefix("/many/");
        seconds(3);
        driver.expect("the count", () -> driver.shows(NARROWED) && !driver.isInTree("/many") && driver.shows("0 keys"));
    }

    @Test
    void kubernetesDataThatArrivesUnseenIsStillProtected() {
        put("/app/key", "1");
        start();
        flood("/flood/key");
        driver.expect("the status", () -> driver.shows(NARROWED));
        put("/registry/pods/a", "k8s\0\n\t\n\u0002v1\u0012\u0003Pod");
        WriteOutcome outcome = kit.clock()
                .call(() -> JournalDriver.asNewChange(
                                driver.workspace().cluster().access())
                        .write(Write.delete(Key.of("/registry/pods/a"))));
        assertThat(outcome).isInstanceOf(WriteOutcome.Rejected.class);
        assertThat(cluster.entry("/registry/pods/a")).isPresent();
    }

    @Test
    void hiddenTabNarrowsAndCatchesUpWhenShown() {
        put("/app/key", "1");
        start();
        driver.reveal("/app/key");
        setIconified(true);
        put("/flood/key", MEBIBYTE);
        seconds(1);
        received.clear();
        put("/app/new", "1");
        seconds(20);
        assertThat(received).isEmpty();
        setIconified(false);
        driver.expect("the missed key", () -> driver.isInTree("/app/new"));
        seconds(3);
        driver.expect("live again", () -> driver.shows("Live") && driver.isInTree("/app/new"));
    }

    @Test
    void narrowedWatchResumesAfterADisconnect() {
        put("/open", "1");
        start();
        driver.reveal("/open");
        flood("/flood/key");
        cluster.members().getFirst().disconnectClients();
        put("/open", "2");
        seconds(1);
        driver.expect(
                "the change", () -> driver.shows(NARROWED) && driver.value().equals("2"));
        cluster.members().getFirst().disconnectClients();
        put("/open", "3");
        put("/other", "1");
        cluster.compact(cluster.revision());
        seconds(1);
        driver.expect(
                "the reload", () -> driver.shows(NARROWED) && driver.value().equals("3"));
    }

    @Test
    void narrowingReloadsForAUserWithSeveralRanges() {
        put("/a/open", "1");
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(cluster.addUser("ann", "/a/", "/b/"), Accounts.UNKNOWN));
        driver.reveal("/a/open");
        List<WatchUpdate> updates = new CopyOnWriteArrayList<>();
        driver.robot().interact(() -> driver.workspace().cluster().onWatchUpdates(updates::addAll));

        flood("/b/key");
        put("/a/open", "2");

        driver.expect(
                "the change", () -> driver.shows(NARROWED) && driver.value().equals("2"));
        assertThat(updates).hasAtLeastOneElementOfType(WatchUpdate.Reload.class);
    }

    @Test
    void eventsReadThePreviousValueWhenItIsShown() {
        put("/key", "first");
        // A value that the list has is not read again, so keep the first one out of it.
        put("/other", "");
        put("/other", "");
        cluster.compact(cluster.revision() - 1);
        start();
        driver.choose(EventsTool.OPEN);
        seconds(1);
        put("/key", "second");
        cluster.compact(cluster.revision());
        put("/key", "third");
        seconds(1);
        selectEvent(0);
        driver.expect("the diff", () -> driver.shows("Changed") && driver.shows("Revision " + cluster.revision()));
        selectEvent(1);
        driver.expect("the reason", () -> driver.showsPartly("because the history was compacted"));

        flood("/flood/key");
        driver.expect("the scope", () -> driver.showsPartly("keys with notifications are listed"));
        seconds(12);
        driver.expect("the gap", () -> driver.showsPartly("Changes are missing") && driver.shows("Read history"));
    }

    private void start() {
        connect();
        driver.robot()
                .interact(() -> driver.workspace()
                        .cluster()
                        .onWatchUpdates(updates -> updates.forEach(update -> {
                            if (update instanceof WatchUpdate.Changed(Event event)) {
                                received.add(event);
                            }
                        })));
    }

    private void flood(String key) {
        driver.settle();
        for (int i = 0; i < 5; i++) {
            put(key, MEBIBYTE);
            driver.settle();
        }
    }

    private void seconds(int count) {
        for (int i = 0; i < count; i++) {
            driver.settle();
            driver.advance(Duration.ofSeconds(1));
        }
    }

    private List<String> values() {
        return received.stream()
                .flatMap(event -> event.node().value().stream())
                .filter(value -> value.size() < 100)
                .map(value -> value.text())
                .toList();
    }

    private void selectEvent(int row) {
        TableView<?> table = driver.robot().lookup("#events-table").query();
        driver.robot().interact(() -> table.getSelectionModel().clearAndSelect(row));
    }

    private void setIconified(boolean isIconified) {
        driver.robot().interact(() -> ((Stage) driver.workspace().getScene().getWindow()).setIconified(isIconified));
    }
}
