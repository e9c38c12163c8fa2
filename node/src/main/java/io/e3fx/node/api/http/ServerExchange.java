package io.e3fx.node.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.json.JsonObject;
import io.e3fx.node.api.http.connection.AdminReach;
import io.e3fx.node.api.http.connection.ClientCertificate;
import io.e3fx.node.api.http.connection.ClientEndPoint;
import io.e3fx.node.api.http.connection.DisconnectNotifier;
import io.e3fx.node.api.http.connection.SharedHost;
import io.e3fx.node.faults.ClientFaults;
import io.e3fx.node.stats.ClientStats;
import io.e3fx.node.stats.RecordedCall;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;

/**
 * An HTTP request and its response. Exactly one response method must be called, once, on any thread. No method blocks.
 */
public final class ServerExchange {
    private final Request request;
    private final RequestTarget target;
    private final Response response;
    private final TimedResponse callback;
    private final Resources resources;

    /**
     * A piece of a large or streaming response.
     *
     * @param bytes must not be modified until the next piece is requested
     * @param isLast whether this piece completes the response
     */
    public record Piece(ByteBuffer bytes, boolean isLast) {}

    public ServerExchange(
            Request request, RequestTarget target, Response response, TimedResponse callback, Resources resources) {
        this.request = request;
        this.target = target;
        this.response = response;
        this.callback = callback;
        this.resources = resources;
    }

    public String method() {
        return request.getMethod();
    }

    /** The path and query. */
    public RequestTarget target() {
        return target;
    }

    /** Returns the first request header with this name. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(request.getHeaders().get(name));
    }

    /** Returns whether the request has this header, even with an empty value. */
    public boolean hasHeader(String name) {
        return request.getHeaders().contains(name);
    }

    /** Returns the user named by the client certificate, if {@code --client-cert-auth} is set. */
    public Optional<String> certificateUser() {
        return ClientCertificate.userName(request);
    }

    /** Returns whether the request's connection may use the admin API and the admin token. */
    public boolean mayAdminister() {
        return AdminReach.includes(request);
    }

    /** Returns the host that the client has used, if this is a member of a shared local cluster. */
    public Optional<String> sharedHost() {
        return SharedHost.of(request);
    }

    public static ClientStats.Origin origin(Request request) {
        return ClientStats.Origin.of(
                request.getConnectionMetaData().getRemoteSocketAddress(),
                request.getHeaders().get(HttpHeader.USER_AGENT));
    }

    /** Starts recording this request in the per-client statistics. */
    public void recordIn(ClientStats clients, String method) {
        callback.record(clients.begin(origin(request), method));
    }

    /** Returns this request's statistics recorder, or empty if {@link #recordIn} was not called. */
    public Optional<RecordedCall> recorded() {
        return callback.recorded();
    }

    /**
     * Reads the request body. Then runs one of the {@code handlers}, depending on whether the body was received or
     * discarded.
     */
    public void readBody(RequestBody.Bounds bounds, RequestBody.Handlers handlers) {
        RequestBody.read(this, bounds, resources.bodies(), handlers);
    }

    /**
     * Runs {@code rest} only after the whole body has been received and discarded, so that a partially sent request has
     * no effect.
     */
    public void afterBody(Runnable rest) {
        UnreadBody.await(request, () -> runOrFail(rest), callback::failed);
    }

    /**
     * Runs {@code onResult} or {@code onFailure} on a server thread when {@code future} completes. If that handler
     * throws, the client still gets a response.
     */
    public <T> void whenDone(CompletableFuture<T> future, Consumer<T> onResult, Consumer<Throwable> onFailure) {
        var _ = future.whenComplete((result, failure) -> resources
                .completions()
                .execute(() -> runOrFail(() -> {
                    if (failure == null) {
                        onResult.accept(result);
                    } else {
                        onFailure.accept(failure);
                    }
                })));
    }

    /** Returns the injected faults that may affect this request; see {@link Resources#faultsFor}. */
    public Optional<ClientFaults> faults() {
        return resources.faultsFor(request);
    }

    /**
     * Closes client connections for an injected disconnect fault, and returns how many were closed; see
     * {@link ClientEndPoint#closeExposed}.
     */
    public int disconnectClients() {
        return ClientEndPoint.closeExposed(request);
    }

    /**
     * Runs {@code rest} once an injected fault stops delaying the request, or earlier if the client disconnects.
     *
     * @param hold completes when the delay ends; if empty, {@code rest} runs immediately
     */
    public void afterHold(Optional<CompletableFuture<Void>> hold, Runnable rest) {
        if (hold.isEmpty()) {
            rest.run();
            return;
        }
        CompletableFuture<Void> held = hold.get();
        Optional<DisconnectNotifier> client = DisconnectNotifier.of(request);
        request.addIdleTimeoutListener(_ -> false);
        client.ifPresent(notifier -> notifier.onDisconnect(() -> held.complete(null)));
        whenDone(
                held,
                _ -> {
                    client.ifPresent(DisconnectNotifier::stopDetecting);
                    rest.run();
                },
                this::fail);
    }

    /** Runs long work on the thread pool. */
    public void onPool(Runnable rest) {
        resources.pool().execute(() -> runOrFail(rest));
    }

    public void addHeader(String name, String value) {
        headers().add(name, value);
    }

    public void addHeader(String name, long value) {
        headers().add(name, value);
    }

    public void respond(int status, ContentType contentType, ByteBuffer body) {
        response.setStatus(status);
        headers().add(contentType.field());
        UnreadBody.drain(request, response, () -> response.write(true, body, callback));
    }

    public void respondText(int status, ContentType contentType, String text) {
        respond(status, contentType, ByteBuffer.wrap(text.getBytes(UTF_8)));
    }

    public void respondEmpty(int status) {
        response.setStatus(status);
        UnreadBody.drain(request, response, () -> response.write(true, BufferUtil.EMPTY_BUFFER, callback));
    }

    /**
     * Responds with 200 and a large document. Each piece is produced on a pool thread after the previous one has been
     * written.
     */
    public void respondLarge(ContentType contentType, ByteBuffer first, Supplier<Piece> rest) {
        headers().add(contentType.field());
        LargeResponse writer = new LargeResponse(response, rest, resources.pool(), callback);
        UnreadBody.drain(request, response, () -> writer.start(first));
    }

    /**
     * Creates a streaming response without starting it, so the caller may still respond differently. Excludes the
     * request from latency metrics.
     */
    public StreamingResponse streamingResponse() {
        callback.exclude();
        return new StreamingResponse(this, resources.events());
    }

    /** Responds with a JSON error message, without a final newline. */
    public void respondMessage(int status, String message) {
        respondJson(status, JsonObject.EMPTY.with("message", message));
    }

    /** Responds with a small document, without a final newline. */
    public void respondJson(int status, JsonObject json) {
        respondText(status, ContentType.JSON, json.toString());
    }

    /** Responds with a plain-text error page. */
    public void respondPlainText(int status, String text) {
        headers().add(Headers.NO_SNIFF);
        respondText(status, ContentType.TEXT, text + "\n");
    }

    public void respondNotFound() {
        respondPlainText(404, "404 page not found");
    }

    /**
     * Responds with 405.
     *
     * @param allowed the allowed methods, comma-separated
     */
    public void respondMethodNotAllowed(String allowed) {
        headers().add(HttpHeader.ALLOW, allowed);
        respondPlainText(405, "Method Not Allowed");
    }

    /** Dispatches to the endpoint if the request uses the given method; otherwise responds with 405. */
    public void requireMethod(String method, Consumer<ServerExchange> endpoint) {
        if (method().equals(method)) {
            endpoint.accept(this);
        } else {
            respondMethodNotAllowed(method);
        }
    }

    /** Reports an internal error: responds with 500 if nothing has been sent yet, otherwise aborts the connection. */
    public void fail(Throwable failure) {
        Response.writeError(request, response, callback, failure);
    }

    /**
     * Runs {@code rest} and fails the request if it throws. Needed on threads where Jetty would not see the exception.
     */
    void runOrFail(Runnable rest) {
        try {
            rest.run();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    public Resources resources() {
        return resources;
    }

    public Request request() {
        return request;
    }

    public Response response() {
        return response;
    }

    public TimedResponse callback() {
        return callback;
    }

    public HttpFields.Mutable headers() {
        return response.getHeaders();
    }
}
