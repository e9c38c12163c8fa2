package io.e3fx.client.http;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Reply;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.HttpHeaders;
import io.e3fx.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;

/**
 * An HTTP response whose body has not been read yet. Confined to one thread, except for {@link #close}.
 *
 * @param limits the limits for reading the body
 */
public record Response(Endpoint endpoint, int status, HttpHeaders headers, BodyStream body, ClientLimits limits)
        implements AutoCloseable {

    @FunctionalInterface
    public interface Decoder<T> {
        T decode(Response response) throws IOException;
    }

    // The size limit for a text or error body. etcd never sends a longer one.
    private static final int MAX_TEXT_BYTES = 1 << 20;

    Optional<String> clusterId() {
        return headers.firstValue("X-Etcd-Cluster-Id");
    }

    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }

    public <T> T json(JsonBody.Reader<T> reader) throws IOException {
        return JsonBody.read(body, limits.maxReplyBytes(), reader);
    }

    /**
     * Reads and decodes a small JSON body. The decoder throws {@link IllegalArgumentException} if the body is invalid.
     */
    public <T> T object(Function<JsonObject, T> decoder) throws IOException {
        return object(limits.maxReplyBytes(), decoder);
    }

    private <T> T object(long maxBytes, Function<JsonObject, T> decoder) throws IOException {
        JsonObject json = JsonBody.read(body, maxBytes, JsonObject::read);
        try {
            return decoder.apply(json);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new MalformedException("invalid etcd API response: " + e.getMessage(), e);
        }
    }

    /** Reads the body, reporting the number of bytes received so far. */
    public <T> T json(LongConsumer received, JsonBody.Reader<T> reader) throws IOException {
        return JsonBody.read(body, limits.maxReplyBytes(), received, reader);
    }

    /** The body as text, at most its first MiB. */
    public String text() throws IOException {
        return text(body);
    }

    private static String text(InputStream in) throws IOException {
        return new String(in.readNBytes(MAX_TEXT_BYTES), StandardCharsets.UTF_8).strip();
    }

    /** Reads the body as text, whatever the status. A body that the server has compressed with gzip is decompressed. */
    public RawReply raw() throws IOException {
        byte[] bytes = body.readNBytes(MAX_TEXT_BYTES);
        boolean isGzip = headers.firstValue("Content-Encoding").orElse("").equalsIgnoreCase("gzip");
        // The response to a HEAD request names the encoding too.
        boolean isCompressed = isGzip && bytes.length > 0;
        InputStream received = new ByteArrayInputStream(bytes);
        try (InputStream decoded = isCompressed ? new GZIPInputStream(received) : received) {
            return new RawReply(endpoint, status, text(decoded));
        }
    }

    /** Parses the body as an etcd API error; absent if it is not JSON. */
    public Optional<EtcdError> error() throws IOException {
        return error((plain, _) -> plain);
    }

    /** Like {@link #error()}, but {@code decoder} adds the API-specific fields to the error. */
    public Optional<EtcdError> error(BiFunction<EtcdError, JsonObject, EtcdError> decoder) throws IOException {
        if (!isJson()) {
            return Optional.empty();
        }
        return Optional.of(object(MAX_TEXT_BYTES, json -> {
            String message = json.require("message", String.class);
            EtcdError plain = new EtcdError.Plain(
                    Reason.REJECTED,
                    FailureCause.ofServerText(message),
                    status,
                    message,
                    json.get("cause", String.class),
                    json.get("index", Long.class).map(OptionalLong::of).orElseGet(OptionalLong::empty));
            return decoder.apply(plain, json);
        }));
    }

    /** Whether the body is JSON rather than, for example, a proxy's error page. */
    private boolean isJson() {
        return headers.firstValue("Content-Type").orElse("").startsWith("application/json");
    }

    /** Wraps {@code value} in a {@code Reply}, together with the metadata from this response's headers. */
    public <T> Reply<T> reply(T value) {
        return new Reply<>(
                value, number("X-Etcd-Index"), number("X-Raft-Index"), number("X-Raft-Term"), clusterId(), endpoint);
    }

    @Override
    public void close() {
        body.close();
    }

    private OptionalLong number(String header) {
        try {
            return headers.firstValue(header).stream()
                    .mapToLong(Long::parseLong)
                    .findFirst();
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
