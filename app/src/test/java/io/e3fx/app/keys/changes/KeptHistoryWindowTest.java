package io.e3fx.app.keys.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import java.util.function.UnaryOperator;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.Test;

/** The undo history outlives a new connection of its tab, but only with the same cluster. */
class KeptHistoryWindowTest extends KitWindow {

    @Test
    void aTaskIsUndoneAndRedoneAfterAWrongAndThenTheRightPassword() {
        put("/d/a", "1");
        put("/d/b", "2");
        connect();
        deleteDirectory();
        cluster.enableAuth();

        reopen(access -> access.withCredentials(new Credentials("root", "wrong"), Accounts.UNKNOWN));
        driver.click("#dialog-cancel");
        reopen(access -> access.withCredentials(TestCluster.ROOT, Accounts.UNKNOWN));
        driver.requireLive(ApiVersion.V3);

        driver.choose(ChangesTool.UNDO);
        confirm();
        driver.expect("the keys", () -> get("/d/a").equals("1") && get("/d/b").equals("2"));
        reopen(access -> access);
        driver.choose(ChangesTool.REDO);
        confirm();
        driver.expect("no keys", () -> cluster.entries().isEmpty());
    }

    @Test
    void v2ChangesFromBeforeAndAfterAreUndoneInOrder() {
        cluster.putV2("/d/a", "1");
        openPage(ApiVersion.V2);
        deleteDirectory();
        reopen(access -> access);
        cluster.putV2("/d/b", "2");
        deleteDirectory();

        driver.choose(ChangesTool.UNDO);
        confirm();
        assertThat(cluster.http("GET", "/v2/keys/d", "")).contains("/d/b").doesNotContain("/d/a");
        driver.choose(ChangesTool.UNDO);
        confirm();
        assertThat(cluster.http("GET", "/v2/keys/d", "")).contains("/d/b", "/d/a");
    }

    @Test
    void aFinishedTaskIsNotUnknownInTheLogOfOtherAddresses() {
        put("/d/a", "1");
        put("/d/b", "2");
        connect();
        deleteDirectory();

        reopen(access -> access.withEndpoints(Endpoint.parseList(cluster.url() + ",127.0.0.1:1")));
        driver.requireLive(ApiVersion.V3);
        driver.open("changes");

        driver.expect("its row", () -> driver.isUsable("#changes-undoRow"));
        assertThat(driver.shows("Unknown")).isFalse();
    }

    @Test
    void aPartialUndoDoesNotMakeThatTaskPartlyApplied() {
        put("/d/a", "1");
        put("/d/b", "2");
        connect();
        deleteDirectory();
        reopen(access -> access.withEndpoints(Endpoint.parseList(cluster.url() + ",127.0.0.1:1")));
        driver.requireLive(ApiVersion.V3);
        put("/d/a", "other");
        driver.open("changes");
        driver.click("#changes-undoRow");
        confirm();
        driver.expect("its state", () -> driver.shows("Partly undone"));

        driver.click("Copy list");

        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .contains("Delete  /d  Applied");
    }

    @Test
    void aTwinWithTheSameIdGetsNoHistory() {
        put("/d/a", "1");
        connect();
        deleteDirectory();
        TestCluster twin = cluster.twin();
        for (int i = 0; i < 5; i++) {
            twin.put("/other", "1");
        }

        reopen(_ -> ConnectionSettings.of(Endpoint.parseList(twin.url()))
                .with(ApiVersion.V3)
                .withEnvironment(kit.environment()));

        assertNoHistory();
    }

    @Test
    void aClusterThatWasRestoredMeanwhileGetsNoHistory() {
        var empty = cluster.state();
        put("/d/a", "1");
        connect();
        deleteDirectory();

        reopen(access -> {
            cluster.restore(empty);
            return access;
        });

        assertNoHistory();
    }

    /** Undo would take the other client's write for its own, because both have the same revision. */
    @Test
    void aRestoredClusterThatHasCaughtUpGetsNoHistory() {
        put("/d/a", "1");
        var backup = cluster.state();
        connect();
        deleteDirectory();
        put("/lost", "1");
        driver.expect("the put", () -> driver.isInTree("/lost"));
        // While a dialog is open, such as the connection's, the tab does not reload itself.
        driver.choose(AppCommand.ABOUT);

        driver.robot().interact(() -> {
            cluster.restore(backup);
            for (int i = 0; i < 5; i++) {
                cluster.put("/other", "1");
            }
        });
        driver.advance(Duration.ofSeconds(3));
        driver.expect(
                "the rollback",
                () -> driver.workspace()
                        .cluster()
                        .statusProperty()
                        .get()
                        .rollback()
                        .isPresent());
        reopen(access -> access);

        assertNoHistory();
    }

    private void assertNoHistory() {
        driver.requireLive(ApiVersion.V3);
        assertThat(FxExtension.onFx(() -> driver.workspace()
                        .cluster()
                        .changes()
                        .journalProperty()
                        .get()
                        .entries()))
                .isEmpty();
    }

    private void deleteDirectory() {
        driver.expect("its row", () -> driver.isInTree("/d"));
        driver.reveal("/d");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        driver.expect("the result", () -> driver.showsToast("Deleted"));
    }

    /** An undo of several keys asks first. */
    private void confirm() {
        if (driver.isUsable("#dialog-action")) {
            driver.click("#dialog-action");
        }
        driver.advance(Duration.ofSeconds(1));
    }

    private void reopen(UnaryOperator<ConnectionSettings> change) {
        var page = FxExtension.onFx(() -> driver.workspace().cluster());
        ConnectionSettings access = change.apply(page.session().access());
        driver.robot().interact(() -> driver.host().reopen(page, access, AppCommand.KEYS_PAGE));
        driver.advance(Duration.ofSeconds(1));
    }
}
