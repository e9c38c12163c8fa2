package io.e3fx.app.session.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.history.RevisionChanges.Effort;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RevisionReaderTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final TestCluster cluster = keys.cluster();

    @AutoClose
    private final V3Client client = new V3Client(cluster.endpoints(), kit.options());

    @Test
    void readsABulkDeleteAndItsNeighboursOnlyOnRequest() throws Exception {
        int count = PastRevisions.MAX_COUNT_DIFFERENCE + 2;
        for (int i = 0; i < count; i++) {
            cluster.put("/jobs/" + i, "");
        }
        cluster.deletePrefix("/jobs/");
        long deleted = cluster.revision();
        cluster.put("/after", "");

        assertThat(read(deleted, Effort.CHEAP)).isEqualTo(new RevisionChanges.Bulk(-count));
        assertThat(read(deleted - 1, Effort.CHEAP)).isEqualTo(new RevisionChanges.NearBulk());
        assertThat(read(deleted + 1, Effort.CHEAP)).isEqualTo(new RevisionChanges.NearBulk());
        assertThat(cluster.traffic().takeRequests()).noneMatch(SentRequest.named("Watch"));

        assertThat(read(deleted, Effort.ANY)).isInstanceOfSatisfying(RevisionChanges.Found.class, found -> {
            assertThat(found.count()).isEqualTo(count);
            assertThat(found.first()).hasSize(1_000);
            assertThat(found.groups())
                    .singleElement()
                    .extracting(RevisionTally.Group::common)
                    .isEqualTo(TreePath.of("/jobs"));
        });
    }

    @Test
    void readsTheFirstRevisionsAndTheOneAfterACompaction() throws Exception {
        cluster.put("/a", "1");
        cluster.delete("/a");
        cluster.put("/b", "1");
        assertThat(count(1)).isZero();
        assertThat(count(2)).isOne();

        cluster.compact(3);
        assertThat(read(3, Effort.ANY)).isEqualTo(new RevisionChanges.Compacted());
        assertThat(count(4)).isOne();
    }

    @Test
    void noticesABulkChangeLongAfterTheRevision() throws Exception {
        long wanted = cluster.revision() + 1;
        Map<String, String> jobs = new HashMap<>();
        for (int i = 0; i < 1_500; i++) {
            cluster.put("/counter", "");
        }
        for (int i = 0; i <= PastRevisions.MAX_COUNT_DIFFERENCE; i++) {
            jobs.put("/jobs/" + i, "");
        }
        keys.putAll(jobs);

        assertThat(read(wanted, Effort.CHEAP)).isEqualTo(new RevisionChanges.NearBulk());
    }

    private long count(long revision) throws Exception {
        return ((RevisionChanges.Found) read(revision, Effort.CHEAP)).count();
    }

    private RevisionChanges read(long revision, Effort effort) throws Exception {
        return kit.clock()
                .call(() -> new EtcdRevisions(client, V3Client::keys).changesAt(TreePath.ROOT, revision, effort));
    }
}
