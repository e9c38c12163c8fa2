package io.e3fx.client.v2;

import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.http.Failover;
import io.e3fx.client.http.JsonLines;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Response;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.Watch;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** A watch that ends with its first event. */
record LongPoll(Failover failover) {

    // A watch that closes within this time after opening counts as a failure. A later close does not count, because
    // proxies routinely close idle watches.
    private static final Duration SHORT_WATCH = Duration.ofSeconds(1);
    private static final int MAX_SHORT_WATCHES = 5;

    /** Waits at most {@code maxWait} for one event. Implements {@link V2Client#poll}. */
    Reply<Optional<Event>> poll(Watch watch, Duration maxWait) throws EtcdException, InterruptedException {
        try (Response response = failover.open(request(watch))) {
            response.body().idleTimeout(Optional.of(maxWait));
            JsonLines<V2Response> lines = new JsonLines<>(response, KeysCodec::response);
            try {
                Optional<Event> event = lines.next().map(V2Response::event);
                if (event.isEmpty()) {
                    throw new IOException("the member closed the watch");
                }
                return response.reply(event);
            } catch (SocketTimeoutException e) {
                if (lines.isBetweenEvents()) {
                    return response.reply(Optional.empty());
                }
                throw lost(response, e);
            } catch (IOException e) {
                throw lost(response, e);
            }
        }
    }

    /** Waits for one event, without a timeout. Implements {@link V2Client#await}. */
    Reply<V2Response> await(Watch watch) throws EtcdException, InterruptedException {
        Watch next = watch;
        int shortLived = 0;
        while (true) {
            long started = failover.scheduler().nanoTime();
            try (Response response = failover.open(request(next))) {
                response.body().idleTimeout(Optional.empty());
                OptionalLong etcdIndex = response.reply(next).etcdIndex();
                if (next.waitIndex().isEmpty() && etcdIndex.isPresent()) {
                    next = next.from(etcdIndex.getAsLong() + 1);
                }
                try {
                    Optional<V2Response> event = new JsonLines<>(response, KeysCodec::response).next();
                    if (event.isPresent()) {
                        return response.reply(event.get());
                    }
                    throw new IOException("the member closed the watch");
                } catch (IOException e) {
                    boolean isShort = failover.scheduler().nanoTime() - started < SHORT_WATCH.toNanos();
                    shortLived = isShort ? shortLived + 1 : 0;
                    UnavailableException lost = lost(response, e);
                    if (shortLived >= MAX_SHORT_WATCHES) {
                        throw lost;
                    }
                }
            }
        }
    }

    /** Builds the request that waits for one event of the watch. */
    static Request request(Watch watch) {
        Request request = Request.ofDirectory(
                        Request.Method.GET, watch.key().bytes().text())
                .query("wait", "true");
        if (watch.scope() == Watch.Scope.SUBTREE) {
            request = request.query("recursive", "true");
        }
        return watch.waitIndex().isPresent()
                ? request.query("waitIndex", Long.toString(watch.waitIndex().getAsLong()))
                : request;
    }

    private static UnavailableException lost(Response response, IOException e) throws InterruptedException {
        if (EndpointRotation.isInterruption(e)) {
            throw EndpointRotation.interruption(e);
        }
        return new UnavailableException(response.endpoint(), e);
    }
}
