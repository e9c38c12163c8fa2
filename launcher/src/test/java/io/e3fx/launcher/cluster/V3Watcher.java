package io.e3fx.launcher.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Watches all keys of the v3 API at one member from the first revision on, and goes on where it was when the member comes back. */
final class V3Watcher implements AutoCloseable {
    static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final long PAUSE_MILLIS = 100;

    private final ManagedChannel channel;
    private final Consumer<Change> listener;
    private final List<Change> changes = Collections.synchronizedList(new ArrayList<>());
    private volatile Optional<String> failure = Optional.empty();
    private volatile long next = 1;
    private volatile boolean isClosed;

    /** One event. Its value is empty for a deletion. */
    record Change(long revision, Event.EventType type, String key, String value) {
        private static Change of(Event event) {
            return new Change(
                    event.getKv().getModRevision(),
                    event.getType(),
                    event.getKv().getKey().toString(UTF_8),
                    event.getKv().getValue().toString(UTF_8));
        }
    }

    /**
     * Begins to watch.
     *
     * @param listener is told of each change, too
     */
    V3Watcher(ManagedChannel channel, Consumer<Change> listener) {
        this.channel = channel;
        this.listener = listener;
        watch();
    }

    /** All that it was told up to this revision, in this order. */
    List<Change> changes(long revision) {
        synchronized (changes) {
            return changes.stream()
                    .filter(change -> change.revision() <= revision)
                    .toList();
        }
    }

    /** The first revision that it has not seen. */
    long next() {
        return next;
    }

    /** What a watcher must never be told, if it was. */
    Optional<String> failure() {
        return failure;
    }

    private void watch() {
        WatchCreateRequest all = WatchCreateRequest.newBuilder()
                .setKey(ALL)
                .setRangeEnd(ALL)
                .setStartRevision(next)
                .build();
        WatchGrpc.newStub(channel)
                .watch(new Answers())
                .onNext(WatchRequest.newBuilder().setCreateRequest(all).build());
    }

    /** Those of one stream. */
    private final class Answers implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse answer) {
            if (answer.getCanceled()) {
                failure = Optional.of("canceled: " + answer);
            }
            for (Event event : answer.getEventsList()) {
                Change change = Change.of(event);
                changes.add(change);
                listener.accept(change);
            }
            if (answer.getEventsCount() > 0) {
                // All changes of a revision are in one answer.
                next = changes.getLast().revision() + 1;
            }
        }

        @Override
        public void onError(Throwable error) {
            if (!isClosed) {
                channel.resetConnectBackoff();
                CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                        .execute(V3Watcher.this::watch);
            }
        }

        @Override
        public void onCompleted() {
            onError(new IllegalStateException("the member has ended the stream"));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        channel.shutdownNow();
    }
}
