package io.e3fx.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.WireFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decodes protobuf without a schema, as {@code protoc --decode_raw} does: fields have numbers, and their types are
 * guessed.
 */
public final class Protobuf {

    /**
     * Bytes are taken to be a protobuf message only if no field number exceeds this. Arbitrary bytes often parse as a
     * message too, but usually yield larger field numbers.
     */
    private static final int MAX_PLAUSIBLE_NUMBER = 20_000;

    private Protobuf() {}

    /** Whether the value is plausibly a protobuf message rather than text or other binary data. */
    public static boolean isMessage(ByteString bytes) {
        try {
            return !isText(bytes) && plausibleFields(new Wire(), bytes).isPresent();
        } catch (UndecodableException _) {
            return false;
        }
    }

    /**
     * Whether the bytes are a message with a string in it, and with its fields in the order in which programs write
     * them. Such a message can consist of printable characters, and a text can be one by chance. A number of fixed
     * width rules a message out: any four or eight characters parse as one, but a real one is hardly ever printable.
     */
    public static boolean hasStringField(ByteString bytes) {
        try {
            List<Wire.Field> fields = plausibleFields(new Wire(), bytes).orElse(List.of());
            List<Integer> numbers = fields.stream().map(Wire.Field::number).toList();
            return fields.stream().anyMatch(Wire.Field::isDelimited)
                    && fields.stream().noneMatch(Wire.Field::isFixed)
                    && numbers.equals(numbers.stream().sorted().toList());
        } catch (UndecodableException _) {
            return false;
        }
    }

    /** The numbers of the message's fields in stored order; empty if it is malformed or too large. */
    public static List<Integer> fieldNumbers(ByteString bytes) {
        try {
            List<Wire.Field> fields = new Wire().fields(bytes).orElse(List.of());
            return fields.stream().map(Wire.Field::number).toList();
        } catch (UndecodableException _) {
            return List.of();
        }
    }

    /** The message as YAML; empty if it is malformed or too large. */
    public static Optional<String> yaml(ByteString value) {
        try {
            Wire wire = new Wire();
            return wire.fields(value).map(fields -> YamlWriter.write(byNumber(wire, fields, 0)));
        } catch (UndecodableException _) {
            return Optional.empty();
        }
    }

    /** Maps field numbers to values. A repeated field maps to a list. */
    static Map<Integer, Object> byNumber(Wire wire, List<Wire.Field> fields, int depth) {
        Map<Integer, Object> message = new LinkedHashMap<>();
        fields.stream().collect(Collectors.groupingBy(Wire.Field::number)).forEach((number, repeated) -> {
            List<Object> values =
                    repeated.stream().map(field -> guess(wire, field, depth)).toList();
            message.put(number, values.size() == 1 ? values.getFirst() : values);
        });
        return message;
    }

    private static Object guess(Wire wire, Wire.Field field, int depth) {
        return switch (field.wireType()) {
            case WireFormat.WIRETYPE_VARINT -> field.scalar();
            case WireFormat.WIRETYPE_FIXED32 -> new YamlWriter.Literal("0x%08x".formatted(field.scalar()));
            case WireFormat.WIRETYPE_FIXED64 -> new YamlWriter.Literal("0x%016x".formatted(field.scalar()));
            default -> guess(wire, field.bytes(), depth);
        };
    }

    private static Object guess(Wire wire, ByteString bytes, int depth) {
        // A leading 0x0A is ambiguous: it is a line feed in text, but also the tag of a length-delimited field 1. In
        // that case, try to parse the bytes as a message first.
        boolean isText = bytes.isEmpty() || (bytes.byteAt(0) != '\n' && isText(bytes));
        Optional<List<Wire.Field>> fields =
                isText || depth >= Wire.MAX_DEPTH ? Optional.empty() : plausibleFields(wire, bytes);
        return fields.isPresent() ? byNumber(wire, fields.get(), depth + 1) : textOrBinary(bytes);
    }

    /** Returns the bytes as a string if they are valid UTF-8, and otherwise unchanged. */
    static Object textOrBinary(ByteString bytes) {
        return bytes.isValidUtf8() ? bytes.toStringUtf8() : bytes;
    }

    private static Optional<List<Wire.Field>> plausibleFields(Wire wire, ByteString bytes) {
        return wire.fields(bytes)
                .filter(fields -> fields.stream().allMatch(field -> field.number() <= MAX_PLAUSIBLE_NUMBER));
    }

    public static boolean isText(ByteString bytes) {
        for (int i = 0; i < bytes.size(); i++) {
            byte next = bytes.byteAt(i);
            if (next >= 0 && next < ' ' && next != '\n' && next != '\r' && next != '\t') {
                return false;
            }
        }
        return bytes.isValidUtf8();
    }
}
