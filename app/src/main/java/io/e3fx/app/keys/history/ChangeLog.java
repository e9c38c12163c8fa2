package io.e3fx.app.keys.history;

import io.e3fx.app.page.Page;
import io.e3fx.app.session.history.KeyChange;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.KeyHistory.Coverage;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All key changes from some past revision until now. Past changes are read from etcd's history, and new ones come from
 * the page's watch. Confined to the FX thread.
 *
 * <p>Automatic history reads go back in small steps. Their cost is unknown beforehand, and etcd scans all requested
 * revisions even if the client stops reading.
 */
final class ChangeLog {

    static final int MAX_CHANGES = 250_000;

    /** The most revisions that are read automatically. Older ones are read only at the user's request. */
    static final long MAX_CHEAP_REVISIONS = 2_500;

    /**
     * How many revisions further back each automatic history read goes. With etcd's default {@code --max-txn-ops}, this
     * many revisions contain at most 32,000 puts.
     */
    private static final long STEP_REVISIONS = 250;

    /**
     * The threshold for detecting a bulk load or a mass delete. An automatic history read does not go back to a
     * revision whose key count differs from the current count by more than this number.
     */
    private static final int MAX_COUNT_DIFFERENCE = 30_000;

    /**
     * The maximum total of changes that automatic history reads may receive. A change can count several times, because
     * each read covers the previous read's revisions again.
     */
    private static final int MAX_CHEAP_CHANGES = 20_000;

    private static final long MAX_CHEAP_VALUE_BYTES = 32L << 20;

    /**
     * An automatic history read is aborted if it receives more changes than this. That can happen if the server's
     * {@code --max-txn-ops} is above the default.
     */
    private static final int MAX_AUTOMATIC_CHANGES = 65_000;

    private final PastKeys past;
    private final PastRevisions store;
    private final TreePath top;
    private final Latest reading;
    private final Runnable updated;
    private List<KeyChange> changes = new ArrayList<>();
    private Optional<Coverage> coverage = Optional.empty();
    private Optional<EtcdException> failure = Optional.empty();
    private long revisions;
    private long readChanges;
    private long readValueBytes;
    private boolean isCheap = true;
    private boolean isReading;

    ChangeLog(Page page, Runnable updated) {
        past = page.session().past().orElseThrow();
        store = page.session().pastRevisions().orElseThrow();
        top = page.cluster().keys().top();
        reading = new Latest(page.context().background());
        this.updated = updated;
    }

    /** Returns the changes, oldest first for each key. Watch events append to this list; a history read replaces it. */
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

    /** Reads older history, unless an earlier read has shown that this would be expensive. */
    void extendIfCheap(long oldest, long newest) {
        if (!isReading && isCheap && failure.isEmpty() && hasOlder() && revisions < MAX_CHEAP_REVISIONS) {
            long wanted = revisions + STEP_REVISIONS;
            long known = revisions;
            read(wanted, () -> past.log(top, withoutBulkChange(known, wanted, oldest, newest), MAX_AUTOMATIC_CHANGES));
        }
    }

    /**
     * Returns how many revisions (possibly 0) can be read without reaching a bulk load or a mass delete. Detects those
     * by comparing key counts, which needs no scan of the history. Blocks.
     *
     * @param known how many revisions have already been read
     */
    private long withoutBulkChange(long known, long wanted, long oldest, long newest)
            throws EtcdException, InterruptedException {
        long keys = count(newest);
        PastRevisions.Condition isCountNear = revision -> Math.abs(count(revision) - keys) <= MAX_COUNT_DIFFERENCE;
        // Check one extra revision, because a history read also receives the revision before the first wanted one.
        long limit = Math.max(oldest, newest - wanted - 1);
        long low = newest - known;
        // Compare the key count at several earlier revisions, not only at the oldest. A single comparison would miss a
        // bulk load whose keys were later deleted.
        do {
            if (low <= limit) {
                return wanted;
            }
            low = Math.max(limit, newest - 2 * (newest - low) - 1);
        } while (isCountNear.holdsAt(low));
        return Math.max(0, newest - new PastRevisions.Range(low, newest).bisect(isCountNear) - 1);
    }

    private long count(long revision) throws EtcdException, InterruptedException {
        return store.keysAt(revision).count(top.ranges()).count().keys();
    }

    /**
     * Reads the last {@code needed} revisions, even if that is expensive. The number is capped at twice the revisions
     * already read or twice the default history length, whichever is greater.
     */
    void extend(long needed) {
        long wanted = Math.min(needed, 2 * Math.max(revisions, KeyHistory.DEFAULT_REVISIONS));
        read(wanted, () -> past.log(top, wanted, MAX_CHANGES));
    }

    /** Reads more of the older history. Use this when the number of revisions needed is unknown. */
    void extend() {
        extend(isCheap ? Long.MAX_VALUE : 2 * Math.max(revisions, 1));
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
                    readChanges += log.changes().size();
                    readValueBytes += log.valueBytes();
                    isCheap = revisions >= wanted
                            && readChanges + log.changes().size() <= MAX_CHEAP_CHANGES
                            && readValueBytes + log.valueBytes() <= MAX_CHEAP_VALUE_BYTES;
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

    void cancel() {
        reading.cancel();
    }
}
