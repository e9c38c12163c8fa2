package io.e3fx.client.v3.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.rpc.V3Calls;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds out which leases exist, with at most one request per lease. Thread-safe. */
final class LeaseLookup {

    /** For more leases than this, one request that lists all leases is tried before a request for each. */
    private static final int MAX_SINGLE_CHECKS = 8;

    private final V3Calls calls;
    private final Retries retries;

    LeaseLookup(V3Calls calls, Retries retries) {
        this.calls = calls.withPriority(Priority.TASK);
        this.retries = retries;
    }

    /** Returns those of the leases that exist. Blocks. */
    Set<Long> existing(Set<Long> leases) throws EtcdException, InterruptedException {
        Set<Long> found = new HashSet<>(leases);
        found.removeAll(missing(leases, leases));
        return found;
    }

    /**
     * Returns those of the leases that do not exist. Blocks.
     *
     * @param wider contains {@code leases}; the others are checked too if that takes no further request
     */
    Set<Long> missing(Set<Long> leases, Set<Long> wider) throws EtcdException, InterruptedException {
        if (leases.size() > MAX_SINGLE_CHECKS) {
            try {
                Set<Long> missing = new HashSet<>(wider);
                retries.read(new V3LeaseAccess(calls)::ids).forEach(missing::remove);
                return missing;
            } catch (RejectedException | UnexpectedReplyException _) {
                // etcd lists leases only for a user who may read the keys of all of them.
            }
        }
        List<Long> all = List.copyOf(leases);
        List<Boolean> exists =
                InFlight.map(calls.scheduler(), all, lease -> retries.read(() -> KeyExpirations.exists(calls, lease)));
        return IntStream.range(0, all.size())
                .filter(i -> !exists.get(i))
                .mapToObj(all::get)
                .collect(Collectors.toSet());
    }
}
