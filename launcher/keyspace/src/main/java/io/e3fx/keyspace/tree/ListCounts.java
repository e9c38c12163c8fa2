package io.e3fx.keyspace.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Revisions;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.formats.FileLists;
import io.e3fx.keyspace.plan.Plan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;

/** Spares an import the read of each list, by counting many lists in one request. Stateless. */
final class ListCounts {
    private static final int LISTS_PER_REQUEST = 128;

    private ListCounts() {}

    /** Returns the prefixes of the lists that may have other keys than the plan has found. In v2, that is all. Blocks. */
    static List<Bytes> withOtherKeys(BulkReads<?> destination, FileLists lists, Plan plan)
            throws EtcdException, InterruptedException {
        List<Bytes> prefixes = lists.prefixes();
        Optional<Revisions> revisions = destination.keys().revisions();
        if (revisions.isEmpty() || prefixes.isEmpty()) {
            return prefixes;
        }
        Map<Bytes, Long> found = new HashMap<>();
        for (PlanItem<KeyEntry> put : plan.puts()) {
            if (put.existing().isPresent()) {
                lists.prefixOf(put.target()).ifPresent(prefix -> found.merge(prefix, 1L, Long::sum));
            }
        }
        List<List<List<KeyRange>>> requests = prefixes.stream()
                .map(prefix -> List.of(KeyRange.withPrefix(prefix)))
                .gather(Gatherers.windowFixed(LISTS_PER_REQUEST))
                .toList();
        List<KeyValues.Counted> counts = destination.map(requests, revisions.get()::countEach).stream()
                .flatMap(List::stream)
                .toList();
        List<Bytes> others = new ArrayList<>();
        for (int i = 0; i < prefixes.size(); i++) {
            KeyCount expected = new KeyCount(found.getOrDefault(prefixes.get(i), 0L), KeyCount.Precision.EXACT);
            if (!counts.get(i).count().equals(expected)) {
                others.add(prefixes.get(i));
            }
        }
        return others;
    }
}
