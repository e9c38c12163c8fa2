package io.e3fx.node.api.http;

import com.google.protobuf.Message;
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
final class ServerCall<Q, R extends Message> extends IteratingCallback implements Call {
    private static final Logger LOG = LoggerFactory.getLogger(ServerCall.class);

    /** Responses are batched up to this size, because HTTP overhead dominates the cost of a single response. */
    private static final int MOST_BYTES = 32 << 10;

    /** The maximum buffer size of a call. Larger responses are encoded in pieces, as the client reads. */
    private static final int MAX_PIECE_BYTES = 64 << 10;

    /** The buffer size of a call when the response memory budget is exhausted. */
    private static final int MIN_PIECE_BYTES = 2 << 10;

    /** The status of a response that exceeds the size limit of protobuf and etcd. */
    private static final CallStatus TOO_LARGE = new CallStatus(
            StatusCode.RESOURCE_EXHAUSTED,
            "grpc: trying to send message larger than max (" + Integer.MAX_VALUE + " bytes)");

    private static final CallStatus TOO_LATE =
            new CallStatus(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
    private static final CallStatus FAILED = new CallStatus(StatusCode.INTERNAL, "internal error");

    private final Request request;
    private final Callback whenOver;
    private final CallWire<Q, R> wire;
    private final Rpc.Opener<Q, R> opener;
    private final Resources resources;
    private final OpenCalls neighbours;
    private volatile @Nullable Thread turn;
    private volatile @Nullable CallStatus refusal;
    private volatile boolean awaitsRequests;
    private volatile boolean isQuiet;
    private volatile Scheduler.@Nullable Task deadline;
    private final List<R> answers = new ArrayList<>();
    private long answersBytes;
    private int reservedBytes;
    private @Nullable BidiStream<Q, R> conversation;
    private boolean heardAll;

    /** The status to send after the pending responses. */
    private @Nullable CallStatus outcome;

    private boolean looksForLeaving;
    private boolean ended;

    /**
     * Creates the call without starting it.
     *
     * @param whenOver completed when the response has been sent or has failed
     */
    ServerCall(Request request, Callback whenOver, CallWire<Q, R> wire, Rpc.Opener<Q, R> opener, Resources resources) {
        this.request = request;
        this.whenOver = whenOver;
        this.wire = wire;
        this.opener = opener;
        this.resources = resources;
        this.neighbours = OpenCalls.beside(request);
    }

    /** Starts the call, which fails with DEADLINE_EXCEEDED after {@code timeout}. */
    void start(Optional<Duration> timeout) {
        // A call may wait indefinitely for its next message, but a stalled transfer times out.
        request.addIdleTimeoutListener(_ -> !isQuiet);
        request.addFailureListener(this::abort);
        neighbours.add(this);
        timeout.ifPresent(time -> deadline =
                request.getComponents().getScheduler().schedule(this::expire, time.toMillis(), TimeUnit.MILLISECONDS));
        iterate();
    }

    private void expire() {
        refusal = TOO_LATE;
        resources.answers().execute(this::iterate);
    }

    @Override
    public Optional<String> metadata(String name) {
        return wire.metadata(name);
    }

    @Override
    public Optional<String> certifiedUser() {
        return wire.certifiedUser();
    }

    @Override
    public Executor pool() {
        return resources.pool();
    }

    @Override
    public void wakeUp() {
        if (Thread.currentThread().equals(turn)) {
            iterate(); // reentrant: only requests another iteration
            return;
        }
        try {
            resources.answers().execute(this::iterate);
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
        isQuiet = false;
        releaseBuffer();
        turn = Thread.currentThread();
        try {
            return takeTurn();
        } catch (RuntimeException e) {
            LOG.error("call failed path={}", request.getHttpURI().getPath(), e);
            return end(FAILED);
        } finally {
            turn = null;
        }
    }

    private Action takeTurn() {
        BidiStream<Q, R> open = conversation;
        if (open == null) {
            open = opener.open(this);
            conversation = open;
        }
        boolean goesOn = outcome == null;
        while (goesOn) {
            outcome = refusal;
            if (outcome != null) {
                break;
            }
            boolean heard = !heardAll && !awaitsRequests && open.takesRequests() && hear(open);
            goesOn = switch (open.next()) {
                case AnswerStream.Next.Answer(R message) -> {
                    answers.add(message);
                    answersBytes += LazyMessage.knownSize(message);
                    yield answersBytes < MOST_BYTES && wire.takesBatches();
                }
                case AnswerStream.Next.End(CallStatus status) -> {
                    outcome = status;
                    yield false;
                }
                case AnswerStream.Next.Nothing() -> heard;
            };
        }
        if (!answers.isEmpty()) {
            send(open);
            answers.clear();
            answersBytes = 0;
            return Action.SCHEDULED;
        }
        CallStatus over = outcome;
        if (over != null) {
            return end(over);
        }
        isQuiet = true;
        if (heardAll && !looksForLeaving) {
            looksForLeaving = true;
            DisconnectNotice.of(request)
                    .ifPresent(client -> client.whenPeerGoes(() -> abort(new EofException("the client disconnected"))));
        }
        return Action.IDLE;
    }

    private void send(BidiStream<Q, R> open) {
        int wantedBytes = (int) Math.min(answersBytes, MAX_PIECE_BYTES);
        if (wantedBytes > MIN_PIECE_BYTES && resources.responses().take(wantedBytes)) {
            reservedBytes = wantedBytes;
        }
        int pieceBytes = Math.max(reservedBytes, MIN_PIECE_BYTES);
        if (answersBytes <= pieceBytes) {
            open.sending((int) answersBytes);
            CallStatus status = outcome;
            if (status == null) {
                wire.write(answers, this);
            } else {
                noteEnd(status);
                wire.writeAndEnd(answers, status, this);
            }
            return;
        }
        List<R> messages = List.copyOf(answers);
        resources.pool().execute(() -> sendInPieces(open, messages, pieceBytes));
    }

    /** Runs on the pool, because finding the size of a {@link LazyMessage} iterates over it. */
    private void sendInPieces(BidiStream<Q, R> open, List<R> messages, int pieceBytes) {
        try {
            long bytes = messages.stream().mapToLong(Message::getSerializedSize).sum();
            if (bytes >= Integer.MAX_VALUE) {
                refusal = TOO_LARGE;
                succeeded();
                return;
            }
            open.sending((int) bytes);
            var reader = new LazyBytes.Reader(wire.encode(messages), pieceBytes);
            new LongAnswer(wire.sink(), () -> new ServerExchange.Piece(reader.next(), false), resources.pool(), this)
                    .start(reader.next());
        } catch (RuntimeException e) {
            LOG.error("call failed path={}", request.getHttpURI().getPath(), e);
            failed(e);
        }
    }

    private void releaseBuffer() {
        if (reservedBytes > 0) {
            resources.responses().giveBack(reservedBytes);
            reservedBytes = 0;
        }
    }

    /** Delivers the next client input to the stream. Returns false if none is available. */
    private boolean hear(BidiStream<Q, R> open) {
        switch (wire.read()) {
            case CallWire.Heard.Message(Q message) -> open.receive(message);
            case CallWire.Heard.End() -> {
                heardAll = true;
                open.receivedAll();
            }
            case CallWire.Heard.Refused(CallStatus status) -> refusal = status;
            case CallWire.Heard.Broken(Throwable cause) -> {
                abort(cause);
                return false;
            }
            case CallWire.Heard.Nothing() -> {
                awaitRequests();
                return false;
            }
        }
        return true;
    }

    private void awaitRequests() {
        awaitsRequests = true;
        request.demand(Invocable.from(InvocationType.NON_BLOCKING, this::requestsHaveCome));
    }

    private void requestsHaveCome() {
        awaitsRequests = false;
        iterate();
    }

    private Action end(CallStatus status) {
        noteEnd(status);
        wire.end(status, this);
        return Action.SCHEDULED;
    }

    private void noteEnd(CallStatus status) {
        ended = true;
        BidiStream<Q, R> open = conversation;
        if (open != null) {
            open.endsWith(status);
        }
    }

    @Override
    protected void onCompleteSuccess() {
        leave();
        whenOver.succeeded();
    }

    @Override
    protected void onCompleteFailure(Throwable cause) {
        leave();
        whenOver.failed(cause);
    }

    private void leave() {
        neighbours.remove(this);
        releaseBuffer();
        Scheduler.Task waiting = deadline;
        if (waiting != null) {
            waiting.cancel();
        }
        BidiStream<Q, R> open = conversation;
        if (open != null) {
            open.close();
        }
        if (looksForLeaving) {
            DisconnectNotice.of(request).ifPresent(DisconnectNotice::stopLooking);
        }
        wire.release();
    }
}
