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
 * A client's stream of watchers. It keeps no events: watchers whose keys have changed stand in a line, each once, and read from the
 * store when the client takes the next answer.
 */
final class WatcherStream implements BidiStream<WatchRequest, Message> {
    /** Stands for all watchers, and for one that was refused. */
    private static final long NO_ID = -1;

    private static final CallStatus FRAGMENTS_DROPPED =
            new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: watch response aborted to free memory");

    /** The lowest key: etcd takes it for an empty one. */
    private static final ByteString LOWEST_KEY = ByteString.of("\0");

    /**
     * A watcher that is to be created.
     *
     * @param refusal why its client may not have it, or why this member can't say; mostly known at once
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

    /** That of the last response; the watchers of one revision share it. */
    private ResponseHeader header = ResponseHeader.getDefaultInstance();

    private Optional<Wish> wish = Optional.empty();

    /** The next answer, before all else: the answer to a request. */
    private Optional<Message> due = Optional.empty();

    /**
     * The rest of a fragmented response, which clients expect before anything else. Softly referenced, because it may keep an
     * old version of the store reachable for a client that does not read.
     */
    private Optional<SoftReference<WatchFragmenter>> fragments = Optional.empty();

    /** The revision at which the client asked for progress, until it has an answer. */
    private OptionalLong progressAsked = OptionalLong.empty();

    /** After so many watchers it is worth a look whether all have come that far. */
    private int watchersBeforeLook;

    private Optional<CompletableFuture<Void>> timer = Optional.empty();

    /**
     * A stream without watchers.
     *
     * @param progressInterval for watchers that want to be notified of progress
     */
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

    /** The client may go on listening. */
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

    /** Why a watcher can't be created, in etcd's words. */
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

    /** The news of the next watcher in the line, or else how far all of them are. */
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

    /** All watchers have told their events up to this revision. */
    private long seenByAll() {
        // Asked first: whose keys have changed up to here knows it then.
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
