package io.e3fx.keyspace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.DeletePreview;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DeleteCountTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    @Test
    void doesNotCountADirectoryThatIsPartlyUnreadable() throws Exception {
        cluster.put("/d/own/k", "");
        Credentials user = cluster.addUser("u", "/d/own/");
        cluster.enableAuth();
        try (V3Client client = new V3Client(cluster.endpoints(), kit.options().withCredentials(user))) {
            assertThat(count(client.keys(), List.of(TreePath.of("/d").deleteAll(OptionalLong.empty()))))
                    .isInstanceOfSatisfying(
                            DeleteCount.PartlyUnreadable.class,
                            count -> assertThat(count.first()).hasToString("[/d/, /d/own/)"));
            assertThat(count(client.keys(), List.of(TreePath.of("/d/own").deleteAll(OptionalLong.empty()))))
                    .isEqualTo(new DeleteCount.Exact(1, 0, true));
        }
    }

    private static DeleteCount count(KeyAccess keys, List<Write> deletes) throws EtcdException, InterruptedException {
        try (DeletePreview preview = DeleteCounter.preview(keys, deletes, _ -> {})) {
            return preview.count();
        }
    }
}
