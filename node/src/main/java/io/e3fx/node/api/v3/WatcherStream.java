package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.messages.Event;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.LazyMessage;
import io.e3fx.node.faults.ClientFault;
import io.e3fx.node.faults.ClientFaults;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.LazyList;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3Permission;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A client's watch stream. The stream buffers no events. When a watcher's keys change, the watcher is queued unless it
 * is already in the queue. It reads its events from the store once the client is ready for the next response.
 */
final class WatcherStream implements BidiStream<WatchRequest, Message> {
    /**
     * The watch ID in responses that belong to no single watcher: those for all watchers, and rejections of create
     * requests.
     */
    private static final long NO_ID = -1;

    private static final CallStatus FRAGMENTS_DROPPED =
            new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: watch response aborted to free memory");

    private static final CallStatus INJECTED_DISCONNECT =
            new CallStatus(StatusCode.UNAVAILABLE, "e3fx: watch cut by an injected fault");

    /** The lowest possible key, which etcd substitutes for an empty key. */
    private static final ByteString LOWEST_KEY = ByteString.of("\0");

    /**
     * A create request that awaits authorization.
     *
     * @param rejection yields an error if permission is denied or cannot be checked; usually already complete
     */
    private record PendingCreate(
            WatchCreateRequest request, KeyRange keys, CompletableFuture<Optional<CallStatus>> rejection) {}

    private final Call call;
    private final ServiceContext context;
    private final StoreFeed feed;
    private final Duration progressInterval;

    private final ReadyWatchers readyQueue;
    private volatile boolean isProgressDue;

    private final Map<Long, Watcher> watchers = new HashMap<>();
    private long nextId;

    /** The header of the last response, reused by watchers at the same revision. */
    private ResponseHeader header = ResponseHeader.getDefaultInstance();

    private Optional<PendingCreate> pendingCreate = Optional.empty();

    /** The pending response to a create or cancel request, sent before any further events. */
    private Optional<Message> pendingResponse = Optional.empty();

    /**
     * The unsent fragments of a response, which must be sent before any other response. They may keep an old version of
     * the store in memory while the client is not reading, so they are softly referenced.
     */
    private Optional<SoftReference<WatchFragmenter>> fragments = Optional.empty();

    /** The store revision at which the client requested progress; empty if no such request is pending. */
    private OptionalLong progressRequestedAt = OptionalLong.empty();

    /**
     * While a progress request is pending, the stream checks from time to time whether all watchers have caught up.
     * This is the number of watchers to serve before the next check.
     */
    private int watchersUntilCheck;

    private Optional<CompletableFuture<Void>> timer = Optional.empty();

    private final Optional<ClientFaults> faults;
    private final Optional<CompletableFuture<Void>> injectedDisconnect;

    /** The watchers that an injected fault has stalled. Each is queued again when its future completes. */
    private final Map<Watcher, CompletableFuture<Void>> stalled = new HashMap<>();

    WatcherStream(Call call, ServiceContext context, StoreFeed feed, Duration progressInterval) {
        this.call = call;
        this.readyQueue = new ReadyWatchers(call);
        this.context = context;
        this.feed = feed;
        this.progressInterval = progressInterval;
        faults = call.faults();
        injectedDisconnect = faults.map(ClientFaults::nextDisconnect);
        var _ = injectedDisconnect.map(hold -> hold.thenRun(call::wakeUp));
    }

    @Override
    public boolean acceptsRequests() {
        return pendingResponse.isEmpty() && fragments.isEmpty() && pendingCreate.isEmpty();
    }

    @Override
    public void receive(WatchRequest request) {
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> authorize(request.getCreateRequest());
            case CANCEL_REQUEST ->
                pendingResponse = Optional.ofNullable(
                                watchers.get(request.getCancelRequest().getWatchId()))
                        .map(this::cancel);
            case PROGRESS_REQUEST -> {
                progressRequestedAt = OptionalLong.of(feed.revision());
                watchersUntilCheck = 0;
                // Watchers read the store, which may be ahead of the feed. The response then waits for the feed.
                feed.register(call);
            }
            case REQUESTUNION_NOT_SET -> {}
        }
    }

    /** Does nothing: watches continue after the client half-closes. */
    @Override
    public void onHalfClose() {}

    private void authorize(WatchCreateRequest request) {
        ByteString key = KvMessages.bytes(request.getKey());
        KeyRange keys = new KeyRange(key.isEmpty() ? LOWEST_KEY : key, KvMessages.bytes(request.getRangeEnd()));
        CompletableFuture<Optional<CallStatus>> rejection =
                context.rejection(call, new RequiredPermission.Keys(V3Permission.Type.READ, keys));
        pendingCreate = Optional.of(new PendingCreate(request, keys, rejection));
        if (!rejection.isDone()) {
            var _ = rejection.thenRun(call::wakeUp);
        }
    }

    private WatchResponse create(WatchCreateRequest request, KeyRange keys, Optional<CallStatus> forbidden) {
        long revision = keyspace().revision();
        Optional<String> rejection = forbidden.map(CallStatus::toGoString).or(() -> rejection(request, keys));
        if (rejection.isPresent()) {
            return response(NO_ID, revision)
                    .setCreated(true)
                    .setCanceled(true)
                    .setCancelReason(rejection.get())
                    .build();
        }
        long id = request.getWatchId() == 0 ? freeId() : request.getWatchId();
        long start = request.getStartRevision() == 0 ? revision + 1 : request.getStartRevision();
        Watcher watcher = new Watcher(readyQueue, feed.reader(), id, keys, request, start, revision);
        watchers.put(id, watcher);
        if (feed.register(watcher) >= start) {
            watcher.markChanged(start);
        }
        if (request.getProgressNotify() && timer.isEmpty()) {
            startTimer();
        }
        return response(id, revision).setCreated(true).build();
    }

    /** Returns etcd's error message if the watcher cannot be created. */
    private Optional<String> rejection(WatchCreateRequest request, KeyRange keys) {
        if (request.getStartRevision() < 0) {
            return Optional.of("mvcc: required revision has been compacted");
        }
        if (keys.isEmpty()) {
            return Optional.of("mvcc: watcher range is empty");
        }
        if (request.getWatchId() != 0 && watchers.containsKey(request.getWatchId())) {
            return Optional.of("mvcc: duplicate watch ID provided on the WatchStream");
        }
        return feed.isFull() ? Optional.of("etcdserver: too many requests") : Optional.empty();
    }

    private long freeId() {
        while (watchers.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private WatchResponse cancel(Watcher watcher) {
        remove(watcher);
        return response(watcher.id(), keyspace().revision()).setCanceled(true).build();
    }

    private void remove(Watcher watcher) {
        watchers.remove(watcher.id());
        feed.unregister(watcher);
        Optional.ofNullable(stalled.remove(watcher)).ifPresent(hold -> hold.cancel(false));
    }

    private void startTimer() {
        CompletableFuture<Void> started = new CompletableFuture<>();
        timer = Optional.of(started);
        var _ = started.completeOnTimeout(null, progressInterval.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(() -> {
                    isProgressDue = true;
                    readyQueue.wakeUp();
                });
    }

    @Override
    public Next<Message> next() {
        readyQueue.clearWakeUp();
        if (injectedDisconnect.isPresent() && injectedDisconnect.get().isDone()) {
            return new Next.End<>(INJECTED_DISCONNECT);
        }
        if (fragments.isPresent()) {
            WatchFragmenter rest = fragments.get().get();
            return rest == null ? new Next.End<>(FRAGMENTS_DROPPED) : new Next.Response<>(nextFragment(rest));
        }
        if (pendingResponse.isEmpty()
                && pendingCreate.isPresent()
                && pendingCreate.get().rejection().isDone()) {
            PendingCreate pending = pendingCreate.get();
            pendingCreate = Optional.empty();
            Optional<CallStatus> rejection = pending.rejection().join();
            if (rejection.isPresent() && rejection.get().code() == StatusCode.UNAVAILABLE) {
                return new Next.End<>(rejection.get());
            }
            pendingResponse = Optional.of(create(pending.request(), pending.keys(), rejection));
        }
        if (isProgressDue) {
            isProgressDue = false;
            startTimer();
            watchers.values().stream().filter(Watcher::isProgressDue).forEach(readyQueue::add);
        }
        Optional<Message> response = pendingResponse.isPresent() ? pendingResponse : update();
        pendingResponse = Optional.empty();
        return response.<Next<Message>>map(Next.Response::new).orElseGet(Next.Nothing::new);
    }

    /**
     * Returns the next response to send. If the client has requested progress and all watchers have caught up, that is
     * the progress response. Otherwise it is the response of the next ready watcher.
     */
    private Optional<Message> update() {
        while (true) {
            if (progressRequestedAt.isPresent() && watchersUntilCheck-- == 0) {
                Optional<Message> progress = requestedProgress();
                if (progress.isPresent()) {
                    return progress;
                }
                // This iteration serves the first of the ready watchers.
                watchersUntilCheck = Math.max(0, readyQueue.size() - 1);
            }
            Watcher watcher = readyQueue.poll();
            if (watcher == null) {
                return Optional.empty();
            }
            Optional<Message> response =
                    watchers.get(watcher.id()) == watcher && !stall(watcher) ? update(watcher) : Optional.empty();
            if (response.isPresent()) {
                return response;
            }
        }
    }

    /**
     * Returns the response to the pending progress request, if all watchers have caught up. As in etcd, the request is
     * dropped if a watcher starts at a future revision.
     */
    private Optional<Message> requestedProgress() {
        long required = watchers.values().stream()
                .mapToLong(Watcher::minProgressRevision)
                .reduce(progressRequestedAt.orElseThrow(), Math::max);
        if (required > keyspace().revision()) {
            endProgressRequest();
            return Optional.empty();
        }
        long seen = minSyncedRevision();
        if (seen < required || watchers.values().stream().anyMatch(this::stall)) {
            return Optional.empty();
        }
        endProgressRequest();
        return Optional.of(response(NO_ID, seen).build());
    }

    private void endProgressRequest() {
        progressRequestedAt = OptionalLong.empty();
        feed.unregister(call);
    }

    /** Sets the watcher aside if an injected fault stalls it, and returns whether it did. */
    private boolean stall(Watcher watcher) {
        if (faults.isEmpty() || faults.get().isIdle()) {
            return false;
        }
        Optional<CompletableFuture<Void>> hold = faults.get()
                .hold(ClientFault.Kind.STALL_WATCHES, ClientFaults.Traffic.BACKGROUND, watcher.keys()::overlapsPrefix);
        hold.ifPresent(held -> {
            Optional.ofNullable(stalled.put(watcher, held)).ifPresent(earlier -> earlier.cancel(false));
            var _ = held.thenRun(() -> {
                readyQueue.add(watcher);
                readyQueue.wakeUp();
            });
        });
        return hold.isPresent();
    }

    /** Returns the revision up to which all watchers have sent their events. */
    private long minSyncedRevision() {
        // Read the feed's revision before the watchers' revisions. This order ensures that every watcher has been
        // notified of all changes up to the feed's revision.
        long announced = feed.revision();
        return watchers.values().stream().mapToLong(Watcher::syncedRevision).reduce(announced, Math::min);
    }

    private Optional<Message> update(Watcher watcher) {
        return switch (watcher.read(feed.revision(), this::keyspace)) {
            case Watcher.Update.None() -> Optional.empty();
            case Watcher.Update.Events update -> Optional.of(withEvents(watcher, update));
            case Watcher.Update.Compacted(long revision) -> {
                remove(watcher);
                yield Optional.of(response(watcher.id(), 0)
                        .setCanceled(true)
                        .setCompactRevision(revision)
                        .build());
            }
        };
    }

    private Message withEvents(Watcher watcher, Watcher.Update.Events update) {
        WatchResponse.Builder response = response(watcher.id(), update.revision());
        List<Event> events = update.events();
        if (watcher.acceptsFragments()) {
            return nextFragment(new WatchFragmenter(response.build(), events));
        }
        return events instanceof LazyList || update.encoded() != null
                ? new LazyMessage(response.build(), WatchResponse.EVENTS_FIELD_NUMBER, events, update.encoded())
                : response.addAllEvents(events).build();
    }

    private WatchResponse nextFragment(WatchFragmenter rest) {
        WatchResponse fragment = rest.next();
        fragments = fragment.getFragment() ? Optional.of(new SoftReference<>(rest)) : Optional.empty();
        return fragment;
    }

    private WatchResponse.Builder response(long watchId, long revision) {
        Applied applied = applied();
        if (header.getRevision() != revision
                || header.getRaftTerm() != applied.raftTerm()
                || header.getMemberId() == 0) {
            header = context.header(applied, revision);
        }
        return WatchResponse.newBuilder().setHeader(header).setWatchId(watchId);
    }

    private Keyspace keyspace() {
        return applied().state().v3().keyspace();
    }

    private Applied applied() {
        return context.member().consensus().applied();
    }

    @Override
    public void close() {
        endProgressRequest();
        List.copyOf(watchers.values()).forEach(this::remove);
        injectedDisconnect.ifPresent(hold -> hold.cancel(false));
        timer.ifPresent(started -> started.cancel(false));
    }
}
