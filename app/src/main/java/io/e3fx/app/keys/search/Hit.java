package io.e3fx.app.keys.search;

import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * A key or directory that matched a search. Immutable.
 *
 * @param excerpt the matching part of the value on one line; empty if the value was not read
 * @param match the part of the excerpt that matched
 * @param expiration the expiration time, if the search read it
 * @param lease the ID of the v3 lease, or 0 for none
 */
public record Hit(
        TreePath key,
        boolean isDirectory,
        String excerpt,
        Match match,
        Optional<Instant> expiration,
        long lease,
        long modRevision) {

    /** A range of characters, which is empty if the value did not match. */
    record Match(int start, int end) {
        static final Match NONE = new Match(0, 0);
    }

    /** The sort orders of the result list. Hits arrive in {@code KEY} order. */
    enum Order {
        KEY,
        TTL,
        MODIFIED,
        VALUE;

        Comparator<Hit> comparator() {
            return switch (this) {
                case KEY -> (_, _) -> 0;
                case TTL -> Comparator.comparing(hit -> hit.expiration().orElse(Instant.MAX));
                case MODIFIED -> Comparator.comparingLong(Hit::modRevision).reversed();
                case VALUE -> Comparator.comparing(Hit::excerpt);
            };
        }
    }

    Hit asOwnKey() {
        return at(key.asOwnKey());
    }

    Hit at(TreePath path) {
        return new Hit(path, isDirectory, excerpt, match, expiration, lease, modRevision);
    }

    /**
     * Returns the identity of this hit. A key and a directory of the same name have different identities. A key's
     * identity does not depend on whether such a directory exists.
     */
    TreePath id() {
        return isDirectory ? key : key.asOwnKey();
    }

    TreeEntry entry() {
        return new TreeEntry(
                key,
                isDirectory,
                "",
                isDirectory ? 0 : TreeEntry.UNKNOWN_SIZE,
                expiration,
                lease,
                modRevision,
                0,
                Optional.empty());
    }

    /** Keeps the old hit's expiration if the lease is the same, because a v3 watch event has no TTL. */
    Hit replacing(Hit old) {
        return lease != 0 && lease == old.lease ? withExpiration(expiration.or(old::expiration)) : this;
    }

    Hit withExpiration(Optional<Instant> newExpiration) {
        return new Hit(key, isDirectory, excerpt, match, newExpiration, lease, modRevision);
    }

    /** Whether the key has a lease whose TTL has not been read. */
    boolean hasUnknownTtl() {
        return lease != 0 && expiration.isEmpty();
    }

    Hit withModRevision(long revision) {
        return new Hit(key, isDirectory, excerpt, match, expiration, lease, revision);
    }

    /** Creates a hit of which only the name is known. */
    static Hit named(TreePath key, boolean isDirectory, long modRevision) {
        return new Hit(key, isDirectory, "", Match.NONE, Optional.empty(), 0, modRevision);
    }

    static Hit of(KeyNode node, String excerpt) {
        return of(node, excerpt, Match.NONE);
    }

    static Hit of(KeyNode node, String excerpt, Match match) {
        return new Hit(
                node.path(),
                node instanceof DirectoryNode,
                excerpt,
                match,
                node.expiration(),
                node.lease(),
                node.modRevision());
    }
}
