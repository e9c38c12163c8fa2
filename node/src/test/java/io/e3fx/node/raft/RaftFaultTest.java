package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.BatchCodec;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.raft.peer.PeerLinks;
import io.e3fx.node.storage.UnusableDataException;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.Lookup;
import io.e3fx.node.v2.TreeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests badly timed leader failures and disk failures. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class RaftFaultTest {
    private static final long NO_SNAPSHOTS = 1_000_000;

    @TempDir
    Path folder;

    @Test
    void batchResentToNewLeaderIsAppliedOnce() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS);
                PeerLinks links = links(cluster)) {
            cluster.startAll();
            MemberId first = cluster.leader();
            byte[] batch = batch(new Origin(new MemberId(42), 1), "/queue");
            sendUntilTaken(cluster, links, batch);
            cluster.stop(first);
            MemberId second = cluster.leader();
            long before = cluster.set(second, "/mark", "1")
                    .applied()
                    .state()
                    .v2()
                    .store()
                    .etcdIndex();
            sendUntilTaken(cluster, links, batch);
            long after = cluster.set(second, "/mark", "2")
                    .applied()
                    .state()
                    .v2()
                    .store()
                    .etcdIndex();
            assertThat(after).isEqualTo(before + 1);
            cluster.start(first);
            cluster.awaitSameState();
            assertThat(childrenOf(cluster, first)).isEqualTo(1);
        }
    }

    @Test
    void appliesInFlightBatchOnceAfterFailover() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId follower = cluster.follower();
            MemberId leader = cluster.leader();
            cluster.set(follower, "/warm", "up");
            List<CompletableFuture<Committed<KeyOutcome>>> all = new ArrayList<>();
            for (int i = 0; i < 2_000; i++) {
                all.add(cluster.member(follower).propose(inOrder("/queue")));
                if (i == 1_000) {
                    cluster.stop(leader);
                }
            }
            for (CompletableFuture<Committed<KeyOutcome>> one : all) {
                one.get(30, TimeUnit.SECONDS);
            }
            cluster.awaitSameState();
            assertThat(childrenOf(cluster, follower)).isEqualTo(2_000);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void neverCommitsWriteThatWasReportedAsNotCommitted() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId leader = cluster.leader();
            cluster.set(leader, "/warm", "up");
            List<MemberId> others =
                    cluster.ids().stream().filter(id -> !id.equals(leader)).toList();
            List<CompletableFuture<Committed<KeyOutcome>>> all = new ArrayList<>();
            cluster.stop(others.getFirst());
            CompletableFuture<Void> stopping = CompletableFuture.runAsync(() -> stop(cluster, others.getLast()));
            while (!stopping.isDone()) {
                CompletableFuture<Committed<KeyOutcome>> next =
                        cluster.member(leader).propose(set("/k" + all.size()));
                all.add(next);
                await(next, Duration.ofMillis(20));
            }
            for (CompletableFuture<Committed<KeyOutcome>> one : all) {
                await(one, Duration.ofSeconds(30));
            }
            assertThat(all).allMatch(CompletableFuture::isDone);
            // Restart one follower. The old leader has the longer log of the two, so it must win the election.
            cluster.start(others.getFirst());
            Applied applied = cluster.set(leader, "/after", "x").applied();
            List<String> broken = new ArrayList<>();
            for (int i = 0; i < all.size(); i++) {
                boolean isPresent = applied.state().v2().store().get(KeyPaths.of("/k" + i)) instanceof Lookup.Found;
                CompletableFuture<Committed<KeyOutcome>> one = all.get(i);
                if (isPresent
                        && one.isCompletedExceptionally()
                        && one.exceptionNow() instanceof NotCommittedException) {
                    broken.add("/k" + i);
                }
                if (!isPresent && !one.isCompletedExceptionally()) {
                    broken.add("lost: /k" + i);
                }
            }
            assertThat(broken).isEmpty();
        }
    }

    /**
     * Tests that a leader that has stepped down after losing quorum campaigns again promptly; by default, Ratis would
     * make it wait ten seconds. No other member can win the election, because the old leader has the longest log.
     */
    @Test
    void reelectsLeaderQuicklyWhenFollowerReturns() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId leader = cluster.leader();
            cluster.set(leader, "/warm", "up");
            List<MemberId> others =
                    cluster.ids().stream().filter(id -> !id.equals(leader)).toList();
            cluster.stop(others.getFirst());
            cluster.stop(others.getLast());
            CompletableFuture<Committed<KeyOutcome>> alone =
                    cluster.member(leader).propose(set("/alone"));
            RaftCluster.await(
                    "the leader steps down",
                    () -> cluster.member(leader).leadership().role() == Leadership.Role.FOLLOWER);
            long backAt = System.nanoTime();
            cluster.start(others.getFirst());
            cluster.set(leader, "/after", "x");
            assertThat(Duration.ofNanos(System.nanoTime() - backAt)).isLessThan(Duration.ofSeconds(6));
            await(alone, Duration.ofSeconds(30));
            assertThat(alone).isDone();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void reportsUnwritableLog() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            cluster.set(id, "/a", "1");
            // Put dangling symbolic links at all possible names of the next segment, so that it cannot be created.
            for (int raftIndex = 1; raftIndex < 200; raftIndex++) {
                Files.createSymbolicLink(
                        openFile(id).resolveSibling("log_inprogress_" + raftIndex),
                        folder.resolve("missing").resolve("file"));
            }
            fill(cluster, id);
            assertThat(cluster.failures.getFirst()).startsWith("cannot write the Raft log");
        }
    }

    @Test
    void reportsDeletedLog() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            cluster.set(id, "/a", "1");
            Files.delete(openFile(id));
            fill(cluster, id);
            assertThat(cluster.failures.getFirst()).startsWith("Ratis stopped unexpectedly");
        }
    }

    @Test
    void reportsUnwritableLogDirectoryWhenConfigurationCannotBeStored() throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 2, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId leader = cluster.leader();
            MemberId follower = cluster.follower();
            cluster.set(leader, "/a", "1");
            // Even root cannot write a file where a directory is.
            Files.createDirectory(openFile(leader).resolveSibling("raft-meta.conf.tmp"));
            Files.createDirectory(folder.resolve(leader.text()).resolve("wal").resolve("write-check"));

            var _ = cluster.member(leader).memberChanges().request(new Command.RemoveMember(follower, RaftCluster.NOW));

            RaftCluster.await("the member fails", () -> !cluster.failures.isEmpty());
            assertThat(cluster.failures.getFirst()).startsWith("cannot write the Raft log");
        }
    }

    /** A full disk leaves an empty file. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0"})
    void restartsWithUnreadableConfigurationFile(String content) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            var written = cluster.set(id, "/a", "1").applied().state().v2().store();
            cluster.stop(id);
            Files.writeString(openFile(id).resolveSibling("raft-meta.conf"), content);

            cluster.start(id);

            cluster.leader();
            RaftCluster.await(
                    "the key is back",
                    () -> cluster.member(id).applied().state().v2().store().equals(written));
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** With the voters of its first start, the member would lead beside the real leader. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusesLostConfigurationFileAfterTheVotersHaveChanged(boolean isEmptied) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId first = cluster.leader();
            MemberId second = cluster.add(first);
            cluster.join(second, first);
            cluster.awaitVoters(first, second);
            RaftCluster.await(
                    "the last entry of the change",
                    () -> cluster.division(first)
                            .getRaftConf()
                            .getPreviousPeers()
                            .isEmpty());
            var written = cluster.set(first, "/a", "1").applied().state().v2().store();
            cluster.member(first).administration().takeSnapshot().get();
            cluster.stopAll();
            Path file = openFile(first).resolveSibling("raft-meta.conf");
            lose(file, isEmptied);

            assertThatThrownBy(() -> cluster.start(first))
                    .isInstanceOf(UnusableDataException.class)
                    .hasMessageContaining(file.toString());
            assertThat(Files.exists(file)).as("the file is as it was").isEqualTo(isEmptied);
            lose(folder.resolve(first.text()).resolve("peers"), isEmptied);
            assertThatThrownBy(() -> cluster.start(first), "without the known members")
                    .isInstanceOf(UnusableDataException.class);

            cluster.forced.add(first);
            cluster.start(first);
            assertThat(cluster.member(first).applied().state().v2().store().root())
                    .isEqualTo(written.root());
            cluster.set(cluster.leader(), "/b", "2");
            assertThat(cluster.failures).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartsWithLostConfigurationFileIfItsInitialVotersAreCurrent(boolean isEmptied) throws Exception {
        try (RaftCluster cluster = RaftCluster.withStableLeader(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            var written = cluster.set(id, "/a", "1").applied().state().v2().store();
            cluster.member(id).administration().takeSnapshot().get();
            cluster.stop(id);
            lose(openFile(id).resolveSibling("raft-meta.conf"), isEmptied);

            cluster.start(id);

            assertThat(cluster.member(id).applied().state().v2().store()).isEqualTo(written);
            cluster.set(cluster.leader(), "/b", "2");
            assertThat(cluster.failures).isEmpty();
        }
    }

    private static void lose(Path file, boolean isEmptied) throws IOException {
        Files.delete(file);
        if (isEmptied) {
            Files.createFile(file);
        }
    }

    @Test
    void lateInitialMemberStartsWithoutConfigurationFileAfterAChangeOfMembers() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            MemberId first = cluster.ids().getFirst();
            MemberId late = cluster.ids().getLast();
            cluster.start(first);
            cluster.start(cluster.ids().get(1));
            cluster.add(cluster.leader());
            cluster.awaitSameState();
            cluster.stop(first);
            // As at a bootstrap over the network, the late member has its peers from a running member.
            Path lateFolder = Files.createDirectories(folder.resolve(late.text()));
            Files.copy(folder.resolve(first.text()).resolve("peers"), lateFolder.resolve("peers"));
            cluster.start(first);

            cluster.start(late);

            cluster.set(late, "/a", "1");
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void doesNotReportShutdownAsFailure() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            cluster.stop(id);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void startupFailsAndNamesCorruptSnapshot() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 1, 20)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            Path snapshots = folder.resolve(id.text()).resolve("snap");
            for (int i = 0; snapshots.toFile().list().length == 0; i++) {
                cluster.set(id, "/k" + i % 10, "v" + i);
            }
            cluster.stop(id);
            List<Path> files;
            try (Stream<Path> list = Files.list(snapshots)) {
                files = list.toList();
            }
            for (Path file : files) {
                Files.write(file, new byte[] {1, 2, 3});
            }
            assertThatThrownBy(() -> cluster.start(id))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(".snap: ");
        }
    }

    private static void sendUntilTaken(RaftCluster cluster, PeerLinks links, byte[] batch) {
        RaftCluster.await("the leader accepts the proposal", () -> {
            CompletableFuture<Void> response = links.propose(cluster.leader(), batch);
            return response.handle((done, failure) -> failure == null).join();
        });
    }

    private static void await(CompletableFuture<?> future, Duration timeout) {
        try {
            future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (Exception e) {
            // Ignore the failure here; the caller checks the future's outcome later.
        }
    }

    private static void stop(RaftCluster cluster, MemberId id) {
        try {
            cluster.stop(id);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Proposes enough data to require a new log segment, and waits for the member to fail. */
    private static void fill(RaftCluster cluster, MemberId id) {
        List<CompletableFuture<Committed<KeyOutcome>>> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            all.add(cluster.member(id).propose(set("/k" + i, "v".repeat(10_000))));
        }
        RaftCluster.await("the failure", () -> !cluster.failures.isEmpty());
        all.forEach(one -> await(one, Duration.ofSeconds(30)));
        assertThat(all.getLast()).isCompletedExceptionally();
    }

    private Path openFile(MemberId id) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve(id.text()).resolve("wal"))) {
            return all.filter(path -> path.getFileName().toString().startsWith("log_inprogress"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static int childrenOf(RaftCluster cluster, MemberId id) {
        Lookup queue = cluster.member(id).applied().state().v2().store().get(KeyPaths.of("/queue"));
        return queue instanceof Lookup.Found(TreeNode.Directory directory)
                ? directory.children().size()
                : 0;
    }

    private static PeerLinks links(RaftCluster cluster) {
        return new PeerLinks(
                cluster.clusterId(), OptionalLong.empty(), cluster.network(Optional.empty()), Duration.ofSeconds(5));
    }

    private static Command<KeyOutcome> set(String key) {
        return set(key, "x");
    }

    private static Command<KeyOutcome> set(String key, String value) {
        return new Command.V2Write(
                new KeyCommand.Set(KeyPaths.of(key), new Content.Value(Bytes.of(value)), Expiry.NEVER),
                RaftCluster.NOW);
    }

    private static Command<KeyOutcome> inOrder(String directory) {
        return new Command.V2Write(
                new KeyCommand.CreateInOrder(KeyPaths.of(directory), new Content.Value(Bytes.of("x")), Expiry.NEVER),
                RaftCluster.NOW);
    }

    private static byte[] batch(Origin origin, String directory) {
        return BatchCodec.encode(new Batch(origin, 1, List.of(inOrder(directory))));
    }
}
