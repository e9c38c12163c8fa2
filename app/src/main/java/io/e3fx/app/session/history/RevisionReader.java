package io.e3fx.app.session.history;

import io.e3fx.app.session.history.RevisionChanges.Effort;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.KeyHistory.Coverage;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.Markers;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads what one revision changed at or below a path. Used once, by one thread. */
final class RevisionReader {

    private static final int MAX_EVENTS = 1_000;
    private static final long MAX_VALUE_BYTES = 8L << 20;

    /** How far apart the later revisions are whose keys are counted. */
    private static final long SAMPLE_REVISIONS = 1_000;

    private final EtcdRevisions store;
    private final TreePath top;
    private final long revision;
    private final List<Event> first = new ArrayList<>();
    private final RevisionTally tally = new RevisionTally();
    private long valueBytes;

    RevisionReader(EtcdRevisions store, TreePath top, long revision) {
        this.store = store;
        this.top = top;
        this.revision = revision;
    }

    /** Blocks. */
    RevisionChanges read(Effort effort) throws EtcdException, InterruptedException {
        long newest = store.client().confirm().etcdIndex().orElse(1);
        if (revision > newest) {
            return new RevisionChanges.Future(newest);
        }
        if (revision == 1) {
            // This is the empty store.
            return new RevisionChanges.Found(List.of(), List.of(), /* isConfirmed= */ true);
        }
        try {
            // A compaction at the revision itself already drops its deletions.
            var _ = store.client().at(revision - 1).confirm();
            Optional<RevisionChanges> skipped = effort == Effort.CHEAP ? whyExpensive(newest) : Optional.empty();
            return skipped.isPresent() ? skipped.get() : readHistory();
        } catch (RejectedException rejected) {
            if (rejected.is(Reason.COMPACTED)) {
                return new RevisionChanges.Compacted();
            }
            throw rejected;
        }
    }

    /** Compares key counts, which etcd takes from its index without blocking writes. */
    private Optional<RevisionChanges> whyExpensive(long newest) throws EtcdException, InterruptedException {
        if (newest - revision >= KeyHistory.DEFAULT_REVISIONS) {
            return Optional.of(new RevisionChanges.Distant(newest - revision));
        }
        long keys = count(revision);
        long added = keys - count(revision - 1);
        if (isBulk(added)) {
            return Optional.of(new RevisionChanges.Bulk(added));
        }
        // The watch also receives the previous revision, and etcd scans all later ones.
        OptionalLong earlier = countIfKept(revision - 2);
        if (earlier.isPresent() && isBulk(keys - earlier.getAsLong())) {
            return Optional.of(new RevisionChanges.NearBulk());
        }
        for (long from = revision; from < newest; from += SAMPLE_REVISIONS) {
            if (isBulk(count(Math.min(from + SAMPLE_REVISIONS, newest)) - keys)) {
                return Optional.of(new RevisionChanges.NearBulk());
            }
        }
        return Optional.empty();
    }

    private static boolean isBulk(long difference) {
        return Math.abs(difference) > PastRevisions.MAX_COUNT_DIFFERENCE;
    }

    private OptionalLong countIfKept(long at) throws EtcdException, InterruptedException {
        if (at < 1) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(count(at));
        } catch (RejectedException rejected) {
            if (rejected.is(Reason.COMPACTED)) {
                return OptionalLong.empty();
            }
            throw rejected;
        }
    }

    private long count(long at) throws EtcdException, InterruptedException {
        return store.keysAt(at).count(top.ranges()).count().keys();
    }

    private RevisionChanges readHistory() throws EtcdException, InterruptedException {
        KeyAccess keys = store.keysAt(revision);
        Coverage coverage = store.client()
                .readRevision(
                        top.key(),
                        top.range(),
                        revision,
                        change -> add(Markers.event(keys.locate(change.node().key()), change)));
        if (coverage.firstRevision() > revision) {
            return new RevisionChanges.Compacted();
        }
        return new RevisionChanges.Found(List.copyOf(first), tally.groups(), coverage.isConfirmed());
    }

    private void add(Event event) {
        tally.accept(KeyChange.of(event));
        valueBytes += event.node().valueBytes();
        boolean fits = first.size() < MAX_EVENTS && valueBytes <= MAX_VALUE_BYTES;
        if (fits || first.isEmpty()) {
            first.add(event);
        }
    }
}
