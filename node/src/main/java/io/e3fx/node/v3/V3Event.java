package io.e3fx.node.v3;

import java.util.Optional;

/**
 * A key change, for watchers.
 *
 * @param kv the new version or the deletion
 * @param prevKv the previous version; empty if there was none or it is compacted
 */
public record V3Event(KeyValue kv, Optional<KeyValue> prevKv) {}
