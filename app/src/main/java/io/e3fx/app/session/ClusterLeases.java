package io.e3fx.app.session;

import io.e3fx.app.session.Revocation.State;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.lease.LeaseAccess;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The leases of a cluster. Methods block and are cancelled by interruption. Thread-safe. */
public final class ClusterLeases {

    /** Beyond this many leases, listing them is costly for a member. */
    private static final int MANY = 10_000;

    /** Up to this many leases, reading each one costs less than scanning a keyspace of unknown size. */
    static final int MAX_READ_TO_SEARCH = 256;

    /** A member applies one revoke at a time, and other writes wait behind those that are queued. */
    static final int MAX_CONCURRENT_REVOKES = 8;

    /**
     * The leases that exist, of those that were requested.
     *
     * @param denied the IDs of those that have keys which the user may not read
     */
    public record Listed(List<Lease> leases, List<Long> denied) {}

    private final LeaseAccess actions;
    private final LeaseAccess polls;
    private final Scheduler scheduler;
    private final Queue<Long> keptAlive = new ConcurrentLinkedQueue<>();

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

    /**
     * Returns the sorted IDs of all leases.
     *
     * @param expectedCount the length of the previous list, or 0
     */
    public List<Long> ids(int expectedCount) throws EtcdException, InterruptedException {
        return polls.withPriority(expectedCount > MANY ? Priority.BACKGROUND : Priority.IMMEDIATE)
                .ids();
    }

    /** Reads leases with their keys, concurrently. */
    public Listed read(List<Long> ids, Priority priority) throws EtcdException, InterruptedException {
        LeaseAccess access = polls.withPriority(priority);
        Queue<Long> denied = new ConcurrentLinkedQueue<>();
        List<Optional<Lease>> leases = InFlight.<Long, Optional<Lease>, EtcdException>map(scheduler, ids, id -> {
            try {
                return access.read(id);
            } catch (RejectedException rejected) {
                if (!rejected.is(Reason.PERMISSION_DENIED)) {
                    throw rejected;
                }
                denied.add(id);
                return Optional.empty();
            }
        });
        return new Listed(leases.stream().flatMap(Optional::stream).toList(), List.copyOf(denied));
    }

    /** See {@link LeaseAccess#times}. */
    public Map<Long, LeaseTime> times(List<Long> ids) throws EtcdException, InterruptedException {
        return polls.times(ids);
    }

    /**
     * Finds the leases that have a matching key which the user may read. A few leases are read one by one. Otherwise the
     * key names are scanned.
     *
     * @param ids all leases
     * @param likelyPrefix the keys to scan first
     * @param found receives lease IDs on this thread, as they are found
     */
    public void findByKey(List<Long> ids, Bytes likelyPrefix, Predicate<Key> matches, Consumer<Set<Long>> found)
            throws EtcdException, InterruptedException {
        boolean isFew = ids.size() <= MAX_READ_TO_SEARCH;
        if (isFew && findAmong(ids, matches, found)) {
            return;
        }
        LeaseAccess scans = polls.withPriority(Priority.TASK);
        KeyMatches sink = new KeyMatches(matches, found);
        scans.scanKeys(likelyPrefix, sink);
        scans.scanKeys(Bytes.EMPTY, sink);
        if (!isFew && sink.hasMatch && !sink.hasLease) {
            // Since etcd 3.7, the scan does not show leases.
            var _ = findAmong(ids, matches, found);
        }
    }

    /** Like {@link #findByKey}, but always reads each lease. Returns whether all of their keys could be searched. */
    public boolean findAmong(List<Long> ids, Predicate<Key> matches, Consumer<Set<Long>> found)
            throws EtcdException, InterruptedException {
        boolean isComplete = true;
        for (int from = 0; from < ids.size(); from += MAX_READ_TO_SEARCH) {
            Listed read = read(ids.subList(from, Math.min(ids.size(), from + MAX_READ_TO_SEARCH)), Priority.TASK);
            Set<Long> matching = read.leases().stream()
                    .filter(lease -> lease.keys().stream().anyMatch(matches))
                    .map(Lease::id)
                    .collect(Collectors.toSet());
            if (!matching.isEmpty()) {
                found.accept(matching);
            }
            isComplete &= read.denied().isEmpty()
                    && read.leases().stream()
                            .allMatch(lease -> lease.keyCount() == lease.keys().size());
        }
        return isComplete;
    }

    /** Reports the leases of the matching keys after each page. */
    private static final class KeyMatches implements Scan.Sink<KeyEntry> {
        private final Predicate<Key> matches;
        private final Consumer<Set<Long>> found;
        private final Set<Long> page = new HashSet<>();
        private boolean hasMatch;
        private boolean hasLease;

        KeyMatches(Predicate<Key> matches, Consumer<Set<Long>> found) {
            this.matches = matches;
            this.found = found;
        }

        @Override
        public void entry(KeyEntry entry) {
            boolean isMatch = matches.test(entry.key());
            hasMatch |= isMatch;
            hasLease |= entry.lease() != 0;
            if (isMatch && entry.lease() != 0) {
                page.add(entry.lease());
            }
        }

        @Override
        public boolean wantsTtl(KeyEntry entry) {
            return false;
        }

        @Override
        public void pageEnded(Scan.Page ended) {
            if (!page.isEmpty()) {
                found.accept(Set.copyOf(page));
                page.clear();
            }
        }
    }

    /** Grants a lease, and returns its ID. */
    public long grant(Duration requestedTtl) throws EtcdException, InterruptedException {
        return actions.grant(requestedTtl);
    }

    /**
     * Revokes leases, a few at a time, which deletes their keys. Skips a lease that now has keys which {@code shown}
     * lacks, because the user has not seen them. This check is not atomic: a key attached between the check and the
     * revocation is deleted too. Any failure other than a denied permission stops the remaining leases.
     *
     * @return a result for each lease, in the same order
     */
    public List<Revocation> revoke(List<Lease> shown, BooleanSupplier isCancelled) {
        LeaseAccess access = actions.withPriority(Priority.TASK);
        Map<Long, Revocation> results = new ConcurrentHashMap<>();
        AtomicBoolean isStopped = new AtomicBoolean();
        InFlight.each(
                scheduler,
                shown,
                MAX_CONCURRENT_REVOKES,
                () -> isStopped.get() || isCancelled.getAsBoolean(),
                lease -> {
                    Revocation result;
                    try {
                        result = revokeIfUnchanged(access, lease);
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                        result = Revocation.of(lease, State.UNKNOWN);
                    }
                    results.put(lease.id(), result);
                    boolean hasFailed = result.failure()
                            .filter(failure -> !failure.is(Reason.PERMISSION_DENIED))
                            .isPresent();
                    if (hasFailed || result.state() == State.UNKNOWN) {
                        isStopped.set(true);
                    }
                });
        return shown.stream()
                .map(lease -> results.getOrDefault(lease.id(), Revocation.of(lease, State.KEPT)))
                .toList();
    }

    private static Revocation revokeIfUnchanged(LeaseAccess access, Lease shown) throws InterruptedException {
        Lease current = shown;
        try {
            Optional<Lease> read = access.read(shown.id());
            if (read.isEmpty()) {
                return Revocation.of(shown, State.GONE);
            }
            current = read.get();
            if (current.keyCount() > shown.keyCount()
                    || !Set.copyOf(shown.keys()).containsAll(current.keys())) {
                return Revocation.of(current, State.CHANGED);
            }
            long revision = access.revoke(shown.id());
            return new Revocation(current, revision == 0 ? State.GONE : State.REVOKED, revision, Optional.empty());
        } catch (EtcdException failure) {
            if (!failure.is(Reason.OUTCOME_UNKNOWN)) {
                return Revocation.failed(current, State.KEPT, failure);
            }
            return isGone(access, shown.id())
                    ? Revocation.of(current, State.REVOKED)
                    : Revocation.failed(current, State.UNKNOWN, failure);
        }
    }

    private static boolean isGone(LeaseAccess access, long id) throws InterruptedException {
        try {
            return access.read(id).isEmpty();
        } catch (EtcdException _) {
            return false;
        }
    }

    /** See {@link LeaseAccess#keepAlive}. */
    public void keepAlive(long id) throws EtcdException, InterruptedException {
        keptAlive.add(id);
        try {
            polls.keepAlive(id);
        } finally {
            keptAlive.remove(id);
        }
    }

    /** Whether the lease has only this key, and this session does not keep it alive. */
    public boolean isOnlyTtlOf(long id, Key key) throws EtcdException, InterruptedException {
        return !keptAlive.contains(id)
                && read(List.of(id), Priority.IMMEDIATE).leases().stream()
                        .anyMatch(lease -> lease.keys().equals(List.of(key)));
    }

    /** Reads the TTLs that a read at an earlier revision does not return. Omits leases that no longer exist. */
    public Map<Long, LeaseTime> timesForTask(List<Long> ids) throws EtcdException, InterruptedException {
        return polls.withPriority(Priority.TASK).times(ids);
    }
}
