package io.e3fx.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Splits protobuf messages into fields, one level at a time and without copying. Use one instance per value, because
 * the field limit applies per instance.
 */
final class Wire {

    /** The deepest nesting that is decoded; it bounds every recursion in this package. */
    static final int MAX_DEPTH = 100;

    private static final int MAX_FIELDS = 300_000;

    /**
     * A protobuf field. Its value is in {@code bytes} if the field is length-delimited, and otherwise in
     * {@code scalar}.
     */
    record Field(int number, int wireType, long scalar, ByteString bytes) {
        boolean isZero() {
            return scalar == 0 && bytes.isEmpty();
        }

        boolean isDelimited() {
            return wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED;
        }

        boolean isFixed() {
            return wireType == WireFormat.WIRETYPE_FIXED32 || wireType == WireFormat.WIRETYPE_FIXED64;
        }
    }

    private int fieldCount;

    /**
     * The fields in stored order; empty if the bytes are not a message. Groups, which are obsolete, count as malformed.
     *
     * @throws UndecodableException if the value has too many fields
     */
    Optional<List<Field>> fields(ByteString message) {
        List<Field> fields = new ArrayList<>();
        CodedInputStream in = message.newCodedInput();
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (++fieldCount > MAX_FIELDS) {
                    throw new UndecodableException();
                }
                fields.add(field(tag, in, message));
            }
            return Optional.of(fields);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static Field field(int tag, CodedInputStream in, ByteString message) throws IOException {
        int number = WireFormat.getTagFieldNumber(tag);
        int type = WireFormat.getTagWireType(tag);
        return switch (type) {
            case WireFormat.WIRETYPE_VARINT -> new Field(number, type, in.readInt64(), ByteString.EMPTY);
            case WireFormat.WIRETYPE_FIXED64 -> new Field(number, type, in.readFixed64(), ByteString.EMPTY);
            case WireFormat.WIRETYPE_FIXED32 ->
                new Field(number, type, Integer.toUnsignedLong(in.readFixed32()), ByteString.EMPTY);
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> {
                int length = in.readRawVarint32();
                int start = in.getTotalBytesRead();
                if (length < 0 || length > message.size() - start) {
                    throw new IOException("truncated field");
                }
                in.skipRawBytes(length);
                yield new Field(number, type, 0, message.substring(start, start + length));
            }
            default -> throw new IOException("unsupported wire type");
        };
    }

    /** The bytes of the last field with this number; empty if there is none. */
    static ByteString bytes(List<Field> fields, int number) {
        return fields.reversed().stream()
                .filter(field -> field.number() == number)
                .findFirst()
                .map(Field::bytes)
                .orElse(ByteString.EMPTY);
    }
}
