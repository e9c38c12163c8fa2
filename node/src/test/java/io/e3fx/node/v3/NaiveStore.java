package io.e3fx.node.v3;

import io.e3fx.node.v3.V3Outcome.Rejected;
import io.e3fx.node.v3.V3Outcome.Succeeded;
import io.e3fx.node.v3.V3Request.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A reference model of {@link V3Store} that keeps a full map of key-values for each revision. */
final class NaiveStore {
    private final List<NavigableMap<ByteString, KeyValue>> pairsAt = new ArrayList<>();
    private final List<List<KeyValue>> changesAt = new ArrayList<>();
    private final NavigableMap<Long, Long> leases = new TreeMap<>();
    private long compacted = -1;

    NaiveStore() {
        for (int i = 0; i < 2; i++) {
            pairsAt.add(new TreeMap<>());
            changesAt.add(List.of());
        }
    }

    long revision() {
        return pairsAt.size() - 1;
    }

    long compacted() {
        return compacted;
    }

    List<KeyValue> pairsAt(long revision) {
        return List.copyOf(pairsAt.get((int) revision).values());
    }

    List<V3Event> events(long revision) {
        List<V3Event> events = new ArrayList<>();
        for (KeyValue kv : changesAt.get((int) revision)) {
            KeyValue prev =
                    revision > compacted ? pairsAt.get((int) revision - 1).get(kv.key()) : null;
            events.add(new V3Event(kv, Optional.ofNullable(prev)));
        }
        return events;
    }

    /** Returns the sorted keys of each lease, by lease ID. */
    NavigableMap<Long, List<ByteString>> leases() {
        NavigableMap<Long, List<ByteString>> keys = new TreeMap<>();
        leases.forEach((id, ttl) -> keys.put(id, new ArrayList<>()));
        for (KeyValue pair : pairsAt(revision())) {
            if (pair.lease() != 0) {
                keys.get(pair.lease()).add(pair.key());
            }
        }
        return keys;
    }

    V3Outcome<?> apply(V3Request<?> request) {
        V3Rejection rejection = rejection(request);
        return rejection == null ? new Succeeded<>(respond(request)) : new Rejected<>(rejection);
    }

    private @Nullable V3Rejection rejection(V3Request<?> request) {
        return switch (request) {
            case V3Request.Txn txn when changesAKeyTwice(txn) -> V3Rejection.DUPLICATE_KEY;
            case Op<?> op ->
                flat(op).map(this::opRejection)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
            case V3Request.Compact(long to) when to <= compacted -> V3Rejection.COMPACTED;
            case V3Request.Compact(long to) when to > revision() -> V3Rejection.FUTURE_REVISION;
            case V3Request.Compact _ -> null;
            case V3Request.LeaseGrant(long id, var _) when leases.containsKey(id) -> V3Rejection.LEASE_EXISTS;
            case V3Request.LeaseGrant _ -> null;
            case V3Request.LeaseRevoke(long id) -> leases.containsKey(id) ? null : V3Rejection.LEASE_NOT_FOUND;
            case V3Request.LeaseRestart _,
                    V3Request.LeaseExpire _,
                    V3Request.LeaseCheckpoint _,
                    V3Request.QuotaChange<?> _ -> throw unknown();
        };
    }

    private static IllegalArgumentException unknown() {
        return new IllegalArgumentException("not in this model");
    }

    private @Nullable V3Rejection opRejection(Op<?> op) {
        return switch (op) {
            case V3Request.Range range when range.revision() > revision() -> V3Rejection.FUTURE_REVISION;
            case V3Request.Range range
            when range.revision() > 0 && range.revision() < compacted -> V3Rejection.COMPACTED;
            case V3Request.Put put
            when put.lease() != 0 && !leases.containsKey(put.lease()) -> V3Rejection.LEASE_NOT_FOUND;
            case V3Request.Put put
            when put.options().stream().anyMatch(option -> option != Option.PREV_KV)
                    && !pairsAt.getLast().containsKey(put.key()) -> V3Rejection.KEY_NOT_FOUND;
            default -> null;
        };
    }

    /** Flattens {@code op} into the operations that it would execute on the current state, in order. */
    private Stream<Op<?>> flat(Op<?> op) {
        return op instanceof V3Request.Txn txn
                ? (holds(txn, pairsAt.getLast()) ? txn.success() : txn.failure())
                        .stream().flatMap(this::flat)
                : Stream.of(op);
    }

    private static boolean changesAKeyTwice(V3Request.Txn txn) {
        return branches(txn).stream()
                .anyMatch(ops ->
                        ops.stream().anyMatch(op -> op instanceof V3Request.Put put && changes(ops, put.key()) > 1));
    }

    private static long changes(List<Op<?>> ops, ByteString key) {
        return ops.stream()
                .filter(op -> (op instanceof V3Request.Put put && put.key().equals(key))
                        || (op instanceof V3Request.DeleteRange delete
                                && delete.keys().contains(key)))
                .count();
    }

    /** Returns every sequence of operations that {@code op} could execute. */
    private static List<List<Op<?>>> branches(Op<?> op) {
        if (!(op instanceof V3Request.Txn txn)) {
            return List.of(List.of(op));
        }
        List<List<Op<?>>> all = new ArrayList<>();
        for (List<Op<?>> branch : List.of(txn.success(), txn.failure())) {
            List<List<Op<?>>> branches = List.of(List.of());
            for (Op<?> each : branch) {
                List<List<Op<?>>> next = new ArrayList<>();
                for (List<Op<?>> txnBranch : branches) {
                    for (List<Op<?>> more : branches(each)) {
                        next.add(Stream.concat(txnBranch.stream(), more.stream())
                                .<Op<?>>map(o -> o)
                                .toList());
                    }
                }
                branches = next;
            }
            all.addAll(branches);
        }
        return all;
    }

    private V3Response respond(V3Request<?> request) {
        NavigableMap<ByteString, KeyValue> before = pairsAt.getLast();
        NavigableMap<ByteString, KeyValue> now = new TreeMap<>(before);
        List<KeyValue> changes = new ArrayList<>();
        V3Response response = null;
        switch (request) {
            case Op<?> op -> response = execute(op, before, now, changes);
            case V3Request.Compact(long to) -> compacted = to;
            case V3Request.LeaseGrant(long id, long ttl) -> leases.put(id, ttl);
            case V3Request.LeaseRevoke(long id) -> {
                leases.remove(id);
                before.values().stream().filter(pair -> pair.lease() == id).forEach(pair -> delete(pair, now, changes));
            }
            case V3Request.LeaseRestart _,
                    V3Request.LeaseExpire _,
                    V3Request.LeaseCheckpoint _,
                    V3Request.QuotaChange<?> _ -> throw unknown();
        }
        if (!changes.isEmpty()) {
            pairsAt.add(now);
            changesAt.add(changes);
        }
        return response == null ? new V3Response.Done(revision()) : response;
    }

    private V3Response execute(
            Op<?> op,
            NavigableMap<ByteString, KeyValue> before,
            NavigableMap<ByteString, KeyValue> now,
            List<KeyValue> changes) {
        return switch (op) {
            case V3Request.Range range -> read(range, now, changes);
            case V3Request.Put put -> {
                KeyValue prev = now.get(put.key());
                boolean keepsValue = put.options().contains(Option.IGNORE_VALUE);
                boolean keepsLease = put.options().contains(Option.IGNORE_LEASE);
                KeyValue next = new KeyValue(
                        put.key(),
                        keepsValue ? prev.value() : put.value(),
                        prev == null ? revision() + 1 : prev.createRevision(),
                        revision() + 1,
                        prev == null ? 1 : prev.version() + 1,
                        keepsLease ? prev.lease() : put.lease());
                now.put(put.key(), next);
                changes.add(next);
                boolean isRequested = put.options().contains(Option.PREV_KV);
                yield new V3Response.Put(
                        revision() + 1, Optional.ofNullable(prev).filter(pair -> isRequested));
            }
            case V3Request.DeleteRange(KeyRange keys, var options) -> {
                List<KeyValue> gone = now.values().stream()
                        .filter(pair -> keys.contains(pair.key()))
                        .toList();
                gone.forEach(pair -> delete(pair, now, changes));
                yield new V3Response.DeleteRange(
                        revision(changes), gone.size(), options.contains(Option.PREV_KV) ? gone : List.of());
            }
            case V3Request.Txn txn -> {
                boolean succeeded = holds(txn, before);
                List<V3Response> responses = new ArrayList<>();
                for (Op<?> each : succeeded ? txn.success() : txn.failure()) {
                    responses.add(execute(each, before, now, changes));
                }
                yield new V3Response.Txn(revision(changes), succeeded, responses);
            }
        };
    }

    private void delete(KeyValue pair, NavigableMap<ByteString, KeyValue> now, List<KeyValue> changes) {
        now.remove(pair.key());
        changes.add(new KeyValue(pair.key(), ByteString.EMPTY, 0, revision() + 1, 0, 0));
    }

    private long revision(List<KeyValue> changes) {
        return changes.isEmpty() ? revision() : revision() + 1;
    }

    private V3Response.Range read(
            V3Request.Range range, NavigableMap<ByteString, KeyValue> now, List<KeyValue> changes) {
        NavigableMap<ByteString, KeyValue> pairs = range.revision() > 0 ? pairsAt.get((int) range.revision()) : now;
        List<KeyValue> inRange = pairs.values().stream()
                .filter(kv -> range.keys().contains(kv.key()))
                .toList();
        if (range.options().contains(Option.COUNT_ONLY)) {
            return new V3Response.Range(revision(changes), List.of(), false, inRange.size());
        }
        long limit = range.limit() > 0 ? range.limit() : Integer.MAX_VALUE;
        Comparator<KeyValue> order = Comparator.comparingLong(KeyValue::modRevision);
        List<KeyValue> sorted = range.sort().order() == Sort.Order.NONE
                ? inRange
                : inRange.stream().sorted(order.thenComparing(KeyValue::key)).toList();
        boolean keysOnly = range.options().contains(Option.KEYS_ONLY);
        List<KeyValue> kvs = sorted.stream()
                .limit(limit)
                .map(pair -> keysOnly ? pair.withoutValue() : pair)
                .toList();
        return new V3Response.Range(revision(changes), kvs, kvs.size() < inRange.size(), inRange.size());
    }

    private static boolean holds(V3Request.Txn txn, NavigableMap<ByteString, KeyValue> pairs) {
        return txn.compare().stream().allMatch(compare -> holds(compare, pairs));
    }

    /** Evaluates a comparison. Supports only equality tests on versions and values. */
    private static boolean holds(Compare compare, NavigableMap<ByteString, KeyValue> pairs) {
        List<KeyValue> compared = pairs.values().stream()
                .filter(kv -> compare.keys().contains(kv.key()))
                .toList();
        return switch (compare.target()) {
            case Compare.Version(long version) ->
                compared.isEmpty() ? version == 0 : compared.stream().allMatch(pair -> pair.version() == version);
            case Compare.Value(ByteString value) ->
                !compared.isEmpty()
                        && compared.stream().allMatch(pair -> pair.value().equals(value));
            default -> throw new IllegalArgumentException("not known here: " + compare);
        };
    }
}
