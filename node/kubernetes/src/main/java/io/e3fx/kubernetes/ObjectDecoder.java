package io.e3fx.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.WireFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Decodes a protobuf object into the maps and lists of its JSON form, for {@link YamlWriter}. If a field has no
 * descriptor or does not match it, the field's number is used in place of its name.
 */
final class ObjectDecoder {

    private static final long MAX_EPOCH_SECONDS = 253_402_300_799L;
    private static final DateTimeFormatter TIME = timeFormat("");
    private static final DateTimeFormatter MICRO_TIME = timeFormat(".SSSSSS");

    private final Wire wire = new Wire();
    private boolean foundMalformedField;

    private ObjectDecoder() {}

    /** Decodes the {@code runtime.Unknown} that follows the magic bytes, or throws {@link UndecodableException}. */
    static Map<Object, Object> decode(ByteString envelope) {
        return new ObjectDecoder().object(envelope);
    }

    static boolean findsMalformedField(ByteString envelope) {
        ObjectDecoder decoder = new ObjectDecoder();
        try {
            var _ = decoder.object(envelope);
        } catch (UndecodableException _) {
            // A valid object can exceed a limit, so only the fields that were read count.
        }
        return decoder.foundMalformedField;
    }

    private Map<Object, Object> object(ByteString envelope) {
        List<Wire.Field> outer = require(envelope);
        List<Wire.Field> typeMeta = require(Wire.bytes(outer, 1));
        String apiVersion = Wire.bytes(typeMeta, 1).toStringUtf8();
        String kind = Wire.bytes(typeMeta, 2).toStringUtf8();
        if (kind.isEmpty() || Wire.bytes(outer, 2).isEmpty()) {
            throw new UndecodableException();
        }
        Map<Object, Object> object = struct(Schema.of(apiVersion, kind), require(Wire.bytes(outer, 2)), 0);
        object.put("apiVersion", apiVersion);
        object.put("kind", kind);
        return object;
    }

    private List<Wire.Field> require(ByteString message) {
        return wire.fields(message).orElseThrow(UndecodableException::new);
    }

    private Map<Object, Object> struct(Schema.Type type, List<Wire.Field> fields, int depth) {
        if (depth > Wire.MAX_DEPTH) {
            throw new UndecodableException();
        }
        Map<Object, Object> struct = new LinkedHashMap<>();
        Map<FieldDescriptorProto, List<Object>> repeated = new LinkedHashMap<>();
        List<Wire.Field> unknown = new ArrayList<>();
        for (Wire.Field field : fields) {
            if (field.isZero() && type.hasRemoved(field.number())) {
                continue;
            }
            FieldDescriptorProto known = type.fields().get(field.number());
            Optional<Object> value = known == null ? Optional.empty() : value(known, field, depth);
            if (known == null || value.isEmpty()) {
                unknown.add(field);
            } else if (known.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED) {
                repeated.computeIfAbsent(known, _ -> new ArrayList<>()).add(value.get());
            } else if (Schema.isInlined(known) && value.get() instanceof Map<?, ?> embedded) {
                inline(known, embedded, struct);
            } else if (type.isMapEntry() || !isOmitted(type, known, value.get())) {
                struct.put(Schema.jsonName(known), value.get());
            }
        }
        repeated.forEach((known, values) -> struct.put(Schema.jsonName(known), collection(known, values)));
        Protobuf.byNumber(wire, unknown, depth)
                .forEach((number, value) ->
                        struct.put(type.hasRemoved(number) ? new RemovedField(number) : number, value));
        return struct;
    }

    private static boolean isOmitted(Schema.Type type, FieldDescriptorProto field, Object value) {
        return value.equals(YamlWriter.NULL) || type.omits(field, value);
    }

    /**
     * Moves an embedded struct's fields into its parent. Unknown fields stay under the struct's name, because they are
     * keyed by field number and the parent may use the same numbers.
     */
    private static void inline(FieldDescriptorProto field, Map<?, ?> embedded, Map<Object, Object> parent) {
        Map<Object, Object> unknown = new LinkedHashMap<>();
        embedded.forEach((key, value) -> (key instanceof Integer ? unknown : parent).put(key, value));
        if (!unknown.isEmpty()) {
            parent.put(field.getName(), unknown);
        }
    }

    /**
     * Converts the values of a repeated field to a map if they are well-formed protobuf map entries. Otherwise returns
     * the list unchanged.
     */
    private static Object collection(FieldDescriptorProto field, List<Object> values) {
        if (!field.hasTypeName() || !Schema.named(field.getTypeName()).isMapEntry()) {
            return values;
        }
        Map<Object, Object> map = new LinkedHashMap<>();
        for (Object value : values) {
            if (!(value instanceof Map<?, ?> entry) || hasUnknown(entry) || !(entry.get("key") instanceof String key)) {
                return values;
            }
            map.put(key, get(entry, "value", ""));
        }
        return map;
    }

    /** Decodes one field; empty if the field does not match its descriptor. */
    private Optional<Object> value(FieldDescriptorProto known, Wire.Field field, int depth) {
        Optional<Long> varint =
                field.wireType() == WireFormat.WIRETYPE_VARINT ? Optional.of(field.scalar()) : Optional.empty();
        Optional<ByteString> bytes = field.isDelimited() ? Optional.of(field.bytes()) : Optional.empty();
        return switch (known.getType()) {
            case TYPE_INT64 -> varint.map(number -> number);
            case TYPE_INT32 -> varint.map(number -> (long) number.intValue());
            case TYPE_BOOL -> varint.map(number -> number != 0);
            case TYPE_DOUBLE ->
                field.wireType() == WireFormat.WIRETYPE_FIXED64
                        ? Optional.of(Double.longBitsToDouble(field.scalar()))
                        : Optional.empty();
            case TYPE_STRING -> bytes.map(Protobuf::textOrBinary);
            case TYPE_BYTES -> bytes.map(data -> Base64.getEncoder().encodeToString(data.toByteArray()));
            case TYPE_MESSAGE ->
                bytes.flatMap(this::messageFields)
                        .map(fields -> message(Schema.named(known.getTypeName()), fields, depth + 1));
            default -> Optional.empty();
        };
    }

    private Optional<List<Wire.Field>> messageFields(ByteString message) {
        Optional<List<Wire.Field>> fields = wire.fields(message);
        // Text proves nothing: an alpha or beta version may have a string where the descriptor has a message.
        if (fields.isEmpty() && !Protobuf.isText(message)) {
            foundMalformedField = true;
        }
        return fields;
    }

    /**
     * Decodes a message. Kubernetes types with a custom JSON form (a {@code MarshalJSON} method in Go), such as
     * {@code Time}, are converted to that form.
     */
    private Object message(Schema.Type type, List<Wire.Field> fields, int depth) {
        Map<Object, Object> struct = struct(type, fields, depth);
        if (hasUnknown(struct)) {
            return struct;
        }
        return switch (type.name()) {
            case "Time" -> time(struct, TIME);
            case "MicroTime" -> time(struct, MICRO_TIME);
            case "Duration" -> duration(number(struct, "duration"));
            case "Quantity" -> get(struct, "string", "0");
            case "IntOrString" -> number(struct, "type") == 0 ? get(struct, "intVal", 0L) : get(struct, "strVal", "");
            case "FieldsV1", "RawExtension", "JSON" ->
                struct.isEmpty()
                        ? YamlWriter.NULL
                        : JsonTree.read(Wire.bytes(fields, 1).toByteArray()).orElse(struct);
            case "ExtraValue", "Verbs" -> get(struct, "items", List.of());
            default -> struct;
        };
    }

    private static Object time(Map<Object, Object> time, DateTimeFormatter format) {
        long seconds = number(time, "seconds");
        if (time.isEmpty()) {
            return YamlWriter.NULL;
        }
        return seconds < -MAX_EPOCH_SECONDS || seconds > MAX_EPOCH_SECONDS
                ? time
                : format.format(Instant.ofEpochSecond(seconds, number(time, "nanos")));
    }

    /** Formats a duration in the syntax of Go's {@code time.ParseDuration}, such as {@code 1h30m}. */
    private static String duration(long nanos) {
        String text = Duration.ofNanos(nanos).abs().toString().substring("PT".length());
        return (nanos < 0 ? "-" : "") + text.toLowerCase(Locale.ROOT);
    }

    private static boolean hasUnknown(Map<?, ?> struct) {
        return struct.keySet().stream().anyMatch(Integer.class::isInstance);
    }

    private static long number(Map<?, ?> struct, String name) {
        return struct.get(name) instanceof Long number ? number : 0;
    }

    private static Object get(Map<?, ?> struct, String name, Object fallback) {
        Object value = struct.get(name);
        return value == null ? fallback : value;
    }

    private static DateTimeFormatter timeFormat(String fraction) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss" + fraction + "'Z'", Locale.ROOT)
                .withZone(ZoneOffset.UTC);
    }
}
