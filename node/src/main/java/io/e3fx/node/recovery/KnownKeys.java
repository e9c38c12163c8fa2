package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.recovery.Version.Origin;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Compare;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.Option;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The newest known version of each key during a {@link GuidedReplay}. It runs a request on a store of just that request's
 * keys, so the member's state machine still decides the outcome. Confined to one thread.
 */
final class KnownKeys {
    /** A version, and the lowest mod revision that it can really have. */
    private record Known(Version version, long floor) {}

    private final NavigableMap<ByteString, Known> keys = new TreeMap<>();
    private final Map<Long, Set<ByteString>> everAttached = new HashMap<>();
    private final NavigableMap<ByteString, KeyValue> spares;
    private final List<Version> assumed = new ArrayList<>();

    /** The spares are compacted versions. One is assumed to have existed once the WAL refers to its key. */
    KnownKeys(NavigableMap<ByteString, KeyValue> spares) {
        this.spares = spares;
        spares.values().forEach(this::attach);
    }

    /** The versions that only requests have revealed. */
    List<Version> assumed() {
        return assumed;
    }

    boolean has(ByteString key) {
        return keys.containsKey(key);
    }

    void put(Version version, long floor) {
        keys.put(version.key(), new Known(version, floor));
        attach(version.row());
    }

    private void attach(KeyValue row) {
        if (row.lease() != V3Lease.NONE) {
            everAttached.computeIfAbsent(row.lease(), _ -> new HashSet<>()).add(row.key());
        }
    }

    /** Records that a key existed with at least this mod revision, unless a version of it is known. */
    void assume(ByteString key, long revision) {
        if (!has(key)) {
            KeyValue spare = spares.get(key);
            assumed.add(spare == null ? Version.named(key, revision) : new Version(spare, Origin.SPARE));
            put(assumed.getLast(), revision);
        }
    }

    /**
     * Lets the guards of a request correct what is known. A client has read the revision that it names, so the first
     * request with a new and possible guard has succeeded.
     */
    void believeGuards(V3Request<?> request, LongPredicate isPossible) {
        Requests.compares(request).forEach(compare -> {
            ByteString key = compare.keys().key();
            Known known = keys.get(key);
            long guard = Requests.guard(compare);
            if (guard > 0 && isPossible.test(guard) && (known == null || guard >= known.floor())) {
                boolean isLive = known != null && !known.version().row().isDeletion();
                KeyValue row = known != null && isLive
                        ? known.version().row()
                        : Version.named(key, guard).row();
                restate(row, guard, row.version(), guard);
            } else if (known != null
                    && known.version().hasLostValue()
                    && compare.result() == Compare.Result.EQUAL
                    && compare.target() instanceof Compare.Version(long version)
                    && version > 0) {
                restate(known.version().row(), known.version().revision(), version, known.floor());
            }
        });
    }

    private void restate(KeyValue row, long revision, long version, long floor) {
        put(
                new Version(
                        new KeyValue(row.key(), row.value(), row.createRevision(), revision, version, row.lease()),
                        Origin.GUESS),
                floor);
    }

    /** Returns the rows that a request writes after a revision, given the leases, accounts and alarms of {@code rest}. */
    List<KeyValue> changes(LoggedRequest.Store logged, Stores rest, long revision) {
        List<KeyRange> ranges = Requests.keys(logged.request());
        List<KeyRange> deleted = Requests.deleted(logged.request()).toList();
        if (logged.request() instanceof V3Request.LeaseRevoke(long id)) {
            ranges = everAttached.getOrDefault(id, Set.of()).stream()
                    .map(KeyRange::of)
                    .toList();
            deleted = ranges;
        }
        deleted.stream()
                .flatMap(range -> within(spares, range))
                .forEach(spare -> assume(spare.key(), spare.modRevision()));
        Map<ByteString, KeyValue> live = new TreeMap<>();
        ranges.stream()
                .flatMap(range -> within(keys, range))
                .map(known -> known.version().row())
                .filter(row -> !row.isDeletion())
                .forEach(row -> live.put(row.key(), row));
        Keyspace few = Keyspace.restored(List.copyOf(live.values()), List.of(), revision, -1, 0);
        V3Store store =
                V3Store.restored(few, rest.store().leases(), rest.store().spaceQuota());
        return new Stores(store, rest.auth(), false)
                .apply(logged)
                .store()
                .keyspace()
                .changes(revision + 1);
    }

    /** Whether the request can have written a row. */
    boolean fits(V3Request<?> request, KeyValue row) {
        Known known = keys.get(row.key());
        if (request instanceof V3Request.LeaseRevoke(long id)) {
            return row.isDeletion()
                    && (known == null
                            || known.version().hasLostValue()
                            || known.version().row().lease() == id);
        }
        return row.isDeletion()
                ? Requests.deleted(request).anyMatch(range -> range.contains(row.key()))
                : Requests.puts(request)
                        .anyMatch(put -> put.key().equals(row.key())
                                && (put.options().contains(Option.IGNORE_VALUE)
                                        || put.value().equals(row.value())));
    }

    private static <T> Stream<T> within(NavigableMap<ByteString, T> map, KeyRange range) {
        List<T> found = new ArrayList<>();
        for (var entry = map.ceilingEntry(range.key());
                entry != null && range.contains(entry.getKey());
                entry = map.higherEntry(entry.getKey())) {
            found.add(entry.getValue());
        }
        return found.stream();
    }
}
