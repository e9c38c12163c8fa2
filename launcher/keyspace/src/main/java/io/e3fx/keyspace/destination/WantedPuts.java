package io.e3fx.keyspace.destination;

import io.e3fx.client.kv.KeyEntry;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a plan should write, before the destination has been read. Used once.
 *
 * @param items sorted by target
 * @param trees the same keys with their directories, if they are held in memory; a v2 destination needs them
 */
public record WantedPuts(Iterator<PlanItem<KeyEntry>> items, int count, List<PlanSource> trees, Filter filter) {
    /** Decides whether an item belongs in the plan, once the state of its target is known. */
    @FunctionalInterface
    public interface Filter {
        boolean keeps(int position, PlanItem<KeyEntry> item);
    }

    public WantedPuts(Iterator<PlanItem<KeyEntry>> items, int count, List<PlanSource> trees) {
        this(items, count, trees, (_, _) -> true);
    }

    public static WantedPuts of(List<PlanSource> trees) {
        List<PlanItem<KeyEntry>> items = trees.stream()
                .flatMap(PlanSource::puts)
                .sorted(Comparator.comparing(PlanItem::target))
                .toList();
        return new WantedPuts(items.iterator(), items.size(), trees);
    }

    /** Returns the puts of sorted entries that keep their keys. */
    public static WantedPuts inPlace(Stream<KeyEntry> entries, long count, Filter filter) {
        return new WantedPuts(entries.map(PlanItem::inPlace).iterator(), Math.toIntExact(count), List.of(), filter);
    }
}
