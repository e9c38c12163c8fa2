package io.e3fx.keyspace.plan;

import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.task.KeyTally;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The guarded deletes of a plan. Immutable.
 *
 * @param writes returns a list that may be on disk
 * @param count the number of keys that they remove; absent until they have been counted
 * @param growth the space that their tombstones take; none until they have been listed
 * @param forcesOneTransaction whether the user wants even large directories deleted atomically
 * @param lists those that the deletes shorten, which must not have changed since the preview
 */
public record PlannedDeletes(
        Supplier<List<Write>> writes,
        int keyCount,
        int prefixCount,
        Optional<DeleteCount> count,
        Growth growth,
        boolean forcesOneTransaction,
        List<ReplacedList> lists) {
    static final PlannedDeletes NONE = of(List.of());

    static PlannedDeletes of(List<Write> deletes) {
        List<Write> writes = List.copyOf(deletes);
        int prefixes = (int)
                writes.stream().filter(Write.DeletePrefix.class::isInstance).count();
        return new PlannedDeletes(
                () -> writes, writes.size() - prefixes, prefixes, Optional.empty(), Growth.NONE, false, List.of());
    }

    PlannedDeletes inOneTransaction() {
        return new PlannedDeletes(writes, keyCount, prefixCount, count, growth, true, lists);
    }

    KeyTally tally() {
        return count.orElse(null) instanceof DeleteCount.Exact exact && exact.keys() > 0
                ? KeyTally.of(KeyTally.Effect.DELETE, exact.keys())
                : KeyTally.of(KeyTally.Effect.DELETE, keyCount)
                        .plus(KeyTally.of(KeyTally.Effect.DELETE_TREE, prefixCount));
    }
}
