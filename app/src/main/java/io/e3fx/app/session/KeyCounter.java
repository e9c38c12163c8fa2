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
import java.util.Optional;

/**
 * Maintains the key count of a keyspace that the user has not opened. It recounts only after a change. The pause
 * between counts is proportional to how long the last count took. Used by one thread.
 */
public final class KeyCounter {

    private static final int MIN_PAUSE_FACTOR = 10;
    private static final int MAX_PAUSE_FACTOR = 1000;
    private static final int BOUNDED_PAUSE_FACTOR = 100;
    private static final int KEYS_PER_PAUSE_FACTOR = 100;

    private final ClusterClient client;
    private final TreePath directory;
    private final InstantSource clock;
    private Optional<KeyCount> count = Optional.empty();
    private long countedIndex = -1;
    private long changedIndex;
    private Instant nextProbe = Instant.MIN;
    private Instant nextCount = Instant.MIN;

    KeyCounter(ClusterClient client, TreePath directory, InstantSource clock) {
        this.client = client;
        this.directory = directory;
        this.clock = clock;
    }

    /**
     * Probes for changes, and recounts the keys if they have changed. Each step is skipped if it ran too recently.
     *
     * @return the count; empty until the first count succeeds
     */
    Optional<KeyCount> update() throws EtcdException, InterruptedException {
        try {
            if (!isOutdated() && isDue(nextProbe)) {
                probe();
            }
            if (isOutdated() && isDue(nextCount)) {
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

    /**
     * Probes for changes. This is not free: with v2 authentication, the server hashes the password for each request.
     */
    private void probe() throws EtcdException, InterruptedException {
        Instant start = clock.instant();
        changedIndex = client.newestIndex(directory.range());
        nextProbe = afterPause(start, MIN_PAUSE_FACTOR);
    }

    private void recount() throws EtcdException, InterruptedException {
        Instant start = clock.instant();
        try {
            Reply<KeyCount> reply = client.count(directory.range());
            count = Optional.of(reply.value());
            countedIndex = reply.etcdIndex().orElse(changedIndex);
        } finally {
            // Pause after a timeout too, because the server has still done the work.
            nextCount = afterPause(start, count.map(KeyCounter::pauseFactor).orElse(BOUNDED_PAUSE_FACTOR));
        }
    }

    /**
     * Returns the factor by which a count's duration is multiplied to get the pause before the next count. The factor
     * grows with the number of keys, because a large count blocks etcd's index. A small count spends most of its time
     * on the network.
     */
    public static int pauseFactor(KeyCount last) {
        int min = last.precision() == KeyCount.Precision.AT_LEAST ? BOUNDED_PAUSE_FACTOR : MIN_PAUSE_FACTOR;
        return Math.clamp(last.keys() / KEYS_PER_PAUSE_FACTOR, min, MAX_PAUSE_FACTOR);
    }

    private Instant afterPause(Instant start, int factor) {
        Instant now = clock.instant();
        return now.plus(Duration.between(start, now).multipliedBy(factor));
    }

    private boolean isOutdated() {
        return changedIndex > countedIndex;
    }

    private boolean isDue(Instant time) {
        return !clock.instant().isBefore(time);
    }
}
