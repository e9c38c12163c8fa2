package io.e3fx.client.v3.tree;

import io.e3fx.client.Attempt;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.tree.DirectoryNode;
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
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A v3 watch that also reports the creation and deletion of directories. The v3 API has no directories, so a directory
 * is considered to exist while it contains a key. Only directories that a caller has seen are reported.
 *
 * <p>The stream sends no request per event. A leased key is therefore reported with its lease ID but no TTL. After
 * deletes, a batched check finds the directories that have become empty. Events are held back until that check is done.
 * Otherwise, a watch that resumes after the last delivered event could miss a directory's deletion.
 */
public final class ChangeStream implements WatchStream {

    /** The pause between two checks for empty directories. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    /**
     * Limits the memory for events that are held back until the next check for empty directories. When they exceed this
     * size, the check runs early.
     */
    private static final long MAX_HELD_BYTES = 4 << 20;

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
    private final Set<TreePath> directories;
    private final RangeWatch watch;
    private final Reply<Watch> start;
    private final Deque<Event> ready = new ArrayDeque<>();
    private final EmptyDirectories emptied;

    /** The pending read of the next response, which runs on another thread. */
    private @Nullable Future<Optional<WatchResponse>> readAhead;

    private long nextCheckNanos;
    private long heldBytes;
    private volatile long revision;
    private volatile boolean hasBacklog;
    private boolean isFragment;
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
     * @param directories the directories that callers have seen; updated as they are created and emptied
     * @param hasAllKeys whether the watch covers the whole keyspace
     */
    public ChangeStream(V3Calls calls, Set<TreePath> directories, Watch place, RangeWatch watch, boolean hasAllKeys) {
        this.hasAllKeys = hasAllKeys;
        this.calls = calls;
        this.nextCheckNanos = calls.scheduler().nanoTime();
        this.directories = directories;
        this.watch = watch;
        this.start = watch.start().map(_ -> place);
        this.syncedRevision = start.etcdIndex().orElse(0);
        this.emptied = new EmptyDirectories(calls, directories);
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
     * that resumes the watch after a partial revision would miss the rest of it. Also, no check for empty directories
     * may be pending.
     *
     * @return false if the stream ended before the events could be delivered
     */
    private boolean receive() throws EtcdException, InterruptedException {
        heldBytes = 0;
        boolean isComplete = false;
        try {
            while (!isComplete) {
                Optional<WatchResponse> response = readAhead == null ? watch.response() : finish(readAhead);
                if (response.isEmpty()) {
                    return false;
                }
                take(response.get());
                hasBacklog = ready.size() >= BACKLOG_EVENTS;
                if (!isFragment && emptied.hasCandidates() && !respondsBeforeCheck()) {
                    reportEmptied();
                    nextCheckNanos = calls.scheduler().nanoTime() + CHECK_INTERVAL.toNanos();
                }
                isComplete = !isFragment && !emptied.hasCandidates();
            }
            return true;
        } finally {
            if (!isComplete) {
                discardHeld();
            }
        }
    }

    /**
     * Queues the events for directories that have become empty. After a mass delete, each directory's delete event is
     * sent twice: before and after the events of its keys. The first lets a view drop the whole directory at once.
     */
    private void reportEmptied() throws EtcdException, InterruptedException {
        List<Event> events = emptied.remove(revision);
        if (hasBacklog && ready.getFirst().revision() == revision) {
            events.stream().filter(Event::isDelete).forEach(ready::addFirst);
        }
        ready.addAll(events);
    }

    /**
     * Discards the undelivered events and forgets the directories that they created, so that a resumed watch reports
     * these events and directories again.
     */
    private void discardHeld() {
        ready.stream()
                .filter(event -> event.isCreate() && event.node() instanceof DirectoryNode)
                .forEach(event -> directories.remove(event.node().path()));
        ready.clear();
    }

    /** Returns whether another response arrives before the next check for empty directories is due. */
    private boolean respondsBeforeCheck() throws InterruptedException {
        long waitNanos = nextCheckNanos - calls.scheduler().nanoTime();
        return waitNanos > 0 && heldBytes <= MAX_HELD_BYTES && respondsWithin(waitNanos);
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
        isFragment = response.getFragment();
        heldBytes += response.getSerializedSize();
        for (io.e3fx.messages.Event event : response.getEventsList()) {
            batchRevisions += event.getKv().getModRevision() > revision ? 1 : 0;
            revision = Math.max(revision, event.getKv().getModRevision());
            TreePath path = TreeNodes.path(calls, event.getKv().getKey());
            if (event.getType() == io.e3fx.messages.Event.EventType.DELETE) {
                emptied.deleted(path);
            } else {
                noteDirectories(path, event.getKv().getModRevision());
            }
            boolean isShownAsDirectory = directories.contains(path);
            if (isShownAsDirectory && TreeNodes.isMarker(event.getKv())) {
                continue;
            }
            ready.add(TreeNodes.event(isShownAsDirectory ? path.asOwnKey() : path, event));
        }
        if (!isFragment) {
            long header = RangeWatch.isSynced(response, batchRevisions)
                    ? response.getHeader().getRevision()
                    : 0;
            syncedRevision = Math.max(syncedRevision, Math.max(revision, header));
            batchRevisions = 0;
        }
    }

    private void noteDirectories(TreePath path, long createRevision) {
        TreePath directory = path.parent();
        if (!directory.isRoot() && !directories.contains(directory)) {
            noteDirectories(directory, createRevision);
            directories.add(directory);
            ready.add(Event.create(new DirectoryNode(directory, createRevision)));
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
