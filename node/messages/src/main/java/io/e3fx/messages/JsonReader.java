package io.e3fx.messages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * Parses one JSON value into a message, with the same rules and error messages as etcd's gateway (recorded cases
 * json-wrong-types, json-numbers). Confined to one thread.
 */
public final class JsonReader {
    /** The parser needs no string length limit, because the request size is already limited. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** The maximum nesting depth of messages. Protobuf's binary parser has the same limit. */
    private static final int MAX_DEPTH = 100;

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*+)(\\.[0-9]++)?([eE][+-]?[0-9]++)?");
    private static final int MAX_NUMBER_LENGTH = 1000;

    private final byte[] text;
    private final JsonParser parser;

    /** The text must already have been validated as JSON. */
    private JsonReader(byte[] text) {
        this.text = text;
        this.parser = FACTORY.createParser(ObjectReadContext.empty(), text);
    }

    /** The text is valid JSON but does not match the message type. */
    public static final class MismatchException extends Exception {
        MismatchException(String message) {
            super("proto: " + message);
        }
    }

    /**
     * Parses text that has not been validated. As in the gateway, blank text is an empty message.
     *
     * @return absent unless the text is exactly one JSON value that matches the type of {@code prototype}
     */
    public static Optional<Message> parse(String json, Message prototype) {
        Message.Builder message = prototype.newBuilderForType();
        byte[] text = json.getBytes(UTF_8);
        try (JsonParser syntax = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            if (syntax.nextToken() != null) {
                syntax.skipChildren();
                if (syntax.nextToken() != null) {
                    return Optional.empty();
                }
                read(text, message);
            }
            return Optional.of(message.build());
        } catch (JacksonException | MismatchException _) {
            return Optional.empty();
        }
    }

    /** Parses one valid JSON value into {@code message}. */
    public static void read(byte[] text, Message.Builder message) throws MismatchException {
        JsonReader reader = new JsonReader(text);
        try {
            reader.parser.nextToken();
            reader.message(message, 1);
        } catch (JacksonException e) {
            throw new MismatchException(e.getOriginalMessage());
        }
    }

    private void message(Message.Builder message, int level) throws MismatchException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw unexpected();
        }
        if (level > MAX_DEPTH) {
            throw new MismatchException("exceeded max recursion depth");
        }
        Set<FieldDescriptor> seen = new HashSet<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            int name = position();
            Optional<FieldDescriptor> known = field(message.getDescriptorForType(), parser.currentName());
            JsonToken value = parser.nextToken();
            if (known.isEmpty()) {
                parser.skipChildren();
                continue;
            }
            FieldDescriptor field = known.get();
            if (!seen.add(field)) {
                throw mismatch(name, "duplicate field " + token(name));
            }
            if (value == JsonToken.VALUE_NULL) {
                continue;
            }
            if (field.isRepeated()) {
                list(message, field, level);
                continue;
            }
            OneofDescriptor choice = field.getContainingOneof();
            if (choice != null && message.hasOneof(choice)) {
                throw mismatch(
                        name, "error parsing %s, oneof %s is already set".formatted(token(name), choice.getFullName()));
            }
            value(message, field, level).ifPresent(read -> message.setField(field, read));
        }
    }

    private static Optional<FieldDescriptor> field(Descriptor type, String name) {
        return type.getFields().stream()
                .filter(field ->
                        field.getJsonName().equals(name) || field.getName().equals(name))
                .findFirst();
    }

    private void list(Message.Builder message, FieldDescriptor field, int level) throws MismatchException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            throw unexpected();
        }
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            value(message, field, level).ifPresent(read -> message.addRepeatedField(field, read));
        }
    }

    /** Reads a field value. Returns empty for an unknown enum name, which leaves the field unset. */
    private Optional<Object> value(Message.Builder message, FieldDescriptor field, int level) throws MismatchException {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            Message.Builder part = message.newBuilderForField(field);
            message(part, level + 1);
            return Optional.of(part.build());
        }
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_STRING && field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            return Optional.ofNullable(field.getEnumType().findValueByName(parser.getString()));
        }
        Optional<Object> read = switch (field.getJavaType()) {
            case BOOLEAN -> token.isBoolean() ? Optional.of(parser.getBooleanValue()) : Optional.empty();
            case STRING -> token == JsonToken.VALUE_STRING ? Optional.of(parser.getString()) : Optional.empty();
            case BYTE_STRING -> token == JsonToken.VALUE_STRING ? bytes() : Optional.empty();
            case INT -> integer(field).map(BigInteger::intValue);
            case LONG -> integer(field).map(BigInteger::longValue);
            case ENUM -> integer(field).map(number -> constant(field, number));
            case FLOAT, DOUBLE, MESSAGE ->
                throw new IllegalStateException("unsupported field type in a request: " + field.getType());
        };
        if (read.isEmpty()) {
            int at = position();
            throw mismatch(
                    at,
                    "invalid value for %s field %s: %s"
                            .formatted(
                                    field.getType().name().toLowerCase(Locale.ROOT), field.getJsonName(), token(at)));
        }
        return read;
    }

    private static EnumValueDescriptor constant(FieldDescriptor field, BigInteger number) {
        return field.getEnumType().findValueByNumberCreatingIfUnknown(number.intValue());
    }

    /**
     * Decodes base64 directly from the input, unless the string has escapes. Going through the parser would copy a
     * large value several times.
     */
    private Optional<Object> bytes() {
        int start = position() + 1;
        int end = start;
        while (text[end] != '"' && text[end] != '\\') {
            end++;
        }
        ByteBuffer base64 = text[end] == '"'
                ? ByteBuffer.wrap(text, start, end - start)
                : ByteBuffer.wrap(parser.getString().getBytes(ISO_8859_1));
        return decode(Base64.getDecoder(), base64.duplicate()).or(() -> decode(Base64.getUrlDecoder(), base64));
    }

    private static Optional<Object> decode(Base64.Decoder decoder, ByteBuffer base64) {
        try {
            ByteBuffer decoded = decoder.decode(base64);
            return Optional.of(
                    UnsafeByteOperations.unsafeWrap(decoded.array(), decoded.arrayOffset(), decoded.limit()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Reads an integer, quoted or not. Returns empty if it is invalid or out of the field's range. */
    private Optional<BigInteger> integer(FieldDescriptor field) {
        boolean isNumber = parser.currentToken().isNumeric() || parser.currentToken() == JsonToken.VALUE_STRING;
        String number = isNumber ? parser.getString() : "";
        if (number.length() > MAX_NUMBER_LENGTH || !NUMBER.matcher(number).matches()) {
            return Optional.empty();
        }
        boolean isUnsigned = switch (field.getType()) {
            case UINT32, UINT64, FIXED32, FIXED64 -> true;
            default -> false;
        };
        int bits = field.getJavaType() == FieldDescriptor.JavaType.LONG ? 64 : 32;
        try {
            BigDecimal exact = new BigDecimal(number);
            if (exact.signum() != 0 && Math.abs(exact.precision() - (long) exact.scale()) > 20) {
                return Optional.empty(); // Reject a large exponent before it expands to millions of digits.
            }
            BigInteger whole = exact.toBigIntegerExact();
            boolean fits = isUnsigned ? whole.signum() >= 0 && whole.bitLength() <= bits : whole.bitLength() < bits;
            return fits ? Optional.of(whole) : Optional.empty();
        } catch (ArithmeticException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    private int position() {
        return Math.toIntExact(parser.currentTokenLocation().getByteOffset());
    }

    /** Returns the token at {@code start}; for an object or array, only the opening bracket. */
    private String token(int start) {
        int end = start + 1;
        if (text[start] == '"') {
            while (text[end] != '"') {
                end += text[end] == '\\' ? 2 : 1;
            }
            end++;
        } else if (text[start] != '{' && text[start] != '[') {
            while (end < text.length && ",]} \t\r\n".indexOf(text[end]) < 0) {
                end++;
            }
        }
        return new String(text, start, end - start, UTF_8);
    }

    private MismatchException unexpected() {
        int at = position();
        return new MismatchException("syntax error " + location(at) + ": unexpected token " + token(at));
    }

    private MismatchException mismatch(int at, String what) {
        return new MismatchException(location(at) + ": " + what);
    }

    private String location(int at) {
        String before = new String(text, 0, at, UTF_8);
        String line = before.substring(before.lastIndexOf('\n') + 1);
        long lines = before.chars().filter(letter -> letter == '\n').count() + 1;
        return "(line %d:%d)".formatted(lines, line.codePointCount(0, line.length()) + 1);
    }
}
