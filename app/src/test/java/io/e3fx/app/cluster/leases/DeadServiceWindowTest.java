package io.e3fx.app.cluster.leases;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.lease.Lease;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;

/** Revoking several leases, and finding out who has access to a path. */
class DeadServiceWindowTest extends KitWindow {

    private static final Duration LEASE_POLL = Duration.ofSeconds(5);

    @Test
    void revokesTheLeasesOfADeadServiceAndFindsWhoMayWriteItsDirectory() {
        List<Long> dead = register("/pay/", 7);
        register("/shop/", 2);
        cluster.addUser("deployer", "/pay/", "/shop/");
        cluster.addUser("europe", "/pay/eu/");
        cluster.addUser("clerk", "/payroll/");
        cluster.addUser("auditor");
        cluster.grant("auditor", V3Permission.Type.READ, "/");
        cluster.enableAuth();
        open(as(TestCluster.ROOT).with(WriteCaution.PRODUCTION));

        selectAll("/pay/", 7);
        assertThat(driver.isUsable("#leases-keep")).isFalse();
        register("/pay/late", 1);
        driver.advance(LEASE_POLL);
        driver.expect("the new lease", () -> leases().getItems().size() == 8);
        driver.click("#leases-revoke");
        driver.expect("the question", () -> driver.shows("Revoke 7 leases"));
        assertThat(listedKeys())
                .containsExactlyElementsOf(
                        IntStream.range(0, 7).mapToObj(i -> "/pay/" + i).toList());
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.type("production\n");
        driver.expect("the report", () -> driver.showsToast("Revoked 7 leases and deleted 7 keys."));
        assertThat(driver.dialogs()).isEmpty();
        assertThat(cluster.entries()).hasSize(3).noneMatch(entry -> dead.contains(entry.lease()));

        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT4);
        driver.enter("#accounts-filter", "/pay/");
        assertThat(accounts())
                .containsExactly(
                        "auditor: Read",
                        "deployer: Read and write",
                        "europe: Read and write (in part)",
                        "root: Read and write");
        driver.click("deployer");
        assertThat(driver.texts()).contains("Prefix /pay/").doesNotContain("Prefix /shop/");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#accounts-roles");
        assertThat(accounts()).contains("europe: Read and write (in part)").noneMatch(row -> row.startsWith("clerk"));
    }

    @Test
    void enterRevokesNothing() {
        register("/pay/", 3);
        connect();
        selectAll("", 3);
        driver.press(KeyCode.ENTER);
        driver.click("#leases-revoke");
        driver.expect("the question", () -> driver.shows("Revoke 3 leases"));
        driver.press(KeyCode.ENTER);
        assertThat(cluster.entries()).hasSize(3);
    }

    @Test
    void reportsAnExpiredLeaseAndAsksAgainForOneWithANewKey() {
        List<Long> ids = register("/pay/", 4);
        connect();
        selectAll("", 4);
        cluster.expireLease(ids.get(3));
        driver.click("#leases-revoke");
        driver.expect("the question", () -> driver.shows("1 selected lease no longer exists."));
        cluster.expireLease(ids.get(0));
        cluster.put("/unseen", "", ids.get(1));
        driver.click("#dialog-action");

        driver.expect("another question", () -> driver.showsPartly("another client has attached keys"));
        assertThat(listedKeys()).containsExactly("/pay/1", "/unseen");
        assertThat(driver.showsToast(
                        "Revoked lease %s and deleted 1 key. Not revoked: %s. Already expired or revoked: %s."
                                .formatted(Lease.hexId(ids.get(2)), Lease.hexId(ids.get(1)), Lease.hexId(ids.get(0)))))
                .isTrue();
        assertThat(cluster.entries()).hasSize(2);

        driver.press(KeyCode.ESCAPE);
        driver.open("changes");
        driver.expect("the row", () -> paintedRevoke().isPresent());
        // Without its middle, the row would call the revoked lease "Not revoked".
        assertThat(FxExtension.onFx(this::paintedRevoke).orElseThrow()).endsWith("...");
    }

    @Test
    void restrictedUserRevokesOnlyPermittedLeases() {
        long readOnly = register("/audit/", 1).getFirst();
        register("/pay/", 20);
        long secret = cluster.grantLease(Duration.ofHours(1));
        Credentials user = cluster.addUser("deployer", "/pay/");
        cluster.grant("deployer", V3Permission.Type.READ, "/audit/");
        cluster.enableAuth();
        open(as(user));
        selectAll("", 22);
        cluster.put("/secret/0", "", secret);
        driver.click("#leases-revoke");
        driver.expect("the question", () -> driver.showsPartly("1 selected lease is skipped"));
        driver.click("#dialog-action");
        driver.expect(
                "the report",
                () -> driver.showsToast(
                        "Revoked 20 leases and deleted 20 keys. Not revoked: " + Lease.hexId(readOnly)));
        assertThat(cluster.entries()).hasSize(2);

        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT4);
        driver.enter("#accounts-filter", "/secret/");
        assertThat(driver.shows("Not visible to you")).isTrue();
        assertThat(driver.showsPartly("not visible to you may have access")).isTrue();
    }

    @Test
    void readsEachOfThousandsOfLeasesBeforeTheQuestion() {
        register("/pay/", 2000);
        connect();
        selectAll("", 2000);
        register("/late/", 1);
        driver.advance(LEASE_POLL);
        driver.click("#leases-revoke");
        driver.expect("the question", () -> driver.shows("Revoke 2,000 leases"));
        assertThat(listedKeys()).hasSize(2000);
        driver.click("#dialog-action");
        driver.expect("the report", () -> driver.showsToast("Revoked 2,000 leases"));
        assertThat(cluster.entries()).hasSize(1);
    }

    @Test
    void pathFilterSaysThatAnyoneHasAccessWithoutAuthentication() {
        cluster.addUser("clerk", "/payroll/");
        connect();
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT4);
        driver.enter("#accounts-filter", "/pay/");
        assertThat(driver.showsPartly("Anyone can read and write this path")).isTrue();
    }

    @Test
    void pathFilterNamesTheAccessOfV2Guests() {
        cluster.http("PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"pw\"}");
        cluster.http("PUT", "/v2/auth/enable", "");
        open(access(ApiVersion.V2).withCredentials(new Credentials("root", "pw"), Accounts.UNKNOWN));
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT4);
        driver.enter("#accounts-filter", "/pay/");
        assertThat(accounts()).containsExactly("root: Read and write");
        assertThat(driver.showsPartly("through the guest role: Read and write")).isTrue();
    }

    /** Puts keys that each have their own lease. */
    private List<Long> register(String prefix, int count) {
        List<Long> ids = IntStream.range(0, count)
                .mapToObj(_ -> cluster.grantLease(Duration.ofHours(1)))
                .toList();
        IntStream.range(0, count).forEach(i -> cluster.put(prefix + i, "up", ids.get(i)));
        return ids;
    }

    private ConnectionSettings as(Credentials user) {
        return access(ApiVersion.V3).withCredentials(user, Accounts.UNKNOWN);
    }

    private void selectAll(String filter, int count) {
        driver.open("leases");
        if (!filter.isEmpty()) {
            driver.enter("#leases-filter", filter);
            driver.advance(Duration.ofSeconds(1));
        }
        driver.expect("the leases", () -> leases().getItems().size() == count);
        driver.click(FxExtension.onFx(() -> Lease.hexId(leases().getItems().getFirst())));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.expect("the selection", () -> driver.shows("%,d leases".formatted(count)));
    }

    private Optional<String> paintedRevoke() {
        return driver.robot().lookup("#changes-table .table-cell > .text").queryAllAs(Text.class).stream()
                .map(Text::getText)
                .filter(text -> text.startsWith("Not revoked"))
                .findFirst();
    }

    private TableView<Long> leases() {
        return driver.robot().lookup("#leases-table").queryTableView();
    }

    private List<String> listedKeys() {
        return FxExtension.onFx(() -> List.copyOf(
                driver.robot().lookup(".revoked-keys").<String>queryListView().getItems()));
    }

    private List<String> accounts() {
        return FxExtension.onFx(() -> {
            TableView<Object> list = driver.robot().lookup("#accounts-list").queryTableView();
            return list.getItems().stream()
                    .map(row -> list.getColumns().getFirst().getCellData(row) + ": "
                            + list.getColumns().getLast().getCellData(row))
                    .toList();
        });
    }
}
