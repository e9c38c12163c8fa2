package io.e3fx.app.keys.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.session.history.Deletion.DeletedKey;
import io.e3fx.app.session.history.EtcdRevisions;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DeletedValuesTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);

    @Test
    void readsEachKeyAtRevisionBeforeItsDeletion() throws Exception {
        keys.putAll(Map.of("/a", "a1", "/b", "b1"));
        keys.delete("/a");
        keys.put("/b", "b2");
        keys.delete("/b");
        var read = read(List.of(deleted("/b", 5, 2), deleted("/a", 3, 2)));
        assertThat(read.orElseThrow())
                .map(node -> node.value().orElseThrow().text())
                .containsExactly("b2", "a1");
    }

    @Test
    void batchesAreBoundedByKeysAndBytes() throws Exception {
        Map<String, String> entries = new HashMap<>();
        List<DeletedKey> deleted = new ArrayList<>();
        for (int i = 0; i < 133; i++) {
            entries.put("/" + i, "");
            deleted.add(deleted("/" + i, 3, i == 130 ? DeletedValues.MAX_BATCH_BYTES : 1));
        }
        keys.putAll(entries);
        keys.cluster().deletePrefix("/");
        assertThat(read(deleted)).isPresent();
        assertThat(ValueReads.take(keys.traffic(), "/")).containsExactlyInAnyOrder("64@2", "64@2", "2@2", "1@2", "2@2");
    }

    @Test
    void readsKeysOfDifferentRevisionsConcurrently() {
        List<DeletedKey> deleted = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            keys.cluster().put("/" + i, "v" + i);
            keys.cluster().delete("/" + i);
            deleted.add(deleted("/" + i, keys.cluster().revision(), 3));
        }
        keys.traffic().setRoundTrip(Duration.ofSeconds(1));
        long startNanos = kit.clock().nanoTime();

        assertThat(kit.clock().call(() -> read(deleted)).orElseThrow())
                .hasSize(50)
                .allMatch(node -> node.value()
                        .orElseThrow()
                        .text()
                        .equals("v" + node.key().bytes().text().substring(1)));
        assertThat(kit.clock().since(startNanos)).isLessThanOrEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void returnsEmptyForMissingKeyAndThrowsForCompactedRevision() throws Exception {
        keys.putAll(Map.of("/a", "1", "/b", "1"));
        keys.delete("/a");
        keys.delete("/b");
        assertThat(read(List.of(deleted("/a", 3, 1), deleted("/c", 3, 1)))).isEmpty();
        keys.cluster().compact(3);
        assertThatThrownBy(() -> read(List.of(deleted("/b", 4, 1), deleted("/a", 3, 1))))
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(Reason.COMPACTED));
    }

    private Optional<List<KeyEntry>> read(List<DeletedKey> deleted) throws EtcdException, InterruptedException {
        return DeletedValues.read(
                new EtcdRevisions((V3Client) keys.client(), V3Client::keys), deleted, new DiskLists(), _ -> {});
    }

    private static DeletedKey deleted(String key, long revision, int valueBytes) {
        return new DeletedKey(TreePath.of(key), revision, valueBytes, 0);
    }
}
