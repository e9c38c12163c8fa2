package io.e3fx.client.v3.tree;

import io.e3fx.client.Attempt;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v3.range.RangeWatch;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.WatchResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A v3 watch of the keys below a directory, and of the key that has the directory's name. It reports each put and delete at
 * the key's plain path, and sends no request for it. A leased key is therefore reported with its lease ID but no TTL.
 */
public final class ChangeStream implements WatchStream {

    /**
     * How long {@link #catchUp} waits for a response. etcd sends missed events to watchers every 100 ms; the rest of
     * this time is a margin for busy members.
     */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(2);

    /**
     * The interval between progress requests. They are repeated because etcd drops any that arrive before the watch is
     * synced.
     */
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(100);

    /**
     * The number of undelivered events at which the stream counts as having a backlog. A caller needs noticeable time
     * to process this many.
     */
    private static final int BACKLOG_EVENTS = 5_000;

    /** How many progress requests may go unanswered before {@link #requestProgress} stops sending them. */
    private static final int MAX_UNANSWERED = 3;

    /** Measures the traffic of a stream. */
    public interface Limit {
        /**
         * Counts a response with changes. Returns false to end the stream.
         *
         * @param key the key of the response's last change
         * @param revision the revision of that change
         */
        boolean admits(Key key, int bytes, long revision);
    }

    private final V3Calls calls;
    private final boolean hasAllKeys;

    private final RangeWatch watch;
    private final Reply<Watch> start;
    private final Deque<Event> ready = new ArrayDeque<>();

    /** The pending read of the next response, which runs on another thread. */
    private @Nullable Future<Optional<WatchResponse>> readAhead;

    private volatile long revision;
    private volatile boolean hasBacklog;

    private Limit limit = (_, _, _) -> true;
    private long receivedProgress;
    private volatile long deliveredProgress;
    private int progressRequests;
    private long polledProgress;

    /** The number of revisions received so far in the current watch response, counted across its fragments. */
    private int batchRevisions;

    /** All events up to this revision were received. */
    private long syncedRevision;

    /**
     * Wraps an open watch call.
     *
     * @param calls sends requests to the watched member
     * @param hasAllKeys whether the watch covers the whole keyspace
     */
    public ChangeStream(V3Calls calls, Watch place, RangeWatch watch, boolean hasAllKeys) {
        this.hasAllKeys = hasAllKeys;
        this.calls = calls;
        this.watch = watch;
        this.start = watch.start().map(_ -> place);
        this.syncedRevision = start.etcdIndex().orElse(0);
    }

    @Override
    public Reply<Watch> start() {
        return start;
    }

    /** Sets the limit. Call it before reading the stream. */
    public void limit(Limit next) {
        limit = next;
    }

    /**
     * Advances {@link #progressRevision}. Where progress notifications prove nothing or do not arrive, this reads the
     * member's revision instead: {@code etcd grpc-proxy} rejects the request, and old releases of it panic. Blocks. One
     * thread may call this while another reads the stream.
     */
    public void requestProgress() throws EtcdException, InterruptedException {
        if (progressRequests == 0 && !RangeWatch.hasOrderedProgress(calls)) {
            progressRequests = MAX_UNANSWERED;
        }
        if (deliveredProgress > 0 || progressRequests < MAX_UNANSWERED) {
            progressRequests = Math.min(progressRequests + 1, MAX_UNANSWERED);
            watch.requestProgress();
        } else {
            polledProgress = calls.currentRevision();
        }
    }

    /**
     * The revision of the last progress notification whose preceding events were all delivered, or else the member's
     * revision, whose events may still be on their way; 0 at first. Call it on the thread that requests progress.
     */
    public long progressRevision() {
        return deliveredProgress > 0 ? deliveredProgress : polledProgress;
    }

    /** Passes the responses to the {@link #limit} and discards them, until the stream ends. Sends no request. */
    public void discardAll() throws EtcdException, InterruptedException {
        for (var response = watch.response(); response.isPresent(); response = watch.response()) {
            admit(response.get());
        }
    }

    private void admit(WatchResponse response) throws EtcdException {
        watch.check(response);
        if (response.getEventsCount() > 0) {
            KeyValue last = response.getEventsList().getLast().getKv();
            if (!limit.admits(Pairs.key(last.getKey()), response.getSerializedSize(), last.getModRevision())) {
                close();
            }
        }
    }

    @Override
    public boolean catchUp(long index, Consumer<? super Event> sink) throws EtcdException, InterruptedException {
        boolean requestsProgress = syncedRevision < index && RangeWatch.hasOrderedProgress(calls);
        while (syncedRevision < index) {
            awaitResponse(requestsProgress);
            if (!receive()) {
                return false;
            }
            ready.forEach(sink);
            ready.clear();
            hasBacklog = false;
        }
        return true;
    }

    /**
     * Waits for a watch response. A timeout is a failure, because a silent watch may be lagging rather than caught up.
     */
    private void awaitResponse(boolean requestsProgress) throws EtcdException, InterruptedException {
        for (long i = MAX_SILENCE.dividedBy(PROGRESS_INTERVAL); i > 0; i--) {
            if (requestsProgress) {
                watch.requestProgress();
            }
            if (respondsWithin(PROGRESS_INTERVAL.toNanos())) {
                return;
            }
        }
        close();
        throw GrpcErrors.rejected(
                Reason.COMPACTED,
                "The member did not confirm that the watch has caught up",
                watch.start().value(),
                syncedRevision,
                start.endpoint());
    }

    @Override
    public Optional<Event> next() throws EtcdException, InterruptedException {
        while (ready.isEmpty()) {
            deliveredProgress = receivedProgress;
            if (!receive()) {
                return Optional.empty();
            }
        }
        if (ready.size() == 1) {
            hasBacklog = false;
        }
        return Optional.of(ready.remove());
    }

    /**
     * Receives responses until the queued events can be delivered. The last revision must be complete, because a caller
     * that resumes the watch after a partial revision would miss the rest of it.
     *
     * @return false if the stream ended before the events could be delivered
     */
    private boolean receive() throws EtcdException, InterruptedException {
        boolean isComplete = false;
        try {
            while (!isComplete) {
                Optional<WatchResponse> response = readAhead == null ? watch.response() : finish(readAhead);
                if (response.isEmpty()) {
                    return false;
                }
                take(response.get());
                hasBacklog = ready.size() >= BACKLOG_EVENTS;
                isComplete = !response.get().getFragment();
            }
            return true;
        } finally {
            if (!isComplete) {
                ready.clear();
            }
        }
    }

    private boolean respondsWithin(long waitNanos) throws InterruptedException {
        if (readAhead == null) {
            FutureTask<Optional<WatchResponse>> task = new FutureTask<>(watch::response);
            calls.scheduler().start("watch-read", task);
            readAhead = task;
        }
        try {
            return calls.scheduler().awaitDone(Duration.ofNanos(waitNanos), readAhead);
        } catch (InterruptedException e) {
            close();
            throw e;
        }
    }

    private Optional<WatchResponse> finish(Future<Optional<WatchResponse>> read)
            throws EtcdException, InterruptedException {
        readAhead = null;
        try {
            return read.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof EtcdException failure) {
                throw failure;
            }
            close();
            Attempt attempt = Attempt.of(start.endpoint(), new IOException(e.getCause()));
            throw new UnavailableException(List.of(attempt), e);
        } catch (InterruptedException e) {
            close();
            throw e;
        }
    }

    private void take(WatchResponse response) throws EtcdException {
        admit(response);
        if (response.getEventsCount() == 0 && RangeWatch.isSynced(response, 0)) {
            receivedProgress = response.getHeader().getRevision();
        }
        for (io.e3fx.messages.Event message : response.getEventsList()) {
            TreePath path = TreeNodes.path(calls, message.getKv().getKey());
            Event event = Event.of(path, Pairs.event(path.key(), message));
            ready.add(event);
            // The directory's own key has its own watcher, which says nothing about the progress of the other keys.
            if (!path.equals(start.value().key())) {
                batchRevisions += event.revision() > revision ? 1 : 0;
                revision = Math.max(revision, event.revision());
            }
        }
        if (!response.getFragment()) {
            long header = RangeWatch.isSynced(response, batchRevisions)
                    ? response.getHeader().getRevision()
                    : 0;
            syncedRevision = Math.max(syncedRevision, Math.max(revision, header));
            batchRevisions = 0;
        }
    }

    @Override
    public OptionalLong receivedRevision() {
        return hasAllKeys ? OptionalLong.of(Math.max(revision, start.etcdIndex().orElse(0))) : OptionalLong.empty();
    }

    @Override
    public boolean hasBacklog() {
        return hasBacklog;
    }

    @Override
    public void close() {
        watch.close();
    }
}
