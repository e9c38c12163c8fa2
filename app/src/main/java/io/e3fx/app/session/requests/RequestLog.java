package io.e3fx.app.session.requests;

import io.e3fx.client.http.Request;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Exchange;
import io.e3fx.client.transport.RequestListener;
import java.net.URI;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/** Converts a client's request notifications to {@link LoggedRequest}s, masking passwords. Thread-safe. */
public final class RequestLog implements RequestListener {

    /**
     * The maximum length of a logged request body. Longer bodies are omitted to save memory: a log of a thousand 1 MiB
     * requests would take a gigabyte.
     */
    static final int MAX_BODY_LENGTH = 256 * 1024;

    private final LoggedRequest.Origin origin;
    private final InstantSource clock;
    private final Consumer<? super LoggedRequest> sink;

    /**
     * Creates the log for one client.
     *
     * @param origin the origin with which the client's requests are labelled. Watches and quorum checks are exceptions:
     *     each has a fixed origin.
     */
    public RequestLog(LoggedRequest.Origin origin, InstantSource clock, Consumer<? super LoggedRequest> sink) {
        this.origin = origin;
        this.clock = clock;
        this.sink = sink;
    }

    @Override
    public void sending(String method, URI url, Optional<String> body) {}

    @Override
    public void ended(Exchange exchange) {
        URI url = exchange.url();
        LoggedRequest.BodyState state = state(exchange);
        String target = url.getRawQuery() == null ? url.getRawPath() : url.getRawPath() + "?" + url.getRawQuery();
        Request request = Request.parse(
                exchange.method(), target, exchange.body().filter(_ -> state != LoggedRequest.BodyState.TOO_LARGE));
        sink.accept(new LoggedRequest(
                clock.instant().minus(exchange.duration()),
                origin(request),
                new Endpoint(URI.create(url.getScheme() + "://" + url.getRawAuthority())),
                Secrets.masked(request),
                state,
                exchange.duration(),
                exchange.result()));
    }

    private LoggedRequest.Origin origin(Request request) {
        if ("true".equals(request.query().get("wait")) || request.path().equals("/v3/watch")) {
            return LoggedRequest.Origin.WATCH;
        }
        return request.isQuorumCheck() ? LoggedRequest.Origin.POLL : origin;
    }

    private static LoggedRequest.BodyState state(Exchange exchange) {
        String body = exchange.body().orElse("");
        boolean isOmitted =
                exchange.body().isEmpty() && exchange.url().getPath().equals("/v3/kv/txn");
        if (isOmitted || body.length() > MAX_BODY_LENGTH) {
            return LoggedRequest.BodyState.TOO_LARGE;
        }
        return Secrets.mayContainPassword(exchange.url().getPath()) && body.contains("password")
                ? LoggedRequest.BodyState.SECRET
                : LoggedRequest.BodyState.WHOLE;
    }
}
