package io.e3fx.node.recovery;

import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.snapshot.WalRun;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.DoubleConsumer;

/**
 * The result of applying the WAL to a starting point. Immutable.
 *
 * @param index the last entry that was applied
 * @param certainRevision the revision after the last applied entry that is recorded as committed
 * @param unrecordedCount the number of applied entries after that one
 */
record Replay(
        StartingPoint start,
        Stores stores,
        long index,
        long certainRevision,
        long unrecordedCount,
        boolean hasV2Writes) {

    /** Returns the replay of no entries. */
    static Replay of(StartingPoint start, Stores stores) {
        return new Replay(start, stores, start.index(), stores.revision(), 0, false);
    }

    long term() {
        return start.run()
                .filter(run -> run.contains(index))
                .map(run -> run.term(index))
                .orElse(start.term());
    }

    /**
     * Continues up to an index, but stops before the entry that would exceed a revision.
     *
     * @param revisions receives each request that makes a revision, with the stores after it
     */
    Replay until(long lastIndex, long maxRevision, BiConsumer<LoggedRequest, Stores> revisions, DoubleConsumer progress)
            throws IOException, InterruptedException {
        Replay done = this;
        LaggingIndex lag = new LaggingIndex(index);
        while (done.index < lastIndex) {
            WalRun run = start.run().orElseThrow();
            WalRun.Entry entry = run.entry(done.index + 1);
            LoggedRequest request = LoggedRequest.of(entry);
            Stores next = done.stores.apply(request);
            if (start.term() == 0 && lag.mayHaveWritten(entry.index(), request, done.stores, next, run)) {
                next = next.uncertain();
            }
            if (next.revision() > maxRevision) {
                break;
            }
            if (next.revision() > done.stores.revision()) {
                revisions.accept(request, next);
            }
            boolean isCommitted = entry.index() <= run.commitIndex();
            done = new Replay(
                    start,
                    next,
                    entry.index(),
                    isCommitted ? next.revision() : done.certainRevision,
                    done.unrecordedCount + (isCommitted ? 0 : 1),
                    done.hasV2Writes || request == LoggedRequest.Other.V2_WRITE);
            progress.accept((double) (done.index - index) / (lastIndex - index));
        }
        return done;
    }

    Replay with(Stores other) {
        return new Replay(
                start, other, index, Math.min(certainRevision, other.revision()), unrecordedCount, hasV2Writes);
    }
}
