package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.destination.PlanItem;

/**
 * A value that the user has entered in a preview, to be written instead of the source's. Immutable.
 *
 * @param row the index of the put
 * @param planned the put as it was planned, without any edit
 */
public record ValueEdit(int row, PlanItem<KeyEntry> planned, Bytes value) {}
