package io.e3fx.app.search;

import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.KeyNode;
import java.time.Instant;
import java.util.Optional;

/**
 * A key or directory that was found. Immutable.
 *
 * @param excerpt the part of its value that was looked for, in one line; empty when the value was not read
 * @param expiration when the cluster removes it, as far as that was asked for
 */
public record Hit(String key, boolean isDirectory, String excerpt, Optional<Instant> expiration, long modifiedIndex) {

    /** The same with its new time; absent when it has none any more. */
    Optional<Hit> after(Event change) {
        KeyNode now = change.node();
        return change.action().isRemoval() || now.expiration().isEmpty()
                ? Optional.empty()
                : Optional.of(new Hit(key, isDirectory, excerpt, now.expiration(), now.modifiedIndex()));
    }

    static Hit of(KeyNode node, String excerpt) {
        return new Hit(node.key(), node.isDirectory(), excerpt, node.expiration(), node.modifiedIndex());
    }
}
