package io.e3fx.app.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.client.admin.ClientReport;
import io.e3fx.client.admin.ClientReport.Method;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.Test;

class ClientsWindowTest extends KitWindow {
    private static final Duration POLL = Duration.ofSeconds(3);

    @Test
    void sumsClientRequestsAcrossMembersAndReportsUnreachableMember() throws Exception {
        cluster = kit.cluster(3);
        put("/app/a", "secret");
        cluster.enableAuth();
        Credentials alice = cluster.addUser("alice", "/app/");
        for (TestMember member : cluster.members()) {
            try (V3Client client =
                    new V3Client(List.of(member.endpoint()), kit.options().withCredentials(alice))) {
                var _ = client.keys().get(Key.of("/app/a"));
            }
        }
        openClients(TestCluster.ROOT);
        assertThat(user("alice").methods())
                .filteredOn(method -> method.name().equals("Authenticate"))
                .extracting(Method::requests)
                .containsExactly(3L);
        assertThat(user("alice").largest())
                .extracting(ClientReport.Sample::keys)
                .contains("/app/a");
        assertThat(user("root").watches()).containsExactly("*");

        TestMember last = cluster.members().getLast();
        last.kill();
        driver.advance(POLL);
        assertThat(user("alice").members()).hasSize(2);
        driver.expect(
                "the note",
                () -> driver.shows("The clients of " + last.name() + " could not be read and are not included."));
    }

    @Test
    void showsGatewayAndV2ClientActivityWithoutValues() {
        callKv("range", "{\"key\":\"L2Ev\",\"range_end\":\"L2Ew\"}");
        callKv(
                "txn",
                "{\"success\":[{\"request_put\":{\"key\":\"L2I=\",\"value\":\"c2VjcmV0\"}},{\"request_range\":{\"key\":\"YQ==\",\"range_end\":\"eg==\"}}]}");
        cluster.http("POST", "/v3/lease/grant", "{\"ID\":7,\"TTL\":600}");
        cluster.http("POST", "/v3/lease/grant", "{\"ID\":8,\"TTL\":600}");
        cluster.expireLease(8);
        cluster.http("PUT", "/v2/keys/d/k?value=secret", "");
        cluster.http("GET", "/v2/keys/d", "");
        cluster.http("DELETE", "/v2/keys/none", "");
        cluster.enableAuth();
        openClients(TestCluster.ROOT);

        assertThat(clients().stream()
                        .flatMap(client -> client.methods().stream())
                        .filter(method -> method.sentBytes() > 0))
                .extracting(method -> (method.name() + " " + method.keys() + " " + method.lastError()).strip())
                .contains(
                        "Range (list) /a/*",
                        "Txn [a, z) \u2026",
                        "v2 PUT /d/k",
                        "v2 GET (list) /d/*",
                        "v2 DELETE /none HTTP 404");
        assertThat(clients()).flatExtracting(ClientReport::leases).containsExactly(7L);
        assertThat(clients().toString()).doesNotContain("secret");
    }

    @Test
    void sortsByWatchCountAndDoesNotReportMissingKeyAsError() {
        cluster.http("GET", "/v2/keys/none", "");
        cluster.enableAuth();
        openClients(TestCluster.ROOT);

        TableView<ClientReport> table = driver.robot().lookup("#clients-table").queryTableView();
        driver.robot()
                .interact(() -> table.getSortOrder()
                        .setAll(table.getColumns()
                                .filtered(column -> column.getText().equals("Watches"))));
        driver.advance(POLL);

        assertThat(clients().getLast().watchCount()).isOne();
        assertThat(clients())
                .flatExtracting(ClientReport::methods)
                .filteredOn(method -> method.name().equals("v2 GET"))
                .extracting(Method::lastError)
                .isNotEmpty()
                .doesNotContain("HTTP 404");
    }

    @Test
    void hidesItsOwnTrafficButNotThatOfEtcdctl() throws Exception {
        for (ClientOptions options : List.of(kit.options(), kit.options().asEtcdctl())) {
            // The kit sends a user agent only as an explicit header.
            try (V2Client client =
                    new V2Client(cluster.endpoints(), options.withHeaders(Map.of("User-Agent", options.userAgent())))) {
                var _ = client.get("/");
            }
        }
        cluster.enableAuth();

        openClients(TestCluster.ROOT);

        assertThat(clients())
                .extracting(client -> client.id().userAgent())
                .contains("e3fx-etcdctl")
                .doesNotContain("e3fx");
        driver.click("#clients-own");
        assertThat(clients()).extracting(client -> client.id().userAgent()).contains("e3fx-etcdctl", "e3fx");
    }

    @Test
    void deniesAUserWithoutTheRootRole() {
        cluster.enableAuth();
        openClients(cluster.addUser("alice", "/"));
        assertThat(clients()).isEmpty();
        driver.expect("the remedy", () -> driver.shows(Texts.load().get("clients.gap.DENIED", "m1")));
    }

    private void openClients(Credentials user) {
        open(new ConnectionSettings(
                        cluster.endpoints(),
                        Optional.of(user),
                        Optional.empty(),
                        access(ApiVersion.V3).addresses())
                .with(ApiVersion.V3));
        driver.robot().interact(() -> driver.workspace().run(ClientsTool.OPEN));
        driver.advance(POLL);
    }

    private List<ClientReport> clients() {
        return FxExtension.onFx(() -> List.copyOf(driver.robot()
                .lookup("#clients-table")
                .<ClientReport>queryTableView()
                .getItems()));
    }

    private ClientReport user(String name) {
        return clients().stream()
                .filter(client -> client.id().user().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
