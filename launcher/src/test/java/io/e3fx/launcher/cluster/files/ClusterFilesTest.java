package io.e3fx.launcher.cluster.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.StoppedCluster;
import io.e3fx.launcher.cluster.files.ProcessTable.Exit;
import io.e3fx.launcher.cluster.files.ProcessTable.Run;
import io.e3fx.launcher.cluster.process.ProcessIdentity;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterFlag;
import io.e3fx.launcher.cluster.spec.ClusterFlagValues;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout.Origin;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterFilesTest {

    @TempDir
    private Path folder;

    private ClusterFiles files;
    private static final ClusterRecord TWO = new ClusterRecord(
            List.of(
                    new ClusterRecord.Entry("etcd2", new MemberPorts(2379, 2380), Origin.INITIAL),
                    new ClusterRecord.Entry("etcd1", new MemberPorts(22379, 22390), Origin.JOINED)),
            OptionalInt.empty(),
            ClusterSettings.NONE);

    @BeforeEach
    void openFolder() {
        files = new ClusterFiles(folder);
    }

    @Test
    void newFolderHasNoCluster() throws Exception {
        assertThat(files.record()).isEmpty();
    }

    @Test
    void persistsMembersInOrder() throws Exception {
        files.save(TWO);

        assertThat(files.record()).contains(TWO);
        assertThat(folder.resolve("cluster.json"))
                .hasContent("{\"format\":5,\"members\":["
                        + "{\"name\":\"etcd2\",\"clientPort\":2379,\"peerPort\":2380,\"origin\":\"founder\"},"
                        + "{\"name\":\"etcd1\",\"clientPort\":22379,\"peerPort\":22390,\"origin\":\"joined\"}]}\n");
    }

    @Test
    void persistsPendingChanges() throws Exception {
        ClusterRecord.Entry entry = TWO.entry("etcd2");
        for (ClusterRecord.Unfinished change : List.of(
                new ClusterRecord.Unfinished.Joining(),
                new ClusterRecord.Unfinished.Leaving("ad"),
                new ClusterRecord.Unfinished.Wiping("ae"))) {
            ClusterRecord changing = TWO.with(entry.withChange(change));
            files.save(changing);

            assertThat(files.record()).contains(changing);
            assertThat(changing.unfinished()).contains(entry.withChange(change));
        }
        assertThat(TWO.with(
                        entry.withChange(new ClusterRecord.Unfinished.Joining()).withoutChange()))
                .isEqualTo(TWO);
    }

    @Test
    void fallsBackToBackupIfClusterFileIsTruncated() throws Exception {
        files.save(TWO);
        Path state = folder.resolve("cluster.json");
        byte[] whole = Files.readAllBytes(state);
        int endOfJson = whole.length - 1;
        for (int length = 0; length < endOfJson; length++) {
            Files.write(state, java.util.Arrays.copyOf(whole, length));

            assertThat(files.record()).as("cut after %d bytes", length).contains(TWO);
        }
    }

    @Test
    void fallsBackToBackupIfClusterFileIsMissing() throws Exception {
        files.save(TWO);
        Files.delete(folder.resolve("cluster.json"));

        assertThat(files.record()).contains(TWO);
    }

    @Test
    void failsIfClusterFileAndBackupAreCorrupt() throws Exception {
        files.save(TWO);
        Files.writeString(folder.resolve("cluster.json"), "{\"format\":1");
        Files.writeString(folder.resolve("cluster.json.copy"), "\0\0\0");

        assertThatThrownBy(files::record)
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining(folder.resolve("cluster.json") + " is corrupt");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'name':'a','clientPort':1,'peerPort':2},{'name':'b','clientPort':3,'peerPort':2}",
                "{'name':'a','clientPort':1,'peerPort':2},{'name':'b','clientPort':1,'peerPort':4}",
                "{'name':'a','clientPort':1,'peerPort':2},{'name':'A','clientPort':3,'peerPort':4}",
                "{'name':'a','clientPort':1,'peerPort':1}",
                "{'name':'a','clientPort':1,'peerPort':65536}",
                "{'name':'../a','clientPort':1,'peerPort':2}",
                "{'name':'a/b','clientPort':1,'peerPort':2}"
            })
    void treatsInvalidManualEditAsCorruption(String members) throws Exception {
        files.save(TWO);
        String repaired = "{'format':1,'members':[" + members + "]}";
        Files.writeString(folder.resolve("cluster.json"), repaired.replace('\'', '"'));

        assertThat(files.record()).contains(TWO);

        Files.delete(folder.resolve("cluster.json.copy"));
        assertThatThrownBy(() -> new KnownCluster(folder).readStatus())
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining(" is corrupt");
    }

    @Test
    void rejectsFileFromNewerVersion() throws Exception {
        String newer = "{\"format\":6,\"members\":[{\"name\":\"a\",\"clientPort\":1,\"peerPort\":2}]}";
        Files.writeString(folder.resolve("cluster.json"), newer);
        Files.writeString(folder.resolve("cluster.json.copy"), newer);

        assertThatThrownBy(files::record).hasMessageContaining("newer version").hasMessageNotContaining("delete");
    }

    @Test
    void readsLegacyFileWithoutMemberOrigin() throws Exception {
        Files.writeString(
                folder.resolve("cluster.json"),
                "{\"format\":1,\"members\":[{\"name\":\"a\",\"clientPort\":1,\"peerPort\":2}]}");

        assertThat(files.record().orElseThrow().members())
                .containsExactly(new ClusterRecord.Entry("a", new MemberPorts(1, 2), Origin.INITIAL));
    }

    @Test
    void enteringTheTemporaryFirstPortMakesItPermanent() throws Exception {
        MemberPorts ports = new MemberPorts(2389, 2380);
        ClusterFiles shifted = new ClusterFiles(Files.createDirectory(folder.resolve("demo")));
        shifted.save(new ClusterRecord(
                List.of(new ClusterRecord.Entry("etcd1", ports, 2379, Origin.INITIAL, Optional.empty())),
                OptionalInt.empty(),
                ClusterSettings.NONE));

        new StoppedCluster(new KnownCluster(shifted.folder()))
                .configure(Optional.empty(), List.of(), 2389, ClusterSpec.ANY);

        assertThat(shifted.record().orElseThrow().members())
                .containsExactly(new ClusterRecord.Entry("etcd1", ports, Origin.INITIAL));
    }

    @Test
    void persistsRequestedBasePort() throws Exception {
        ClusterRecord requested = new ClusterRecord(TWO.members(), OptionalInt.of(2379), ClusterSettings.NONE);
        files.save(requested);

        assertThat(files.record()).contains(requested);
        assertThat(requested.without("etcd1").with(TWO.entry("etcd1"))).isEqualTo(requested);
    }

    @Test
    void persistsSettingsAndPreferredClientPort() throws Exception {
        ClusterRecord.Entry displaced =
                new ClusterRecord.Entry("etcd1", new MemberPorts(4011, 4002), 4001, Origin.INITIAL, Optional.empty());
        ClusterRecord cluster = new ClusterRecord(List.of(displaced), OptionalInt.empty(), ClusterSettings.NONE)
                .with(new ClusterSettings(
                        Optional.of("t"),
                        ClusterFlagValues.NONE
                                .with(ClusterFlag.HOST_WHITELIST, Optional.of("kv.test"))
                                .with(ClusterFlag.MEMORY, Optional.of(new MemberMemory(1536))),
                        Map.of("etcd1", 2380)));

        files.save(cluster);

        assertThat(files.record()).contains(cluster);
    }

    @Test
    void infersPreferredClientPortFromPeerPortInLegacyFile() throws Exception {
        Files.writeString(
                folder.resolve("cluster.json"),
                "{\"format\":1,\"members\":[{\"name\":\"a\",\"clientPort\":2389,\"peerPort\":2380},"
                        + "{\"name\":\"b\",\"clientPort\":9000,\"peerPort\":22380}]}");

        assertThat(files.record().orElseThrow().members())
                .extracting(ClusterRecord.Entry::preferredClientPort)
                .containsExactly(2379, 9000);
    }

    @Test
    void setsAndClearsDetachedMarker() throws Exception {
        assertThat(files.isDetached()).isFalse();
        files.markDetached();
        assertThat(files.isDetached()).isTrue();
        files.clearDetached();
        assertThat(files.isDetached()).isFalse();
    }

    @Test
    void persistsProcessTableAndTreatsCorruptTableAsEmpty() throws Exception {
        ProcessTable runs = ProcessTable.EMPTY
                .with("etcd1", run(7, Optional.empty()))
                .with("etcd2", run(8, Optional.of(new Exit(true, OptionalInt.empty()))))
                .with("etcd3", run(9, Optional.of(new Exit(false, OptionalInt.of(137)))));

        files.saveProcessTable(runs);

        assertThat(files.processTable()).isEqualTo(runs);
        Path table = folder.resolve("processes.json");
        String whole = Files.readString(table);
        for (int length = 0; length < whole.length() - 1; length++) {
            Files.writeString(table, whole.substring(0, length));
            assertThat(files.processTable()).as("cut after %d", length).isEqualTo(ProcessTable.EMPTY);
        }
    }

    private static Run run(long pid, Optional<Exit> end) {
        return new Run(
                new ProcessIdentity(
                        pid,
                        Instant.ofEpochMilli(1_790_000_000_123L),
                        Optional.of("boot/" + pid).filter(_ -> pid != 8)),
                end);
    }

    @Test
    void clusterInUseErrorIdentifiesOwner() throws IOException {
        files.saveOwner(List.of(Endpoint.parse("http://127.0.0.1:2379"), Endpoint.parse("http://127.0.0.1:22379")));

        ClusterInUseException inUse = files.inUse();

        assertThat(inUse)
                .hasMessage("this cluster is already running (process "
                        + ProcessHandle.current().pid()
                        + "): use it at http://127.0.0.1:2379,http://127.0.0.1:22379, or stop it from that process");
    }

    @Test
    void reportsClusterInUseBeforeOwnerFileIsWritten() {
        assertThat(files.inUse())
                .hasMessage(
                        new ClusterException(ClusterRejection.of(ClusterRejection.Reason.BEING_STARTED)).getMessage());
    }
}
