package io.e3fx.node.api.http.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.messages.MessageJson;
import io.e3fx.node.api.http.rpc.LazyBytes;
import io.e3fx.node.api.http.rpc.LazyMessage;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Encodes responses as etcd's JSON gateway does. */
public final class JsonWriter {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final LazyBytes COMMA = LazyBytes.of(",");

    /**
     * The number of bytes of a value that are base64-encoded at a time. A multiple of three, so that only the last
     * slice has padding.
     */
    private static final int SLICE_BYTES = 3 << 11;

    private JsonWriter() {}

    /** Encodes the response of a unary method. */
    public static ByteBuffer unary(Message message) {
        return ByteBuffer.wrap(encode(json -> MessageJson.write(json, message)));
    }

    /** Encodes one response of a stream as a line. */
    public static ByteBuffer line(Message message) {
        return ByteBuffer.wrap(encode(json -> {
            json.writeStartObject();
            json.writeName("result");
            MessageJson.write(json, message);
            json.writeEndObject();
            json.writeRaw('\n');
        }));
    }

    /** Like {@link #unary}, but encodes lazily, so the message may be of any size. */
    public static LazyBytes lazyUnary(Message message) {
        if (LazyMessage.knownSize(message) <= LazyBytes.MAX_STEP_BYTES) {
            return literal(unary(message));
        }
        return commaSeparated(
                "{",
                message.getAllFields().entrySet().stream()
                        .map(field -> LazyBytes.concat(
                                LazyBytes.of('"' + field.getKey().getName() + "\":"),
                                value(field.getKey(), field.getValue()))),
                "}");
    }

    /** Like {@link #line}, but encodes lazily, so the message may be of any size. */
    public static LazyBytes lazyLine(Message message) {
        return LazyBytes.concat(LazyBytes.of("{\"result\":"), lazyUnary(message), LazyBytes.of("}\n"));
    }

    private static LazyBytes value(FieldDescriptor field, Object value) {
        return switch (value) {
            case List<?> values -> commaSeparated("[", values.stream().map(each -> value(field, each)), "]");
            case Message part -> lazyUnary(part);
            case ByteString bytes -> LazyBytes.concat(LazyBytes.of("\""), base64(bytes), LazyBytes.of("\""));
            default -> literal(ByteBuffer.wrap(encode(json -> MessageJson.write(json, field, value))));
        };
    }

    private static LazyBytes base64(ByteString bytes) {
        return LazyBytes.concat(IntStream.iterate(0, start -> start < bytes.size(), start -> start + SLICE_BYTES)
                .mapToObj(start -> bytes.substring(start, Math.min(start + SLICE_BYTES, bytes.size())))
                .map(slice -> literal(ByteBuffer.wrap(Base64.getEncoder().encode(slice.toByteArray())))));
    }

    private static LazyBytes commaSeparated(String start, Stream<LazyBytes> elements, String end) {
        Iterator<LazyBytes> each = elements.iterator();
        Iterator<LazyBytes> separated = new Iterator<>() {
            private boolean isFirst = true;

            @Override
            public boolean hasNext() {
                return each.hasNext();
            }

            @Override
            public LazyBytes next() {
                LazyBytes next = isFirst ? each.next() : LazyBytes.concat(COMMA, each.next());
                isFirst = false;
                return next;
            }
        };
        return LazyBytes.concat(LazyBytes.of(start), new LazyBytes.Sequence(separated), LazyBytes.of(end));
    }

    private static LazyBytes literal(ByteBuffer bytes) {
        return new LazyBytes.Literal(UnsafeByteOperations.unsafeWrap(bytes));
    }

    private static byte[] encode(Consumer<JsonGenerator> writer) {
        var bytes = new ByteArrayOutputStream(256);
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            writer.accept(json);
        }
        return bytes.toByteArray();
    }
}
