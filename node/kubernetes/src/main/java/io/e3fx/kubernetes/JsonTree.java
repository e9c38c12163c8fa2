package io.e3fx.kubernetes;

import com.google.protobuf.ByteString;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.dataformat.cbor.CBORFactory;
import tools.jackson.dataformat.cbor.CBORParser;

/** Parses JSON or CBOR into an object tree for {@link YamlWriter}. JSON numbers keep their original text. */
public final class JsonTree {

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Wire.MAX_DEPTH)
                    .maxTokenCount(1_000_000)
                    .build())
            .build();

    private static final CBORFactory CBOR = CBORFactory.builder()
            .streamReadConstraints(JSON.streamReadConstraints())
            .build();

    /**
     * The CBOR tag with which Kubernetes marks binary data. The tag is needed because Kubernetes writes text as byte
     * strings too.
     */
    private static final int BASE64_TAG = 22;

    private JsonTree() {}

    /**
     * Parses the bytes as one JSON value. Returns empty if they are invalid, contain more than one value, or exceed the
     * parser's limits.
     */
    public static Optional<Object> read(byte[] json) {
        return read(JSON, json);
    }

    private static Optional<Object> read(TokenStreamFactory format, byte[] bytes) {
        try (JsonParser in = format.createParser(ObjectReadContext.empty(), bytes)) {
            if (in.nextToken() == null) {
                return Optional.empty();
            }
            Object value = value(in);
            return in.nextToken() == null ? Optional.of(value) : Optional.empty();
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    static Optional<Object> readCbor(byte[] cbor) {
        return read(CBOR, cbor);
    }

    private static Object value(JsonParser in) {
        return switch (in.currentToken()) {
            case START_OBJECT -> {
                Map<Object, Object> object = new LinkedHashMap<>();
                while (in.nextToken() != JsonToken.END_OBJECT) {
                    String name = in.currentName();
                    in.nextToken();
                    object.put(name, value(in));
                }
                yield object;
            }
            case START_ARRAY -> {
                List<Object> array = new ArrayList<>();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    array.add(value(in));
                }
                yield array;
            }
            case VALUE_STRING -> in.getString();
            case VALUE_EMBEDDED_OBJECT -> {
                if (!(in.getEmbeddedObject() instanceof byte[] bytes)) {
                    yield YamlWriter.NULL;
                }
                yield in instanceof CBORParser cbor && cbor.getCurrentTag() == BASE64_TAG
                        ? Base64.getEncoder().encodeToString(bytes)
                        : Protobuf.textOrBinary(ByteString.copyFrom(bytes));
            }
            // Read every CBOR floating-point number as a double. CBOR shortens a double to a float when that is
            // lossless, and printing it as a float would show fewer digits than the original had.
            case VALUE_NUMBER_FLOAT ->
                in instanceof CBORParser ? in.getDoubleValue() : new YamlWriter.Literal(in.getString());
            default -> new YamlWriter.Literal(in.getString());
        };
    }

    /** Writes a tree as JSON. Binary data becomes base64. */
    public static String write(Object tree) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            write(tree, out);
        }
        return text.toString();
    }

    private static void write(Object node, JsonGenerator out) {
        switch (node) {
            case Map<?, ?> map -> {
                out.writeStartObject();
                map.forEach((name, value) -> write(value, out.writeName(name.toString())));
                out.writeEndObject();
            }
            case List<?> list -> {
                out.writeStartArray();
                list.forEach(element -> write(element, out));
                out.writeEndArray();
            }
            case ByteString bytes -> out.writeBinary(bytes.toByteArray());
            case String text -> out.writeString(text);
            case YamlWriter.Literal(String text) when text.startsWith("0x") -> out.writeString(text);
            case YamlWriter.Literal(String text) -> out.writeRawValue(text);
            case Double number -> out.writeNumber(number);
            default -> out.writeRawValue(node.toString());
        }
    }
}
