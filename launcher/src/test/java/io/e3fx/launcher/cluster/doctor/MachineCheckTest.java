package io.e3fx.launcher.cluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.launcher.cluster.MachineFinding.Verdict;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.ports.PortProbe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineCheckTest {

    @TempDir
    private Path folder;

    private static final PortProbe ALL_BUSY = new PortProbe() {
        @Override
        public boolean isFree(int port) {
            return false;
        }

        @Override
        public Optional<String> holder(int port) {
            return Optional.of("nginx (process 7)");
        }
    };

    private List<MachineFinding> ports(PortProbe probe) throws InterruptedException {
        return new MachineCheck(new KnownCluster(folder), probe)
                .findings().stream()
                        .filter(found -> found.check().startsWith("port"))
                        .toList();
    }

    @Test
    void warnsOfBusyPortsForNewClusterAndNamesHolder() throws InterruptedException {
        assertThat(ports(_ -> true)).extracting(MachineFinding::verdict).containsOnly(Verdict.OK);
        assertThat(ports(ALL_BUSY))
                .hasSize(6)
                .extracting(MachineFinding::verdict)
                .containsOnly(Verdict.WARN);
        assertThat(ports(ALL_BUSY).getFirst())
                .isEqualTo(MachineFinding.warn(
                        "port 2379", "in use by nginx (process 7)", "No action needed: etcd1 will use another port."));
    }

    @Test
    void failsOnBusyPeerPortOfExistingCluster() throws Exception {
        ClusterFixture.prepare(folder);

        assertThat(ports(ALL_BUSY))
                .extracting(MachineFinding::verdict)
                .containsExactly(Verdict.WARN, Verdict.FAIL, Verdict.WARN, Verdict.FAIL, Verdict.WARN, Verdict.FAIL);
    }

    @Test
    void failsOnCorruptClusterFile() throws Exception {
        Files.writeString(folder.resolve("cluster.json"), "{");

        assertThat(ports(_ -> true)).extracting(MachineFinding::verdict).containsExactly(Verdict.FAIL);
    }

    @Test
    void ratesMeasurementsAsOkWarnOrFailByThreshold() {
        assertThat(MachineCheck.java(25, "/jdk").verdict()).isEqualTo(Verdict.OK);
        assertThat(MachineCheck.java(24, "/jdk").verdict()).isEqualTo(Verdict.FAIL);
        assertThat(MachineCheck.disk(Duration.ofMillis(19)).verdict()).isEqualTo(Verdict.OK);
        assertThat(MachineCheck.disk(Duration.ofMillis(20)).verdict()).isEqualTo(Verdict.WARN);
        assertThat(MachineCheck.disk(Duration.ofMillis(200)).verdict()).isEqualTo(Verdict.FAIL);
        assertThat(MachineCheck.disk(Duration.ofMillis(1)).message())
                .isEqualTo("a small write with fsync takes 1.0 ms");
        assertThat(MachineCheck.space(1L << 30).verdict()).isEqualTo(Verdict.OK);
        assertThat(MachineCheck.space((1L << 30) - 1).verdict()).isEqualTo(Verdict.WARN);
        assertThat(MachineCheck.space((128L << 20) - 1).verdict()).isEqualTo(Verdict.FAIL);
        assertThat(MachineCheck.openFiles("unlimited").verdict()).isEqualTo(Verdict.OK);
        assertThat(MachineCheck.openFiles("1024").verdict()).isEqualTo(Verdict.OK);
        assertThat(MachineCheck.openFiles("1023").verdict()).isEqualTo(Verdict.WARN);
        assertThat(MachineCheck.openFiles("255").verdict()).isEqualTo(Verdict.FAIL);
        assertThat(MachineCheck.openFiles("").verdict()).isEqualTo(Verdict.WARN);
    }

    @Test
    void diskProbeLeavesNoFiles() throws Exception {
        assertThat(DiskProbe.medianSyncLatency(folder)).isPositive();
        assertThat(folder).isEmptyDirectory();
    }
}
