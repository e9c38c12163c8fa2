package io.e3fx.app.session.connection;

import io.e3fx.client.ApiVersion;
import java.util.Set;

/** A capability or behaviour of a keyspace. Features check traits instead of the API version. */
public enum Trait {
    /**
     * Directories are stored entries: they can be created, be empty and have a TTL. Without this trait, a directory is
     * only a key prefix.
     */
    DIRECTORIES,
    /** Keys are normalized paths and values are text. Without this trait, both are arbitrary bytes. */
    TEXT_PATHS,
    /** A TTL can be renewed without notifying watchers. */
    SILENT_REFRESH,
    /** The cluster can name a new key after its index. */
    IN_ORDER_KEYS,
    /** Keys expire with a lease, which has an ID. */
    LEASES,
    /** A role can grant any range of keys, not only a key or a prefix. */
    RANGE_PERMISSIONS;

    static Set<Trait> of(ApiVersion api) {
        return switch (api) {
            case V2 -> Set.of(DIRECTORIES, TEXT_PATHS, SILENT_REFRESH, IN_ORDER_KEYS);
            case V3 -> Set.of(LEASES, RANGE_PERMISSIONS);
        };
    }
}
