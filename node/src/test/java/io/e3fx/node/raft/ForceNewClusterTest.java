package io.e3fx.node.raft;

import static io.e3fx.node.raft.RaftMembershipTest.running;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.Lookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class ForceNewClusterTest {
    private static final long NO_SNAPSHOTS = 1_000_000;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(longs = {20, NO_SNAPSHOTS})
    void keepsKeysAndHasNoEffectOnSecondStartWithFlag(long snapshotEntries) throws Exception {
        try (RaftCluster cluster = running(folder, 3, snapshotEntries)) {
            MemberId survivor = cluster.follower();
            for (int i = 0; i < 50; i++) {
                cluster.set(survivor, "/k" + i, "v".repeat(10_000));
            }
            cluster.stopAll();

            cluster.forced.add(survivor);
            cluster.start(survivor);
            assertThat(members(cluster, survivor)).containsExactly(survivor);
            cluster.set(survivor, "/k50", "v");
            MemberId added = cluster.add(survivor);
            cluster.join(added, survivor);
            cluster.awaitVoters(survivor, added);

            cluster.stop(survivor);
            cluster.start(survivor);
            cluster.set(cluster.leader(), "/k51", "v");
            cluster.awaitSameState();
            assertThat(members(cluster, survivor)).containsExactlyInAnyOrder(survivor, added);
            for (int i = 0; i <= 51; i++) {
                assertThat(lookup(cluster, added, "/k" + i)).isInstanceOf(Lookup.Found.class);
            }

            // To use --force-new-cluster again, the member must first start once without the flag.
            cluster.stopAll();
            cluster.forced.clear();
            cluster.start(survivor);
            cluster.stop(survivor);
            cluster.forced.add(survivor);
            cluster.start(survivor);
            cluster.set(survivor, "/alone", "v");
            assertThat(cluster.failures).isEmpty();
        }
    }

    /**
     * One member is restarted with {@code --force-new-cluster} while its old cluster keeps running. The old cluster is
     * in a later term, and has a leader that the restarted member has never seen.
     */
    @Test
    void oldClusterCannotDisruptNewCluster() throws Exception {
        try (RaftCluster cluster = running(folder, 3, NO_SNAPSHOTS)) {
            MemberId survivor = cluster.follower();
            List<MemberId> old =
                    cluster.ids().stream().filter(id -> !id.equals(survivor)).toList();
            cluster.set(survivor, "/before", "v");
            cluster.stop(survivor);
            MemberId unknown = cluster.add(old.getFirst());
            cluster.join(unknown, old.getFirst());
            RaftCluster.await(
                    "the member is a voter", () -> cluster.voters(unknown).size() == 4);
            for (MemberId next : List.of(unknown, old.getFirst(), unknown)) {
                RaftCluster.await(
                        next + " leads",
                        () -> cluster.member(next)
                                .administration()
                                .makeLeader(next)
                                .handle((_, failure) -> failure == null)
                                .join());
            }
            cluster.set(unknown, "/old", "v");

            cluster.forced.add(survivor);
            cluster.start(survivor);
            RaftCluster.await("the old members exit", () -> cluster.removed.containsAll(old));
            cluster.set(survivor, "/new", "v");
            assertThat(members(cluster, survivor)).containsExactly(survivor);
            assertThat(lookup(cluster, survivor, "/before")).isInstanceOf(Lookup.Found.class);
            assertThat(lookup(cluster, survivor, "/old")).isNotInstanceOf(Lookup.Found.class);
            assertThat(cluster.failures).isEmpty();
        }
    }

    @Test
    void restartFinishesInterruptedForceNewClusterEvenOnLearner() throws Exception {
        try (RaftCluster cluster = running(folder, 1, NO_SNAPSHOTS)) {
            MemberId voter = cluster.leader();
            MemberId learner = cluster.addLearner(voter);
            cluster.join(learner, voter);
            cluster.set(voter, "/a", "1");
            cluster.awaitSameState();
            cluster.stopAll();

            Path pending = Files.createFile(folder.resolve(learner.text()).resolve("force-new-cluster.pending"));
            cluster.start(learner);
            cluster.set(cluster.leader(), "/b", "2");
            assertThat(cluster.member(learner).applied().state().membership().voters())
                    .hasSize(1);
            assertThat(lookup(cluster, learner, "/a")).isInstanceOf(Lookup.Found.class);
            assertThat(pending).doesNotExist();
        }
    }

    @Test
    void rejectsRemovedMember() throws Exception {
        try (RaftCluster cluster = running(folder, 2, NO_SNAPSHOTS)) {
            MemberId removed = cluster.follower();
            cluster.remove(cluster.leader(), removed);
            cluster.stop(removed);

            cluster.forced.add(removed);
            assertThatThrownBy(() -> cluster.start(removed))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("was removed or never received the data");
        }
    }

    private static Set<MemberId> members(RaftCluster cluster, MemberId id) {
        return cluster.member(id).applied().state().membership().byId().keySet();
    }

    private static Lookup lookup(RaftCluster cluster, MemberId id, String key) {
        return cluster.member(id).applied().state().v2().store().get(KeyPaths.of(key));
    }
}
