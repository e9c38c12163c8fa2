package io.e3fx.app.session.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RolledBackException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import io.e3fx.testkit.Writes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the detection of a rollback, which happens when a cluster is restored to an older revision. Detection must work
 * regardless of the order in which the client sees events, responses and the restore.
 */
class RollbackDetectionTest {

    private static final Write PUT = Write.put(Key.of("/k"), Bytes.of("v"), Ttl.NONE);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();
    private final ClusterIdentity identity =
            new ClusterIdentity("/", kit.clock(), Optional.empty(), new PasswordGuard.Sightings());
    private final List<WatchUpdate> updates = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @EnumSource
    void detectsRollbackOfChangeSeenOnlyByWatch(ApiVersion api) throws Exception {
        long saved = put(api);
        var backup = cluster.state();
        ClusterClient client = watch(api);
        long lost = put(api);

        cluster.restore(backup);

        assertRolledBack(lost, saved);
        cluster.traffic().takeRequests();
        assertThatThrownBy(() -> Writes.applied(client, PUT)).isInstanceOf(UnavailableException.class);
        assertThat(cluster.traffic().takeRequests()).noneMatch(SentRequest::isWrite);
    }

    @ParameterizedTest
    @EnumSource
    void rollbackDuringPollReportsHighestRevisionSeen(ApiVersion api) throws Exception {
        long saved = put(api);
        var backup = cluster.state();
        put(api);
        ClusterClient client = watch(api);
        long newest = put(api);
        Hold response = cluster.traffic().holdNextResponse(SentRequest::isRead);
        var _ = kit.clock().submit(client::confirm);
        assertThat(response.isHolding()).isTrue();

        cluster.restore(backup);

        assertRolledBack(newest, saved);
    }

    @ParameterizedTest
    @EnumSource
    void doesNotMistakeDelayedResponseForRollback(ApiVersion api) throws Exception {
        long older = put(api);
        ClusterClient client = watch(api);
        Hold response = cluster.traffic().holdNextResponse(SentRequest::isRead);
        var read = kit.clock().submit(client::confirm);
        long newer = put(api);
        assertThat(response.isHolding()).isTrue();

        response.release();
        kit.clock().settle();

        assertThat(read.resultNow().etcdIndex()).hasValue(older);
        assertThat(identity.retireIfRolledBack()).isEmpty();
        assertThat(identity.newestIndex()).isEqualTo(newer);
    }

    /** Undo compares only the mod revision, which the other client's write has too. */
    @Test
    void detectsRollbackAfterWhichTheRevisionHasCaughtUp() throws Exception {
        var backup = cluster.state();
        ClusterClient client = watch(ApiVersion.V3);
        long lost = put(ApiVersion.V3);

        duringOutage(() -> {
            cluster.restore(backup);
            cluster.put("/k", "another client's value");
            cluster.put("/other", "v");
        });

        assertRolledBack(lost, lost + 1);
        assertThatThrownBy(() -> Writes.applied(client, PUT)).isInstanceOf(UnavailableException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotMistakeLaterWritesForRollback(boolean isCompacted) throws Exception {
        watch(ApiVersion.V3);
        put(ApiVersion.V3);

        duringOutage(() -> {
            cluster.put("/k", "another client's value");
            cluster.delete("/k");
            if (isCompacted) {
                cluster.compact(cluster.revision());
            }
        });

        assertThat(updates).last().isInstanceOf(WatchUpdate.Live.class);
    }

    /** etcd accepts {@code put k} and {@code del k --from-key} in one transaction. Our store does not. */
    @Test
    void doesNotMistakePutThatItsTransactionDeletedForRollback() throws Exception {
        cluster.put("/other", "v");
        long revision = cluster.revision();
        Key key = Key.of("/k");
        var row = new KeyRow(
                TreePath.parse("/k", '/'),
                new KeyEntry(
                        key, Optional.of(Bytes.of("v")), Optional.empty(), Optional.empty(), revision, revision, 0, 1));
        LastPut lastPut = new LastPut();

        lastPut.record(Event.create(row));
        lastPut.record(new Event(EventType.DELETE, "delete", row, Optional.empty()));

        var history = cluster.otherClient(ApiVersion.V3).keys().revisions().orElseThrow();
        assertThat(lastPut.lostRevision(history)).isEmpty();
    }

    private void duringOutage(Runnable changes) {
        cluster.members().forEach(TestMember::kill);
        kit.clock().advance(Duration.ofSeconds(5));
        cluster.members().forEach(TestMember::start);
        changes.run();
        kit.clock().advance(Duration.ofSeconds(30));
    }

    private ClusterClient watch(ApiVersion api) {
        ClusterClient client =
                ClusterClients.open(api, cluster.endpoints(), kit.options().withCluster(identity));
        kit.clock().start("watch", new WatchLoop(client, TreePath.ROOT, identity, updates::add, kit.clock()));
        kit.clock().settle();
        assertThat(updates).last().isInstanceOf(WatchUpdate.Live.class);
        return client;
    }

    private long put(ApiVersion api) throws Exception {
        long revision = Writes.applied(cluster.otherClient(api), PUT).node().modRevision();
        kit.clock().settle();
        return revision;
    }

    private void assertRolledBack(long from, long to) {
        kit.clock().advance(Duration.ofSeconds(1));
        assertThat(updates.getLast())
                .isInstanceOfSatisfying(
                        WatchUpdate.Stale.class,
                        stale -> assertThat(stale.failure())
                                .isEqualTo(new RolledBackException(new ClusterIdentity.Rollback(from, to))));
    }
}
