package io.e3fx.app.session;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.transport.Defects;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Maintains the key count of a keyspace that the user has not opened. It recounts only after a change. Used by one thread. */
public final class KeyCounter {

    /** The second probe finds an entry that a member had committed, but not yet applied, at the first. */
    private static final int PROBES_PER_CHANGE = 2;

    private final ClusterClient client;
    private final TreePath directory;
    private final InstantSource clock;
    private Optional<KeyCount> count = Optional.empty();
    private long countedIndex = -1;
    private long changedIndex;
    private Instant nextCount = Instant.MIN;
    private List<Long> probedRaftIndexes = List.of();
    private int probes;

    KeyCounter(ClusterClient client, TreePath directory, InstantSource clock) {
        this.client = client;
        this.directory = directory;
        this.clock = clock;
    }

    /**
     * Like {@link #update()}, but sends nothing while the Raft indexes stand still, because every write has an entry.
     *
     * @param raftIndexes the members' indexes; empty if they are unknown
     */
    Optional<KeyCount> update(List<Long> raftIndexes) throws EtcdException, InterruptedException {
        if (raftIndexes.isEmpty() || !raftIndexes.equals(probedRaftIndexes)) {
            probedRaftIndexes = raftIndexes;
            probes = 0;
        }
        if (probes == PROBES_PER_CHANGE) {
            return count;
        }
        Optional<KeyCount> updated = update();
        boolean isCurrent = !isOutdated() && updated.equals(count);
        probes = isCurrent ? probes + 1 : 0;
        return updated;
    }

    /**
     * Probes for changes, and recounts the keys if they have changed. The count is skipped if it ran too recently.
     *
     * @return the count; empty until the first count succeeds
     */
    Optional<KeyCount> update() throws EtcdException, InterruptedException {
        try {
            if (!isOutdated()) {
                changedIndex = client.newestIndex(directory.range());
            }
            if (isOutdated() && !clock.instant().isBefore(nextCount)) {
                recount();
            }
        } catch (UnexpectedReplyException e) {
            // If an earlier count succeeded, the server has this API enabled, and the response may be just a transient
            // proxy error. So keep the earlier count, and fail only if there is none.
            return Optional.of(count.orElseThrow(() -> e).outdated());
        } catch (RuntimeException | Error defect) {
            Defects.report(defect);
            return count.map(KeyCount::outdated);
        }
        return isOutdated() ? count.map(KeyCount::outdated) : count;
    }

    private void recount() throws EtcdException, InterruptedException {
        Instant start = clock.instant();
        Reply<KeyCount> reply;
        try {
            reply = client.count(directory.range());
        } catch (EtcdException failure) {
            nextCount = clock.instant().plus(KeyCount.retryInterval(Duration.between(start, clock.instant())));
            throw failure;
        }
        count = Optional.of(reply.value());
        countedIndex = reply.etcdIndex().orElse(changedIndex);
        nextCount = clock.instant()
                .plus(reply.value().recountInterval(client.keys().revisions().isEmpty()));
    }

    private boolean isOutdated() {
        return changedIndex > countedIndex;
    }
}
