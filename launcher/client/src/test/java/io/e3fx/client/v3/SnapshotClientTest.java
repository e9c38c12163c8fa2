package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.kv.KeyHistory.Coverage;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.snapshot.Change;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotIndex;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.SnapshotStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test snapshot is compacted at revision 3. Revision 4 puts five large keys, and revision 5 deletes one key. */
class SnapshotClientTest {
    private SnapshotFile file;
    private V3Client client;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        List<Change> changes = new ArrayList<>(List.of(put("/small", 3, 0, 1)));
        for (int i = 0; i < 5; i++) {
            changes.add(put("/large/" + i, 4, i, 600_000));
        }
        changes.add(new Change(put("/large/0", 5, 0, 0).kv(), 0, true));
        var auth = new SnapshotInfo.Auth(
                true, 3, List.of(new SnapshotInfo.User("ann", ByteString.EMPTY, List.of(), true)), List.of());
        var info = new SnapshotInfo(5, 3, List.of(new SnapshotInfo.Lease(7, 60, 0)), auth, 0, 0, "");
        Files.copy(new SnapshotStream(info, changes), folder.resolve("db"));
        file = SnapshotFile.open(folder.resolve("db"), _ -> {});
        client = new V3Client(SnapshotIndex.of(file, Long.MAX_VALUE, _ -> {}), ClientOptions.defaults());
    }

    @AfterEach
    void close() throws Exception {
        client.close();
        file.close();
    }

    @Test
    void readsPagesAtEachRetainedRevision() throws Exception {
        assertThat(range(0).getCount()).isEqualTo(5);
        assertThat(range(0).getKvs(0).getValue()).hasSize(600_000);
        assertThat(range(4).getCount()).isEqualTo(6);
        assertThat(range(4).getMore()).isTrue();
        assertThat(range(3).getMore()).isFalse();
        assertThatThrownBy(() -> range(2)).hasMessageContaining("compacted");
        assertThatThrownBy(() -> range(6)).hasMessageContaining("future revision");
    }

    @Test
    void returnsAllChangesSinceCompaction() throws Exception {
        List<WriteEvent> events = new ArrayList<>();
        Coverage coverage = client.readChanges(
                Key.of("/large"), Optional.of(TreePath.of("/large").range()), 100, events::add);

        assertThat(coverage).isEqualTo(new Coverage(4, 5, true, true));
        assertThat(events).hasSize(6);
        assertThat(events.getLast().label()).isEqualTo("delete");
        assertThat(client.readChanges(
                                Key.of("/none"),
                                Optional.of(TreePath.of("/none").range()),
                                100,
                                events::add)
                        .isConfirmed())
                .isTrue();
    }

    @Test
    void showsLeasesAndUsersAndRejectsWrites() throws Exception {
        assertThat(client.leases().ids()).containsExactly(7L);
        assertThat(client.leases().read(7).orElseThrow().keys()).hasSize(5);
        Accounts accounts = client.accounts().read();
        assertThat(accounts.isEnabled()).isTrue();
        assertThat(accounts.user("ann")).isPresent();
        assertThatThrownBy(() -> client.leases().revoke(7))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining("read-only");
    }

    private RangeResponse range(long revision) throws Exception {
        RangeRequest request = RangeReader.request(ByteRange.ALL)
                .setLimit(2)
                .setRevision(revision)
                .build();
        return client.calls().call(V3Method.RANGE, request).value();
    }

    private static Change put(String key, long revision, int subRevision, int valueBytes) {
        KeyValue kv = KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setCreateRevision(revision)
                .setModRevision(revision)
                .setVersion(1)
                .setLease(7)
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
        return new Change(kv, subRevision, false);
    }
}
