package io.e3fx.node.api.http.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.RpcLimits;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.LazyBytes;
import io.e3fx.node.api.http.rpc.LazyMessage;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.api.http.rpc.ServerCall;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Drives one gRPC call as {@link ServerCall} does, without HTTP/2 and flow control. Thread-safe. */
public final class InMemoryCall<Q extends Message, R extends Message> implements Call {

    private final Rpc<Q, R> method;
    private final Map<String, String> metadata;
    private final RpcLimits limits;
    private final Executor threads;
    private final Consumer<Message> responses;
    private final Consumer<CallStatus> end;

    /** The queued requests. An empty optional marks the end of the stream. */
    private final Queue<Optional<Message>> requests = new ConcurrentLinkedQueue<>();

    private final AtomicInteger dueTurns = new AtomicInteger();
    private volatile boolean isCancelled;
    private BidiStream<Q, R> stream;
    private boolean isClosed;

    public InMemoryCall(
            Rpc<Q, R> method,
            Map<String, String> metadata,
            RpcLimits limits,
            Executor threads,
            Consumer<Message> responses,
            Consumer<CallStatus> end) {
        this.method = method;
        this.metadata = metadata;
        this.limits = limits;
        this.threads = threads;
        this.responses = responses;
        this.end = end;
    }

    public void send(List<Message> messages, boolean isLast) {
        messages.forEach(message -> requests.add(Optional.of(message)));
        if (isLast) {
            requests.add(Optional.empty());
        }
        schedule(Runnable::run);
    }

    public void cancel() {
        isCancelled = true;
        schedule(Runnable::run);
    }

    @Override
    public Optional<String> metadata(String name) {
        return Optional.ofNullable(metadata.get(name));
    }

    @Override
    public Optional<String> certificateUser() {
        return Optional.empty();
    }

    @Override
    public Executor pool() {
        return threads;
    }

    @Override
    public void wakeUp() {
        schedule(threads);
    }

    private void schedule(Executor executor) {
        if (dueTurns.getAndIncrement() == 0) {
            executor.execute(() -> {
                do {
                    takeTurn();
                } while (dueTurns.decrementAndGet() > 0);
            });
        }
    }

    private void takeTurn() {
        if (stream == null) {
            stream = method.opener().open(this);
        }
        boolean hasProgressed = true;
        while (hasProgressed && !isClosed) {
            hasProgressed = stream.acceptsRequests() && !requests.isEmpty();
            if (hasProgressed) {
                requests.remove().ifPresentOrElse(this::receive, stream::onHalfClose);
            }
            hasProgressed |= !isClosed && respond();
        }
        if (isCancelled && !isClosed) {
            close();
        }
    }

    @SuppressWarnings("unchecked") // The cast is safe, because the RPC method's own parser produced the request.
    private void receive(Message request) {
        if (request.getSerializedSize() > limits.requestBytes()) {
            end(RpcLimits.tooLong(request.getSerializedSize(), limits.requestBytes()));
        } else {
            stream.receive((Q) request);
        }
    }

    private boolean respond() {
        switch (stream.next()) {
            case ResponseStream.Next.Response(R message) -> {
                stream.onSend(message.getSerializedSize());
                responses.accept(eager(message));
            }
            case ResponseStream.Next.End(CallStatus status) -> end(status);
            case ResponseStream.Next.Nothing() -> {
                return false;
            }
        }
        return true;
    }

    private void end(CallStatus status) {
        stream.onEnd(status);
        close();
        end.accept(status);
    }

    private void close() {
        isClosed = true;
        stream.close();
    }

    /**
     * Converts a {@code LazyMessage} to a regular protobuf message by encoding and parsing it. Uses the server's
     * encoder, because protobuf's own takes quadratic time on a lazily computed repeated field.
     */
    private static Message eager(Message message) {
        if (!(message instanceof LazyMessage)) {
            return message;
        }
        int frameBytes = GrpcFrames.HEAD_BYTES + message.getSerializedSize();
        ByteBuffer frame = new LazyBytes.Reader(GrpcWriter.lazyFrames(List.of(message)), frameBytes).next();
        try {
            return message.getParserForType().parseFrom(frame.position(GrpcFrames.HEAD_BYTES));
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }
}
