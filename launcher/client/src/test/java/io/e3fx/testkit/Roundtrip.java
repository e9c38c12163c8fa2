package io.e3fx.testkit;

import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.HttpChannel;
import io.e3fx.client.transport.HttpHeaders;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.node.api.http.server.InMemoryServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** One request and its response between a client and a member, including any injected faults. Thread-safe. */
final class Roundtrip implements InMemoryServer.HttpSink, Flow.Subscription {

    private final TestMember member;
    private final Flow.Subscriber<List<ByteBuffer>> body;
    private final CompletableFuture<HttpChannel.Head> head = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final DelayLine uplink;
    private final DelayLine execution;
    private final DelayLine downlink;
    private volatile Hold requests = Hold.released();
    private volatile Hold responses = Hold.released();
    private volatile Optional<Runnable> beforeDrop = Optional.empty();

    Roundtrip(VirtualScheduler clock, TestMember member, Flow.Subscriber<List<ByteBuffer>> body) {
        this.member = member;
        this.body = body;
        uplink = new DelayLine(clock);
        execution = new DelayLine(clock);
        downlink = new DelayLine(clock);
        body.onSubscribe(this);
    }

    /** Delays each message on the link, and each of the client's messages again when it has reached the member. */
    void delay(Supplier<Duration> oneWay, Supplier<Duration> atMember) {
        uplink.setDelay(oneWay);
        execution.setDelay(atMember);
        downlink.setDelay(oneWay);
    }

    void holdRequest(Hold hold) {
        requests = hold;
    }

    void holdResponse(Hold hold) {
        responses = hold;
    }

    void dropResponse(Runnable before) {
        beforeDrop = Optional.of(before);
    }

    /** Adds this round trip to {@code open} until it completes. */
    void register(Set<Roundtrip> open) {
        open.add(this);
        onEnd(() -> open.remove(this));
    }

    void onEnd(Runnable action) {
        var _ = ended.thenRun(action);
    }

    void toMember(Runnable delivery) {
        if (!ended.isDone()) {
            uplink.pass(() -> requests.pass(() -> execution.pass(() -> member.whenRunning(delivery))));
        }
    }

    private void toClient(Runnable delivery) {
        member.whenRunning(() -> downlink.pass(() -> responses.pass(() -> {
            if (!ended.isDone()) {
                beforeDrop.ifPresentOrElse(this::drop, delivery);
            }
        })));
    }

    private void drop(Runnable before) {
        before.run();
        abort();
    }

    HttpChannel.Head awaitHead(VirtualScheduler clock, Duration timeout) throws IOException, InterruptedException {
        try {
            if (!clock.awaitDone(timeout, head)) {
                abort();
                throw new NoResponseException(timeout, new TimeoutException());
            }
            return head.get();
        } catch (InterruptedException e) {
            abort();
            throw e;
        } catch (ExecutionException e) {
            throw (IOException) e.getCause();
        }
    }

    @Override
    public void head(int status, Map<String, List<String>> headers) {
        toClient(() -> head.complete(new HttpChannel.Head(status, new HttpHeaders(headers))));
    }

    @Override
    public void content(ByteBuffer bytes) {
        toClient(() -> body.onNext(List.of(bytes)));
    }

    @Override
    public void end() {
        toClient(() -> {
            ended.complete(null);
            body.onComplete();
        });
    }

    void abort() {
        SocketException reset = new SocketException("Connection reset");
        fail(new IOException(FailureText.ofTransfer(reset), reset));
    }

    void refuse() {
        fail(refused());
    }

    static NotSentException refused() {
        ConnectException cause = new ConnectException("Connection refused");
        return new NotSentException(FailureText.of(cause), cause);
    }

    private void fail(IOException failure) {
        if (ended.complete(null)) {
            body.onError(failure);
            head.completeExceptionally(failure);
        }
    }

    @Override
    public void request(long count) {
        // There is no flow control.
    }

    @Override
    public void cancel() {
        if (!ended.isDone()) {
            abort();
        }
    }
}
