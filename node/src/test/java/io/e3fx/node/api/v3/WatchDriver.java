package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.messages.WatchCancelRequest;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchProgressRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.ResponseStream.Next;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/** Drives a watch stream directly, without a client or server. */
final class WatchDriver implements Call {
    /** Counts the stream's wake-up requests: each one releases a permit. */
    final Semaphore wakeUps = new Semaphore(0);

    final BidiStream<WatchRequest, Message> stream;

    /** The user in the client certificate. */
    Optional<String> user = Optional.empty();

    WatchDriver(WatchedStore store) {
        this(store, Duration.ofDays(1));
    }

    WatchDriver(WatchedStore store, Duration progressInterval) {
        this(store, store.methods.context, progressInterval);
    }

    /** Uses the given context, whose member may not be ready yet. */
    WatchDriver(WatchedStore store, ServiceContext context, Duration progressInterval) {
        this(store.methods.feed, context, progressInterval);
    }

    WatchDriver(StoreFeed feed, ServiceContext context, Duration progressInterval) {
        stream = new WatcherStream(this, context, feed, progressInterval);
    }

    @Override
    public Optional<String> metadata(String name) {
        return Optional.empty();
    }

    @Override
    public Optional<String> certificateUser() {
        return user;
    }

    @Override
    public Executor pool() {
        return Runnable::run;
    }

    @Override
    public void wakeUp() {
        wakeUps.release();
    }

    WatchResponse create(WatchCreateRequest.Builder request) {
        return exchange(creation(request));
    }

    /** Sends a request and returns the next response. */
    WatchResponse exchange(WatchRequest request) {
        send(request);
        return next().orElseThrow();
    }

    void send(WatchRequest request) {
        assertThat(stream.acceptsRequests()).isTrue();
        stream.receive(request);
    }

    Optional<WatchResponse> next() {
        return switch (stream.next()) {
            case Next.Response<Message>(var response) ->
                Optional.of(WatchResponse.newBuilder().mergeFrom(response).build());
            case Next.Nothing<Message>() -> Optional.empty();
            case Next.End<Message>(var status) -> throw new AssertionError(status);
        };
    }

    /** Returns all responses that are currently available. */
    List<WatchResponse> drain() {
        List<WatchResponse> responses = new ArrayList<>();
        for (var next = next(); next.isPresent(); next = next()) {
            responses.add(next.get());
        }
        return responses;
    }

    static WatchCreateRequest.Builder key(String key) {
        return WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
    }

    static WatchCreateRequest.Builder range(String key, String rangeEnd) {
        return key(key).setRangeEnd(ByteString.copyFromUtf8(rangeEnd));
    }

    static WatchRequest creation(WatchCreateRequest.Builder request) {
        return WatchRequest.newBuilder().setCreateRequest(request).build();
    }

    static WatchRequest cancel(long id) {
        return WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                .build();
    }

    static WatchRequest progress() {
        return WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build();
    }

    /** Summarizes a response: watch ID, revision, kind, and events as {@code key=value} or {@code -key}. */
    static String summary(WatchResponse response) {
        StringBuilder text = new StringBuilder();
        text.append(response.getWatchId())
                .append('@')
                .append(response.getHeader().getRevision());
        if (response.getCreated()) {
            text.append(" created");
        }
        if (response.getCanceled()) {
            text.append(" canceled");
        }
        if (response.getCompactRevision() != 0) {
            text.append(" compacted ").append(response.getCompactRevision());
        }
        if (!response.getCancelReason().isEmpty()) {
            text.append(": ").append(response.getCancelReason());
        }
        response.getEventsList().forEach(event -> {
            String key = event.getKv().getKey().toStringUtf8();
            text.append(
                    switch (event.getType()) {
                        case PUT -> " " + key + "=" + event.getKv().getValue().toStringUtf8();
                        case DELETE -> " -" + key;
                        case UNRECOGNIZED -> " ?";
                    });
            if (event.hasPrevKv()) {
                text.append("<").append(event.getPrevKv().getValue().toStringUtf8());
            }
        });
        return text.append(response.getFragment() ? " …" : "").toString();
    }
}
