package io.e3fx.client.v3.range;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Looks up when keys expire by reading their leases, and caches each lease's TTL. Confined to one thread. */
public final class KeyExpirations {

    private static final int MAX_CACHED = 20_000;

    private final V3Calls calls;
    private final SequencedMap<Long, Optional<Duration>> cache = new LinkedHashMap<>(16, 0.75f, true);

    public KeyExpirations(V3Calls calls) {
        this.calls = calls;
    }

    /**
     * Returns the remaining TTL of a lease. Returns empty if the ID is 0, the user may not read the lease, or reads are
     * pinned to a revision.
     */
    public Optional<Duration> remainingTtl(long lease) throws EtcdException, InterruptedException {
        if (lease == 0 || calls.pinnedRevision() > 0) {
            return Optional.empty();
        }
        Optional<Duration> left = cache.get(lease);
        if (left == null) {
            left = fetch(calls, lease);
            remember(lease, left);
        }
        return left;
    }

    /**
     * Reads the TTLs of the leases concurrently, so that {@link #remainingTtl} needs no request for them. The cache
     * holds {@value #MAX_CACHED} leases, so pass at most half as many.
     */
    public void prefetch(Collection<Long> leases) throws EtcdException, InterruptedException {
        if (calls.pinnedRevision() > 0) {
            return;
        }
        List<Long> missing = leases.stream()
                .distinct()
                .filter(lease -> lease != 0 && cache.get(lease) == null)
                .toList();
        V3Calls limited = calls.inBulk();
        List<Optional<Duration>> ttls = InFlight.map(calls.scheduler(), missing, lease -> fetch(limited, lease));
        for (int i = 0; i < missing.size(); i++) {
            remember(missing.get(i), ttls.get(i));
        }
    }

    private void remember(long lease, Optional<Duration> ttl) {
        cache.put(lease, ttl);
        if (cache.size() > MAX_CACHED) {
            cache.pollFirstEntry();
        }
    }

    /** Returns a copy of the entry with the remaining TTL of its lease. */
    public KeyEntry withTtl(KeyEntry node) throws EtcdException, InterruptedException {
        return node.lease() == 0 ? node : withTtl(node, remainingTtl(node.lease()));
    }

    public KeyEntry withTtl(KeyEntry node, Optional<Duration> ttl) {
        return node.withTtl(ttl, calls.scheduler().instant());
    }

    private static Optional<Duration> fetch(V3Calls calls, long lease) throws EtcdException, InterruptedException {
        try {
            return Optional.of(Duration.ofSeconds(Math.max(1, ttlSeconds(calls, lease))));
        } catch (RejectedException _) {
            // A user may have permission to read a key but not its lease.
            return Optional.empty();
        }
    }

    /**
     * Returns whether a lease exists. A TTL of 0 counts as existing, because etcd reports 0 during a lease's last
     * second.
     */
    public static boolean exists(V3Calls calls, long lease) throws EtcdException, InterruptedException {
        return ttlSeconds(calls, lease) >= 0;
    }

    /**
     * Reads the remaining TTL. etcd reports 0 in the lease's last second, and a negative value after it has expired.
     */
    private static long ttlSeconds(V3Calls calls, long lease) throws EtcdException, InterruptedException {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        return calls.call(V3Method.TIME_TO_LIVE, request).value().getTTL();
    }

    /** Grants a lease with a TTL of at least the given seconds, and returns its ID. */
    public static long grant(V3Calls calls, long seconds) throws EtcdException, InterruptedException {
        return calls.call(
                        V3Method.GRANT,
                        LeaseGrantRequest.newBuilder().setTTL(seconds).build())
                .value()
                .getID();
    }
}
