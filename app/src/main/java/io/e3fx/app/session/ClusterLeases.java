package io.e3fx.app.session;

import io.e3fx.app.session.connection.Polling;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.lease.LeaseAccess;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The leases of a cluster. Methods block and are cancelled by interruption. Thread-safe. */
public final class ClusterLeases {

    /** The maximum number of leases to list. There is a limit because each lease requires a separate request. */
    static final int MAX_LISTED = 1000;

    private static final int MAX_CONCURRENT_READS = 16;

    /** The maximum delay before retrying a renewal that got no response. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** How often a lease is renewed within one TTL, so that it survives a lost renewal. */
    private static final int RENEWALS = 3;

    /**
     * The current leases.
     *
     * @param leases sorted by ID
     * @param omitted the number of leases omitted because they exceed {@link #MAX_LISTED} or have keys that the user
     *     may not read
     */
    public record Listed(List<Lease> leases, int omitted) {
        public Listed {
            leases = List.copyOf(leases);
        }
    }

    private final LeaseAccess actions;
    private final LeaseAccess polls;
    private final Scheduler scheduler;

    /**
     * Creates an instance for one cluster.
     *
     * @param actions sends user-initiated requests
     * @param polls sends periodic requests
     */
    ClusterLeases(LeaseAccess actions, LeaseAccess polls, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.actions = actions;
        this.polls = polls;
    }

    /** Reads up to {@link #MAX_LISTED} leases with their keys. */
    public Listed list() throws EtcdException, InterruptedException {
        List<Long> ids = polls.ids();
        Queue<EtcdException> failures = new ConcurrentLinkedQueue<>();
        List<Optional<Lease>> leases;
        try (ExecutorService threads =
                Executors.newFixedThreadPool(MAX_CONCURRENT_READS, scheduler.threads("lease-read"))) {
            leases = FanOut.poll(threads, ids.stream().limit(MAX_LISTED).toList(), id -> {
                try {
                    return polls.read(id);
                } catch (EtcdException failure) {
                    failures.add(failure);
                    return Optional.empty();
                }
            });
        }
        for (EtcdException failure : failures) {
            if (!failure.is(Reason.PERMISSION_DENIED)) {
                throw failure;
            }
        }
        return new Listed(
                leases.stream().flatMap(Optional::stream).toList(), ids.size() - leases.size() + failures.size());
    }

    /** Returns the key's lease; empty if the key has no lease or the user may not read it. */
    public Optional<Lease> ofKey(TreePath key) throws InterruptedException {
        try {
            return polls.ofKey(key.key());
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }

    /** Grants a lease, and returns its ID. */
    public long grant(Duration requestedTtl) throws EtcdException, InterruptedException {
        return actions.grant(requestedTtl);
    }

    /**
     * Revokes a lease, which deletes its keys. Does nothing if the lease now has keys that {@code shown} lacks, because
     * the user has not seen them. This check is not atomic: a key attached between the check and the revocation is
     * deleted too.
     *
     * @return empty on success, or the lease with its current keys if it was not revoked
     */
    public Optional<Lease> revoke(Lease shown) throws EtcdException, InterruptedException {

        Optional<Lease> other = actions.read(shown.id())
                .filter(now -> now.keyCount() > shown.keyCount()
                        || !Set.copyOf(shown.keys()).containsAll(now.keys()));
        if (other.isEmpty()) {
            actions.revoke(shown.id());
        }
        return other;
    }

    /** Renews a lease until it has expired or was revoked. Retries while the cluster is unreachable. */
    public void keepAlive(long id) throws EtcdException, InterruptedException {
        Duration pause = RETRY;
        while (true) {
            try {
                Duration ttl = Polling.read(() -> polls.renew(id));
                if (ttl.isZero()) {
                    return;
                }
                pause = ttl.dividedBy(RENEWALS);
            } catch (EtcdException failure) {
                if (!failure.isTransient() && !failure.is(Reason.OUTCOME_UNKNOWN)) {
                    throw failure;
                }
                pause = pause.compareTo(RETRY) < 0 ? pause : RETRY;
            }
            scheduler.sleep(pause);
        }
    }

    /**
     * Adds the current TTLs to keys that were read at an earlier revision, because such a read returns no TTLs. A key
     * whose lease no longer exists keeps the lease ID and has no TTL.
     */
    public Subtree withTtls(Subtree past) throws EtcdException, InterruptedException {
        Map<Long, Duration> ttls = new HashMap<>();
        for (long id : past.keys().stream()
                .map(KeyRow::lease)
                .filter(lease -> lease != 0)
                .distinct()
                .toList()) {
            Instant now = scheduler.instant();
            polls.read(id)
                    .ifPresent(lease -> ttls.put(
                            id, Duration.ofSeconds(now.until(lease.expiration()).toSeconds())));
        }
        List<KeyRow> keys = past.keys().stream()
                .map(key -> withTtl(key, Optional.ofNullable(ttls.get(key.lease()))))
                .toList();
        return new Subtree.Flat(keys, past.unreadable());
    }

    private KeyRow withTtl(KeyRow key, Optional<Duration> ttl) {
        return new KeyRow(
                key.path(),
                new KeyEntry(
                        key.entry().key(),
                        key.value(),
                        ttl.map(scheduler.instant()::plus),
                        ttl,
                        key.modRevision(),
                        key.createRevision(),
                        key.lease(),
                        key.entry().version()));
    }
}
