package io.e3fx.snapshot;

import io.e3fx.messages.KeyValue;

/**
 * A row of the {@code key} bucket: one put or deletion.
 *
 * @param kv for a deletion, has only the key and the mod revision
 * @param subRevision orders the changes of one revision
 */
public record Change(KeyValue kv, long subRevision, boolean isDeletion) {
    public long revision() {
        return kv.getModRevision();
    }
}
