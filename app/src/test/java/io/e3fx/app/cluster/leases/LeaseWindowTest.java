package io.e3fx.app.cluster.leases;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.search.Hit;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.scene.control.Labeled;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases and TTLs in the window. */
class LeaseWindowTest extends KitWindow {

    private static final Duration LEASE_POLL = Duration.ofSeconds(5);

    @Test
    void keepAliveRenewsALeaseUntilItIsStopped() {
        connect();
        driver.robot().interact(() -> driver.workspace().run(AppCommand.NEW_KEY));
        driver.expect("the dialog", () -> driver.hasFocus("#new-path"));
        driver.type("session/one");
        driver.tabTo("#new-value");
        driver.type("held");
        driver.tabTo("#new-ttl");
        Duration ttl = Duration.ofSeconds(30);
        driver.type(Long.toString(ttl.toSeconds()));
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.expect("the TTL", () -> timeLeft().matches("\\d+ s"));
        String first = timeLeft();
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the countdown", () -> !timeLeft().equals(first));

        driver.openTtl();
        driver.click("#lease");
        driver.expect("the lease with its key", () -> leaseKeys().equals(List.of("/session/one")));
        driver.click("#leases-keep");
        driver.expect("the mark", () -> driver.count("#page-leases .rail-badge") == 1);
        driver.advance(ttl.plusSeconds(1));
        assertThat(driver.isInTree("/session/one")).isTrue();
        assertThat(get("/session/one")).isEqualTo("held");
        driver.open("keys");
        assertThat(timeLeft()).isNotEqualTo("Expired");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the renewed TTL", () -> timeLeft().matches("\\d+ s(, renewed)?"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.open("leases");
        driver.click("#leases-keep");
        driver.advance(ttl);
        driver.expect("the expiry", () -> !driver.isInTree("/session"));
        driver.advance(LEASE_POLL);
        driver.expect("the pane is empty", () -> driver.shows("No leases"));
    }

    @Test
    void countdownLeavesTheBarOfALongLeaseUntouched() {
        cluster.put("/held", "1", cluster.grantLease(Duration.ofHours(2)));
        connect();
        driver.open("leases");
        String selector = "#leases-table .progress-bar";
        driver.expect("the bar", () -> driver.count(selector) == 1);
        ProgressBar bar = driver.robot().lookup(selector).query();
        AtomicInteger changes = new AtomicInteger();
        driver.robot().interact(() -> {
            bar.parentProperty().subscribe((_, _) -> changes.incrementAndGet());
            bar.progressProperty().subscribe((_, _) -> changes.incrementAndGet());
        });

        driver.advance(LEASE_POLL);

        assertThat(changes).hasValue(0);
    }

    @Test
    void timeTravelDisablesLeaseChanges() {
        cluster.put("/held", "1", cluster.grantLease(Duration.ofMinutes(10)));
        put("/later", "1");
        connect();
        driver.reveal("/held");
        driver.openTtl();
        driver.click("#lease");
        List<String> buttons = List.of("#leases-grant", "#leases-keep", "#leases-revoke");

        for (boolean isPast : List.of(true, false)) {
            driver.robot().interact(() -> driver.workspace().run(AppCommand.BROWSE_REVISION));
            driver.advance(Duration.ofSeconds(1));
            driver.open("leases");
            driver.expect("the lease", () -> driver.isUsable("#leases-copy"));
            assertThat(buttons).allMatch(button -> driver.isUsable(button) != isPast);
        }
    }

    @Test
    void extendsAndRemovesTheTtlOfAnExpiringV3Key() {
        for (int ttl : List.of(900, 300)) {
            cluster.put("/session/" + ttl, "held", cluster.grantLease(Duration.ofSeconds(ttl)));
        }
        put("/stays", "1");
        connect();
        extendThenRemoveTtl(() -> {
            driver.expect("the warning", () -> driver.showsPartly("is attached to lease"));
            assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
            driver.click("#dialog-action");
        });
    }

    @Test
    void extendsAndRemovesTheTtlOfAnExpiringV2Key() {
        cluster.http("PUT", "/v2/keys/session/900", "value=1&ttl=900");
        cluster.http("PUT", "/v2/keys/session/300", "value=1&ttl=300");
        openPage(ApiVersion.V2);
        extendThenRemoveTtl(() -> {});
    }

    @Test
    void asksBeforeTtlExtensionDetachesKeyFromLease() {
        long lease = cluster.grantLease(Duration.ofSeconds(600));
        cluster.put("/session/one", "held", lease);
        connect();
        driver.reveal("/session/one");
        driver.openTtl();
        driver.expect("its lease", () -> driver.isUsable("#lease"));
        driver.click("#ttl-more-60");
        driver.expect("the warning", () -> driver.showsPartly("is attached to lease"));
        assertThat(cluster.entry("/session/one").orElseThrow().lease()).isEqualTo(lease);
        driver.click("#dialog-action");
        assertThat(cluster.entry("/session/one").orElseThrow().lease()).isNotIn(0L, lease);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void extendsOwnTtlWithoutAskingUntilItsLeaseIsSharedOrKeptAlive(boolean isShared) {
        put("/flag", "on");
        connect();
        driver.reveal("/flag");
        driver.openTtl();
        driver.choose(AppCommand.TTL);
        driver.enter("#ttl-dialog-time", "330");
        driver.click("#dialog-action");

        for (String extended : List.of("15 min", "25 min")) {
            driver.click("#ttl-more-600");
            driver.expect(extended, () -> timeLeft().startsWith(extended));
        }

        if (isShared) {
            cluster.put("/other", "held", cluster.entry("/flag").orElseThrow().lease());
        } else {
            driver.click("#lease");
            driver.click("#leases-keep");
            driver.open("keys");
        }
        driver.click("#ttl-more-600");
        driver.expect("the question", () -> driver.showsPartly("is attached to lease"));
        driver.click("#dialog-cancel");
        driver.click("#ttl-remove");
        driver.expect("the question for a removal", () -> driver.shows("Remove the TTL?"));
    }

    @Test
    void extendingATtlMovesNeitherTheFocusNorTheButtons() {
        put("/flag", "on");
        connect();
        driver.reveal("/flag");
        driver.openTtl();
        driver.enter("#ttl-typed", "330");
        driver.click("#ttl-set");
        driver.expect("the TTL", () -> timeLeft().startsWith("5 min"));
        List<Number> moves = new ArrayList<>();
        driver.robot()
                .interact(() -> driver.workspace()
                        .lookup("#ttl-remove")
                        .localToSceneTransformProperty()
                        .subscribe((before, now) ->
                                moves.add(Math.hypot(now.getTx() - before.getTx(), now.getTy() - before.getTy()))));

        driver.click("#ttl-more-600");
        driver.expect("the longer TTL", () -> timeLeft().startsWith("15 min"));

        assertThat(moves).allMatch(distance -> distance.doubleValue() == 0);
        driver.expect("the same focus", () -> driver.hasFocus("#ttl-more-600"));
        driver.click("#ttl-remove");
        driver.expect("the focus in the field", () -> driver.hasFocus("#ttl-typed"));
    }

    @Test
    void showsTtlWhenAnotherClientAttachesKeyToLease() {
        long lease = cluster.grantLease(Duration.ofSeconds(9000));
        put("/session/one", "1");
        connect();
        driver.reveal("/session/one");
        driver.openTtl();
        driver.expect("no lease yet", () -> timeLeft().equals("No expiry"));
        cluster.put("/session/one", "held", lease);
        driver.expect("below the value", () -> timeLeft().startsWith("2") && driver.isUsable("#ttl-more-60"));
        driver.expect("in the tree", () -> driver.count(".ttl") > 0);
        put("/session/one", "2");
        driver.expect("detached", () -> timeLeft().equals("No expiry") && driver.count(".ttl") == 0);
    }

    @Test
    void asksAgainBeforeRevokingIfAttachedKeysChanged() {
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.robot().interact(() -> driver.workspace().run(LeasesTool.OPEN));
        driver.click("#leases-time");
        driver.type("5 min");
        driver.press(KeyCode.ENTER);
        driver.click("#dialog-action");
        driver.expect("granted", () -> driver.isUsable("#leases-revoke"));
        String id =
                FxExtension.onFx(() -> Lease.hexId(leases().getSelectionModel().getSelectedItem()));
        putOn(id, "/session/one");
        driver.advance(LEASE_POLL);
        driver.expect("its key", () -> leaseKeys().equals(List.of("/session/one")));
        driver.click("#leases-keys .table-row-cell:filled");
        driver.expect("the key is shown in the tree", () -> driver.value().equals("held"));
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("other");
        driver.click("#save");
        driver.click("#dialog-action");
        driver.expect(
                "saved", () -> driver.isUsable("#edit") && get("/session/one").equals("other"));
        driver.robot().interact(() -> driver.workspace().run(ChangesTool.UNDO));
        driver.click("#dialog-action");
        driver.expect("undone", () -> get("/session/one").equals("held"));
        driver.open("leases");
        assertThat(leaseKeys()).as("attached to its lease throughout").containsExactly("/session/one");
        driver.click("#leases-revoke");
        driver.expect("the confirmation", () -> driver.showsPartly("Revoke and delete 1 key"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        putOn(id, "/session/two");
        driver.click("#dialog-action");
        driver.expect("another confirmation", () -> driver.showsPartly("Revoke and delete 2 keys"));
        assertThat(get("/session/one")).isEqualTo("held");
        driver.click("#dialog-action");
        driver.expect("the production safeguard", () -> driver.hasFocus("#production-word"));
        driver.type("production");
        driver.press(KeyCode.ENTER);
        driver.expect("they leave the tree", () -> !driver.isInTree("/session"));
        assertThat(get("/session/one") + get("/session/two")).isEmpty();
    }

    @Test
    void filtersLeasesByKeyAndClearsFilterWhenLeaseLinkIsClicked() {
        openTwoLeases();
        driver.enter("#leases-filter", "locks");
        driver.expect("the lease of the key", () -> leases().getItems().size() == 1);
        driver.enter("#leases-filter", "locksx");
        driver.expect("no match", () -> driver.shows("No matching leases"));
        driver.reveal("/a");
        driver.openTtl();
        driver.click("#lease");
        assertThat(leases().getItems()).hasSize(2);
        assertThat(leaseKeys()).containsExactly("/a", "/b");
    }

    @Test
    void revealsKeyOfSelectedLeaseByKeyboard() {
        openTwoLeases();
        driver.click("/a, /b");
        driver.tabTo("#leases-keys");
        driver.press(KeyCode.END);
        driver.press(KeyCode.ENTER);
        driver.expect("the key", () -> driver.value().equals("second"));
    }

    @Test
    void ttlCountsDownBetweenPolls() {
        openTwoLeases();
        List<String> before = driver.texts();
        driver.advance(Duration.ofSeconds(2));
        assertThat(driver.texts()).anyMatch(text -> text.matches("\\d+ s") && !before.contains(text));
    }

    @Test
    void renewedLeaseSaysSoAndShowsOnlyValuesThatItHad() throws Exception {
        long lease = cluster.grantLease(Duration.ofSeconds(10));
        // A short name leaves space for the TTL in the tree.
        cluster.put("/a", "me", lease);
        connect();
        driver.reveal("/a");
        try (V3Client owner = new V3Client(cluster.endpoints(), kit.options())) {
            for (String page : List.of("keys", "leases")) {
                driver.open(page);
                for (int halfSeconds = 0; halfSeconds < 24; halfSeconds++) {
                    if (halfSeconds % 6 == 0) {
                        var _ = kit.clock().call(() -> owner.leases().renew(lease));
                    }
                    driver.advance(Duration.ofMillis(500));
                    assertThat(driver.texts()).noneMatch(text -> text.matches("(TTL )?[0-5] s(, renewed)?"));
                }

                assertThat(driver.texts())
                        .filteredOn(text -> text.matches("(TTL )?\\d+ s, renewed"))
                        .hasSize(page.equals("keys") ? 2 : 1);
            }
        }
        driver.advance(Duration.ofSeconds(4));
        driver.expect("the owner has stopped", () -> !driver.showsPartly("renewed"));
    }

    @Test
    void listsAllLeasesButReadsOnlyVisibleOnesAndFindsAnyByIdOrKey() {
        long last = 0;
        for (int i = 0; i < 1200; i++) {
            last = cluster.grantLease(Duration.ofHours(1));
            cluster.put("/services/instance" + i, "up", last);
        }
        connect();
        Duration roundTrip = Duration.ofMillis(150);
        cluster.traffic().setRoundTrip(roundTrip);
        driver.open("leases");
        driver.advance(roundTrip);
        driver.advance(roundTrip);
        driver.advance(roundTrip);
        assertThat(leases().getItems()).hasSize(1200);
        assertThat(driver.showsPartly("/services/instance")).isTrue();
        assertThat(cluster.traffic().takeRequests())
                .filteredOn(SentRequest.named("LeaseTimeToLive"))
                .hasSizeBetween(2, 100);

        cluster.traffic().setRoundTrip(Duration.ZERO);
        List<Long> wanted = List.of(last);
        for (String text : List.of(
                Lease.hexId(last).toUpperCase(Locale.ROOT), "/services/instance1199", Long.toString(last), "nce1199")) {
            driver.enter("#leases-filter", text);
            driver.expect(text, () -> leases().getItems().equals(wanted));
        }
        driver.expect("its key", () -> driver.shows("/services/instance1199"));
    }

    @Test
    void showsErrorForInvalidTtl() {
        openTwoLeases();
        driver.enter("#leases-time", "soon");
        driver.press(KeyCode.ENTER);
        assertThat(driver.count("#leases-problem")).isOne();
        assertThat(leases().getItems()).hasSize(2);
        driver.enter("#leases-time", "2 min");
        driver.press(KeyCode.ENTER);
        assertThat(driver.count("#leases-problem")).isZero();
        assertThat(leases().getItems()).hasSize(3);
    }

    @Test
    void disablesChangesWhenReadOnly() {
        long lease = cluster.grantLease(Duration.ofSeconds(50));
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.open("leases");
        driver.click(Lease.hexId(lease));
        assertThat(List.of("#leases-grant", "#leases-time", "#leases-keep", "#leases-revoke"))
                .noneMatch(driver::isUsable);
        assertThat(driver.isUsable("#leases-copy")).isTrue();
    }

    private void openTwoLeases() {
        long lease = cluster.grantLease(Duration.ofSeconds(50));
        cluster.put("/a", "first", lease);
        cluster.put("/b", "second", lease);
        cluster.put("/locks/job", "held", cluster.grantLease(Duration.ofSeconds(900)));
        connect();
        driver.open("leases");
    }

    @Test
    void attachesKeysToAnExistingLease() {
        put("/session/old", "held");
        connect();
        driver.robot().interact(() -> driver.workspace().run(LeasesTool.OPEN));
        driver.click("#leases-time");
        driver.type("5 min");
        driver.press(KeyCode.ENTER);
        driver.expect("granted", () -> driver.isUsable("#leases-revoke"));
        String id =
                FxExtension.onFx(() -> Lease.hexId(leases().getSelectionModel().getSelectedItem()));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.NEW_KEY));
        driver.expect("the dialog", () -> driver.hasFocus("#new-path"));
        driver.type("session/new");
        driver.tabTo("#new-ttl");
        driver.type(id);
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.expect("the dialog is closed", () -> driver.count("#new-path") == 0);
        driver.open("leases");
        driver.advance(LEASE_POLL);
        driver.expect("the new key is attached", () -> leaseKeys().equals(List.of("/session/new")));

        driver.reveal("/session/old");
        driver.expect("the other key", () -> driver.value().equals("held"));
        driver.openTtl();
        driver.type(id);
        driver.press(KeyCode.ENTER);
        driver.expect("the TTL", () -> timeLeft().matches("\\d+ min.*"));
        driver.expect(
                "the field is empty for the next TTL",
                () -> FxExtension.onFx(() -> driver.robot()
                        .lookup("#ttl-typed")
                        .queryTextInputControl()
                        .getText()
                        .isEmpty()));
        driver.open("leases");
        driver.advance(LEASE_POLL);
        driver.expect("both keys are attached", () -> leaseKeys().equals(List.of("/session/new", "/session/old")));
    }

    /**
     * Extends and then removes the TTL of {@code /session/300}. The caller must have created that key with a TTL of 300
     * seconds, and {@code /session/900} with one of 900 seconds.
     */
    private void extendThenRemoveTtl(Runnable confirm) {
        driver.robot().interact(() -> driver.workspace().run(SearchTool.EXPIRING));
        driver.expect("the next expiry first", () -> expiringKeys().equals(List.of("/session/300", "/session/900")));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.DOWN);
        driver.click("#search-actions");
        driver.click("#search-extend");
        confirm.run();
        driver.expect(
                "the TTL is extended by an hour", () -> expiringKeys().equals(List.of("/session/900", "/session/300")));
        driver.click("#search-actions");
        driver.click("#search-keep");
        driver.expect("no expiry", () -> expiringKeys().equals(List.of("/session/900")));
        driver.expect("the line shows no expiry", () -> timeLeft().equals("No expiry"));
        driver.openTtl();
        assertThat(FxExtension.onFx(() -> driver.isUsable("#ttl-more-60"))).isFalse();
    }

    private List<String> expiringKeys() {
        return FxExtension.onFx(() -> driver.robot().lookup("#search-results").<Hit>queryListView().getItems().stream()
                .map(hit -> hit.key().toString())
                .toList());
    }

    private void putOn(String lease, String key) {
        cluster.put(key, "held", Long.parseUnsignedLong(lease, 16));
    }

    private String timeLeft() {
        return FxExtension.onFx(() -> driver.robot()
                .lookup("#ttl")
                .tryQueryAs(Labeled.class)
                .map(button -> button.getText().replace("TTL ", ""))
                .orElse(""));
    }

    private TableView<Long> leases() {
        return driver.robot().lookup("#leases-table").queryTableView();
    }

    private List<String> leaseKeys() {
        return FxExtension.onFx(() -> driver.robot().lookup("#leases-keys").queryTableView().getItems().stream()
                .map(Object::toString)
                .toList());
    }
}
