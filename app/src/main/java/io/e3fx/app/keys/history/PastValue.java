package io.e3fx.app.keys.history;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyEntry;
import java.time.Duration;
import java.util.List;

/** The selected key at an earlier revision. Immutable. */
sealed interface PastValue {

    /** The debounce delay, so that holding an arrow key does not send a request for each row. */
    Duration QUIET = Duration.ofMillis(60);

    /** No key is selected. */
    record None() implements PastValue {}

    record Loading() implements PastValue {}

    record Found(KeyEntry node) implements PastValue {}

    record Missing(Key key) implements PastValue {}

    record Failed(EtcdException failure) implements PastValue {}

    /** Reads exactly this key, and nothing below it. Blocks. */
    static PastValue read(KeyAccess keys, Key key) throws EtcdException, InterruptedException {
        List<KeyEntry> nodes = keys.readAll(List.of(key));
        return nodes.isEmpty() ? new Missing(key) : new Found(nodes.getFirst());
    }
}
