package io.e3fx.keyspace.plan;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Write;

/** The number of keys that the deletes of a plan remove, for the confirmation. Immutable. */
public sealed interface DeleteCount {

    /** An exact count. The deleted values of v2 are held in memory, and may not fit the undo history's limit. */
    record Exact(int keys, int subdirectories, boolean fitsHistory) implements DeleteCount {}

    /** A lower bound on the number of keys and subdirectories. */
    record AtLeast(int entries) implements DeleteCount {}

    /** A v2 directory lists a name that may have lost bytes, and then cannot be used to delete its key. */
    record LostName(Key listed) implements DeleteCount {}

    /**
     * The user lacks permission to read part of the range, so etcd would reject the whole delete.
     *
     * @param first the first unreadable range
     */
    record PartlyUnreadable(Write.DeletePrefix delete, KeyRange first) implements DeleteCount {}
}
