package io.e3fx.app.session.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MemberAddressesTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(2);
    private final Endpoint remembered = cluster.endpoints().getLast();

    @Test
    void standInIsUsedOnlyWhileEnteredAddressIsSilentAndOnlyForItsCluster() throws Exception {
        ConnectionSettings access = access(cluster.endpoints().getFirst());
        assertThat(reachable(access)).isEqualTo(access);

        cluster.members().getFirst().kill();
        assertThat(reachable(access).endpoints()).containsExactly(remembered);
        assertThat(reachable(access).expectedId()).contains(clusterId());
        assertThat(reachable(access.expecting(Optional.of("other"))).endpoints())
                .isEqualTo(access.endpoints());
    }

    @Test
    void connectionWithTlsNeverFallsBackToHttp() throws Exception {
        ConnectionSettings access =
                access(Endpoint.parse("https://" + kit.freeEndpoint().authority()));
        assertThat(reachable(access)).isEqualTo(access);
    }

    private ConnectionSettings access(Endpoint entered) throws Exception {
        return ConnectionSettings.of(List.of(entered))
                .withEnvironment(kit.environment())
                .withMembers(Optional.of(new MemberAddresses(clusterId(), Map.of("b", remembered))));
    }

    private String clusterId() throws Exception {
        try (var client = Clients.v3(List.of(remembered), kit.options())) {
            return client.members().clusterId().orElseThrow();
        }
    }

    private ConnectionSettings reachable(ConnectionSettings access) throws Exception {
        return kit.clock().call(() -> MemberAddresses.reachable(access));
    }
}
