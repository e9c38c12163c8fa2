package io.e3fx.app.keys.history;

import io.e3fx.app.session.history.KeyChange;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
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
    private final Key top;
    private final Latest reading;
    private final Runnable updated;
    private List<KeyChange> changes = new ArrayList<>();
    private Optional<Coverage> coverage = Optional.empty();
    private Optional<EtcdException> failure = Optional.empty();
    private long revisions;
    private boolean isCheap = true;
    private boolean isReading;

    ChangeLog(PastKeys past, Key top, Background background, Runnable updated) {
        this.past = past;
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

    /** Reads further back if that is cheap. Returns whether a read is in progress. */
    boolean extendIfCheap() {
        if (!isReading && isCheap && failure.isEmpty() && hasOlder() && revisions < KeyHistory.DEFAULT_REVISIONS) {
            read(Math.clamp(2 * revisions, FIRST_REVISIONS, KeyHistory.DEFAULT_REVISIONS));
        }
        return isReading;
    }

    void extend() {
        read(isCheap ? KeyHistory.further(Math.max(revisions, KeyHistory.DEFAULT_REVISIONS)) : 2 * revisions);
    }

    private void read(long wanted) {
        isReading = true;
        failure = Optional.empty();
        reading.request(
                () -> past.log(top, wanted),
                log -> {
                    List<KeyChange> watched = changes;
                    changes = new ArrayList<>(log.changes());
                    coverage = Optional.of(log.coverage());
                    watched.forEach(this::append);
                    revisions = wanted;
                    isCheap = log.changes().size() <= MAX_CHEAP_CHANGES && log.valueBytes() <= MAX_CHEAP_VALUE_BYTES;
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
