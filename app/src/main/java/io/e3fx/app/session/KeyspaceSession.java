package io.e3fx.app.session;

import io.e3fx.app.session.activity.ClusterActivity;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.ConnectionWriteRule;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.app.session.members.ClusterMembership;
import io.e3fx.app.session.members.MemberData;
import io.e3fx.app.session.members.MemberPoll;
import io.e3fx.app.session.members.MemberReads;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.session.members.WriteProbe;
import io.e3fx.app.session.requests.CommandCalls;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.session.requests.RawRequests;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.keyspace.task.QuotaGuard;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.launcher.health.Evidence;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.usage.ClusterScan;
import io.e3fx.snapshot.SnapshotIndex;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * An open keyspace, as features see it. Capabilities that only some sources offer are optional and absent by default.
 * {@link Trait}s describe how the keys behave. Thread-safe.
 */
public interface KeyspaceSession extends AutoCloseable {

    /** Creates a session that is not started yet. The listeners are called on the session's threads. */
    interface Opener {

        /**
         * Creates the session without performing any I/O.
         *
         * @param feed receives the updates of the watch
         * @param members receives the state of the members
         * @param requests receives each request that was sent
         */
        KeyspaceSession open(
                Consumer<? super WatchUpdate> feed,
                Consumer<? super MemberPoll> members,
                Consumer<? super LoggedRequest> requests);
    }

    ConnectionSettings access();

    default boolean has(Trait trait) {
        return access().has(trait);
    }

    /** Identifies this keyspace and its history of revisions; absent before the first response. */
    Optional<String> clusterId();

    /** The ID under which drafts are stored. That of a local cluster survives a reset. */
    default Optional<String> storageId() {
        return access().localId().map(id -> keyspaceId(id, access().api())).or(this::clusterId);
    }

    /** The only {@link #clusterId} that the session accepts, which may be known before it has connected. */
    default Optional<String> expectedClusterId() {
        return clusterId();
    }

    /** Derives the ID of a keyspace from that of its cluster. */
    static String keyspaceId(String cluster, ApiVersion api) {
        return api == ApiVersion.V2 ? cluster : cluster + "-" + api;
    }

    /** Returns the API of the keyspace with this ID. */
    static ApiVersion apiOf(String keyspaceId) {
        return keyspaceId.endsWith("-" + ApiVersion.V3) ? ApiVersion.V3 : ApiVersion.V2;
    }

    /** etcd's own cluster ID, which is {@link #clusterId} without the suffixes for the tunnel and the API. */
    default Optional<String> etcdClusterId() {
        return clusterId().map(id -> id.split("-", 2)[0]);
    }

    /** Whether both sessions reach the same keys. */
    boolean hasSameKeys(KeyspaceSession other);

    /** Whether this connected session has the keys of an earlier one, with no sign of a restore or a reset since. */
    default boolean continues(KeyspaceSession earlier) {
        return false;
    }

    KeyAccess keys();

    ConnectionWriteRule writeRule();

    /** Replaces the safeguards in {@link #access}, and enforces them from the next request on. A snapshot has none. */
    default void setCautions(Set<WriteCaution> cautions) {}

    /** The current revision, by a linearizable read; absent if the keyspace has no revisions. Blocks. */
    OptionalLong revision() throws EtcdException, InterruptedException;

    /** The keys at earlier revisions. */
    Optional<PastRevisions> pastRevisions();

    /**
     * Returns the sampler with which the {@link KubernetesGuard} looks for Kubernetes data; absent if this keyspace
     * needs no guard.
     */
    default Optional<KubernetesGuard.Sampler> sampler() {
        return Optional.empty();
    }

    /** The history of the keys. */
    Optional<PastKeys> past();

    Optional<ClusterLeases> leases();

    default Optional<ClusterMembership> membership() {
        return Optional.empty();
    }

    default Optional<ClusterMaintenance> maintenance() {
        return Optional.empty();
    }

    /** Returns a guard for the writes of one task; empty if the keyspace has no quota. */
    default Optional<QuotaGuard> newQuotaGuard() {
        return Optional.empty();
    }

    /** Returns the scan that measures what takes up space in the cluster's database. */
    default Optional<ClusterScan> usageScan() {
        return Optional.empty();
    }

    default Optional<ClusterActivity> activity() {
        return Optional.empty();
    }

    /** Returns the service for serializable reads from individual members. */
    default Optional<MemberReads> memberReads() {
        return Optional.empty();
    }

    /**
     * Returns the service that reads one member's local keys while there is no quorum; absent if {@link #keys} itself
     * works without a quorum.
     */
    default Optional<MemberData.Source> memberData() {
        return Optional.empty();
    }

    /** Repeats all health checks at the next poll, including the proposal. Does not block. */
    default void checkHealthAgain() {}

    /** What the health probe has found so far. Does not block. */
    default Evidence evidence() {
        return Evidence.NONE;
    }

    /** A member's quota and certificate as last probed; absent before the first probe has ended. Does not block. */
    default Optional<MemberFacts> facts(ObservedMember member) {
        return Optional.empty();
    }

    Optional<ClusterAccounts> accounts();

    /** Returns the probe that tests whether the cluster commits writes. */
    default Optional<WriteProbe> writeProbe() {
        return Optional.empty();
    }

    /** Returns the service that sends raw requests typed by the user. */
    default Optional<RawRequests> rawRequests() {
        return Optional.empty();
    }

    /** Returns the service that sends the v3 requests of etcdctl commands typed by the user. */
    default Optional<CommandCalls> commandCalls() {
        return Optional.empty();
    }

    /** The file that the keys are read from; absent for a cluster. Usable until the session is closed. */
    default Optional<SnapshotIndex> snapshot() {
        return Optional.empty();
    }

    /** Describes the {@link #snapshot}; absent for a cluster. */
    default Optional<SnapshotSummary> snapshotSummary() {
        return Optional.empty();
    }

    /** Whether the keys come from an immutable snapshot file rather than a cluster. */
    default boolean isSnapshot() {
        return snapshot().isPresent();
    }

    /** Starts the session, which from then on calls the listeners passed to {@link Opener#open}. */
    void start();

    /** Sets the keys that are watched even while the watch is {@linkplain WatchUpdate.Narrowed narrowed}. */
    default void keepWatching(Set<KeyRange> ranges) {}

    /** Sets whether the keyspace's page is hidden. The watch of a hidden page narrows much sooner. */
    default void setHidden(boolean isHidden) {}

    /** Restarts the watch, possibly at another member. */
    void reconnect();

    /** Skips the pause before the next attempt to connect. Does not disturb a working connection. */
    default void retryNow() {}

    /** Whether the first attempt at the members that the connection remembers has yet to end. */
    default boolean isTryingOtherMembers() {
        return false;
    }

    @Override
    void close();
}
