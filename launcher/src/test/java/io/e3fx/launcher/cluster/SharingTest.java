package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.testkit.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the setting that lets other computers connect. No member is started. */
class SharingTest {

    private final KnownCluster cluster;
    private final ClusterFiles files;

    SharingTest(@TempDir Path home) throws Exception {
        cluster = new KnownCluster(ClusterFixture.prepare(home.resolve("demo"), 1));
        files = new ClusterFiles(cluster.folder());
        Files.createDirectory(cluster.folder().resolve("etcd1.etcd"));
    }

    @Test
    void nextStartClosesBothKeyspacesAlsoAfterManualAuthAndACrash() throws Exception {
        storeAddress(ListenAddress.ALL);
        new AuthRecord(cluster.folder()).set(true);
        files.markDetached();

        configure(ClusterSpec.ANY.shared());

        assertThat(cluster.listenAddress()).contains(ListenAddress.ALL);
        assertThat(secrets().isAuthPending()).isTrue();
        assertThat(files.isDetached()).isFalse();
    }

    @Test
    void unsharingKeepsAuth() throws Exception {
        configure(ClusterSpec.ANY.shared());
        configure(ClusterSpec.ANY.unshared());

        assertThat(SharedAccess.read(cluster)).isEmpty();
        assertThat(secrets().access().credentials()).isPresent();
    }

    @Test
    void otherSettingsLeaveAnInsecureClusterAsItIs() throws Exception {
        storeAddress(ListenAddress.ALL);

        configure(ClusterSpec.ANY);

        assertThat(SharedAccess.read(cluster).map(SharedAccess::mayAdmitGuests)).contains(true);
    }

    @Test
    void replacesAnAddressThatTheMachineHasLost() throws Exception {
        storeAddress(ListenAddress.parse("203.0.113.7"));

        configure(ClusterSpec.ANY.shared());

        assertThat(cluster.listenAddress()).contains(ListenAddress.ALL);
    }

    @Test
    void rejectedPortChangesNeitherAddressNorAuth() throws Exception {
        new AuthRecord(cluster.folder()).set(true);

        try (ServerSocket busy = new ServerSocket(FreePorts.next(), 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> new StoppedCluster(cluster)
                            .configure(Optional.empty(), List.of(), busy.getLocalPort(), ClusterSpec.ANY.shared()))
                    .isInstanceOf(ClusterException.class);
        }

        assertThat(cluster.listenAddress()).isEmpty();
        assertThat(secrets().isAuthPending()).isFalse();
    }

    private void storeAddress(ListenAddress address) throws Exception {
        var _ = ClusterOpening.changeSettings(
                files, files.record().orElseThrow(), ClusterSpec.ANY.withListen(Optional.of(address)));
    }

    private void configure(ClusterSpec access) throws Exception {
        new StoppedCluster(cluster)
                .configure(Optional.empty(), List.of(), files.ports().getFirst().clientPort(), access);
    }

    private ClusterSecrets secrets() throws Exception {
        return new ClusterSecrets(cluster.readStatus().layout().access());
    }
}
