package io.e3fx.launcher.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OneClusterTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(3);
    private final Endpoint first = cluster.endpoints().getFirst();

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void rejectsDifferentClustersAndNamesBoth(ApiVersion api) {
        Endpoint other = kit.cluster().endpoints().getFirst();

        assertThatThrownBy(() -> require(api, List.of(first, other)))
                .hasMessageContainingAll("different clusters", first.authority(), other.authority(), "m1, m2, m3");
    }

    @Test
    void rejectsMembersWithDifferentData() {
        Endpoint stale = cluster.twin().member("m2").endpoint();
        cluster.put("/a", "1");

        assertThatThrownBy(() -> require(ApiVersion.V3, List.of(stale, first)))
                .hasMessageContaining(stale.authority() + " is at revision 1");
    }

    @Test
    void omitsAnAddressThatCouldNotBeChecked() throws Exception {
        cluster.member("m1").kill();

        assertThat(require(ApiVersion.V3, cluster.endpoints()))
                .isEqualTo(cluster.endpoints().subList(1, 3));
    }

    private List<Endpoint> require(ApiVersion api, List<Endpoint> addresses) throws Exception {
        return kit.clock().call(() -> OneCluster.require(api, addresses, kit.options()));
    }
}
