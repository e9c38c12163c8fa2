package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Pins a connection to a known cluster, or else to the first one that responds.
 * Clients with this identity ({@link ClientOptions#withCluster})
 * ignore responses from other clusters. They send a write only to a member that has just confirmed a quorum in the
 * pinned cluster. Thread-safe; shared by all clients of a connection.
 *
 * <p>Clusters are distinguished by ID. A cluster that was restored from a snapshot or bootstrapped again may have the
 * same ID, so a member is also rejected if it reports a lower index than was seen before. That member stays rejected
 * even after its index has caught up, because the same indexes now denote different changes.
 */
public final class ClusterIdentity {

    /**
     * How long a member stays verified after a response. The time is long enough that consecutive writes need no extra
     * check. It is short enough that no other server can take over the member's port before it elapses.
     */
    static final Duration VERIFICATION_TTL = Duration.ofMillis(100);

    /**
     * A member lacks a change that the cluster had reported before.
     *
     * @param toIndex the member's index now
     */
    public record Rollback(long fromIndex, long toIndex) {

        /** Whether other changes have taken the place of the lost ones, so that it is unknown how far it went back. */
        public boolean hasCaughtUp() {
            return toIndex >= fromIndex;
        }

        String describe(String unit) {
            if (hasCaughtUp()) {
                return "the cluster was rolled back to before " + unit + " " + fromIndex;
            }
            return "the cluster was rolled back from " + unit + " " + fromIndex + " to " + toIndex;
        }
    }

    private final MemberVersions versions = new MemberVersions();
    private final PasswordGuard passwordGuard;
    private final String directory;
    private final Scheduler clock;
    private final SequencedMap<Endpoint, Rollback> rollbacks = new LinkedHashMap<>();
    private final Map<Endpoint, Long> verifiedNanos = new ConcurrentHashMap<>();
    private final Set<Endpoint> diverged = ConcurrentHashMap.newKeySet();
    private Optional<String> expectedId;
    private Optional<String> id = Optional.empty();
    private long newestIndex;
    private boolean isRetired;

    /**
     * Creates an identity that is pinned from the start if {@code expectedId} is present.
     *
     * @param directory a directory that the user may read. The v2 client checks for a quorum by reading a key in this
     *     directory, because the user may have no access to the root.
     */
    public ClusterIdentity(
            String directory, Scheduler clock, Optional<String> expectedId, PasswordGuard.Sightings seen) {
        this.passwordGuard = new PasswordGuard(this::pinnedId, seen);
        this.expectedId = expectedId;
        this.clock = clock;
        this.directory = directory;
    }

    /** Returns the cluster ID; absent before the first accepted response. */
    public synchronized Optional<String> id() {
        return id;
    }

    private synchronized Optional<String> pinnedId() {
        return id.or(() -> expectedId);
    }

    /** Pins the identity to this cluster. Returns false, and changes nothing, if it is pinned to another one. */
    public synchronized boolean expect(String clusterId) {
        expectedId = pinnedId().or(() -> Optional.of(clusterId));
        return expectedId.get().equals(clusterId);
    }

    /** Returns the guard that lets only the pinned cluster have the password. */
    public PasswordGuard passwordGuard() {
        return passwordGuard;
    }

    /** Returns the highest index that any member has reported, or 0. */
    public synchronized long newestIndex() {
        return newestIndex;
    }

    /** Records the index of a watch event, which may be higher than any index seen in a response so far. */
    public synchronized void committed(long index) {
        newestIndex = Math.max(newestIndex, index);
    }

    /**
     * Returns a directory that the user may read. The v2 client checks for a quorum by reading a key in this directory.
     */
    public String directory() {
        return directory;
    }

    /**
     * Permanently rejects all members if any member has reported a rollback. A rollback suggests that the cluster was
     * restored, which requires a new connection. Call this only when no member gives an acceptable response.
     *
     * @return the first rollback; if absent, the call had no effect
     */
    public synchronized Optional<Rollback> retireIfRolledBack() {
        if (!rollbacks.isEmpty()) {
            isRetired = true;
            verifiedNanos.clear();
        }
        return rollbacks.values().stream().findFirst();
    }

    /** Permanently rejects all members, because a linearizable read at this one has shown another history. */
    public synchronized void retire(Endpoint member, Rollback rollback) {
        rollbacks.putIfAbsent(member, rollback);
        var _ = retireIfRolledBack();
    }

    /**
     * Records that these members belong to the cluster, although their revisions differ. One that is behind still
     * serves no keys, but it may report its status and its hash.
     */
    public void diverged(Set<Endpoint> members) {
        diverged.addAll(members);
    }

    public boolean hasDiverged(Endpoint member) {
        return diverged.contains(member) || diverged.contains(member.toAnyMember());
    }

    /** Whether this member was verified recently enough to receive a write without another quorum check. */
    public boolean isVerified(Endpoint member) {
        Long since = verifiedNanos.get(member);
        return since != null && isRecent(since);
    }

    /** Records that the member has confirmed a quorum. */
    public void confirmed(Endpoint member) {
        verifiedNanos.put(member, clock.nanoTime());
    }

    /** Records that an endpoint did not respond, so it must be verified again before the next write. */
    public void lost(Endpoint member) {
        passwordGuard.lost(member);
        verifiedNanos.remove(member);
    }

    /** The members' versions. All clients of the connection share them, so a poll keeps them current for the reads. */
    public MemberVersions versions() {
        return versions;
    }

    /**
     * Checks and records a member's response.
     *
     * @param reportedId the cluster ID in the response, if any
     * @param index the index in the response, if any
     * @param minIndex the minimum acceptable index; 0 if the response may be stale
     * @throws OtherClusterException if the member belongs to another cluster or has been rolled back
     */
    public synchronized void recordResponse(
            Endpoint member, Optional<String> reportedId, OptionalLong index, long minIndex)
            throws OtherClusterException {
        passwordGuard.check(member, reportedId);
        if (index.isPresent() && index.getAsLong() < minIndex) {
            rollbacks.putIfAbsent(member, new Rollback(minIndex, index.getAsLong()));
            verifiedNanos.remove(member);
        }
        if (isRetired || rollbacks.containsKey(member) || rollbacks.containsKey(member.toAnyMember())) {
            Rollback rollback =
                    rollbacks.getOrDefault(member, rollbacks.firstEntry().getValue());
            throw new OtherClusterException(FailureCause.OTHER, rollback.describe("index"));
        }
        id = id.or(() -> reportedId);
        newestIndex = Math.max(newestIndex, index.orElse(0));
        verifiedNanos.computeIfPresent(member, (_, since) -> isRecent(since) ? clock.nanoTime() : since);
    }

    private boolean isRecent(long sinceNanos) {
        return clock.nanoTime() - sinceNanos < VERIFICATION_TTL.toNanos();
    }
}
