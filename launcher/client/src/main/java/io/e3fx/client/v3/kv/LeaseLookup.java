package io.e3fx.client.v3.kv;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.rpc.V3Calls;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Finds out which leases exist, with at most one request per lease. Thread-safe. */
final class LeaseLookup {

    /**
     * Up to this many leases are checked with concurrent requests, one for each. If there are more, a single request
     * lists all leases instead.
     */
    static final int MAX_SINGLE_CHECKS = 8;

    private final V3Calls calls;
    private final Retries retries;

    LeaseLookup(V3Calls calls, Retries retries) {
        this.calls = calls;
        this.retries = retries;
    }

    /** Returns those of the leases that exist. Blocks. */
    Set<Long> existing(Set<Long> leases) throws EtcdException, InterruptedException {
        Set<Long> found = new HashSet<>();
        if (leases.size() > MAX_SINGLE_CHECKS) {
            try {
                retries.read(new V3LeaseAccess(calls)::ids).stream()
                        .filter(leases::contains)
                        .forEach(found::add);
                return found;
            } catch (RejectedException | UnexpectedReplyException _) {
                // etcd lists leases only for a user who may read the keys of all of them.
            }
        }
        List<Long> all = List.copyOf(leases);
        try (ExecutorService threads = calls.scheduler().executor("lease-lookup")) {
            for (int from = 0; from < all.size(); from += MAX_SINGLE_CHECKS) {
                found.addAll(checkEach(all.subList(from, Math.min(all.size(), from + MAX_SINGLE_CHECKS)), threads));
            }
        }
        return found;
    }

    private List<Long> checkEach(List<Long> leases, ExecutorService threads)
            throws EtcdException, InterruptedException {
        List<Future<Boolean>> results = threads.invokeAll(leases.stream()
                .<Callable<Boolean>>map(lease -> () -> retries.read(() -> KeyExpirations.exists(calls, lease)))
                .toList());
        List<Long> found = new ArrayList<>();
        try {
            for (int i = 0; i < leases.size(); i++) {
                if (results.get(i).get()) {
                    found.add(leases.get(i));
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof EtcdException failure) {
                throw failure;
            }
            throw new IllegalStateException("cannot check a lease", e);
        }
        return found;
    }
}
