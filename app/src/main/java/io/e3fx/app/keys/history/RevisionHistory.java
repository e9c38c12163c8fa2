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
 * <p>The cost of a history read is unknown beforehand. Aborting the read does not help, because etcd still scans all
 * requested revisions. So reads that the user has not asked for go back only in small steps.
 */
final class RevisionHistory {

    static final int MAX_CHANGES = 250_000;

    /** The most revisions that are read automatically. Older ones are read only at the user's request. */
    static final long MAX_CHEAP_REVISIONS = 2_500;

    /**
     * The number of revisions by which each automatic read extends the history. With etcd's default
     * {@code --max-txn-ops} of 128, one such step adds at most 32,000 puts.
     */
    private static final long STEP_REVISIONS = 250;

    /**
     * The maximum number of changes that all automatic history reads together may receive. Each read repeats the
     * revisions of the previous one, so a change can count several times.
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

    RevisionHistory(Page page, Runnable updated) {
        past = page.session().past().orElseThrow();
        store = page.session().pastRevisions().orElseThrow();
        top = page.cluster().keys().top();
        reading = new Latest(page.context().background());
        this.updated = updated;
    }

    /**
     * Returns the changes. Those of any one key are ordered oldest first. Later watch events are appended to the
     * returned list, whereas a history read creates a new list.
     */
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
     * Returns how many revisions back from the newest the history can be read before it reaches a bulk load or a mass
     * delete; possibly 0. Bulk changes are detected by comparing the key counts of revisions, which avoids scanning the
     * history. Blocks.
     *
     * @param known how many revisions have already been read
     */
    private long withoutBulkChange(long known, long wanted, long oldest, long newest)
            throws EtcdException, InterruptedException {
        long keys = count(newest);
        PastRevisions.Condition isCountNear =
                revision -> Math.abs(count(revision) - keys) <= PastRevisions.MAX_COUNT_DIFFERENCE;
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
     * Reads up to the last {@code needed} revisions, even if that is expensive. One call at most doubles the number of
     * revisions read so far, but may always read twice the default history length.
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

    /**
     * Adds a change that the watch has reported. If a history read has already covered its revision, ignores the change
     * and returns false.
     */
    boolean append(KeyChange change) {
        return change.revision() > coverage.map(Coverage::lastRevision).orElse(0L) && changes.add(change);
    }

    void cancel() {
        reading.cancel();
    }
}
