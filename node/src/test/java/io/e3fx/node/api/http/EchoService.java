package io.e3fx.node.api.http;

import com.google.protobuf.ByteString;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A test service that uses etcd's message types. The fields of a request select how the service responds. Thread-safe.
 */
public final class EchoService {
    public static final CallStatus REJECTION = new CallStatus(StatusCode.OUT_OF_RANGE, "100 % zu spät\n");

    /** Calls that wait for the test to respond. */
    public final BlockingQueue<Responder<RangeResponse>> waiting = new LinkedBlockingQueue<>();

    /** The name of each stream that has closed. */
    public final BlockingQueue<String> closed = new LinkedBlockingQueue<>();

    /** The number of responses that all calls of the {@code Count} method have produced. */
    public final AtomicInteger produced = new AtomicInteger();

    public List<Rpc<?, ?>> methods() {
        return List.of(
                Rpc.unary("/test.Echo/Once", List.of("echo/once"), RangeRequest.getDefaultInstance(), this::once),
                Rpc.serverStreaming(
                        "/test.Echo/Count",
                        List.of("echo/count"),
                        RangeRequest.getDefaultInstance(),
                        (_, request) -> new Counting(request)),
                Rpc.bidirectional(
                        "/test.Echo/Talk",
                        List.of("echo/talk"),
                        WatchRequest.getDefaultInstance(),
                        _ -> new EchoStream(true)),
                Rpc.bidirectional(
                        "/test.Echo/Stay",
                        List.of("echo/stay"),
                        WatchRequest.getDefaultInstance(),
                        _ -> new EchoStream(false)));
    }

    public static RangeRequest request(String key, long limit) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setLimit(limit)
                .build();
    }

    /** Builds a response with the key and a value of the given size. */
    public static RangeResponse response(ByteString key, long bytes) {
        return RangeResponse.newBuilder()
                .addKvs(KeyValue.newBuilder()
                        .setKey(key)
                        .setValue(ByteString.copyFrom(new byte[Math.toIntExact(bytes)])))
                .setCount(1)
                .build();
    }

    private void once(Call call, RangeRequest request, Responder<RangeResponse> responder) {
        switch (request.getKey().toStringUtf8()) {
            case "refuse" -> responder.reject(REJECTION);
            case "wait" -> waiting.add(responder);
            case "fail" -> throw new IllegalStateException("as the test wants it");
            case "token" -> {
                Optional<String> token = call.metadata("token");
                responder.send(response(ByteString.copyFromUtf8(token.orElse("none")), 0));
            }
            default -> responder.send(response(request.getKey(), request.getLimit()));
        }
    }

    /**
     * Sends as many numbered 64 KiB responses as the request's {@code limit} specifies. The stream then ends with an
     * error if the request's key is "refuse", and with OK otherwise.
     */
    private final class Counting implements ResponseStream<RangeResponse> {
        private static final int BYTES = 64 << 10;

        private final RangeRequest request;
        private long next = 1;

        Counting(RangeRequest request) {
            this.request = request;
        }

        @Override
        public Next<RangeResponse> next() {
            if (next > request.getLimit()) {
                boolean rejects = request.getKey().toStringUtf8().equals("refuse");
                return new Next.End<>(rejects ? REJECTION : CallStatus.OK);
            }
            produced.incrementAndGet();
            return new Next.Response<>(response(ByteString.EMPTY, BYTES).toBuilder()
                    .setCount(next++)
                    .build());
        }

        @Override
        public void close() {
            closed.add("count");
        }
    }

    /** Echoes each request's watch ID, and optionally ends when the client half-closes. */
    private final class EchoStream implements BidiStream<WatchRequest, WatchResponse> {
        private final Queue<WatchCreateRequest> open = new ArrayDeque<>();
        private final boolean endsWithClient;
        private boolean isHalfClosed;

        EchoStream(boolean endsWithClient) {
            this.endsWithClient = endsWithClient;
        }

        @Override
        public void receive(WatchRequest request) {
            open.add(request.getCreateRequest());
        }

        @Override
        public void onHalfClose() {
            isHalfClosed = true;
        }

        @Override
        public Next<WatchResponse> next() {
            WatchCreateRequest request = open.poll();
            if (request != null) {
                return new Next.Response<>(WatchResponse.newBuilder()
                        .setWatchId(request.getWatchId())
                        .setCreated(true)
                        .build());
            }
            return isHalfClosed && endsWithClient ? new Next.End<>(CallStatus.OK) : new Next.Nothing<>();
        }

        @Override
        public void close() {
            closed.add("talk");
        }
    }
}
