package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.files.Folders;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Command;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.V2Store;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class DiskReclaimTest {
    private static final long NO_SNAPSHOTS = 1_000_000;

    /** Two such values do not fit in one log segment. */
    private static final String LARGE = "x".repeat(150_000);

    @TempDir
    Path folder;

    @Test
    void laggingMemberCatchesUpFromTheSnapshot() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.awaitFormatUpgrade();
            MemberId lagging = cluster.follower();
            cluster.stop(lagging);
            write(cluster, cluster.leader());
            for (MemberId id : cluster.alive()) {
                cluster.set(id, "/last", LARGE);
                reclaim(cluster, id);
                assertThat(closedSegments(id)).isEmpty();
            }

            cluster.start(lagging);
            cluster.set(cluster.leader(), "/after", "1");
            cluster.awaitSameState();

            assertThat(directory(lagging).resolve("snap")).isDirectoryContaining("glob:**.snap");
            assertThat(store(cluster, lagging).files()).isEqualTo(6);
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** Puts the deleted files back in reverse order, which yields the directory after a kill at each step. */
    @Test
    void restartsWithAllKeysAfterAnyNumberOfDeletions() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            cluster.awaitFormatUpgrade();
            MemberId id = cluster.leader();
            Path oldSnapshot =
                    cluster.member(id).administration().takeSnapshot().get().file();
            write(cluster, id);
            List<Path> deleted = Stream.concat(Stream.of(oldSnapshot), closedSegments(id).stream())
                    .toList();
            Map<Path, byte[]> contents = new HashMap<>();
            for (Path file : deleted) {
                contents.put(file, Files.readAllBytes(file));
            }
            V2Store before = store(cluster, id);

            Path newSnapshot = reclaim(cluster, id).orElseThrow().file();

            assertThat(deleted).hasSize(4).allSatisfy(file -> assertThat(file).doesNotExist());
            assertThat(newSnapshot).exists();
            cluster.election = Duration.ofMillis(300);
            cluster.stop(id);
            assertRestartsWith(before, cluster, id);
            for (Path file : deleted.reversed()) {
                Files.write(file, contents.get(file));
                assertRestartsWith(before, cluster, id);
            }
        }
    }

    @Test
    void keepsTheLogAndTheLastSnapshotIfNoSnapshotCanBeWritten() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            cluster.set(id, "/first", "1");
            Path snapshot = reclaim(cluster, id).orElseThrow().file();
            write(cluster, id);
            List<Path> segments = closedSegments(id);
            Files.delete(directory(id).resolve("snap.tmp"));

            assertThat(cluster.member(id).administration().reclaimDisk()).failsWithin(Duration.ofSeconds(30));

            assertThat(snapshot).exists();
            assertThat(closedSegments(id)).isNotEmpty().containsAll(segments);
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** A snapshot has each event's old and new value, and the log only the new one. */
    @Test
    void keepsTheLogIfASnapshotOfTheV2HistoryWouldBeLarger() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            for (int i = 0; i < 10; i++) {
                cluster.set(id, "/key", LARGE);
            }
            V2Store before = store(cluster, id);
            long bytesBefore = Folders.sizeBytes(directory(id));

            reclaim(cluster, id);

            assertThat(Folders.sizeBytes(directory(id))).isLessThan(bytesBefore + 2L * LARGE.length());
            cluster.stop(id);
            cluster.start(id).readBarrier().get(30, TimeUnit.SECONDS);
            assertThat(store(cluster, id)).isEqualTo(before);
        }
    }

    private static void assertRestartsWith(V2Store expected, RaftCluster cluster, MemberId id) throws Exception {
        cluster.start(id).readBarrier().get(30, TimeUnit.SECONDS);
        assertThat(store(cluster, id)).isEqualTo(expected);
        cluster.stop(id);
    }

    /** Fills the log with large writes that are rejected, so that a snapshot is smaller. */
    private static void write(RaftCluster cluster, MemberId through) throws Exception {
        for (int i = 0; i < 4; i++) {
            cluster.set(through, "/key" + i, "1");
            var create =
                    new KeyCommand.Create(KeyPaths.of("/key" + i), new Content.Value(Bytes.of(LARGE)), Expiry.NEVER);
            cluster.member(through)
                    .propose(new Command.V2Write(create, Instant.EPOCH))
                    .get(30, TimeUnit.SECONDS);
        }
    }

    private static Optional<Administration.Snapshot> reclaim(RaftCluster cluster, MemberId id) throws Exception {
        return cluster.member(id)
                .administration()
                .reclaimDisk()
                .get(30, TimeUnit.SECONDS)
                .snapshot();
    }

    private static V2Store store(RaftCluster cluster, MemberId id) {
        return cluster.member(id).applied().state().v2().store();
    }

    private Path directory(MemberId id) {
        return folder.resolve(id.text());
    }

    /** Oldest first. */
    private List<Path> closedSegments(MemberId id) throws Exception {
        try (Stream<Path> files = Files.walk(directory(id))) {
            return files.filter(file -> file.getFileName().toString().matches("log_\\d+-\\d+"))
                    .sorted(Comparator.comparing(
                            file -> Long.parseLong(file.getFileName().toString().split("-", -1)[1])))
                    .toList();
        }
    }
}
