package io.e3fx.keyspace.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Versioned;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.undo.GuardedWrites;
import java.time.Duration;
import java.time.Instant;

/**
 * Builds the writes that change a TTL. Writes to keys are guarded by the mod revision that was read; v2 cannot guard
 * writes to directories. Stateless.
 */
public final class TtlRequests {

    private static final Duration MIN_TTL = Duration.ofSeconds(1);

    private TtlRequests() {}

    /** Sets the TTL by writing the value again, which notifies watchers. */
    public static Write set(Stored node, Duration duration) {
        return withTtl(node, Ttl.of(duration));
    }

    /** Sets the TTL of a v3 key. The keys of a task that name the same group get one new lease together. */
    static Write setShared(Stored node, long group, Duration duration) {
        return withTtl(node, new Ttl.Shared(group, Ttl.of(duration)));
    }

    /** Sets the TTL without resending the value. In v2, watchers are not notified. */
    public static Write refresh(Stored node, Duration duration) {
        return GuardedWrites.refresh(node, (Ttl.Seconds) Ttl.of(duration));
    }

    /** Attaches the key to an existing lease. */
    public static Write attachTo(long lease, Stored node) {
        return withTtl(node, new Ttl.OnLease(lease));
    }

    public static Write remove(Stored node) {
        return withTtl(node, Ttl.NONE);
    }

    /** Returns a lease's remaining TTL plus {@code more}. The result is at least one second. */
    public static Duration extended(Instant expiration, Duration more, Instant now) {
        Duration whole =
                expiration.isAfter(now) ? Duration.between(now, expiration).plus(more) : more;
        return whole.compareTo(MIN_TTL) < 0 ? MIN_TTL : whole;
    }

    /**
     * Returns whether setting the TTL could corrupt the value. Setting a TTL rewrites the value as it was read, but v2
     * responses replace invalid UTF-8 with U+FFFD. A TTL refresh is safe, because it does not send the value. A key
     * with a lease was read through v3, which returns exact bytes.
     */
    public static boolean sendsLostBytes(Versioned node) {
        return node.lease() == 0 && node.value().filter(LostBytes::areIn).isPresent();
    }

    private static Write withTtl(Stored node, Ttl ttl) {
        return GuardedWrites.update(node, node.value().orElse(Bytes.EMPTY), ttl);
    }
}
