package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.messages.Event;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.BidiStream;
import io.e3fx.node.api.http.Call;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.LazyMessage;
import io.e3fx.node.api.http.StatusCode;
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
 * A client's watch stream. It buffers no events: a watcher whose keys have changed is queued once, and reads from the
 * store when the client is ready for the next response.
 */
final class WatcherStream implements BidiStream<WatchRequest, Message> {
    /** The watch ID of a response that applies to all watchers or rejects a create request. */
    private static final long NO_ID = -1;

    private static final CallStatus FRAGMENTS_DROPPED =
            new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: watch response aborted to free memory");

    /** The lowest possible key, which etcd substitutes for an empty key. */
    private static final ByteString LOWEST_KEY = ByteString.of("\0");

    /**
     * A create request that awaits authorization.
     *
     * @param refusal yields an error if permission is denied or cannot be checked; usually already complete
     */
    private record Wish(WatchCreateRequest request, KeyRange keys, CompletableFuture<Optional<CallStatus>> refusal) {}

    private final Call call;
    private final ServiceContext context;
    private final StoreFeed feed;
    private final Duration progressInterval;

    private final ReadyWatchers line;
    private volatile boolean isProgressDue;

    private final Map<Long, Watcher> watchers = new HashMap<>();
    private long nextId;

    /** The header of the last response, reused by watchers at the same revision. */
    private ResponseHeader header = ResponseHeader.getDefaultInstance();

    private Optional<Wish> wish = Optional.empty();

    /** The pending response to a create or cancel request, sent before any further events. */
    private Optional<Message> due = Optional.empty();

    /**
     * The rest of a fragmented response, which clients expect before anything else. Softly referenced, because it may keep an
     * old version of the store reachable for a client that does not read.
     */
    private Optional<SoftReference<WatchFragmenter>> fragments = Optional.empty();

    /** The revision at the time of a pending progress request. */
    private OptionalLong progressAsked = OptionalLong.empty();

    /** The number of watchers to serve before checking again whether all have reached that revision. */
    private int watchersBeforeLook;

    private Optional<CompletableFuture<Void>> timer = Optional.empty();

    WatcherStream(Call call, ServiceContext context, StoreFeed feed, Duration progressInterval) {
        this.call = call;
        this.line = new ReadyWatchers(call);
        this.context = context;
        this.feed = feed;
        this.progressInterval = progressInterval;
    }

    @Override
    public boolean takesRequests() {
        return due.isEmpty() && fragments.isEmpty() && wish.isEmpty();
    }

    @Override
    public void receive(WatchRequest request) {
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> ask(request.getCreateRequest());
            case CANCEL_REQUEST ->
                due = Optional.ofNullable(
                                watchers.get(request.getCancelRequest().getWatchId()))
                        .map(this::cancel);
            case PROGRESS_REQUEST -> {
                progressAsked = OptionalLong.of(feed.revision());
                watchersBeforeLook = 0;
            }
            case REQUESTUNION_NOT_SET -> {}
        }
    }

    /** Does nothing: watches continue after the client half-closes. */
    @Override
    public void receivedAll() {}

    private void ask(WatchCreateRequest request) {
        ByteString key = KvMessages.bytes(request.getKey());
        KeyRange keys = new KeyRange(key.isEmpty() ? LOWEST_KEY : key, KvMessages.bytes(request.getRangeEnd()));
        CompletableFuture<Optional<CallStatus>> refusal =
                context.refusal(call, new RequiredPermission.Keys(V3Permission.Type.READ, keys));
        wish = Optional.of(new Wish(request, keys, refusal));
        if (!refusal.isDone()) {
            var _ = refusal.thenRun(call::wakeUp);
        }
    }

    private WatchResponse create(WatchCreateRequest request, KeyRange keys, Optional<CallStatus> forbidden) {
        long revision = keyspace().revision();
        Optional<String> refusal = forbidden.map(CallStatus::inGo).or(() -> refusal(request, keys));
        if (refusal.isPresent()) {
            return answer(NO_ID, revision)
                    .setCreated(true)
                    .setCanceled(true)
                    .setCancelReason(refusal.get())
                    .build();
        }
        long id = request.getWatchId() == 0 ? freeId() : request.getWatchId();
        long start = request.getStartRevision() == 0 ? revision + 1 : request.getStartRevision();
        Watcher watcher = new Watcher(line, feed.reader(), id, keys, request, start, revision);
        watchers.put(id, watcher);
        if (feed.join(watcher) >= start) {
            watcher.changed(start);
        }
        if (request.getProgressNotify() && timer.isEmpty()) {
            startTimer();
        }
        return answer(id, revision).setCreated(true).build();
    }

    /** Returns etcd's error message if the watcher cannot be created. */
    private Optional<String> refusal(WatchCreateRequest request, KeyRange keys) {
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
        return answer(watcher.id(), keyspace().revision()).setCanceled(true).build();
    }

    private void remove(Watcher watcher) {
        watchers.remove(watcher.id());
        feed.leave(watcher);
    }

    private void startTimer() {
        CompletableFuture<Void> started = new CompletableFuture<>();
        timer = Optional.of(started);
        var _ = started.completeOnTimeout(null, progressInterval.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(() -> {
                    isProgressDue = true;
                    line.wakeUp();
                });
    }

    @Override
    public Next<Message> next() {
        line.awake();
        if (fragments.isPresent()) {
            WatchFragmenter rest = fragments.get().get();
            return rest == null ? new Next.End<>(FRAGMENTS_DROPPED) : new Next.Answer<>(nextFragment(rest));
        }
        if (due.isEmpty() && wish.isPresent() && wish.get().refusal().isDone()) {
            Wish asked = wish.get();
            wish = Optional.empty();
            Optional<CallStatus> refusal = asked.refusal().join();
            if (refusal.isPresent() && refusal.get().code() == StatusCode.UNAVAILABLE) {
                return new Next.End<>(refusal.get());
            }
            due = Optional.of(create(asked.request(), asked.keys(), refusal));
        }
        if (isProgressDue) {
            isProgressDue = false;
            startTimer();
            watchers.values().stream().filter(Watcher::isProgressDue).forEach(line::add);
        }
        Optional<Message> answer = due.isPresent() ? due : news();
        due = Optional.empty();
        return answer.<Next<Message>>map(Next.Answer::new).orElseGet(Next.Nothing::new);
    }

    /**
     * Returns the response of the next ready watcher, or a requested progress response once all watchers have caught
     * up.
     */
    private Optional<Message> news() {
        while (true) {
            if (progressAsked.isPresent() && watchersBeforeLook-- == 0) {
                long seen = seenByAll();
                if (seen >= progressAsked.getAsLong()) {
                    progressAsked = OptionalLong.empty();
                    return Optional.of(answer(NO_ID, seen).build());
                }
                watchersBeforeLook = line.size();
            }
            Watcher watcher = line.poll();
            if (watcher == null) {
                return Optional.empty();
            }
            Optional<Message> answer = watchers.get(watcher.id()) == watcher ? news(watcher) : Optional.empty();
            if (answer.isPresent()) {
                return answer;
            }
        }
    }

    /** Returns the revision up to which all watchers have sent their events. */
    private long seenByAll() {
        // Read this first: every watcher has already been notified of its changes up to this revision.
        long announced = feed.revision();
        return watchers.values().stream().mapToLong(Watcher::seen).reduce(announced, Math::min);
    }

    private Optional<Message> news(Watcher watcher) {
        return switch (watcher.read(feed.revision(), this::keyspace)) {
            case Watcher.News.None() -> Optional.empty();
            case Watcher.News.Events news -> Optional.of(withEvents(watcher, news));
            case Watcher.News.Compacted(long revision) -> {
                remove(watcher);
                yield Optional.of(answer(watcher.id(), 0)
                        .setCanceled(true)
                        .setCompactRevision(revision)
                        .build());
            }
        };
    }

    private Message withEvents(Watcher watcher, Watcher.News.Events news) {
        WatchResponse.Builder answer = answer(watcher.id(), news.revision());
        List<Event> events = news.events();
        if (watcher.takesParts()) {
            return nextFragment(new WatchFragmenter(answer.build(), events));
        }
        return events instanceof LazyList || news.encoded() != null
                ? new LazyMessage(answer.build(), WatchResponse.EVENTS_FIELD_NUMBER, events, news.encoded())
                : answer.addAllEvents(events).build();
    }

    private WatchResponse nextFragment(WatchFragmenter rest) {
        WatchResponse fragment = rest.next();
        fragments = fragment.getFragment() ? Optional.of(new SoftReference<>(rest)) : Optional.empty();
        return fragment;
    }

    private WatchResponse.Builder answer(long watchId, long revision) {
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
        watchers.values().forEach(feed::leave);
        timer.ifPresent(started -> started.cancel(false));
    }
}
