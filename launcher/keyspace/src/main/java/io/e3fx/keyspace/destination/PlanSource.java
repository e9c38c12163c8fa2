package io.e3fx.keyspace.destination;

import io.e3fx.client.kv.KeyEntry;
import java.util.stream.Stream;

/** Entries in memory that a plan writes, each with its target key. Immutable. */
public interface PlanSource {
    /**
     * Returns one item per entry. Each item has the target state {@code FREE} for now, because the destination has not
     * been read yet.
     */
    Stream<PlanItem<KeyEntry>> puts();

    /** Whether the user selected a prefix rather than individual keys. */
    boolean hasPrefixes();
}
