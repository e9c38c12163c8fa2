package io.e3fx.keyspace.plan;

import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.Targets;
import io.e3fx.keyspace.disk.LazyList;
import io.e3fx.keyspace.plan.PutIndex.Mark;
import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The puts of a plan, and which of them are selected. A put's index among all puts is its row. Immutable.
 *
 * @param hasAllDirectories false if the only v2 directories to write are the parents of selected keys
 */
record PlannedPuts(Targets all, PutIndex index, BitSet selected, boolean hasAllDirectories) {
    PlannedPuts(Targets all, PutIndex index) {
        this(all, index, index.rowsExcept(new BitSet()), true);
    }

    PlannedPuts with(Targets targets) {
        return new PlannedPuts(targets, index, selected, hasAllDirectories);
    }

    PlannedPuts replacing(Map<Integer, PlanItem<KeyEntry>> replaced) {
        List<PlanItem<KeyEntry>> planned = all.puts();
        List<PlanItem<KeyEntry>> puts = new LazyList<>(
                planned.size(), row -> Objects.requireNonNullElseGet(replaced.get(row), () -> planned.get(row)));
        return new PlannedPuts(all.with(puts), index.replacing(replaced), selected, hasAllDirectories);
    }

    PlannedPuts without(BitSet cleared) {
        return new PlannedPuts(all, index, selectedOf(index.rowsExcept(cleared)), hasAllDirectories);
    }

    PlannedPuts only(BitSet rows) {
        BitSet writable = index.rows(TargetState.FREE);
        writable.or(index.rows(TargetState.TAKEN));
        writable.and(rows);
        return new PlannedPuts(all, index, writable, false);
    }

    BitSet rows(Mark mark) {
        return selectedOf(index.rows(mark));
    }

    BitSet rows(TargetState state) {
        return selectedOf(index.rows(state));
    }

    private BitSet selectedOf(BitSet rows) {
        rows.and(selected);
        return rows;
    }

    List<PlanItem<KeyEntry>> list() {
        return selected.cardinality() == all.puts().size() ? all.puts() : list(selected.stream());
    }

    List<PlanItem<KeyEntry>> list(IntStream rows) {
        return LazyList.of(rows, all.puts()::get);
    }

    List<? extends PlanItem<?>> directories() {
        return hasAllDirectories ? all.directories() : List.of();
    }

    Targets targets() {
        return hasAllDirectories
                ? all.with(list()).leaving(list(index.rowsExcept(selected).stream()))
                : all.only(list());
    }

    List<PlanItem<KeyEntry>> inWriteOrder() {
        if (!index.trees().isEmpty()) {
            List<Instant> expiries = all.puts().stream()
                    .map(PlanItem::source)
                    .map(key -> key.lease() == 0 ? key.expiration().orElse(Instant.MAX) : Instant.MAX)
                    .toList();
            return list(selected.stream()
                    .boxed()
                    .sorted(Comparator.comparing(expiries::get))
                    .mapToInt(row -> row));
        }
        BitSet vacated = rows(Mark.VACATED);
        return vacated.isEmpty()
                ? list()
                : list(IntStream.concat(without(vacated).selected.stream(), index.byTargetLength(vacated)));
    }
}
