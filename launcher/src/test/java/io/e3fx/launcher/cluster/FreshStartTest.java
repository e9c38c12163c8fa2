package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.files.Revisions;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a reset leaves either the old data or the new, wherever it fails or is killed. */
class FreshStartTest {

    @TempDir
    private Path home;

    private ClusterFiles files;
    private Path oldData;
    private Path saved;
    private FreshStart reset;

    @BeforeEach
    void createCluster() throws Exception {
        files = new ClusterFiles(ClusterFixture.prepare(home.resolve("demo")));
        oldData = Files.createDirectory(files.folder().resolve("etcd1.etcd"));
        saved = home.resolve("saved");
        SaveFiles.write(saved, 1);
        reset = FreshStart.check(
                new KnownCluster(files.folder()), ClusterSpec.ANY.withSnapshot(new SavedCluster(saved)));
    }

    @Test
    void replacesTheDataAndKeepsThePorts() throws Exception {
        var ports = files.record().orElseThrow().ports();

        reset.replaceData();

        assertThat(oldData).doesNotExist();
        assertThat(files.initialSnapshot()).hasSameBinaryContentAs(saved);
        assertThat(files.record().orElseThrow().ports()).isEqualTo(ports);
        assertNoLeftovers();
    }

    @Test
    void copyOfABackupCompactsOnlyNearItsQuotaUntilItIsReset() throws Exception {
        reset.replaceData();
        assertThat(memberFlags())
                .contains("--auto-compaction-near-quota")
                .noneMatch(flag -> flag.startsWith("--auto-compaction-retention"));

        // The initial snapshot is deleted once the members have restored it.
        Files.delete(files.initialSnapshot());
        Files.write(Revisions.memberFile(member("etcd1.etcd")), new Revisions(12_000, 1).encode());
        ClusterOpening.of(files.folder(), ClusterSpec.ANY).release();
        assertThat(memberFlags()).noneMatch(flag -> flag.startsWith("--auto-compaction-retention"));

        reset.replaceData();
        assertThat(memberFlags()).contains("--auto-compaction-near-quota", "--auto-compaction-retention=10000");
    }

    private List<String> memberFlags() throws ClusterException {
        ClusterLayout layout = ClusterLayout.of(files.folder(), files.requireRecord());
        return NodeCommand.publicFlags(layout, layout.members().getFirst());
    }

    @Test
    void keepsTheOldDataIfTheSnapshotCannotBeCopied() throws Exception {
        var before = files.record();
        Files.delete(saved);

        assertThatThrownBy(reset::replaceData).isInstanceOf(ClusterException.class);

        assertThat(oldData).exists();
        assertThat(files.record()).isEqualTo(before);
        assertNoLeftovers();
    }

    @Test
    void nextStartDiscardsAnIncompleteCopy() throws Exception {
        Files.writeString(
                Files.createDirectory(files.folder().resolve("fresh.tmp")).resolve("initial.snap.tmp"), "half");

        ClusterOpening.of(files.folder(), ClusterSpec.ANY).release();

        assertThat(oldData).exists();
        assertThat(files.initialSnapshot()).doesNotExist();
        assertNoLeftovers();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fresh", "fresh.cleared"})
    void nextStartFinishesACommittedReset(String stage) throws Exception {
        ClusterFiles staged =
                new ClusterFiles(Files.createDirectory(files.folder().resolve(stage)));
        var before = files.record().orElseThrow();
        var next = before.with(before.settings().withNewToken());
        staged.save(next);
        if (stage.equals("fresh")) {
            Files.copy(saved, staged.initialSnapshot());
        } else {
            Files.delete(oldData);
            Files.copy(saved, files.initialSnapshot());
        }

        ClusterOpening.of(files.folder(), ClusterSpec.ANY).release();

        assertThat(oldData).doesNotExist();
        assertThat(files.initialSnapshot()).hasSameBinaryContentAs(saved);
        assertThat(files.record().orElseThrow().settings()).isEqualTo(next.settings());
        assertNoLeftovers();
    }

    @Test
    void failureAfterTheCommitSaysThatTheResetIsUnfinished() throws Exception {
        ClusterFiles staged =
                new ClusterFiles(Files.createDirectory(files.folder().resolve("fresh.cleared")));
        Files.copy(saved, staged.initialSnapshot());
        Files.createDirectories(files.initialSnapshot().resolve("obstacle"));

        assertThatThrownBy(() -> ClusterOpening.of(files.folder(), ClusterSpec.ANY))
                .hasMessageContaining("the reset is unfinished");
    }

    @Test
    void continuesAboveTheFurthestMemberAlsoAfterASecondResetWithoutAStart() throws Exception {
        Files.write(Revisions.memberFile(member("etcd1.etcd")), new Revisions(999, 5000).encode());
        Files.write(Revisions.memberFile(member("etcd2.etcd")), new Revisions(7000, 20).encode());

        reset.replaceData();
        new StoppedCluster(new KnownCluster(files.folder())).wipe(StoppedCluster.Extent.DATA);
        ClusterOpening.of(files.folder(), ClusterSpec.ANY).release();

        assertThat(InitialRevisions.flags(files)).containsExactly("--initial-revision=9000", "--initial-v2-index=7000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void addsABillionIfAMemberHasNoUsableRecord(boolean isZeroed) throws Exception {
        Path record = Revisions.memberFile(member("etcd1.etcd"));
        if (isZeroed) {
            Files.write(record, new byte[Revisions.NONE.encode().length]);
        }

        reset.replaceData();

        assertThat(Revisions.read(files.initialRevisionsFile())).contains(new Revisions(1_000_002_000, 1_000_002_000));
    }

    private Path member(String name) throws IOException {
        Path directory = files.folder().resolve(name);
        Files.createFile(Files.createDirectories(directory.resolve("member")).resolve("identity"));
        return directory;
    }

    private void assertNoLeftovers() {
        assertThat(files.folder()).isDirectoryNotContaining("glob:**/fresh*");
    }
}
