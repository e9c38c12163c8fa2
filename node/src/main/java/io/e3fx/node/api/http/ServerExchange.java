package io.e3fx.node.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.json.JsonObject;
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
 * One request and the answer to it. Exactly one of the methods that answer is called, once, on any thread; none blocks.
 */
public final class ServerExchange {
    private final Request request;
    private final RequestTarget target;
    private final Response response;
    private final TimedAnswer callback;
    private final Resources resources;

    /**
     * A piece of a long or open answer.
     *
     * @param bytes not written to again before the next piece is asked for
     * @param isLast whether the answer ends with it
     */
    public record Piece(ByteBuffer bytes, boolean isLast) {}

    ServerExchange(
            Request request, RequestTarget target, Response response, TimedAnswer callback, Resources resources) {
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

    /** The first header of that name in the request. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(request.getHeaders().get(name));
    }

    /** Whether the request has a header of that name, be it empty. */
    public boolean hasHeader(String name) {
        return request.getHeaders().contains(name);
    }

    /** The user in the client's certificate, where that counts ({@code --client-cert-auth}). */
    public Optional<String> certifiedUser() {
        return ClientCertificate.userName(request);
    }

    /** Reads the body, and does one of {@code answers} when it is there or was passed over. */
    public void readBody(RequestBody.Bounds bounds, RequestBody.Answers answers) {
        RequestBody.read(this, bounds, resources.bodies(), answers);
    }

    /** Continues when the ignored body has arrived: a request that was only half sent changes nothing. */
    public void afterBody(Runnable rest) {
        UnreadBody.await(request, () -> attempt(rest), callback::failed);
    }

    /**
     * Continues when {@code future} is done, on whatever thread. When our code fails there, the client still gets an answer.
     */
    public <T> void whenDone(CompletableFuture<T> future, Consumer<T> onResult, Consumer<Throwable> onFailure) {
        var _ = future.whenComplete((result, failure) -> resources
                .answers()
                .execute(() -> attempt(() -> {
                    if (failure == null) {
                        onResult.accept(result);
                    } else {
                        onFailure.accept(failure);
                    }
                })));
    }

    /** Goes on with work that takes long. */
    public void onPool(Runnable rest) {
        resources.pool().execute(() -> attempt(rest));
    }

    /** Adds a header to the answer. */
    public void addHeader(String name, String value) {
        headers().add(name, value);
    }

    /** Adds a header to the answer. */
    public void addHeader(String name, long value) {
        headers().add(name, value);
    }

    public void answer(int status, ContentType contentType, ByteBuffer body) {
        response.setStatus(status);
        headers().add(contentType.field());
        UnreadBody.passOver(request, response, () -> response.write(true, body, callback));
    }

    public void answerText(int status, ContentType contentType, String text) {
        answer(status, contentType, ByteBuffer.wrap(text.getBytes(UTF_8)));
    }

    public void answerEmpty(int status) {
        response.setStatus(status);
        UnreadBody.passOver(request, response, () -> response.write(true, BufferUtil.EMPTY_BUFFER, callback));
    }

    /** Answers 200 with a long document: each piece is made, on a thread of the pool, when the one before it is on its way. */
    public void answerLong(ContentType contentType, ByteBuffer first, Supplier<Piece> rest) {
        headers().add(contentType.field());
        LongAnswer answer = new LongAnswer(response, rest, resources.pool(), callback);
        UnreadBody.passOver(request, response, () -> answer.start(first));
    }

    /** An answer that stays open. It has not begun, and another one may be given instead. Its time does not count. */
    public StreamingAnswer openAnswer() {
        callback.leaveOut();
        return new StreamingAnswer(this, resources.events());
    }

    /** An error as JSON, without a final newline. */
    public void answerMessage(int status, String message) {
        answerJson(status, JsonObject.EMPTY.with("message", message));
    }

    /** Responds with a small document, without a final newline. */
    public void answerJson(int status, JsonObject json) {
        answerText(status, ContentType.JSON, json.toString());
    }

    /** A page of plain text that says what is wrong. */
    public void answerPage(int status, String text) {
        headers().add(Headers.NO_SNIFF);
        answerText(status, ContentType.TEXT, text + "\n");
    }

    public void answerNotFound() {
        answerPage(404, "404 page not found");
    }

    /**
     * Refuses the method.
     *
     * @param allowed those that there are, with commas between them
     */
    public void answerMethodNotAllowed(String allowed) {
        headers().add(HttpHeader.ALLOW, allowed);
        answerPage(405, "Method Not Allowed");
    }

    /** Goes on to an endpoint that has one method only. */
    public void only(String method, Consumer<ServerExchange> endpoint) {
        if (method().equals(method)) {
            endpoint.accept(this);
        } else {
            answerMethodNotAllowed(method);
        }
    }

    /** Ends with a failure of ours: 500 if nothing was sent yet, else the connection breaks. */
    public void fail(Throwable failure) {
        Response.writeError(request, response, callback, failure);
    }

    /** Goes on with the request on a thread that would not tell Jetty of a failure of ours. */
    void attempt(Runnable rest) {
        try {
            rest.run();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    Resources resources() {
        return resources;
    }

    Request request() {
        return request;
    }

    Response response() {
        return response;
    }

    TimedAnswer callback() {
        return callback;
    }

    HttpFields.Mutable headers() {
        return response.getHeaders();
    }
}
