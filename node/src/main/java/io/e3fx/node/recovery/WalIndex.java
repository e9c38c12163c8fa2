package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Option;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Request;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** What the requests of a WAL reveal without their outcomes. It holds no values. */
final class WalIndex {
    private static final long REPEATED = -1;

    /** The first anchors may be older rows that a rejected request has repeated. */
    private static final int UNSURE_ANCHORS = 2;

    private record Put(ByteString key, int length, long checksum) {
        static Put of(ByteString key, ByteString value) {
            CRC32C crc = new CRC32C();
            crc.update(value.unsafeArray());
            return new Put(key, value.length(), crc.getValue());
        }
    }

    private final Map<Put, Long> entries = new HashMap<>();
    private final Map<ByteString, Set<Integer>> lengths = new HashMap<>();
    private final Set<ByteString> keptValues = new HashSet<>();
    private final Map<ByteString, Long> lowestGuards = new HashMap<>();

    /** For each lease that is granted or revoked, whether the first such request is a grant. */
    private final Map<Long, Boolean> startsWithGrant = new HashMap<>();

    private final NavigableSet<Long> authChanges = new TreeSet<>();
    private boolean hasUnknownRequests;

    WalIndex(WalRun run) throws IOException, InterruptedException {
        for (long index = run.firstIndex(); index <= run.lastIndex(); index++) {
            switch (LoggedRequest.of(run.entry(index))) {
                case LoggedRequest.Store(V3Request.LeaseGrant grant, var _) ->
                    startsWithGrant.putIfAbsent(grant.id(), true);
                case LoggedRequest.Store(V3Request.LeaseRevoke revoke, var _) ->
                    startsWithGrant.putIfAbsent(revoke.id(), false);
                case LoggedRequest.Store(var request, var _) -> add(request, index);
                case LoggedRequest.Auth _ -> authChanges.add(index);
                case LoggedRequest.Other other -> hasUnknownRequests |= other == LoggedRequest.Other.UNKNOWN;
                default -> {}
            }
        }
    }

    private void add(V3Request<?> request, long index) {
        Requests.puts(request).forEach(put -> {
            entries.merge(
                    Put.of(put.key(), put.value()), index, (first, next) -> first.equals(next) ? first : REPEATED);
            lengths.computeIfAbsent(put.key(), _ -> new HashSet<>())
                    .add(put.value().length());
            if (put.options().contains(Option.IGNORE_VALUE)) {
                keptValues.add(put.key());
            }
        });
        Requests.compares(request)
                .filter(compare -> Requests.guard(compare) > 0)
                .forEach(compare -> lowestGuards.merge(compare.keys().key(), Requests.guard(compare), Math::min));
    }

    Map<ByteString, Long> lowestGuards() {
        return lowestGuards;
    }

    /** Returns the leases that existed before the first entry, given some that have existed at any time. */
    Set<Long> initialLeases(Stream<Long> known) {
        return Stream.concat(known, startsWithGrant.keySet().stream())
                .filter(lease -> lease != V3Lease.NONE && !startsWithGrant.getOrDefault(lease, false))
                .collect(Collectors.toSet());
    }

    /** Returns the last entry up to the index that may have changed accounts, or 0. */
    long lastAuthChange(long index) {
        return Objects.requireNonNullElse(authChanges.floor(index), 0L);
    }

    /**
     * Returns the revisions that entries are known to have made, by index. The WAL has no revisions, but a value that only
     * one entry puts ties that entry to its row.
     *
     * @param rows in the order of their revisions
     */
    NavigableMap<Long, Long> anchors(List<KeyValue> rows) {
        NavigableMap<Long, Long> anchors = new TreeMap<>();
        for (KeyValue row : rows.reversed()) {
            long index = isComparable(row) ? entries.getOrDefault(Put.of(row.key(), row.value()), REPEATED) : REPEATED;
            Map.Entry<Long, Long> next = anchors.firstEntry();
            // An entry makes at most one revision.
            boolean fits = next == null
                    || (row.modRevision() < next.getValue()
                            && next.getValue() - row.modRevision() <= next.getKey() - index);
            if (index != REPEATED && fits) {
                anchors.put(index, row.modRevision());
            }
        }
        return anchors;
    }

    /** Returns a revision from which on the WAL certainly has every request; empty if too few rows match it. */
    static Optional<Long> firstCovered(NavigableMap<Long, Long> anchors) {
        return anchors.values().stream().skip(UNSURE_ANCHORS).findFirst();
    }

    /** Whether an entry puts the row's value into its key. */
    boolean hasPut(KeyValue row) {
        return entries.containsKey(Put.of(row.key(), row.value()));
    }

    /** Whether no entry can have put the row. */
    boolean lacks(KeyValue row) {
        boolean isDecidable = !hasUnknownRequests && !row.isDeletion() && !keptValues.contains(row.key());
        return isDecidable && !entries.containsKey(Put.of(row.key(), row.value()));
    }

    /** Whether the WAL puts a value of the row's length into its key. */
    boolean isComparable(KeyValue row) {
        return !row.isDeletion()
                && !keptValues.contains(row.key())
                && lengths.getOrDefault(row.key(), Set.of())
                        .contains(row.value().length());
    }
}
