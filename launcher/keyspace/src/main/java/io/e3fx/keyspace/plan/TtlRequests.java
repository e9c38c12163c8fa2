package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.undo.GuardedWrites;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Builds the writes that change a TTL. Writes to keys are guarded by the mod revision that was read; v2 cannot guard
 * writes to directories. Stateless.
 */
public final class TtlRequests {

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** Limits the reads made before a dialog opens. Each path costs a round trip, and 10,000 may be selected. */
    static final int MAX_PROBED_PATHS = 50;

    private TtlRequests() {}

    /** Sets the TTL and notifies watchers. */
    public static Write set(KeyNode node, Duration time) {
        return withTtl(node, Ttl.of(time));
    }

    /** Sets the TTL without notifying watchers. */
    public static Write refresh(KeyNode node, Duration time) {
        return GuardedWrites.refresh(node.stored(), (Ttl.Seconds) Ttl.of(time));
    }

    /** Attaches the key to an existing lease. */
    public static Write attachTo(long lease, KeyNode node) {
        return withTtl(node, new Ttl.OnLease(lease));
    }

    public static Write remove(KeyNode node) {
        return withTtl(node, Ttl.NONE);
    }

    /** The time that remains until the expiration, plus {@code more}. */
    public static Duration extended(Instant expiration, Duration more, Instant now) {
        Duration whole =
                expiration.isAfter(now) ? Duration.between(now, expiration).plus(more) : more;
        return whole.compareTo(SHORTEST) < 0 ? SHORTEST : whole;
    }

    /**
     * Whether a selection contains expiring keys.
     *
     * @param first the first key found with a TTL or lease
     * @param hasUnread whether some paths were not read
     */
    public record Expiring(Optional<KeyNode> first, boolean hasUnread) {

        /**
         * Whether the selection may contain an expiring key. False only if all selected keys are known not to expire.
         */
        public boolean isPossible() {
            return first.isPresent() || hasUnread;
        }
    }

    /** Reads up to {@link #MAX_PROBED_PATHS} paths, stopping at the first that has a TTL or a lease. Blocks. */
    public static Expiring firstExpiring(KeyAccess keys, List<TreePath> paths)
            throws EtcdException, InterruptedException {
        int count = Math.min(paths.size(), MAX_PROBED_PATHS);
        for (int i = 0; i < count; i++) {
            Optional<KeyNode> expiring = keys.findInTree(paths.get(i)).filter(KeyNode::expires);
            if (expiring.isPresent()) {
                return new Expiring(expiring, i + 1 < paths.size());
            }
        }
        return new Expiring(Optional.empty(), count < paths.size());
    }

    /**
     * Whether setting the TTL could corrupt the value by writing back its lossy form. A refresh is safe, because it
     * does not send the value.
     */
    public static boolean sendsLostBytes(KeyNode node) {
        return node.value().filter(LostBytes::areIn).isPresent();
    }

    private static Write withTtl(KeyNode node, Ttl ttl) {
        return GuardedWrites.update(node.stored(), node.value().orElse(Bytes.EMPTY), ttl);
    }
}
