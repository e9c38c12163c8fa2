package io.e3fx.launcher.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.os.OperatingSystem;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberHintTest {
    @Test
    void suggestedCommandNamesTheCluster(@TempDir Path folder) {
        KnownCluster demo =
                ClusterHome.of(Map.of(), OperatingSystem.LINUX, folder).cluster("demo");

        assertThat(MemberCommand.notRunning(demo, "etcd2"))
                .hasMessage("etcd2 is not running: start it with 'e3fx start -c demo etcd2'");
    }
}
