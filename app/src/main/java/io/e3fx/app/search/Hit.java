package io.e3fx.app.search;

import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.time.Instant;
import java.util.Optional;

/**
 * A key or directory that was found. Immutable.
 *
 * @param excerpt the part of its value that was looked for, in one line; empty when the value was not read
 * @param expiration when the cluster removes it, as far as that was asked for
 * @param lease the ID of its v3 lease; 0: none
 */
public record Hit(
        Key key, boolean isDirectory, String excerpt, Optional<Instant> expiration, long lease, long modRevision) {

    /** The same with its new time; absent when it has none any more. */
    Optional<Hit> after(Event change) {
        return change.action().isRemoval() ? Optional.empty() : after(change.node());
    }

    /** The same for a version that was read. */
    Optional<Hit> after(KeyNode now) {
        Optional<Instant> end = now.expiration().or(() -> expiration.filter(_ -> now.lease() == lease));
        return now.expires()
                ? Optional.of(new Hit(key, isDirectory, excerpt, end, now.lease(), now.modRevision()))
                : Optional.empty();
    }

    Hit expiring(Optional<Instant> end) {
        return new Hit(key, isDirectory, excerpt, end, lease, modRevision);
    }

    /** Whether it has a lease whose TTL was not read. */
    boolean hasUnknownTtl() {
        return lease != 0 && expiration.isEmpty();
    }

    static Hit of(KeyNode node, String excerpt) {
        return new Hit(node.key(), node.isDirectory(), excerpt, node.expiration(), node.lease(), node.modRevision());
    }
}
