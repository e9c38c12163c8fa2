package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Moves data from etcd to e3fx members and back, using snapshots taken by the real etcdctl. */
@Timeout(300)
@Tag("long")
class EtcdSnapshotIT {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final ClientOptions ROOT =
            ClientOptions.defaults().withCredentials(new Credentials("root", "secret"));

    @TempDir
    private Path home;

    private final long seed = Long.getLong("e3fx.snapshot.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private long lease;
    private long revision;
    private long compacted;

    @AfterEach
    void stop() {
        var _ = CommandRun.of(home, "down", "copy");
    }

    @Test
    @Needs({ETCD, ETCDCTL})
    void importAndExportPreserveEveryRetainedRevision() throws Exception {
        System.out.println("EtcdSnapshotIT seed: " + seed);
        List<Object> expected;
        try (RealEtcdCluster etcd = RealEtcdCluster.start(home.resolve("first"), 1);
                V3Client client = new V3Client(etcd.endpoints(), ROOT)) {
            Endpoint member = etcd.endpoints().getFirst();
            for (String command : List.of(
                    "role add app",
                    "role grant-permission app read /k2 /k3",
                    "role grant-permission app readwrite /k1 /k2",
                    "user add root:secret",
                    "user add cert --no-password",
                    "user grant-role root root",
                    "user grant-role root app",
                    "auth enable")) {
                etcdctl(member, command);
            }
            lease = client.leases().grant(Duration.ofHours(1));
            writeAndCompact(client);
            expected = contents(client);
            etcdctl(member, "--user=root:secret snapshot save etcd.db");
        }

        Path folder = ClusterFixture.prepare(home.resolve("clusters/copy"));
        CommandRun up = CommandProcess.run(
                home,
                "up",
                "copy",
                "--detach",
                "--from",
                home.resolve("etcd.db").toString());
        assertThat(up.status()).as(up.out() + up.err()).isZero();
        List<Endpoint> members = new KnownCluster(folder).endpoints();
        try (V3Client client = new V3Client(members, ROOT)) {
            assertThat(contents(client.via(members.getLast()))).isEqualTo(expected);
            writeAndCompact(client);
            expected = contents(client.via(members.getLast()));
            etcdctl(members.getLast(), "--user=root:secret snapshot save ours.db");
        }
        stop();

        etcdctl(members.getLast(), "snapshot status ours.db");
        etcdctl(members.getLast(), "snapshot restore ours.db --data-dir second/etcd1");
        try (RealEtcdCluster etcd = RealEtcdCluster.start(home.resolve("second"), 1);
                V3Client client = new V3Client(etcd.endpoints(), ROOT)) {
            assertThat(contents(client)).isEqualTo(expected);
            // Also write to the restored database, to check that its B+ tree is well-formed. bbolt can read a malformed
            // tree, and panics only when the tree is modified.
            writeAndCompact(client);
            etcdctl(etcd.endpoints().getFirst(), "--user=root:secret defrag");
            assertThat(range(client, revision)).isNotEmpty();
        }
    }

    /** Writes enough data for a three-level bbolt tree, and then compacts. */
    private void writeAndCompact(V3Client client) throws Exception {
        for (int i = 0; i < 120; i++) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            if (random.nextInt(5) == 0) {
                String prefix = "/k" + random.nextInt(10);
                txn.addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(text(prefix))
                                .setRangeEnd(text(prefix + "~"))));
            } else {
                random.ints(0, 60).distinct().limit(1 + random.nextInt(12)).forEach(key -> txn.addSuccess(put(key)));
            }
            revision =
                    client.calls().call(V3Method.TXN, txn.build()).etcdIndex().orElseThrow();
        }
        compacted = revision - 70;
        client.calls()
                .call(
                        V3Method.COMPACT,
                        CompactionRequest.newBuilder()
                                .setRevision(compacted)
                                .setPhysical(true)
                                .build());
    }

    private RequestOp.Builder put(int key) {
        byte[] value = new byte[random.nextBoolean() ? random.nextInt(3) : random.nextInt(6000)];
        random.nextBytes(value);
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(text("/k" + key))
                        .setValue(ByteString.copyFrom(value))
                        .setLease(random.nextInt(4) == 0 ? lease : 0));
    }

    private List<Object> contents(V3Client client) throws Exception {
        assertThatThrownBy(() -> range(client, compacted - 1)).hasMessageContaining("compacted");
        assertThatThrownBy(() -> range(client, revision + 1)).hasMessageContaining("future");
        var granted = client.leases().read(lease).orElseThrow();
        List<Object> contents =
                new ArrayList<>(List.of(client.accounts().read(), granted.grantedTtl(), granted.keys()));
        for (long at = compacted; at <= revision; at++) {
            contents.add(range(client, at));
        }
        return contents;
    }

    private static List<KeyValue> range(V3Client client, long revision) throws Exception {
        var request = RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setRevision(revision);
        return client.calls().call(V3Method.RANGE, request.build()).value().getKvsList();
    }

    private void etcdctl(Endpoint member, String arguments) throws Exception {
        List<String> command = new ArrayList<>(
                List.of(ETCDCTL.path(), "--endpoints=" + member, "--command-timeout=60s", "--dial-timeout=60s"));
        command.addAll(List.of(arguments.split(" ")));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(arguments + ": " + output).isZero();
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
