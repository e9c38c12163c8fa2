package io.e3fx.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored form of a Kubernetes object: protobuf for built-in kinds, JSON or CBOR for custom resources. Immutable.
 *
 * @param value the whole value of its key
 */
public record StoredObject(String apiVersion, String kind, ByteString value) {

    /** The first bytes of the protobuf form. */
    public static final ByteString MAGIC = ByteString.copyFromUtf8("k8s\0");

    private static final ByteString JSON_START = ByteString.copyFromUtf8("{\"");
    private static final ByteString CBOR_START =
            ByteString.copyFrom(new byte[] {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7});

    /** Every object starts with one of these. */
    public static final List<ByteString> STARTS = List.of(MAGIC, JSON_START, CBOR_START);

    private static final int TYPE_META_TAG = 0x0a;
    private static final int MAX_TYPE_META_BYTES = 512;

    /** Whether the value starts with the magic bytes of the protobuf form. */
    public static boolean isProtobuf(ByteString value) {
        return value.startsWith(MAGIC);
    }

    /** Recognizes an object. For the protobuf form, only the header is read. */
    public static Optional<StoredObject> of(ByteString value) {
        return isProtobuf(value) ? ofProtobuf(value) : ofDocument(value);
    }

    private static Optional<StoredObject> ofProtobuf(ByteString value) {
        CodedInputStream in = value.substring(MAGIC.size(), Math.min(value.size(), MAX_TYPE_META_BYTES))
                .newCodedInput();
        try {
            return new Wire()
                    .fields(in.readTag() == TYPE_META_TAG ? in.readBytes() : ByteString.EMPTY)
                    .map(type -> new StoredObject(
                            Wire.bytes(type, 1).toStringUtf8(),
                            Wire.bytes(type, 2).toStringUtf8(),
                            value))
                    .filter(object -> !object.kind.isEmpty());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Recognizes an object that the API server stored as CBOR or compact JSON. The object must have a UID, so that a
     * manifest stored by another application is treated as plain text.
     */
    private static Optional<StoredObject> ofDocument(ByteString value) {
        boolean isJson = value.startsWith(JSON_START)
                && value.isValidUtf8()
                && Stream.of("\"apiVersion\":\"", "\"uid\":\"").allMatch(value.toStringUtf8()::contains);
        if ((isJson || value.startsWith(CBOR_START))
                && document(value).orElse("") instanceof Map<?, ?> object
                && object.get("apiVersion") instanceof String apiVersion
                && object.get("kind") instanceof String kind
                && object.get("metadata") instanceof Map<?, ?> metadata
                && metadata.containsKey("uid")) {
            return Optional.of(new StoredObject(apiVersion, kind, value));
        }
        return Optional.empty();
    }

    /**
     * Decodes the object into new, mutable maps and lists. A field that is unknown, or does not match its descriptor, has
     * its {@code Integer} number in place of a name. One that Kubernetes has removed has a {@link RemovedField}.
     *
     * @throws UndecodableException if the object is corrupt or too large
     */
    public Map<?, ?> tree() {
        return isProtobuf(value)
                ? ObjectDecoder.decode(value.substring(MAGIC.size()))
                : (Map<?, ?>) document(value).orElseThrow();
    }

    /**
     * Whether a protobuf field that must hold a message holds other binary data. Unknown fields never count, nor does the
     * part of an object that is beyond the decoder's limits.
     */
    public boolean hasMalformedField() {
        return isProtobuf(value) && ObjectDecoder.findsMalformedField(value.substring(MAGIC.size()));
    }

    private static Optional<Object> document(ByteString value) {
        return value.startsWith(CBOR_START)
                ? JsonTree.readCbor(value.toByteArray())
                : JsonTree.read(value.toByteArray());
    }
}
