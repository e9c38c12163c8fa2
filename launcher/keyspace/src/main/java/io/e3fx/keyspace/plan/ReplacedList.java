package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Scan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A list that a plan replaces as a whole. Immutable.
 *
 * @param modRevision that of the newest key that the preview has seen in it
 */
public record ReplacedList(Bytes prefix, long modRevision) {
    /** Returns a key that was written after the preview. It would stay, and become a field of another item. Blocks. */
    Optional<KeyEntry> newerKey(KeyValues keys) throws EtcdException, InterruptedException {
        List<KeyEntry> newer = new ArrayList<>();
        var _ = keys.scan(Scan.keysOnly(prefix, Bytes.EMPTY), key -> {
            if (newer.isEmpty() && key.modRevision() > modRevision) {
                newer.add(key);
            }
        });
        return newer.stream().findFirst();
    }
}
