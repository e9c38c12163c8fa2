package io.e3fx.client.v3;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.PasswordGuard;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A restored etcd does not reject a token of the old cluster, but waits for the Raft index that it contains. */
@Tag("extended")
@Timeout(300)
@Needs({ETCD, ETCDCTL})
class RestoredEtcdLoginIT {

    @TempDir
    private Path folder;

    @Test
    void signedInClientReportsTheRestoredCluster() throws Exception {
        ClientOptions root = ClientOptions.defaults().withCredentials(new Credentials("root", "secret"));
        try (RealEtcdCluster etcd = RealEtcdCluster.start(folder, 1);
                V3Client client = new V3Client(
                        etcd.endpoints(),
                        root.withCluster(new ClusterIdentity(
                                "/", root.scheduler(), Optional.empty(), new PasswordGuard.Sightings())))) {
            String at = "--endpoints=" + etcd.endpoints().getFirst();
            String backup = folder.resolve("backup.db").toString();
            etcdctl(at, "user", "add", "root:secret");
            etcdctl(at, "user", "grant-role", "root", "root");
            // The token's index must be one that the restored cluster does not reach.
            for (int i = 0; i < 10; i++) {
                etcdctl(at, "put", "/orders/" + i, "open");
            }
            etcdctl(at, "auth", "enable");
            etcdctl(at, "--user=root:secret", "snapshot", "save", backup);
            assertThat(client.confirm().value()).isTrue();

            etcd.kill(0);
            String restored = "--data-dir=" + folder.resolve("restored");
            etcdctl("snapshot", "restore", backup, restored, "--initial-cluster-token=restored");
            etcd.command(0).add(restored);
            etcd.startMember(0);
            etcdctl(at, "--user=root:secret", "get", "/orders/1");

            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(catchThrowableOfType(EtcdException.class, client::confirm)
                                .reason())
                        .isEqualTo(Reason.OTHER_CLUSTER);
            }
        }
    }

    private static void etcdctl(String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(ETCDCTL.path(), "--command-timeout=60s", "--dial-timeout=60s");
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        Process process = builder.redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
    }
}
