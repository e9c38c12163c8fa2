package io.e3fx.node.v3;

import io.e3fx.node.v3.V3Outcome.Rejected;
import io.e3fx.node.v3.V3Outcome.Succeeded;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The immutable v3 store. Each request returns a new store or an error. The revision increases by one for each request
 * that changes any keys.
 *
 * <p>Compaction hides history at once; later batches free it in steps.
 */
public record V3Store(Keyspace keyspace, V3Leases leases, SpaceQuota spaceQuota) {
    /** A new store, at revision 1. */
    public static final V3Store EMPTY = new V3Store(Keyspace.EMPTY, V3Leases.NONE, SpaceQuota.FREE);

    /**
     * Restores a store from a snapshot, reattaching the keys to their leases.
     *
     * @param leases the snapshot's leases, to which no keys are attached yet
     */
    public static V3Store restored(Keyspace keyspace, V3Leases leases, SpaceQuota spaceQuota) {
        V3Leases filled = leases;
        for (KeyValue pair : keyspace.live()) {
            filled = filled.moved(pair.key(), V3Lease.NONE, pair.lease());
        }
        return new V3Store(keyspace, filled, spaceQuota);
    }

    /**
     * The result of a request.
     *
     * @param next the resulting store; if the request has advanced the revision,
     *     {@code next.keyspace().events(next.revision(), …)} returns the request's changes
     * @param outcome the response for the caller
     */
    public record Transition<R extends V3Response>(V3Store next, V3Outcome<R> outcome) {}

    public long revision() {
        return keyspace.revision();
    }

    /** Returns the estimated memory use, which is the same on every member; 0 for an empty store. */
    public long bytes() {
        return keyspace.bytes() + leases.bytes();
    }

    V3Store with(Keyspace nextKeyspace, V3Leases nextLeases) {
        return new V3Store(nextKeyspace, nextLeases, spaceQuota);
    }

    /** Applies a request. A rejected request leaves the store unchanged. */
    @SuppressWarnings("unchecked") // Each case returns its request's response type.
    public <R extends V3Response> Transition<R> apply(V3Request<R> request) {
        return (Transition<R>) transition(request);
    }

    /**
     * Rejects a request for lack of space and raises the NOSPACE alarm.
     *
     * @param member the ID of the member whose limit was reached
     */
    public <R extends V3Response> Transition<R> rejectWithNoSpace(long member) {
        Alarm alarm = new Alarm(member, Alarm.Kind.NOSPACE);
        return new Transition<>(
                new V3Store(keyspace, leases, spaceQuota.armed(alarm)), new Rejected<>(V3Rejection.NO_SPACE));
    }

    private Transition<?> transition(V3Request<?> request) {
        return spaceQuota.rejection(request).<Transition<?>>map(this::rejected).orElseGet(() -> execute(request));
    }

    private Transition<?> execute(V3Request<?> request) {
        return switch (request) {
            case V3Request.Op<?> op -> executeOp(op);
            case V3Request.Compact(long revision) -> compact(revision);
            case V3Request.LeaseGrant(long id, long ttlSeconds) -> grant(id, ttlSeconds);
            case V3Request.LeaseRevoke(long id) -> revoke(id);
            case V3Request.LeaseRestart() -> done(with(keyspace, leases.restarted()));
            case V3Request.LeaseExpire(var runs) -> expire(runs);
            case V3Request.LeaseCheckpoint(var checkpoints) -> checkpoint(checkpoints);
            case V3Request.QuotaChange<?> change -> change(change);
        };
    }

    private Transition<?> executeOp(V3Request.Op<?> op) {
        if (op instanceof V3Request.Txn txn && Writes.overlap(txn)) {
            return rejected(V3Rejection.DUPLICATE_KEY);
        }
        Execution execution = new Execution(this);
        Optional<V3Rejection> rejection = execution.rejection(op);
        if (rejection.isPresent()) {
            return rejected(rejection.get());
        }
        V3Response response = execution.run(op);
        return new Transition<>(execution.store(), new Succeeded<>(response));
    }

    private Transition<?> compact(long atRevision) {
        if (atRevision <= keyspace.compactedRevision()) {
            return rejected(V3Rejection.COMPACTED);
        }
        return atRevision > revision()
                ? rejected(V3Rejection.FUTURE_REVISION)
                : done(with(keyspace.compacted(atRevision), leases));
    }

    private Transition<?> grant(long id, long ttlSeconds) {
        if (ttlSeconds > V3Lease.MAX_TTL_SECONDS) {
            return rejected(V3Rejection.LEASE_TTL_TOO_LARGE);
        }
        return leases.canAttachTo(id)
                ? rejected(V3Rejection.LEASE_EXISTS)
                : done(with(keyspace, leases.granted(id, ttlSeconds)));
    }

    private Transition<?> revoke(long id) {
        V3Lease lease = leases.byId().get(id);
        if (lease == null) {
            return rejected(V3Rejection.LEASE_NOT_FOUND);
        }
        Execution execution = new Execution(this);
        for (ByteString key : lease.keys()) {
            execution.deleteAll(keyspace.range(KeyRange.of(key)));
        }
        V3Store next = execution.store();
        return done(with(next.keyspace, next.leases.revoked(id)));
    }

    private Transition<?> change(V3Request.QuotaChange<?> change) {
        return switch (change) {
            case V3Request.Arm(Alarm alarm) -> changed(spaceQuota.armed(alarm), List.of(alarm));
            case V3Request.Disarm(long member, var kind) -> {
                List<Alarm> armed = spaceQuota.armed(member, kind);
                yield changed(spaceQuota.disarmed(armed), armed);
            }
            case V3Request.SetQuota(long member, long bytes) ->
                done(new V3Store(keyspace, leases, spaceQuota.withQuota(member, bytes)));
        };
    }

    private Transition<?> changed(SpaceQuota next, List<Alarm> alarms) {
        return new Transition<>(
                new V3Store(keyspace, leases, next), new Succeeded<>(new V3Response.Alarms(revision(), alarms)));
    }

    private Transition<?> expire(List<V3Leases.Run> runs) {
        V3Store next = this;
        for (V3Leases.Run run : runs) {
            if (next.leases.isCurrent(run)) {
                next = next.revoke(run.lease()).next();
            }
        }
        return done(next);
    }

    private Transition<?> checkpoint(List<V3Leases.Checkpoint> checkpoints) {
        V3Leases next = leases;
        for (V3Leases.Checkpoint checkpoint : checkpoints) {
            next = next.with(checkpoint);
        }
        return done(with(keyspace, next));
    }

    private static Transition<?> done(V3Store next) {
        return new Transition<>(next, new Succeeded<>(new V3Response.Done(next.revision())));
    }

    private Transition<?> rejected(V3Rejection rejection) {
        return new Transition<>(this, new Rejected<>(rejection));
    }

    public V3Outcome<V3Response.Range> range(V3Request.Range request) {
        return rejection(request.revision())
                .<V3Outcome<V3Response.Range>>map(Rejected::new)
                .orElseGet(() -> new Succeeded<>(read(request)));
    }

    /** Returns the error if {@code atRevision} is compacted or in the future. */
    public Optional<V3Rejection> rejection(long atRevision) {
        if (atRevision > revision()) {
            return Optional.of(V3Rejection.FUTURE_REVISION);
        }
        return atRevision > 0 && atRevision < keyspace.compactedRevision()
                ? Optional.of(V3Rejection.COMPACTED)
                : Optional.empty();
    }

    /** Reads a range. The requested revision must be neither compacted nor in the future. */
    V3Response.Range read(V3Request.Range request) {
        List<KeyValue> inRange = inRange(request);
        if (request.options().contains(Option.COUNT_ONLY)) {
            return new V3Response.Range(revision(), List.of(), false, inRange.size());
        }
        List<KeyValue> candidates = candidates(request, inRange);
        int size = first(request.limit(), candidates).size();
        // A transaction can have thousands of ranges. To save memory, a large result is not stored, but computed
        // whenever it is read.
        List<KeyValue> kvs = size <= LazyList.MAX_EAGER_SIZE
                ? results(request, candidates).toList()
                : LazyList.of(size, () -> results(request, candidates(request, inRange(request))));
        return new V3Response.Range(revision(), kvs, size < candidates.size(), inRange.size());
    }

    private List<KeyValue> inRange(V3Request.Range request) {
        return request.revision() > 0
                ? keyspace.range(request.keys(), request.revision())
                : keyspace.range(request.keys());
    }

    private static Stream<KeyValue> results(V3Request.Range request, List<KeyValue> candidates) {
        Stream<KeyValue> kvs = first(request.limit(), request.sort().sorted(candidates)).stream();
        return request.options().contains(Option.KEYS_ONLY) ? kvs.map(KeyValue::withoutValue) : kvs;
    }

    /**
     * Returns the key-values that pass the request's filter, before sorting and limiting. If the request has neither a
     * filter nor a sort order, returns only the first {@code limit + 1}. The extra one tells the caller that there are
     * more.
     */
    private static List<KeyValue> candidates(V3Request.Range request, List<KeyValue> inRange) {
        if (!request.filter().equals(RevisionFilter.NONE)) {
            return inRange.stream().filter(request.filter()::matches).toList();
        }
        return request.sort().order() == Sort.Order.NONE && request.limit() > 0
                ? first(request.limit() + 1, inRange)
                : inRange;
    }

    private static List<KeyValue> first(long limit, List<KeyValue> pairs) {
        return limit <= 0 || limit >= pairs.size() ? pairs : pairs.subList(0, (int) limit);
    }

    /**
     * Frees the next portion of the compacted history. This does not affect reads. How much has been freed is part of
     * the replicated state, so all members must call this method at the same log entries.
     *
     * @param changes the maximum number of old changes to process
     */
    public V3Store swept(int changes) {
        return keyspace.needsSweep() ? with(keyspace.swept(changes), leases) : this;
    }
}
