package io.e3fx.client.lease;

import io.e3fx.client.Key;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A TTL shared by several keys. The cluster deletes the keys when the lease expires. Immutable.
 *
 * @param id never 0
 * @param grantedTtl the full TTL, which restarts with each renewal
 * @param keyCount the number of attached keys
 * @param keys the first {@link #MAX_KEYS} attached keys, in order
 */
public record Lease(long id, Duration grantedTtl, int keyCount, List<Key> keys) {

    /** The maximum number of attached keys that are listed. */
    public static final int MAX_KEYS = 1000;

    public Lease {
        keys = List.copyOf(keys);
    }

    /** Formats an ID as etcdctl does, with 16 hexadecimal digits. */
    public static String hexId(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    /** Parses an ID of 16 hexadecimal digits; absent if the text is not a valid ID. */
    public static Optional<Long> id(String name) {
        return name.matches("[0-9a-f]{16}") ? Optional.of(Long.parseUnsignedLong(name, 16)) : Optional.empty();
    }

    /** The ID as etcdctl writes it. */
    public String hexId() {
        return hexId(id);
    }
}
