package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.Security;
import io.e3fx.os.ExitCause;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedClusterFilesTest {
    private static final Path RECORDED =
            Path.of("src/test/resources/release-1.5.0").toAbsolutePath();

    private final ClusterRecord cluster;
    private final ClusterLayout layout;

    RecordedClusterFilesTest() throws Exception {
        cluster = new ClusterFiles(RECORDED).record().orElseThrow();
        layout = ClusterLayout.of(RECORDED, cluster);
    }

    @Test
    void format4KeepsAllItsFields(@TempDir Path folder) throws Exception {
        assertThat(cluster.firstPort()).isEqualTo(4100);
        assertThat(cluster.settings().security()).isEqualTo(new Security(true, true));
        assertThat(cluster.settings().initialPeerPorts())
                .isEqualTo(Map.of("etcd1", 2380, "etcd2", 22380, "etcd3", 32380));

        new ClusterFiles(folder).save(cluster);

        assertThat(Files.readString(folder.resolve("cluster.json")))
                .isEqualTo(Files.readString(RECORDED.resolve("cluster.json")).replace("\"format\":4", "\"format\":5"));
    }

    @Test
    void authCountsAsSetUp() {
        ClusterSecrets secrets = new ClusterSecrets(layout.access());

        assertThat(secrets.isAuthPending()).isFalse();
        assertThat(secrets.isAuthManual()).isFalse();
    }

    @Test
    void readsTheCauseOfAnExit() {
        assertThat(ExitCause.read(new MemberExit(layout.member("etcd1")).file()))
                .isEqualTo(ExitCause.UNUSABLE_DATA);
    }
}
