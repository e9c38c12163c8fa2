package io.e3fx.keyspace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Credentials;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A permission for the prefix {@code /team/} does not cover the key {@code /team}. */
class PermittedPrefixTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    @Test
    void comparisonNeitherWarnsNorTakesTheUnreadableKeyForMissing() throws Exception {
        TestCluster cluster = kit.cluster();
        cluster.put("/team", "own");
        cluster.put("/team/a", "1");
        cluster.put("/copy", "own");
        cluster.put("/copy/a", "1");
        cluster.put("/copy/extra", "2");
        Credentials user = cluster.addUser("u", "/team/", "/copy");
        cluster.enableAuth();
        Transfer.Route route = new Transfer.Route(TreePath.of("/team"), TreePath.of("/copy"));

        try (V3Client client = new V3Client(cluster.endpoints(), kit.options().withCredentials(user));
                Differences found = kit.clock()
                        .call(() -> new TreePlanner(client.keys(), OperationLimits.defaults(), kit.clock())
                                .compareDirectory(client.keys(), Plan.Kind.COPY, route, TreePlanner.Scope.BOTH))) {
            assertThat(found.plan().unreadable()).isEqualTo(Plan.Unreadable.NONE);
            assertThat(found.list())
                    .filteredOn(row -> row.kind() == KeyDifference.Kind.ONLY_IN_TARGET)
                    .extracting(row -> row.key().toString())
                    .containsExactly("/copy/extra");
        }
    }
}
