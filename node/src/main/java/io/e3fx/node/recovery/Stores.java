package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.SpaceQuota;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Rejection;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import io.e3fx.node.v3.V3User;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A member's v3 stores, to which etcd's log is applied. The stores decide every outcome; this class only accounts for
 * what etcd checks at another stage than a member does. No quota applies, because etcd stores the write that crosses it,
 * and then logs an alarm. Immutable.
 *
 * @param isUncertain whether etcd may have given some request another outcome, usually depending on its patch release
 */
record Stores(V3Store store, AuthStore auth, boolean isUncertain) {

    static final Stores EMPTY = new Stores(V3Store.EMPTY, AuthStore.EMPTY, false);

    long revision() {
        return store.revision();
    }

    Stores apply(LoggedRequest logged) {
        return switch (logged) {
            case LoggedRequest.Store(var request, var caller) -> seenBy(caller).apply(request, caller);
            case LoggedRequest.Auth(var change, var caller) -> seenBy(caller).apply(change, caller);
            case LoggedRequest.AlarmChange(var alarm, boolean isActive) -> {
                var alarms = store.spaceQuota().alarms();
                yield with(
                        new SpaceQuota(isActive ? alarms.plus(alarm) : alarms.minus(alarm), SpaceQuota.FREE.quotas()));
            }
            case LoggedRequest.Checkpoints(var remaining) -> checkpoint(remaining);
            case LoggedRequest.Other other -> other == LoggedRequest.Other.UNKNOWN ? uncertain() : this;
        };
    }

    /** A caller cannot know a later auth revision, unless etcd has applied an auth change that the replay has not. */
    private Stores seenBy(Caller caller) {
        return caller instanceof Caller.User user && user.authRevision() > auth.revision()
                ? new Stores(
                        store, new AuthStore(auth.isEnabled(), user.authRevision(), auth.users(), auth.roles()), true)
                : this;
    }

    private Stores apply(V3AuthChange change, Caller caller) {
        AuthStore.Transition done = auth.apply(change, caller);
        // Only older releases grant a range that holds no key.
        if (done.rejection().isEmpty()
                && change instanceof V3AuthChange.GrantPermission grant
                && isEmpty(grant.permission().keys())) {
            return uncertain();
        }
        return new Stores(store, done.next(), isUncertain);
    }

    private static boolean isEmpty(KeyRange keys) {
        return keys.key().isEmpty() || !keys.contains(keys.key());
    }

    private Stores apply(V3Request<?> request, Caller caller) {
        // etcd checks a request only if it names keys, or a lease that has some.
        boolean isChecked = request instanceof V3Request.Op<?>
                || (request instanceof V3Request.LeaseRevoke(long id) && hasKeys(id));
        if (!isChecked || auth.rejection(caller, request, store.leases()).isEmpty()) {
            return execute(request);
        }
        // Only newer releases let root revoke a lease with an outdated auth revision.
        if (request instanceof V3Request.LeaseRevoke && isRoot(caller)) {
            return execute(request).uncertain();
        }
        // Older releases check neither nested transactions, nor the lease and the previous value of a put.
        boolean passedOnce = request instanceof V3Request.Txn txn
                && auth.rejection(caller, checkedByAll(txn), store.leases()).isEmpty();
        return passedOnce ? uncertain() : this;
    }

    private boolean hasKeys(long id) {
        V3Lease lease = store.leases().byId().get(id);
        return lease != null && !lease.keys().isEmpty();
    }

    private boolean isRoot(Caller caller) {
        return caller instanceof Caller.User user
                && auth.user(user.name()).filter(V3User::hasRootRole).isPresent();
    }

    private static V3Request.Txn checkedByAll(V3Request.Txn txn) {
        return new V3Request.Txn(
                txn.compare(),
                operations(txn)
                        .filter(op -> !(op instanceof V3Request.Txn))
                        .<V3Request.Op<?>>map(op -> op instanceof V3Request.Put put
                                ? new V3Request.Put(put.key(), put.value(), V3Lease.NONE, Set.of())
                                : op)
                        .toList(),
                List.of());
    }

    static Stream<V3Request.Op<?>> operations(V3Request.Txn txn) {
        return Stream.concat(txn.success().stream(), txn.failure().stream());
    }

    private Stores execute(V3Request<?> request) {
        SpaceQuota alarms = store.spaceQuota();
        // NOSPACE does not stop a put in a nested transaction.
        boolean passesAlarms = request instanceof V3Request.Txn txn
                && alarms.alarms().stream().allMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE)
                && operations(txn).noneMatch(V3Request.Put.class::isInstance);
        V3Store.Transition<?> done = (passesAlarms ? with(SpaceQuota.FREE) : this).store.apply(request);
        // etcd applies some nested transactions that write a key twice, which the store cannot represent.
        boolean isUnsupported =
                done.outcome() instanceof V3Outcome.Rejected<?>(var reason) && reason == V3Rejection.DUPLICATE_KEY;
        return new Stores(done.next().swept(Integer.MAX_VALUE), auth, isUncertain || isUnsupported).with(alarms);
    }

    private Stores checkpoint(Map<Long, Long> remaining) {
        V3Leases leases = store.leases();
        return execute(new V3Request.LeaseCheckpoint(remaining.entrySet().stream()
                .flatMap(entry -> Stream.ofNullable(leases.byId().get(entry.getKey()))
                        .map(lease -> new V3Leases.Checkpoint(
                                new V3Leases.Run(lease.id(), leases.startSequence(lease)), entry.getValue())))
                .toList()));
    }

    /** Returns the keys as they were at a revision that is not compacted, with today's leases and accounts. */
    Stores rolledBack(long revision) {
        Keyspace now = store.keyspace();
        Keyspace then = Keyspace.restored(
                until(revision, now.versions()), until(revision, now.log()), revision, now.compactedRevision(), 0);
        return new Stores(new V3Store(then, store.leases(), SpaceQuota.FREE), auth, isUncertain);
    }

    private static List<KeyValue> until(long revision, List<KeyValue> versions) {
        return versions.stream()
                .filter(version -> version.modRevision() <= revision)
                .toList();
    }

    Stores uncertain() {
        return new Stores(store, auth, true);
    }

    private Stores with(SpaceQuota alarms) {
        return new Stores(new V3Store(store.keyspace(), store.leases(), alarms), auth, isUncertain);
    }
}
