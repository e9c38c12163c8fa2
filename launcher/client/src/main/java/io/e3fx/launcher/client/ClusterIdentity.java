package io.e3fx.launcher.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The cluster that a connection is for: the first one that answers. Clients with it ({@link ClientOptions#withCluster})
 * ignore answers of other clusters, and send a write only to a member that has just shown that a majority of this cluster
 * stands behind it. Thread-safe; for all clients of one connection.
 *
 * <p>The ID tells clusters apart. A cluster that was restored from a snapshot or bootstrapped again may have the same ID, but
 * reports a lower index than one that was seen before. Such a member stays rejected when its index has risen again, because
 * the same indexes now mean other changes.
 */
public final class ClusterIdentity {

    /**
     * How long an answer vouches for its member: no other program can take over the port and serve in that time, and
     * writes in quick succession need no questions in between.
     */
    static final Duration VOUCHED = Duration.ofMillis(100);

    /** A member's index went back, from one that the cluster had reported before. */
    public record Rollback(long fromIndex, long toIndex) {}

    private final String directory;
    private final Scheduler clock;
    private final SequencedMap<Endpoint, Rollback> rollbacks = new LinkedHashMap<>();
    private final Map<Endpoint, Long> vouchedNanos = new ConcurrentHashMap<>();
    private Optional<String> id = Optional.empty();
    private long newestIndex;
    private boolean isRetired;

    /**
     * Creates it, before any answer.
     *
     * @param directory a directory that the user may read: not every user may read the root
     */
    public ClusterIdentity(String directory, Scheduler clock) {
        this.clock = clock;
        this.directory = directory;
    }

    /** The cluster's ID; absent until it has answered. */
    public synchronized Optional<String> id() {
        return id;
    }

    /** The newest index that a member has told; 0 until then. */
    public synchronized long newestIndex() {
        return newestIndex;
    }

    /** Notes the index of a watch event, which may be newer than that of every response so far. */
    public synchronized void committed(long index) {
        newestIndex = Math.max(newestIndex, index);
    }

    /** A directory that the user may read. */
    public String directory() {
        return directory;
    }

    /**
     * Rejects all members from now on if one has gone back, since only a new connection may use the restored cluster. Call
     * it when no member gives an acceptable response.
     *
     * @return the first rollback; absent if there was none, and then nothing has changed
     */
    public synchronized Optional<Rollback> retireIfRolledBack() {
        if (!rollbacks.isEmpty()) {
            isRetired = true;
            vouchedNanos.clear();
        }
        return rollbacks.values().stream().findFirst();
    }

    /** Whether a write may be sent to this member. */
    public boolean vouchesFor(Endpoint member) {
        Long since = vouchedNanos.get(member);
        return since != null && isRecent(since);
    }

    /** The member has shown that a majority stands behind it. */
    public void confirmed(Endpoint member) {
        vouchedNanos.put(member, clock.nanoTime());
    }

    /** Notes that a member gave no answer: the next one to answer there has to show its cluster. */
    public void lost(Endpoint member) {
        vouchedNanos.remove(member);
    }

    /**
     * A member has answered.
     *
     * @param told the cluster's ID; absent where the answer has none
     * @param index the newest index that it tells
     * @param leastIndex what that must be at least: 0 for an answer that may be old
     * @throws OtherClusterException when it is a member of another cluster
     */
    public synchronized void answered(Endpoint member, Optional<String> told, OptionalLong index, long leastIndex)
            throws OtherClusterException {
        if (told.isPresent() && id.isPresent() && !told.equals(id)) {
            throw new OtherClusterException("cluster ID mismatch: got " + told.get() + ", expected " + id.get());
        }
        if (index.isPresent() && index.getAsLong() < leastIndex) {
            rollbacks.putIfAbsent(member, new Rollback(leastIndex, index.getAsLong()));
            vouchedNanos.remove(member);
        }
        if (isRetired || rollbacks.containsKey(member)) {
            Rollback rollback =
                    rollbacks.getOrDefault(member, rollbacks.firstEntry().getValue());
            throw new OtherClusterException(
                    "the cluster was rolled back from index " + rollback.fromIndex() + " to " + rollback.toIndex());
        }
        id = id.or(() -> told);
        newestIndex = Math.max(newestIndex, index.orElse(0));
        vouchedNanos.computeIfPresent(member, (_, since) -> isRecent(since) ? clock.nanoTime() : since);
    }

    private boolean isRecent(long sinceNanos) {
        return clock.nanoTime() - sinceNanos < VOUCHED.toNanos();
    }
}
