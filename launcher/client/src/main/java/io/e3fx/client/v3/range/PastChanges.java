package io.e3fx.client.v3.range;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.KeyHistory.Coverage;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.RangeBatches;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.WatchResponse;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads past changes from one member, using a watch that starts at an earlier revision. Confined to one thread.
 *
 * <p>etcd does not announce the end of the past events. The read is known to be complete once the watch delivers one of
 * these:
 *
 * <ul>
 *   <li>the range's last change
 *   <li>a batch of events that is smaller than etcd's maximum
 *   <li>a progress notification, from a server that never sends one ahead of pending events
 * </ul>
 *
 * <p>For a range without changes, none of these may arrive. The read then times out and is reported as unconfirmed.
 */
public final class PastChanges {

    /**
     * How long to wait for a watch response. etcd sends past events to watchers every 100 ms, but a busy member takes
     * longer.
     */
    private static final Duration SILENCE = Duration.ofSeconds(2);

    /**
     * The interval between progress requests. They are repeated because etcd drops any that arrive before the watch is
     * synced.
     */
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(100);

    /** etcd's default {@code --max-txn-ops}. */
    private static final int MAX_TXN_OPS = 128;

    /** The revision of an empty store. The first change gets the next revision. */
    private static final long EMPTY_REVISION = 1;

    private final V3Calls calls;
    private final Key watched;
    private final long newest;
    private final long maxRevisions;
    private final boolean wantsPrevious;
    private final Consumer<? super WriteEvent> sink;
    private long compacted;

    /** The revision up to which the current range has been read. All wanted changes up to it have been delivered. */
    private long seen;

    /**
     * Prepares to read up to {@code maxRevisions} revisions, ending at {@code newest}.
     *
     * @param calls sends requests to a member that has applied {@code newest}
     */
    public PastChanges(
            V3Calls calls,
            Key watched,
            long newest,
            long maxRevisions,
            boolean wantsPrevious,
            Consumer<? super WriteEvent> sink) {
        this.calls = calls;
        this.watched = watched;
        this.newest = newest;
        this.maxRevisions = maxRevisions;
        this.wantsPrevious = wantsPrevious;
        this.sink = sink;
    }

    /**
     * Delivers the changes to the watched key and to the keys in {@code below}. Skips keys that the user may not read.
     */
    public Coverage read(Optional<ByteRange> below) throws EtcdException, InterruptedException {
        ByteString name = Pairs.bytes(watched.bytes());
        boolean isConfirmed = true;
        for (ByteRange range : below.isEmpty() ? List.of(ByteRange.singleKey(name)) : ranges(name, below.get())) {
            isConfirmed &= read(
                    range,
                    key -> below.isEmpty() || key.equals(name) || below.get().contains(key));
        }
        long before = baseRevision();
        return new Coverage(before == EMPTY_REVISION ? 1 : before + 1, newest, compacted > 0, isConfirmed);
    }

    /** Returns the revision after which changes are read. */
    private long baseRevision() {
        return Math.max(Math.max(compacted, EMPTY_REVISION), newest - maxRevisions);
    }

    /**
     * Returns the ranges to watch for a key such as {@code /app} and its prefix {@code /app/}. Normally one range
     * covers both. If an unrelated key such as {@code /app-old/a} sorts between them, returns separate ranges to
     * exclude that key.
     */
    private List<ByteRange> ranges(ByteString name, ByteRange below) throws EtcdException, InterruptedException {
        if (!name.isEmpty()) {
            for (ByteRange between : calls.readableOf(new ByteRange(ByteRange.after(name), below.from()))) {
                if (count(between, newest) > 0) {
                    List<ByteRange> ranges = new ArrayList<>(calls.readableOf(ByteRange.singleKey(name)));
                    ranges.addAll(calls.readableOf(below));
                    return ranges;
                }
            }
        }
        return calls.readableOf(new ByteRange(name, below.end()));
    }

    /** Delivers the changes in one range, and returns whether they are known to be complete. */
    private boolean read(ByteRange range, Predicate<ByteString> isWanted) throws EtcdException, InterruptedException {
        seen = baseRevision();
        OptionalLong last = lastChange(range);
        boolean requestsProgress = last.isEmpty() && RangeWatch.hasOrderedProgress(calls);
        while (seen < last.orElse(newest)) {
            // Start the watch at seen, although only seen + 1 and later are wanted. A compaction at exactly seen + 1
            // drops that revision's deletions and previous values, and etcd reports it only to a watch that starts
            // earlier. The overlap also helps when the watch is reopened after a full batch of events: etcd repeats the
            // last revision, so a response is certain to arrive.
            long start = seen;
            try (RangeWatch stream =
                    RangeWatch.open(calls, List.of(range), watched.toString(calls.separator()), start, wantsPrevious)) {
                follow(stream, range, last, requestsProgress, isWanted);
            }
            if (seen == start) {
                return false;
            }
            if (seen == compacted && last.isEmpty()) {
                last = lastChange(range);
            }
        }
        return true;
    }

    /**
     * Delivers the watch's events and advances {@link #seen}. Returns when the watch catches up, reports a compaction
     * or times out.
     */
    private void follow(
            RangeWatch stream,
            ByteRange range,
            OptionalLong last,
            boolean requestsProgress,
            Predicate<ByteString> isWanted)
            throws EtcdException, InterruptedException {
        while (seen < last.orElse(newest)) {
            Optional<Thread> timeout =
                    last.isEmpty() ? Optional.of(timeout(stream, range, seen, requestsProgress)) : Optional.empty();
            Optional<WatchResponse> response;
            try {
                response = stream.response();
            } finally {
                timeout.ifPresent(Thread::interrupt);
            }
            if (response.isEmpty() && timeout.isPresent()) {
                return;
            }
            WatchResponse first = response.orElseThrow(() -> endedEarly(stream));
            if (first.getCompactRevision() > 0) {
                compacted = first.getCompactRevision();
                seen = Math.max(seen, compacted);
                return;
            }
            seen = Math.max(seen, deliver(stream, first, isWanted));
        }
    }

    /** Delivers all fragments of one response, and returns the revision up to which all changes have been delivered. */
    private long deliver(RangeWatch stream, WatchResponse first, Predicate<ByteString> isWanted)
            throws EtcdException, InterruptedException {
        long revision = 0;
        int revisions = 0;
        WatchResponse fragment = first;
        while (true) {
            stream.check(fragment);
            for (io.e3fx.messages.Event event : fragment.getEventsList()) {
                KeyValue pair = event.getKv();
                revisions += pair.getModRevision() > revision ? 1 : 0;
                revision = pair.getModRevision();
                if (revision > seen && isWanted.test(pair.getKey())) {
                    sink.accept(Pairs.event(Pairs.key(pair.getKey()), event));
                }
            }
            if (!fragment.getFragment()) {
                break;
            }
            fragment = stream.response().orElseThrow(() -> endedEarly(stream));
        }
        return RangeWatch.isSynced(first, revisions)
                ? Math.max(revision, first.getHeader().getRevision())
                : revision;
    }

    private static UnavailableException endedEarly(RangeWatch stream) {
        IOException end = new EOFException("the history ended early");
        return new UnavailableException(stream.start().endpoint(), end);
    }

    /**
     * Returns the revision of the range's last change, if it is cheap to find. A result of {@link #seen} or less means
     * that there are no new changes.
     */
    private OptionalLong lastChange(ByteRange range) throws EtcdException, InterruptedException {
        if (seen >= newest || range.equals(ByteRange.ALL)) {
            return OptionalLong.of(newest);
        }
        if (!range.equals(ByteRange.singleKey(range.from()))) {
            return OptionalLong.empty();
        }
        RangeRequest.Builder key = request(range, newest).setKeysOnly(true);
        List<KeyValue> now = calls.call(V3Method.RANGE, key.build()).value().getKvsList();
        if (!now.isEmpty()) {
            return OptionalLong.of(now.getFirst().getModRevision());
        }
        return newest - seen > KeyHistory.DEFAULT_REVISIONS ? OptionalLong.empty() : lastDeletion(range);
    }

    /**
     * Finds the revision at which a key was last deleted, by checking whether it existed at each earlier revision. etcd
     * serves these count-only reads from its index, so they do not block writes.
     */
    private OptionalLong lastDeletion(ByteRange key) throws EtcdException, InterruptedException {
        for (long top = newest - 1; top >= seen; top -= MAX_TXN_OPS) {
            List<RangeRequest> counts = new ArrayList<>();
            for (long revision = top; revision >= seen && revision > top - MAX_TXN_OPS; revision--) {
                counts.add(request(key, revision).setCountOnly(true).build());
            }
            List<RangeResponse> found;
            try {
                found = RangeBatches.read(calls, List.of(counts));
            } catch (RejectedException _) {
                // Give up: either a requested revision is compacted, or the transaction exceeds the server's
                // --max-txn-ops.
                return OptionalLong.empty();
            }
            for (int i = 0; i < found.size(); i++) {
                if (found.get(i).getCount() > 0) {
                    return OptionalLong.of(top - i + 1);
                }
            }
        }
        return OptionalLong.of(seen);
    }

    /**
     * Starts a timer thread that closes the watch if no response arrives; interrupt the thread to cancel it. The
     * timeout grows with the number of revisions requested.
     */
    private Thread timeout(RangeWatch stream, ByteRange range, long since, boolean requestsProgress) {
        int steps = Long.SIZE - Long.numberOfLeadingZeros(Math.max(1, maxRevisions / KeyHistory.DEFAULT_REVISIONS));
        return calls.scheduler().start("watch-timeout", () -> {
            try {
                for (long i = SILENCE.multipliedBy(steps).dividedBy(PROGRESS_INTERVAL); i > 0; i--) {
                    if (requestsProgress) {
                        stream.requestProgress();
                    }
                    calls.scheduler().sleep(PROGRESS_INTERVAL);
                }
                // Close the watch only if the key count is the same at both revisions. A different count means that
                // events are still to come: etcd is slow to build the response for a large deletion.
                if (count(range, since) == count(range, newest)) {
                    stream.close();
                }
            } catch (EtcdException _) {
                stream.close();
            } catch (InterruptedException _) {
                // The timer was cancelled because a response arrived.
            }
        });
    }

    private long count(ByteRange range, long revision) throws EtcdException, InterruptedException {
        RangeRequest count = request(range, revision).setCountOnly(true).build();
        return calls.call(V3Method.RANGE, count).value().getCount();
    }

    private static RangeRequest.Builder request(ByteRange range, long revision) {
        return RangeReader.request(range).setRevision(revision);
    }
}
