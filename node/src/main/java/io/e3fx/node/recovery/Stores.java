package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.machine.EtcdSnapshots;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.SpaceQuota;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Rejection;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import io.e3fx.node.v3.V3User;
import io.e3fx.snapshot.SnapshotInfo;
import java.util.IdentityHashMap;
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

    /** Builds the stores of a database. It may remove elements of {@code rows}. */
    static Stores of(List<KeyValue> rows, SnapshotInfo info) {
        return new Stores(EtcdSnapshots.store(rows, info), EtcdSnapshots.auth(info.auth()), false);
    }

    long revision() {
        return store.revision();
    }

    Stores apply(LoggedRequest logged) {
        return switch (logged) {
            case LoggedRequest.Store(var request, var caller) -> seenBy(caller).apply(request, caller);
            case LoggedRequest.Auth(var change, var caller) -> seenBy(caller).apply(change.get(), caller);
            case LoggedRequest.AlarmChange(var alarm, boolean isActive) -> {
                var alarms = store.spaceQuota().alarms();
                Stores next = with(
                        new SpaceQuota(isActive ? alarms.plus(alarm) : alarms.minus(alarm), SpaceQuota.FREE.quotas()));
                // Until it restarts, etcd obeys only the last change of two kinds of alarm.
                yield isActive && alarms.stream().anyMatch(other -> other.kind() != alarm.kind())
                        ? next.uncertain()
                        : next;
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
        if (done.rejection().isPresent()) {
            boolean mayHavePassed = hasAlarm()
                    && auth.apply(change, new Caller.Member()).rejection().isEmpty();
            return mayHavePassed ? uncertain() : this;
        }
        boolean isUnusual = change instanceof V3AuthChange.GrantPermission grant && isUnusual(grant);
        return new Stores(store, done.next(), isUncertain || isUnusual);
    }

    /** From an alarm until their next restart, etcd 3.4 and 3.5 check no permissions when they apply a request. */
    boolean hasAlarm() {
        return !store.spaceQuota().alarms().isEmpty();
    }

    /**
     * Only older releases grant a range that holds no key. And etcd may keep a permission that is granted again with
     * another type, if a second one starts at the same key.
     */
    private boolean isUnusual(V3AuthChange.GrantPermission grant) {
        KeyRange keys = grant.permission().keys();
        var granted = auth.role(grant.role()).orElseThrow().permissions();
        boolean mayKeepBoth = granted.containsKey(keys)
                && granted.get(keys) != grant.permission().type()
                && granted.keySet().stream().anyMatch(other -> other.key().equals(keys.key()) && !other.equals(keys));
        return keys.key().isEmpty() || keys.isEmpty() || mayKeepBoth;
    }

    private Stores apply(V3Request<?> request, Caller caller) {
        // etcd checks a request only if it names keys, or a lease that has some.
        boolean isChecked = request instanceof V3Request.Op<?>
                || (request instanceof V3Request.LeaseRevoke(long id) && hasKeys(id));
        if (!isChecked || auth.rejection(caller, request, store.leases()).isEmpty()) {
            Stores done = execute(request);
            boolean mayDiffer = done.revision() == revision()
                    && request instanceof V3Request.Txn txn
                    && operations(txn).anyMatch(op -> op instanceof V3Request.Range range && range.revision() != 0);
            // etcd requires a permission even for a range that holds no key.
            boolean mayBeDenied = done.revision() > revision()
                    && auth.isEnabled()
                    && !isRoot(caller)
                    && hasEmptyRange(RequiredPermission.of(request));
            return mayBeDenied || (mayDiffer && mayWrite(request)) ? done.uncertain() : done;
        }
        // Only newer releases let root revoke a lease with an outdated auth revision.
        if (request instanceof V3Request.LeaseRevoke && isRoot(caller)) {
            return execute(request).uncertain();
        }
        boolean mayHavePassed = hasAlarm() || (request instanceof V3Request.Txn txn && passesSomeRelease(txn, caller));
        return mayHavePassed && mayWrite(request) ? uncertain() : this;
    }

    /**
     * Whether the request makes a revision where no client waits for it: on another member, or after a restart. There,
     * etcd removes a transaction's ranges, which thus cannot fail.
     */
    private boolean mayWrite(V3Request<?> request) {
        Stores done = execute(
                request instanceof V3Request.Txn txn
                        ? new V3Request.Txn(txn.compare(), withoutRanges(txn.success()), withoutRanges(txn.failure()))
                        : request);
        return done.revision() > revision() || done.isUncertain;
    }

    private static List<V3Request.Op<?>> withoutRanges(List<V3Request.Op<?>> ops) {
        return ops.stream().filter(op -> !(op instanceof V3Request.Range)).toList();
    }

    private static boolean hasEmptyRange(RequiredPermission required) {
        return required instanceof RequiredPermission.All(var needs)
                ? needs.stream().anyMatch(Stores::hasEmptyRange)
                : required instanceof RequiredPermission.Keys(var _, var keys) && keys.isEmpty();
    }

    private boolean hasKeys(long id) {
        V3Lease lease = store.leases().byId().get(id);
        return lease != null && !lease.keys().isEmpty();
    }

    private boolean isRoot(Caller caller) {
        return caller instanceof Caller.User user
                && auth.user(user.name()).filter(V3User::hasRootRole).isPresent();
    }

    /** Older releases check neither nested transactions, nor the lease and the previous value of a put. */
    private boolean passesSomeRelease(V3Request.Txn txn, Caller caller) {
        List<V3Request.Op<?>> checked = operations(txn)
                .filter(op -> op instanceof V3Request.Put || op instanceof V3Request.DeleteRange)
                .<V3Request.Op<?>>map(op -> op instanceof V3Request.Put put
                        ? new V3Request.Put(put.key(), put.value(), V3Lease.NONE, Set.of())
                        : op)
                .toList();
        return (checked.isEmpty() && txn.compare().isEmpty())
                || auth.rejection(caller, new V3Request.Txn(txn.compare(), checked, List.of()), store.leases())
                        .isEmpty();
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

    /** Replaces the values of live keys, without a new revision. */
    Stores withValues(Map<ByteString, ByteString> values) {
        if (values.isEmpty()) {
            return this;
        }
        Keyspace now = store.keyspace();
        IdentityHashMap<KeyValue, KeyValue> changed = new IdentityHashMap<>();
        values.forEach((key, value) -> {
            KeyValue row =
                    now.next(key, now.get(key).orElseThrow().modRevision() - 1).orElseThrow();
            changed.put(
                    row, new KeyValue(key, value, row.createRevision(), row.modRevision(), row.version(), row.lease()));
        });
        Keyspace repaired = Keyspace.restored(
                now.versions().stream()
                        .map(row -> changed.getOrDefault(row, row))
                        .toList(),
                now.log().stream().map(row -> changed.getOrDefault(row, row)).toList(),
                now.revision(),
                now.compactedRevision(),
                0);
        return new Stores(new V3Store(repaired, store.leases(), store.spaceQuota()), auth, isUncertain);
    }

    Stores uncertain() {
        return new Stores(store, auth, true);
    }

    private Stores with(SpaceQuota alarms) {
        return new Stores(new V3Store(store.keyspace(), store.leases(), alarms), auth, isUncertain);
    }
}
