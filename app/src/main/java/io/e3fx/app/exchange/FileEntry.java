package io.e3fx.app.exchange;

import io.e3fx.launcher.client.Bytes;
import java.time.Duration;
import java.util.Optional;

/**
 * A key as a file has it. Immutable.
 *
 * @param name what it is called in the directory that was exported; directories in it are separated as in the cluster
 * @param value the value
 * @param ttl how long it lives; absent when it stays
 */
record FileEntry(Bytes name, Bytes value, Optional<Duration> ttl) {

    /** One that stays. */
    FileEntry(Bytes name, Bytes value) {
        this(name, value, Optional.empty());
    }

    /** One without a TTL, from a text file. */
    FileEntry(String name, String value) {
        this(Bytes.of(name), Bytes.of(value));
    }

    FileEntry called(Bytes other) {
        return new FileEntry(other, value, ttl);
    }
}
