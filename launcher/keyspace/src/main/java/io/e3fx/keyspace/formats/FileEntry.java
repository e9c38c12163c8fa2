package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import java.time.Duration;
import java.util.Optional;

/**
 * A key as stored in a file. Immutable.
 *
 * @param name an absolute or relative key (see {@link FileContents.Naming}), with the cluster's separator
 * @param ttl absent if the key does not expire
 * @param isEmptyMapping whether the entry stands for a mapping without keys; see {@link EmptyMappings}
 */
public record FileEntry(Bytes name, Bytes value, Optional<Duration> ttl, boolean isEmptyMapping) {

    public FileEntry(Bytes name, Bytes value, Optional<Duration> ttl) {
        this(name, value, ttl, false);
    }

    /** Creates an entry without a TTL. */
    FileEntry(Bytes name, Bytes value) {
        this(name, value, Optional.empty());
    }

    /** Creates a text entry without a TTL. */
    FileEntry(String name, String value) {
        this(Bytes.of(name), Bytes.of(value));
    }

    FileEntry withName(Bytes other) {
        return new FileEntry(other, value, ttl, isEmptyMapping);
    }

    FileEntry asEmptyMapping() {
        return new FileEntry(name, value, ttl, true);
    }
}
