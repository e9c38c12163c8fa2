package io.e3fx.node.api.v3;

import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.ResponseStream;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a large result that is read from one immutable state, without blocking writes. Each part is built on the
 * server's thread pool after the previous part has been consumed.
 */
final class PartSender<M> implements ResponseStream<M>, Responder<PartSender.Parts<M>> {
    private static final Logger LOG = LoggerFactory.getLogger(PartSender.class);

    /** An iterator over the parts of a result that have not been sent yet. It is never called concurrently. */
    interface Parts<M> {
        /** Returns the next part, or nothing after the last one. */
        Optional<M> next() throws IOException;
    }

    private final Call call;
    private final String subject;
    private final AtomicReference<Next<M>> ready = new AtomicReference<>(new Next.Nothing<>());

    /** The unsent parts. Softly referenced, so that a client that stops reading cannot keep an old state in memory. */
    private SoftReference<@Nullable Parts<M>> rest = new SoftReference<>(null);

    /** Creates a sender. {@code subject} names the result in error messages, such as "snapshot". */
    PartSender(Call call, String subject) {
        this.call = call;
        this.subject = subject;
    }

    @Override
    public void send(Parts<M> parts) {
        rest = new SoftReference<>(parts);
        call.pool().execute(this::buildPart);
    }

    @Override
    public void reject(CallStatus status) {
        offer(new Next.End<>(status));
    }

    @Override
    public Next<M> next() {
        Next<M> next = ready.getAndSet(new Next.Nothing<>());
        if (next instanceof Next.Response) {
            call.pool().execute(this::buildPart);
        }
        return next;
    }

    private void buildPart() {
        Parts<M> parts = rest.get();
        if (parts == null) {
            reject(new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: " + subject + " aborted to free memory"));
            return;
        }
        try {
            offer(parts.next().<Next<M>>map(Next.Response::new).orElseGet(() -> new Next.End<>(CallStatus.OK)));
        } catch (IOException | RuntimeException e) {
            LOG.error("cannot encode a {}", subject, e);
            reject(new CallStatus(StatusCode.INTERNAL, "etcdserver: cannot encode the " + subject));
        }
    }

    private void offer(Next<M> next) {
        ready.set(next);
        call.wakeUp();
    }
}
