package io.e3fx.keyspace.undo;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.v2.DirectoryWrites;

/** Builds writes that apply only if a key is still as it was read. v2 cannot guard a directory in this way. */
public final class GuardedWrites {
    private GuardedWrites() {}

    static Write create(Stored node, Ttl ttl) {
        return DirectoryWrites.create(node, ttl)
                .orElseGet(() -> Write.create(node.key(), node.value().orElse(Bytes.EMPTY), ttl));
    }

    public static Write update(Stored current, Bytes value, Ttl ttl) {
        return DirectoryWrites.update(current, ttl)
                .orElseGet(() -> new Write.Put(current.key(), value, ttl, unchanged(current)));
    }

    public static Write refresh(Stored current, Ttl.Seconds ttl) {
        return DirectoryWrites.refresh(current, ttl)
                .orElseGet(() -> new Write.SetTtl(current.key(), ttl, unchanged(current)));
    }

    static Write delete(Stored current) {
        return DirectoryWrites.delete(current).orElseGet(() -> new Write.Delete(current.key(), unchanged(current)));
    }

    private static Guard unchanged(Stored current) {
        return Guard.modRevision(current.modRevision());
    }
}
