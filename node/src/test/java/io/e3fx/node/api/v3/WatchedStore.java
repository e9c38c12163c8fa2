package io.e3fx.node.api.v3;

import io.e3fx.node.InMemoryConsensus;
import io.e3fx.node.machine.Command;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.V3Request;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;

/** An in-memory store for watch tests, with helpers that change it. */
final class WatchedStore {
    final ServedMethods methods = new ServedMethods();
    final InMemoryConsensus consensus = methods.consensus;

    /** Applies the requests as one log entry. */
    void apply(V3Request<?>... requests) {
        var _ = consensus.applyTogether(Arrays.stream(requests)
                .<Command<?>>map(request -> new Command.V3Operation<>(request, Instant.EPOCH))
                .toList());
    }

    void put(String key, String value) {
        apply(putting(key, value));
    }

    Keyspace keyspace() {
        return consensus.applied().state().v3().keyspace();
    }

    static V3Request.Put putting(String key, String value) {
        return new V3Request.Put(ByteString.of(key), ByteString.of(value), 0, Set.of());
    }

    static V3Request.DeleteRange deleting(String key) {
        return new V3Request.DeleteRange(KeyRange.of(ByteString.of(key)), Set.of());
    }
}
