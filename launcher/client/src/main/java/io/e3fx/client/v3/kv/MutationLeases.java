package io.e3fx.client.v3.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.LeaseRevokeRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks the leases that one mutation has granted, and the leases that it has found to be missing. Confined to one
 * thread.
 */
final class MutationLeases {

    private final V3Calls calls;
    private final Retries retries;
    private final List<Write> writes;

    /**
     * The granted lease IDs. The map key is the write that needs the lease, or the {@link Ttl.Shared#sourceLease} if
     * several writes share it.
     */
    private final Map<Object, Long> granted = new HashMap<>();

    private final Set<Long> unused = new HashSet<>();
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

    /** Returns the lease ID for a put, granting a new lease if necessary; 0 if the put has no lease. */
    long of(Write write) throws EtcdException, InterruptedException {
        long seconds = grantedSeconds(write);
        if (seconds == 0) {
            return referencedLease(write);
        }
        Long lease = granted.get(leaseOwner(write));
        if (lease == null) {
            // Retrying the grant is safe. If a response was lost, the extra lease gets no keys and simply expires.
            lease = retries.write(() -> KeyExpirations.grant(calls, seconds), _ -> true, Optional::empty, true);
            granted.put(leaseOwner(write), lease);
            unused.add(lease);
        }
        return lease;
    }

    /** Whether calling {@link #of} for this write would grant a new lease that no other write shares. */
    boolean needsOwnGrant(Write write) {
        return write.ttl() instanceof Ttl.Seconds && !granted.containsKey(write);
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
            for (long lease : unused) {
                var _ = calls.call(
                        V3Method.REVOKE,
                        LeaseRevokeRequest.newBuilder().setID(lease).build());
            }
        } catch (EtcdException _) {
            // The remaining leases will expire anyway.
        }
    }

    /** Returns an error if the write needs a lease that is known to no longer exist. */
    Optional<RejectedException> failure(Write write) {
        return write.ttl() instanceof Ttl.OnLease(long lease) ? Optional.ofNullable(gone.get(lease)) : Optional.empty();
    }

    /** Determines which leases caused a "lease not found" error, and returns whether any were identified. */
    boolean findGone(List<Write> rejected, RejectedException error) throws EtcdException, InterruptedException {
        Set<Long> suspects = candidates(rejected);
        Set<Long> missing = new HashSet<>();
        try {
            if (suspects.size() == 1 && rejected.stream().allMatch(write -> grantedSeconds(write) == 0)) {
                missing.addAll(suspects);
            } else if (suspects.size() > LeaseLookup.MAX_SINGLE_CHECKS) {
                Set<Long> alive = Set.copyOf(retries.repeat(new V3LeaseAccess(calls)::ids));
                candidates(writes).stream()
                        .filter(lease -> !alive.contains(lease))
                        .forEach(missing::add);
            } else {
                for (long lease : suspects) {
                    if (!retries.repeat(() -> KeyExpirations.exists(calls, lease))) {
                        missing.add(lease);
                    }
                }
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
                .map(MutationLeases::referencedLease)
                .filter(lease -> lease != 0 && !gone.containsKey(lease))
                .collect(Collectors.toSet());
    }

    private static Object leaseOwner(Write write) {
        return write.ttl() instanceof Ttl.Shared shared ? shared.sourceLease() : write;
    }
}
