package io.e3fx.keyspace.destination;

import io.e3fx.client.kv.KeyEntry;
import java.util.List;
import java.util.stream.Stream;

/** The entries that a plan writes, each with its target key. Immutable. */
public interface PlanSource {
    /** A source whose entries are written under their original keys. */
    record Flat(List<KeyEntry> entries) implements PlanSource {
        @Override
        public Stream<PlanItem<KeyEntry>> puts() {
            return entries.stream().map(entry -> new PlanItem<>(entry, entry.key(), PlanItem.TargetState.FREE));
        }
    }

    /**
     * Returns one item per entry. Each item has the target state {@code FREE} for now, because the destination has not
     * been read yet.
     */
    Stream<PlanItem<KeyEntry>> puts();

    /** Whether the user selected a prefix rather than individual keys. */
    default boolean hasPrefixes() {
        return false;
    }
}
