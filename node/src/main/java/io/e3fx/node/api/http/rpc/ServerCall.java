package io.e3fx.node.api.http.rpc;

import com.google.protobuf.Message;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.LargeResponse;
import io.e3fx.node.api.http.Resources;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.connection.DisconnectNotifier;
import io.e3fx.node.api.http.connection.SharedHost;
import io.e3fx.node.faults.ClientFaults;
import io.e3fx.node.stats.ClientStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.IteratingCallback;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An in-flight call. Alternates between reading requests and sending responses, at the client's pace. Holds no thread
 * while waiting.
 */
public final class ServerCall<Q, R extends Message> extends IteratingCallback implements Call {
    private static final Logger LOG = LoggerFactory.getLogger(ServerCall.class);

    /** Responses are batched up to this size, because HTTP overhead dominates the cost of a single response. */
    private static final int MAX_BATCH_BYTES = 32 << 10;

    /** The maximum buffer size of a call. Larger responses are encoded in pieces, as the client reads. */
    private static final int MAX_PIECE_BYTES = 64 << 10;

    /** The buffer size of a call when the response memory budget is exhausted. */
    private static final int MIN_PIECE_BYTES = 2 << 10;

    /** The error status for a response that is larger than protobuf and etcd allow. */
    private static final CallStatus TOO_LARGE = new CallStatus(
            StatusCode.RESOURCE_EXHAUSTED,
            "grpc: trying to send message larger than max (" + Integer.MAX_VALUE + " bytes)");

    private static final CallStatus TIMED_OUT =
            new CallStatus(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
    private static final CallStatus FAILED = new CallStatus(StatusCode.INTERNAL, "internal error");

    private final Request request;
    private final Callback onComplete;
    private final CallWire<Q, R> wire;
    private final Rpc.Opener<Q, R> opener;
    private final Resources resources;
    private final OpenCalls openCalls;
    private volatile @Nullable Thread processingThread;
    private volatile @Nullable CallStatus rejection;
    private volatile boolean awaitsRequests;
    private volatile boolean isWaiting;
    private volatile Scheduler.@Nullable Task deadline;
    private final List<R> batch = new ArrayList<>();
    private long batchBytes;
    private int reservedBytes;
    private @Nullable BidiStream<Q, R> bidiStream;
    private boolean isHalfClosed;

    /** The status to send after the pending responses. */
    private @Nullable CallStatus outcome;

    private boolean detectsDisconnect;
    private boolean ended;

    /**
     * Creates the call without starting it.
     *
     * @param onComplete completed when the response has been sent or has failed
     */
    public ServerCall(
            Request request, Callback onComplete, CallWire<Q, R> wire, Rpc.Opener<Q, R> opener, Resources resources) {
        this.request = request;
        this.onComplete = onComplete;
        this.wire = wire;
        this.opener = opener;
        this.resources = resources;
        this.openCalls = OpenCalls.of(request);
    }

    /** Starts the call, which fails with DEADLINE_EXCEEDED after {@code timeout}. */
    public void start(Optional<Duration> timeout) {
        // Ignore Jetty's idle timeout while the call is between messages. The timeout should end the call only if the
        // transfer of a message stalls.
        request.addIdleTimeoutListener(_ -> !isWaiting);
        request.addFailureListener(this::abort);
        openCalls.add(this);
        timeout.ifPresent(time -> deadline =
                request.getComponents().getScheduler().schedule(this::expire, time.toMillis(), TimeUnit.MILLISECONDS));
        iterate();
    }

    private void expire() {
        rejection = TIMED_OUT;
        resources.completions().execute(this::iterate);
    }

    @Override
    public Optional<String> metadata(String name) {
        return wire.metadata(name);
    }

    @Override
    public Optional<String> certificateUser() {
        return wire.certificateUser();
    }

    @Override
    public Optional<String> sharedHost() {
        return SharedHost.of(request);
    }

    @Override
    public ClientStats.Origin origin() {
        return ServerExchange.origin(request);
    }

    @Override
    public Optional<ClientFaults> faults() {
        return resources.faultsFor(request);
    }

    @Override
    public Executor pool() {
        return resources.pool();
    }

    @Override
    public void wakeUp() {
        if (Thread.currentThread().equals(processingThread)) {
            iterate(); // process() is running on this thread, so this only schedules its next iteration.
            return;
        }
        try {
            resources.completions().execute(this::iterate);
        } catch (RejectedExecutionException e) {
            LOG.debug("call resumed after the server stopped", e);
        }
    }

    @Override
    public InvocationType getInvocationType() {
        return InvocationType.NON_BLOCKING;
    }

    @Override
    protected Action process() {
        if (ended) {
            return Action.SUCCEEDED;
        }
        isWaiting = false;
        releaseBuffer();
        processingThread = Thread.currentThread();
        try {
            return advance();
        } catch (RuntimeException e) {
            LOG.error("call failed path={}", request.getHttpURI().getPath(), e);
            return end(FAILED);
        } finally {
            processingThread = null;
        }
    }

    private Action advance() {
        BidiStream<Q, R> stream = bidiStream;
        if (stream == null) {
            stream = opener.open(this);
            bidiStream = stream;
        }
        boolean hasMore = outcome == null;
        while (hasMore) {
            outcome = rejection;
            if (outcome != null) {
                break;
            }
            boolean hasReceived = !isHalfClosed && !awaitsRequests && stream.acceptsRequests() && readRequest(stream);
            hasMore = switch (stream.next()) {
                case ResponseStream.Next.Response(R message) -> {
                    batch.add(message);
                    batchBytes += LazyMessage.knownSize(message);
                    yield batchBytes < MAX_BATCH_BYTES && wire.supportsBatches();
                }
                case ResponseStream.Next.End(CallStatus status) -> {
                    outcome = status;
                    yield false;
                }
                case ResponseStream.Next.Nothing() -> hasReceived;
            };
        }
        if (!batch.isEmpty()) {
            send(stream);
            batch.clear();
            batchBytes = 0;
            return Action.SCHEDULED;
        }
        CallStatus finalStatus = outcome;
        if (finalStatus != null) {
            return end(finalStatus);
        }
        isWaiting = true;
        if (isHalfClosed && !detectsDisconnect) {
            detectsDisconnect = true;
            DisconnectNotifier.of(request)
                    .ifPresent(client -> client.onDisconnect(() -> abort(new EofException("the client disconnected"))));
        }
        return Action.IDLE;
    }

    private void send(BidiStream<Q, R> stream) {
        int wantedBytes = (int) Math.min(batchBytes, MAX_PIECE_BYTES);
        if (wantedBytes > MIN_PIECE_BYTES && resources.responses().tryReserve(wantedBytes)) {
            reservedBytes = wantedBytes;
        }
        int pieceBytes = Math.max(reservedBytes, MIN_PIECE_BYTES);
        if (batchBytes <= pieceBytes) {
            stream.onSend((int) batchBytes);
            CallStatus status = outcome;
            if (status == null) {
                wire.write(batch, this);
            } else {
                markEnded(status);
                wire.writeAndEnd(batch, status, this);
            }
            return;
        }
        List<R> messages = List.copyOf(batch);
        resources.pool().execute(() -> sendInPieces(stream, messages, pieceBytes));
    }

    /**
     * Encodes and sends large responses piece by piece. Runs on the thread pool, because computing the size of a
     * {@link LazyMessage} requires a slow pass over all its elements.
     */
    private void sendInPieces(BidiStream<Q, R> stream, List<R> messages, int pieceBytes) {
        try {
            long bytes = messages.stream().mapToLong(Message::getSerializedSize).sum();
            if (bytes >= Integer.MAX_VALUE) {
                rejection = TOO_LARGE;
                succeeded();
                return;
            }
            stream.onSend((int) bytes);
            var reader = new LazyBytes.Reader(wire.encode(messages), pieceBytes);
            new LargeResponse(wire.sink(), () -> new ServerExchange.Piece(reader.next(), false), resources.pool(), this)
                    .start(reader.next());
        } catch (RuntimeException e) {
            LOG.error("call failed path={}", request.getHttpURI().getPath(), e);
            failed(e);
        }
    }

    private void releaseBuffer() {
        if (reservedBytes > 0) {
            resources.responses().release(reservedBytes);
            reservedBytes = 0;
        }
    }

    /** Delivers the next client input to the stream. Returns false if none is available. */
    private boolean readRequest(BidiStream<Q, R> stream) {
        switch (wire.read()) {
            case CallWire.Inbound.Message(Q message) -> stream.receive(message);
            case CallWire.Inbound.End() -> {
                isHalfClosed = true;
                stream.onHalfClose();
            }
            case CallWire.Inbound.Rejected(CallStatus status) -> rejection = status;
            case CallWire.Inbound.Broken(Throwable cause) -> {
                abort(cause);
                return false;
            }
            case CallWire.Inbound.Nothing() -> {
                awaitRequests();
                return false;
            }
        }
        return true;
    }

    private void awaitRequests() {
        awaitsRequests = true;
        request.demand(Invocable.from(InvocationType.NON_BLOCKING, this::onRequestsAvailable));
    }

    private void onRequestsAvailable() {
        awaitsRequests = false;
        iterate();
    }

    private Action end(CallStatus status) {
        markEnded(status);
        wire.end(status, this);
        return Action.SCHEDULED;
    }

    private void markEnded(CallStatus status) {
        ended = true;
        BidiStream<Q, R> stream = bidiStream;
        if (stream != null) {
            stream.onEnd(status);
        }
    }

    @Override
    protected void onCompleteSuccess() {
        cleanUp();
        onComplete.succeeded();
    }

    @Override
    protected void onCompleteFailure(Throwable cause) {
        cleanUp();
        onComplete.failed(cause);
    }

    private void cleanUp() {
        openCalls.remove(this);
        releaseBuffer();
        Scheduler.Task waiting = deadline;
        if (waiting != null) {
            waiting.cancel();
        }
        BidiStream<Q, R> stream = bidiStream;
        if (stream != null) {
            stream.close();
        }
        if (detectsDisconnect) {
            DisconnectNotifier.of(request).ifPresent(DisconnectNotifier::stopDetecting);
        }
        wire.release();
    }
}
