package io.e3fx.client.kv;

import java.util.Optional;

/**
 * A change, as returned by a write or delivered by a watch. Immutable.
 *
 * @param node the node after the change; for a delete, only its key and indexes
 * @param prevNode the previous node, without children, if one was replaced, updated or deleted
 */
public record Event(Action action, KeyNode node, Optional<KeyNode> prevNode) {}
