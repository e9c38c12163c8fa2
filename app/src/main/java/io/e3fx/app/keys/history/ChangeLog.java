package io.e3fx.app.keys.history;

import io.e3fx.app.session.history.KeyChange;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.KeyHistory.Coverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All changes from some revision until now: read from the history, then continued from the page's watch. The cost of a
 * read is unknown beforehand, so each one only doubles the previous one. Confined to the FX thread.
 */
final class ChangeLog {

    private static final long FIRST_REVISIONS = 160;

    /** After a larger read, only the user starts another one. */
    private static final int MAX_CHEAP_CHANGES = 30_000;

    private static final long MAX_CHEAP_VALUE_BYTES = 16L << 20;

    private final PastKeys past;
    private final PastRevisions store;
    private final Key top;
    private final Latest reading;
    private final Runnable updated;
    private List<KeyChange> changes = new ArrayList<>();
    private Optional<Coverage> coverage = Optional.empty();
    private Optional<EtcdException> failure = Optional.empty();
    private long revisions;
    private boolean isCheap = true;
    private boolean isReading;

    ChangeLog(PastKeys past, PastRevisions store, Key top, Background background, Runnable updated) {
        this.past = past;
        this.store = store;
        this.top = top;
        this.reading = new Latest(background);
        this.updated = updated;
    }

    /** Oldest first for each key. The list grows with the watch; a read replaces it. */
    List<KeyChange> changes() {
        return changes;
    }

    Optional<Coverage> coverage() {
        return coverage;
    }

    Optional<EtcdException> failure() {
        return failure;
    }

    boolean isReading() {
        return isReading;
    }

    boolean hasChangesAfter(long revision) {
        return coverage.filter(read -> read.firstRevision() <= revision + 1).isPresent();
    }

    boolean hasOlder() {
        return coverage.map(Coverage::hasOlder).orElse(true);
    }

    /** Reads further back if that is cheap.  */
    void extendIfCheap(long oldest, long newest) {
        if (!isReading && isCheap && failure.isEmpty() && hasOlder() && revisions < KeyHistory.DEFAULT_REVISIONS) {
            long wanted = Math.clamp(2 * revisions, FIRST_REVISIONS, KeyHistory.DEFAULT_REVISIONS);
            long known = revisions;
            read(wanted, () -> past.log(top, withoutBulkChange(known, wanted, oldest, newest)));
        }
    }

    /**
     * Shortens a read that would reach into a bulk load or a mass delete, possibly to 0 revisions. Counting keys reveals
     * either without scanning the history. Blocks.
     *
     * @param known how many revisions have already been read
     */
    private long withoutBulkChange(long known, long wanted, long oldest, long newest)
            throws EtcdException, InterruptedException {
        long keys = count(newest);
        // The server also sends the revision before the first wanted one.
        long limit = Math.max(oldest, newest - wanted - 1);
        long low = newest - known;
        // Go back in growing steps, because a load and its deletion cancel each other out.
        do {
            if (low <= limit) {
                return wanted;
            }
            low = Math.max(limit, newest - 2 * (newest - low) - 1);
        } while (isCountNear(keys, low));
        long high = newest;
        while (high - low > 1) {
            long middle = low + (high - low) / 2;
            if (isCountNear(keys, middle)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return Math.max(0, newest - high - 1);
    }

    private boolean isCountNear(long keys, long revision) throws EtcdException, InterruptedException {
        return Math.abs(count(revision) - keys) <= MAX_CHEAP_CHANGES;
    }

    private long count(long revision) throws EtcdException, InterruptedException {
        return store.keysAt(revision).countBelow(top).count().keys();
    }

    /** Reads further back whatever it costs, but not more than the needed number of revisions. */
    void extend(long needed) {
        long wanted = Math.min(needed, 2 * Math.max(revisions, isCheap ? KeyHistory.DEFAULT_REVISIONS : 1));
        read(wanted, () -> past.log(top, wanted));
    }

    private void read(long wanted, Retries.Call<PastKeys.Log> call) {
        isReading = true;
        failure = Optional.empty();
        reading.request(
                call,
                log -> {
                    List<KeyChange> watched = changes;
                    changes = new ArrayList<>(log.changes());
                    coverage = Optional.of(log.coverage());
                    watched.forEach(this::append);
                    revisions = log.coverage().lastRevision() - log.coverage().firstRevision() + 1;
                    isCheap = revisions >= wanted
                            && log.changes().size() <= MAX_CHEAP_CHANGES
                            && log.valueBytes() <= MAX_CHEAP_VALUE_BYTES;
                    isReading = false;
                    updated.run();
                },
                problem -> {
                    failure = Optional.of(problem);
                    isReading = false;
                    updated.run();
                });
    }

    /** Adds a change from the watch. Returns false if it was already read. */
    boolean append(KeyChange change) {
        return change.revision() > coverage.map(Coverage::lastRevision).orElse(0L) && changes.add(change);
    }

    void clear() {
        reading.cancel();
        changes = new ArrayList<>();
        coverage = Optional.empty();
        failure = Optional.empty();
        revisions = 0;
        isCheap = true;
        isReading = false;
    }
}
