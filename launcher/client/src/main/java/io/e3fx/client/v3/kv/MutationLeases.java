package io.e3fx.client.v3.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.LeaseRevokeRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the leases that one mutation has granted, and the leases that it has found to be missing. Only {@link #markUsed}
 * may be called concurrently.
 */
final class MutationLeases {

    private final V3Calls calls;
    private final Retries retries;
    private final List<Write> writes;

    /**
     * The granted lease IDs. The map key is the write that needs the lease, or the {@link Ttl.Shared#sourceLease} if
     * several writes share it.
     */
    private final Map<Object, Long> granted = new ConcurrentHashMap<>();

    private final Set<Long> unused = ConcurrentHashMap.newKeySet();
    private final Map<Long, RejectedException> gone = new HashMap<>();

    MutationLeases(V3Calls calls, Retries retries, List<Write> writes) {
        this.calls = calls;
        this.retries = retries;
        this.writes = writes;
    }

    /** Returns the TTL of the new lease that the write needs, or 0 if it needs no new lease. */
    static long grantedSeconds(Write write) {
        return write.ttl() instanceof Ttl.Unchanged
                ? 0
                : write.ttl()
                        .toSeconds()
                        .map(time -> Math.max(1, time.seconds()))
                        .orElse(0L);
    }

    /** Returns the ID of the existing lease that the write refers to, or 0 if it refers to none. */
    static long referencedLease(Write write) {
        return write.ttl() instanceof Ttl.OnLease(long lease) ? lease : 0;
    }

    /** Grants, concurrently, the leases that the writes still need. */
    void grant(List<Write> among) throws EtcdException, InterruptedException {
        Map<Object, Long> seconds = new LinkedHashMap<>();
        among.stream()
                .filter(this::needsGrant)
                .forEach(write -> seconds.putIfAbsent(leaseOwner(write), grantedSeconds(write)));
        // A failure does not cancel the grants in flight, so every granted lease is known when this method returns.
        AtomicReference<@Nullable EtcdException> failure = new AtomicReference<>();
        var _ = InFlight.map(calls.scheduler(), List.copyOf(seconds.entrySet()), wanted -> {
            try {
                return failure.get() == null ? grant(wanted.getKey(), wanted.getValue()) : 0L;
            } catch (EtcdException e) {
                failure.compareAndSet(null, e);
                return 0L;
            }
        });
        EtcdException first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    private long grant(Object owner, long seconds) throws EtcdException, InterruptedException {
        // Retrying the grant is safe. If a response was lost, the extra lease gets no keys and simply expires.
        long lease = retries.write(() -> KeyExpirations.grant(calls, seconds), _ -> true, Optional::empty, true);
        granted.put(owner, lease);
        unused.add(lease);
        return lease;
    }

    /** Returns the lease ID for a put that {@link #grant} has seen; 0 if the put has no lease. */
    long of(Write write) {
        return grantedSeconds(write) == 0
                ? referencedLease(write)
                : Objects.requireNonNull(granted.get(leaseOwner(write)));
    }

    /** Returns the leases of those writes that have one. */
    Map<Key, Long> of(List<Write> among) {
        return among.stream().filter(write -> of(write) != 0).collect(Collectors.toMap(Write::key, this::of));
    }

    /** Whether the write needs a lease that has not been granted yet. */
    boolean needsGrant(Write write) {
        return grantedSeconds(write) > 0 && !granted.containsKey(leaseOwner(write));
    }

    /**
     * Marks the leases of these writes as used, so that they are not revoked during cleanup. The writes may have been
     * applied, and revoking their leases would then delete their keys.
     */
    void markUsed(List<TxnPart> parts) {
        parts.forEach(part -> unused.remove(granted.getOrDefault(leaseOwner(part.write()), 0L)));
    }

    /** Revokes the granted leases that certainly have no keys. */
    void revokeUnused() throws InterruptedException {
        try {
            var _ = InFlight.map(
                    calls.scheduler(),
                    List.copyOf(unused),
                    lease -> calls.call(
                            V3Method.REVOKE,
                            LeaseRevokeRequest.newBuilder().setID(lease).build()));
        } catch (EtcdException _) {
            // The remaining leases will expire anyway.
        }
    }

    /** Returns an error if the write needs a lease that is known to no longer exist. */
    Optional<RejectedException> failure(Write write) {
        return Optional.ofNullable(gone.get(existingLease(write)));
    }

    /** Returns the lease that the write refers to, or the shared one if that has been granted; 0 otherwise. */
    private long existingLease(Write write) {
        return write.ttl() instanceof Ttl.Shared ? granted.getOrDefault(leaseOwner(write), 0L) : referencedLease(write);
    }

    /** Determines which leases caused a "lease not found" error, and returns whether any were identified. */
    boolean findGone(List<Write> rejected, RejectedException error) throws EtcdException, InterruptedException {
        if (rejected.stream().anyMatch(write -> failure(write).isPresent())) {
            // Another transaction of the same round has found a cause. The other leases may well exist.
            return true;
        }
        Set<Long> suspects = candidates(rejected);
        Set<Long> missing = new HashSet<>();
        try {
            if (suspects.size() == 1 && rejected.stream().allMatch(write -> grantedSeconds(write) == 0)) {
                missing.addAll(suspects);
            } else {
                missing.addAll(new LeaseLookup(calls, retries.awaitingCluster()).missing(suspects, candidates(writes)));
            }
        } catch (RejectedException | UnexpectedReplyException _) {
            // The leases cannot be checked, because the user lacks permission or the server lacks support. The caller
            // then splits the transaction to find the write whose lease is missing.
        }
        missing.forEach(lease -> gone.put(lease, error));
        return !missing.isEmpty();
    }

    private Set<Long> candidates(List<Write> among) {
        return among.stream()
                .map(this::existingLease)
                .filter(lease -> lease != 0 && !gone.containsKey(lease))
                .collect(Collectors.toSet());
    }

    private static Object leaseOwner(Write write) {
        return write.ttl() instanceof Ttl.Shared shared ? shared.sourceLease() : write;
    }
}
