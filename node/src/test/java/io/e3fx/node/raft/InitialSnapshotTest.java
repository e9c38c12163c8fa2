package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.files.Folders;
import io.e3fx.files.Revisions;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.Administration;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.State;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.SpaceQuota;
import io.e3fx.node.v3.V3Request;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(90)
@Tag("extended")
class InitialSnapshotTest {
    private static final long NO_SNAPSHOTS = 1_000_000;
    private static final long LEASE = 7;

    @TempDir
    private Path folder;

    @Test
    void bootstrapsWithKeysOfAnotherCluster() throws Exception {
        Path saved = folder.resolve("saved");
        State before = save(saved);
        try (RaftCluster cluster = new RaftCluster(folder.resolve("new"), 3, NO_SNAPSHOTS)) {
            cluster.initial = Optional.of(new InitialSnapshot(saved));
            cluster.startAll();
            MemberId leader = cluster.leader();
            assertKeys(cluster, before);
            State now = cluster.member(leader).applied().state();
            assertThat(now.membership().members()).hasSize(3);
            assertThat(now.membership().clusterId())
                    .isNotEqualTo(before.membership().clusterId());
            assertThat(now.v3().spaceQuota()).isEqualTo(SpaceQuota.FREE);

            MemberId late = cluster.add(leader);
            cluster.join(late, leader);
            cluster.set(late, "/later", "3");
            cluster.awaitSameState();
            assertKeys(cluster, before);
            awaitSameSnapshots(cluster);

            cluster.stopAll();
            Files.delete(saved); // A restart must not need the snapshot file.
            for (MemberId id : cluster.ids()) {
                cluster.start(id);
            }
            cluster.start(late);
            cluster.set(late, "/last", "4");
            cluster.awaitSameState();
            assertKeys(cluster, before);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void rejectsInvalidSnapshotAndAllowsRetry() throws Exception {
        Path saved = folder.resolve("saved");
        State before = save(saved);
        byte[] whole = Files.readAllBytes(saved);
        try (RaftCluster cluster = new RaftCluster(folder.resolve("new"), 1, NO_SNAPSHOTS)) {
            cluster.initial = Optional.of(new InitialSnapshot(saved));
            Files.delete(saved);
            assertRejected(cluster, "--initial-snapshot " + saved + " does not exist");
            Files.writeString(saved, "something else");
            assertRejected(cluster, "not an etcd snapshot");
            byte[] corrupt = whole.clone();
            corrupt[corrupt.length - 40] ^= 1;
            Files.write(saved, corrupt);
            assertRejected(cluster, "cannot be read as a snapshot");

            Files.write(saved, whole);
            cluster.startAll();
            cluster.leader();
            assertKeys(cluster, before);
        }
    }

    @ParameterizedTest
    @CsvSource({"5000, 0, 0, 0", "0, 0, 5000, 0", "5000, 0, 6000, 0", "5000, 70, 5000, 80"})
    void rejectsMemberWithOtherInitialRevisions(long revision, long v2Index, long oddRevision, long oddV2Index)
            throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            Revisions agreed = new Revisions(revision, v2Index);
            cluster.ids().forEach(id -> cluster.initialRevisions.put(id, agreed));
            MemberId odd = cluster.ids().getFirst();
            cluster.initialRevisions.put(odd, new Revisions(oddRevision, oddV2Index));
            cluster.startAll();
            stopRejected(cluster, odd);
            cluster.set(cluster.leader(), "/a", "1");

            // Its peers have not recorded its data directory, so it can start over.
            Folders.delete(folder.resolve(odd.text()));
            cluster.data.put(odd, new DataId(7));
            cluster.initialRevisions.put(odd, agreed);
            cluster.start(odd);
            cluster.set(odd, "/b", "2");
            awaitSameSnapshots(cluster);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void restartedMembersRejectLateMemberWithoutTheirSnapshot() throws Exception {
        Path saved = folder.resolve("saved");
        var _ = save(saved);
        try (RaftCluster cluster = new RaftCluster(folder.resolve("new"), 3, NO_SNAPSHOTS)) {
            cluster.initial = Optional.of(new InitialSnapshot(saved));
            cluster.start(cluster.ids().get(0));
            cluster.start(cluster.ids().get(1));
            cluster.set(cluster.leader(), "/b", "2");
            cluster.stopAll();

            cluster.initial = Optional.empty();
            cluster.ids().forEach(id -> cluster.initialRevisions.put(id, Revisions.NONE));
            cluster.startAll();
            stopRejected(cluster, cluster.ids().get(2));
            cluster.set(cluster.leader(), "/c", "3");
            assertThat(cluster.failures).isEmpty();
        }
    }

    /** No flags would let this member rejoin, so its error must not advise others. */
    @Test
    void reportsLostDataDirectoryRatherThanOtherInitialState() throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder, 3, NO_SNAPSHOTS)) {
            cluster.ids().forEach(id -> cluster.initialRevisions.put(id, new Revisions(5000, 0)));
            cluster.startAll();
            MemberId wiped = cluster.follower();
            cluster.set(wiped, "/a", "1");
            cluster.stop(wiped);
            Folders.delete(folder.resolve(wiped.text()));

            cluster.data.put(wiped, new DataId(7));
            cluster.initialRevisions.put(wiped, Revisions.NONE);
            cluster.start(wiped);
            RaftCluster.await("the member exits", () -> !cluster.failures.isEmpty());
            assertThat(cluster.failures.getFirst()).startsWith("member " + wiped + " has already been bootstrapped");
            cluster.failures.clear();
            cluster.stop(wiped);
        }
    }

    private static void stopRejected(RaftCluster cluster, MemberId id) throws IOException {
        RaftCluster.await("a member is rejected", () -> !cluster.failures.isEmpty());
        assertThat(cluster.failures).singleElement().asString().contains("member " + id, "--initial-revision");
        assertThat(cluster.member(id).applied().raftIndex()).isNotPositive();
        cluster.failures.clear();
        cluster.stop(id);
    }

    private static void assertRejected(RaftCluster cluster, String reason) {
        assertThatThrownBy(cluster::startAll).isInstanceOf(IOException.class).hasMessageContaining(reason);
    }

    /**
     * Saves a snapshot of a cluster that has v2 keys, v3 keys and an alarm. The alarm belongs to a member that will not
     * exist in the restored cluster.
     */
    private State save(Path target) throws Exception {
        try (RaftCluster cluster = new RaftCluster(folder.resolve("old"), 1, NO_SNAPSHOTS)) {
            cluster.startAll();
            MemberId id = cluster.leader();
            propose(cluster, new Command.RaiseFormat(DataFormat.TWO, RaftCluster.NOW));
            cluster.set(id, "/a", "1");
            sendRequest(cluster, new V3Request.LeaseGrant(LEASE, 60));
            sendRequest(cluster, put("k", "1"));
            sendRequest(cluster, put("k", "2"));
            sendRequest(cluster, new V3Request.Arm(new Alarm(id.value(), Alarm.Kind.NOSPACE)));
            Administration.Snapshot taken =
                    cluster.member(id).administration().takeSnapshot().get(30, TimeUnit.SECONDS);
            Files.copy(taken.file(), target);
            return cluster.member(id).applied().state();
        }
    }

    private static V3Request.Put put(String key, String value) {
        return new V3Request.Put(ByteString.of(key), ByteString.of(value), LEASE, Set.of());
    }

    private static void sendRequest(RaftCluster cluster, V3Request<?> request) throws Exception {
        propose(cluster, new Command.V3Operation<>(request, RaftCluster.NOW));
    }

    private static void propose(RaftCluster cluster, Command<?> command) throws Exception {
        cluster.member(cluster.leader()).propose(command).get(30, TimeUnit.SECONDS);
    }

    private static void assertKeys(RaftCluster cluster, State before) {
        KeyPath v2 = KeyPaths.of("/a");
        KeyRange v3 = KeyRange.of(ByteString.of("k"));
        for (MemberId id : cluster.alive()) {
            State now = cluster.member(id).applied().state();
            assertThat(now.v2().store().get(v2)).isEqualTo(before.v2().store().get(v2));
            assertThat(now.v3().revision()).isEqualTo(before.v3().revision());
            assertThat(now.v3().keyspace().range(v3))
                    .isEqualTo(before.v3().keyspace().range(v3));
            assertThat(now.v3().keyspace().events(2, change -> v3.contains(change.key())))
                    .isEqualTo(before.v3().keyspace().events(2, change -> v3.contains(change.key())));
            assertThat(now.v3().leases().byId()).isEqualTo(before.v3().leases().byId());
        }
    }

    /**
     * Waits until all members have the same snapshot. It must poll, because they may still be applying each other's
     * proposals.
     */
    private static void awaitSameSnapshots(RaftCluster cluster) {
        RaftCluster.await(
                "the snapshots of all members are the same",
                () -> cluster.alive().stream()
                                .map(id -> snapshot(cluster.member(id).applied().state()))
                                .distinct()
                                .count()
                        == 1);
    }

    private static ByteBuffer snapshot(State state) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try {
            AppliedCodec.write(new Applied(state, 1, 1), written);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteBuffer.wrap(written.toByteArray());
    }
}
