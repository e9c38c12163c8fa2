package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.changes.ChangesTool;
import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.leases.LeasesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.search.Hit;
import io.e3fx.app.search.SearchTool;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.WriteCaution;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What users do with leases of the v3 API in the window. */
abstract class V3LeaseScenarios extends V3Window {

    @Test
    @Tag("long")
    void aKeyWithATimeLivesAsLongAsItsLeaseIsKeptAlive() {
        connect();
        driver.robot().interact(() -> driver.workspace().run(AppCommand.NEW_KEY));
        driver.await("the dialog", () -> driver.hasFocus("#new-path"));
        driver.type("session/one");
        driver.tabTo("#new-value");
        driver.type("held");
        driver.tabTo("#new-ttl");
        // The steps up to "Keep alive" have taken more than 10 s on a busy machine.
        Duration ttl = Duration.ofSeconds(30);
        driver.type(Long.toString(ttl.toSeconds()));
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.await("its time", () -> timeLeft().matches("\\d+ s"));
        String first = timeLeft();
        driver.await("its time counts down", () -> !timeLeft().equals(first));

        driver.click("#lease");
        driver.await("the lease with its key", () -> leaseKeys().equals(List.of("/session/one")));
        driver.click("#leases-keep");
        driver.await("the mark", () -> driver.count("#page-leases .rail-badge") == 1);
        Instant end = Instant.now().plus(ttl).plusSeconds(1);
        driver.await(
                "more than its time is over",
                ttl.multipliedBy(3),
                () -> Instant.now().isAfter(end));
        assertThat(driver.isInTree("/session/one")).isTrue();
        assertThat(get("/session/one")).isEqualTo("held");
        driver.open("keys");
        assertThat(timeLeft()).isNotEqualTo("Expired");
        driver.await("the renewed TTL", () -> timeLeft().matches("\\d+ s"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.open("leases");
        driver.click("#leases-keep");
        driver.await("it ends, and the tree is told", ttl.multipliedBy(3), () -> !driver.isInTree("/session"));
        driver.await("and the pane", () -> driver.shows("No leases"));
    }

    @Test
    void whatEndsSoonIsExtendedOrKept() {
        for (String time : List.of("900", "300")) {
            assertThat(curl().ask("lease/grant", "{\"ID\":\"%s\",\"TTL\":\"%s\"}".formatted(time, time)))
                    .contains("TTL");
            putOn(Long.toHexString(Long.parseLong(time)), "/session/" + time);
        }
        put("/stays", "1");
        connect();
        extendAndKeepWhatEnds(() -> {
            driver.await("the warning", () -> driver.showsPartly("is attached to lease"));
            assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
            driver.click("#dialog-action");
        });
    }

    @Test
    void extendingALeasedKeyInTheDetailsAsksBeforeItDetachesTheKey() {
        assertThat(curl().ask("lease/grant", "{\"ID\":\"7\",\"TTL\":\"600\"}")).contains("TTL");
        putOn("7", "/session/one");
        String range = "{\"key\":\"%s\"}".formatted(V3Curl.base64("/session/one"));
        connect();
        driver.reveal("/session/one");
        driver.await("its lease", () -> driver.isUsable("#lease"));
        driver.click("#ttl-more-60");
        driver.await("the warning", () -> driver.showsPartly("is attached to lease"));
        assertThat(ask("range", range)).contains("\"lease\":\"7\"");
        driver.click("#dialog-action");
        driver.await("another lease", () -> !ask("range", range).contains("\"lease\":\"7\""));
        assertThat(ask("range", range)).contains("\"lease\"");
    }

    @Test
    void theTtlOfAKeyThatArrivesByTheWatchIsRead() {
        assertThat(curl().ask("lease/grant", "{\"ID\":\"7\",\"TTL\":\"9000\"}")).contains("TTL");
        put("/session/one", "1");
        connect();
        driver.reveal("/session/one");
        driver.await("no lease yet", () -> timeLeft().equals("No expiry"));
        putOn("7", "/session/one");
        driver.await("in the details", () -> timeLeft().startsWith("2") && driver.isUsable("#ttl-more-60"));
        driver.await("in the tree", () -> driver.count(".ttl") > 0);
        put("/session/one", "2");
        driver.await("detached", () -> timeLeft().equals("No expiry") && driver.count(".ttl") == 0);
    }

    /** There are {@code /session/900} and {@code /session/300}, which end after so many seconds. */
    final void extendAndKeepWhatEnds(Runnable confirm) {
        driver.robot().interact(() -> driver.workspace().run(SearchTool.ENDING));
        driver.await("the next end first", () -> ending().equals(List.of("/session/300", "/session/900")));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.robot().clickOn(driver.label("/session/300"));
        driver.click("#search-extend");
        confirm.run();
        driver.await("it has an hour more", () -> ending().equals(List.of("/session/900", "/session/300")));
        driver.click("#search-keep");
        confirm.run();
        driver.await("it has no end any more", () -> ending().equals(List.of("/session/900")));
        driver.await("nor in the details", () -> timeLeft().equals("No expiry"));
        assertThat(FxExtension.onFx(() -> driver.isUsable("#ttl-more-60"))).isFalse();
    }

    @Test
    @Tag("long")
    void aLeaseIsRevokedWithTheKeysThatWereShownAndNoOthers() {
        open(ClusterAccess.of(Endpoint.parseList(member.url()))
                .with(ApiVersion.V3)
                .with(WriteCaution.PRODUCTION));
        driver.robot().interact(() -> driver.workspace().run(LeasesTool.OPEN));
        driver.click("#leases-time");
        driver.type("5 min");
        driver.press(KeyCode.ENTER);
        driver.await("granted", () -> driver.isUsable("#leases-revoke"));
        String id = FxExtension.onFx(
                () -> leases().getSelectionModel().getSelectedItem().name());
        putOn(id, "/session/one");
        driver.await("its key", () -> leaseKeys().equals(List.of("/session/one")));
        driver.click("#leases-keys .list-cell:filled");
        driver.await("it is shown in the tree", () -> driver.value().equals("held"));
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("other");
        driver.click("#save");
        driver.await(
                "saved", () -> driver.isUsable("#edit") && get("/session/one").equals("other"));
        driver.robot().interact(() -> driver.workspace().run(ChangesTool.UNDO));
        driver.await("undone", () -> get("/session/one").equals("held"));
        driver.open("leases");
        assertThat(leaseKeys()).as("on its lease all the while").containsExactly("/session/one");
        driver.click("#leases-revoke");
        driver.await("the question", () -> driver.showsPartly("Revoke and delete 1 key"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        putOn(id, "/session/two");
        driver.click("#dialog-action");
        driver.await("it is asked anew", () -> driver.showsPartly("Revoke and delete 2 keys"));
        assertThat(get("/session/one")).isEqualTo("held");
        driver.click("#dialog-action");
        driver.await("more than one key wants a word", () -> driver.hasFocus("#production-word"));
        driver.type("production");
        driver.press(KeyCode.ENTER);
        driver.await("they leave the tree", () -> !driver.isInTree("/session"));
        assertThat(get("/session/one") + get("/session/two")).isEmpty();
    }

    @Test
    @Tag("long")
    void aKeyIsPutOnALeaseThatIsThere() {
        put("/session/old", "held");
        connect();
        driver.robot().interact(() -> driver.workspace().run(LeasesTool.OPEN));
        driver.click("#leases-time");
        driver.type("5 min");
        driver.press(KeyCode.ENTER);
        driver.await("granted", () -> driver.isUsable("#leases-revoke"));
        String id = FxExtension.onFx(
                () -> leases().getSelectionModel().getSelectedItem().name());
        driver.robot().interact(() -> driver.workspace().run(AppCommand.NEW_KEY));
        driver.await("the dialog", () -> driver.hasFocus("#new-path"));
        driver.type("session/new");
        driver.tabTo("#new-ttl");
        driver.type(id);
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        driver.await("the dialog is closed", () -> driver.count("#new-path") == 0);
        driver.open("leases");
        driver.await("made on it", () -> leaseKeys().equals(List.of("/session/new")));

        driver.reveal("/session/old");
        driver.await("the other key", () -> driver.value().equals("held"));
        driver.click("#ttl-typed");
        driver.type(id);
        driver.press(KeyCode.ENTER);
        driver.await("its time", () -> timeLeft().matches("\\d+ min.*"));
        driver.open("leases");
        driver.await("on it, too", () -> leaseKeys().equals(List.of("/session/new", "/session/old")));
    }

    private List<String> ending() {
        return FxExtension.onFx(() -> driver.robot().lookup("#search-table").<Hit>queryTableView().getItems().stream()
                .map(hit -> hit.key().toString())
                .toList());
    }

    private void putOn(String lease, String key) {
        ask(
                "put",
                "{\"key\":\"%s\",\"value\":\"%s\",\"lease\":\"%d\"}"
                        .formatted(V3Curl.base64(key), V3Curl.base64("held"), Long.parseUnsignedLong(lease, 16)));
    }

    private String timeLeft() {
        return FxExtension.onFx(() -> driver.robot()
                .lookup("#ttl")
                .tryQueryAs(Labeled.class)
                .map(Labeled::getText)
                .orElse(""));
    }

    private TableView<Lease> leases() {
        return driver.robot().lookup("#leases-table").queryTableView();
    }

    private List<String> leaseKeys() {
        return FxExtension.onFx(() -> driver.robot().lookup("#leases-keys").queryListView().getItems().stream()
                .map(Object::toString)
                .toList());
    }
}
