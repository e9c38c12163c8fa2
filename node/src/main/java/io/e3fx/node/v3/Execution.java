package io.e3fx.node.v3;

import io.e3fx.node.v3.V3Request.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Executes one operation, including nested ones. Comparisons and checks see the original store, whereas reads also see
 * the operation's earlier writes. All changes share one revision. Not reusable.
 */
final class Execution {
    private final V3Store before;
    private Keyspace keyspace;
    private V3Leases leases;

    Execution(V3Store before) {
        this.before = before;
        this.keyspace = before.keyspace();
        this.leases = before.leases();
    }

    /** Returns the store with all changes made so far. */
    V3Store store() {
        return before.with(keyspace, leases);
    }

    /**
     * Validates {@code op} and the nested operations that would run. If this returns an error, the caller must not
     * execute any of them.
     */
    Optional<V3Rejection> rejection(Op<?> op) {
        return switch (op) {
            case V3Request.Range range -> before.rejection(range.revision());
            case V3Request.Put put -> rejection(put);
            case V3Request.DeleteRange _ -> Optional.empty();
            case V3Request.Txn txn -> rejection(succeeds(txn) ? txn.success() : txn.failure());
        };
    }

    private Optional<V3Rejection> rejection(List<Op<?>> ops) {
        for (Op<?> op : ops) {
            Optional<V3Rejection> rejection = rejection(op);
            if (rejection.isPresent()) {
                return rejection;
            }
        }
        return Optional.empty();
    }

    private Optional<V3Rejection> rejection(V3Request.Put put) {
        if (!before.leases().canAttachTo(put.lease())) {
            return Optional.of(V3Rejection.LEASE_NOT_FOUND);
        }
        boolean mustExist =
                put.options().contains(Option.IGNORE_VALUE) || put.options().contains(Option.IGNORE_LEASE);
        return mustExist && before.keyspace().get(put.key()).isEmpty()
                ? Optional.of(V3Rejection.KEY_NOT_FOUND)
                : Optional.empty();
    }

    V3Response run(Op<?> op) {
        return switch (op) {
            case V3Request.Range range -> store().read(range);
            case V3Request.Put put -> put(put);
            case V3Request.DeleteRange delete -> {
                List<KeyValue> deleted = deleteAll(keyspace.range(delete.keys()));
                boolean wantsPrevKv = delete.options().contains(Option.PREV_KV);
                yield new V3Response.DeleteRange(
                        keyspace.revision(), deleted.size(), wantsPrevKv ? deleted : List.of());
            }
            case V3Request.Txn txn -> {
                boolean succeeded = succeeds(txn);
                List<V3Response> responses = new ArrayList<>();
                for (Op<?> each : succeeded ? txn.success() : txn.failure()) {
                    responses.add(run(each));
                }
                yield new V3Response.Txn(keyspace.revision(), succeeded, responses);
            }
        };
    }

    private V3Response.Put put(V3Request.Put put) {
        Optional<KeyValue> prev = keyspace.get(put.key());
        long revision = before.revision() + 1;
        KeyValue next = new KeyValue(
                // Reuse the stored key, so that all versions share one instance.
                prev.map(KeyValue::key).orElse(put.key()),
                put.options().contains(Option.IGNORE_VALUE) ? prev.orElseThrow().value() : put.value(),
                prev.map(KeyValue::createRevision).orElse(revision),
                revision,
                prev.map(KeyValue::version).orElse(0L) + 1,
                put.options().contains(Option.IGNORE_LEASE) ? prev.orElseThrow().lease() : put.lease());
        keyspace = keyspace.with(next);
        leases = leases.moved(next.key(), prev.map(KeyValue::lease).orElse(0L), next.lease());
        boolean wantsPrevKv = put.options().contains(Option.PREV_KV);
        return new V3Response.Put(revision, wantsPrevKv ? prev : Optional.empty());
    }

    /** Deletes {@code pairs}, which must all exist. */
    List<KeyValue> deleteAll(List<KeyValue> pairs) {
        for (KeyValue pair : pairs) {
            keyspace = keyspace.with(KeyValue.deletion(pair.key(), before.revision() + 1));
            leases = leases.moved(pair.key(), pair.lease(), V3Lease.NONE);
        }
        return pairs;
    }

    private boolean succeeds(V3Request.Txn txn) {
        for (Compare compare : txn.compare()) {
            if (!compare.holdsIn(before.keyspace())) {
                return false;
            }
        }
        return true;
    }
}
