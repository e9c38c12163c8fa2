package io.e3fx.node.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.e3fx.kubernetes.Protobuf;
import io.e3fx.kubernetes.StoredObject;
import io.e3fx.kubernetes.UndecodableException;
import io.e3fx.node.v3.KeyValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/**
 * Recognizes the Kubernetes objects that the API server cannot decode. The report advises removing them, so a value that is
 * encrypted, too large for our decoder, newer than it, or another program's never counts. Immutable.
 */
final class CorruptObjects {
    private static final ByteString ENCRYPTED = ByteString.copyFromUtf8("k8s:enc:");
    private static final List<ByteString> JSON_STARTS =
            List.of(ByteString.copyFromUtf8("{\"apiVersion\":\""), ByteString.copyFromUtf8("{\"kind\":\""));
    private static final JsonFactory JSON = new JsonFactory();
    private static final int MAGIC_BYTES = 4;

    /** The fields of {@code runtime.Unknown}, which wraps an object. */
    private static final int TYPE_META = 1;

    private static final int RAW = 2;
    private static final int CONTENT_ENCODING = 3;
    private static final int CONTENT_TYPE = 4;

    /** A field number that protobuf reserves, so that no object has it. Its tag and a padded length take seven bytes. */
    private static final int PROBE = 19_999;

    private static final int PROBE_TAG_BYTES = 3;
    private static final int PROBE_LENGTH_BYTES = 4;
    private static final int PROBE_HEAD_BYTES = PROBE_TAG_BYTES + PROBE_LENGTH_BYTES;

    /** The top directories in which an API server stores objects. */
    private final Set<String> prefixes = new HashSet<>();

    CorruptObjects(List<KeyValue> rows) {
        for (KeyValue row : rows) {
            if (isStoredByKubernetes(row)) {
                prefixes.add(prefix(row));
            }
        }
    }

    /** Whether the value has a form that only an API server writes. */
    static boolean isStoredByKubernetes(KeyValue row) {
        ByteString value = value(row);
        return StoredObject.isProtobuf(value) || value.startsWith(ENCRYPTED);
    }

    static ByteString value(KeyValue row) {
        return UnsafeByteOperations.unsafeWrap(row.value().unsafeArray());
    }

    private static String prefix(KeyValue row) {
        String key = new String(row.key().unsafeArray(), ISO_8859_1);
        return key.substring(0, key.indexOf('/', 1) + 1);
    }

    boolean isCorrupt(KeyValue row) {
        ByteString value = value(row);
        if (StoredObject.isProtobuf(value)) {
            return hasBrokenEnvelope(value) || hasBrokenMessage(value);
        }
        return isCustomResource(row) && isMalformedJson(row);
    }

    /** Whether a copy is fit to replace a corrupt object. */
    boolean isGoodObject(KeyValue row) {
        return StoredObject.of(value(row)).isPresent() && !isCorrupt(row);
    }

    private boolean isCustomResource(KeyValue row) {
        if (JSON_STARTS.stream().noneMatch(value(row)::startsWith)) {
            return false;
        }
        String prefix = prefix(row);
        return !prefix.isEmpty() && prefixes.contains(prefix);
    }

    private static boolean isMalformedJson(KeyValue row) {
        try (JsonParser in =
                JSON.createParser(ObjectReadContext.empty(), row.value().unsafeArray())) {
            in.nextToken();
            in.skipChildren();
            return in.nextToken() != null;
        } catch (StreamConstraintsException _) {
            return false;
        } catch (JacksonException _) {
            return true;
        }
    }

    /** The decoder fails alike for this and for its limits, so it cannot decide this rule. */
    private static boolean hasBrokenEnvelope(ByteString value) {
        try {
            UnknownFieldSet envelope = UnknownFieldSet.parseFrom(value.substring(MAGIC_BYTES));
            var _ = UnknownFieldSet.parseFrom(field(envelope, TYPE_META));
            if (field(envelope, CONTENT_ENCODING).isEmpty()
                    && field(envelope, CONTENT_TYPE).isEmpty()) {
                var _ = UnknownFieldSet.parseFrom(field(envelope, RAW));
            }
            return false;
        } catch (InvalidProtocolBufferException _) {
            return true;
        }
    }

    private static ByteString field(UnknownFieldSet message, int number) {
        List<ByteString> values = message.getField(number).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    /**
     * The decoder shows a malformed message as it shows the binary data of an unknown field, by number. So that data is
     * replaced with a valid message. If the field then has a name, its content had to be a message.
     */
    private static boolean hasBrokenMessage(ByteString value) {
        List<ByteString> binaries = new ArrayList<>();
        tree(value).ifPresent(tree -> forEachNumberedField(tree, (_, content) -> addBinaries(content, binaries)));
        if (binaries.isEmpty()) {
            return false;
        }
        byte[] probed = value.toByteArray();
        String text = value.toString(ISO_8859_1);
        for (ByteString binary : binaries) {
            writeProbe(probed, text.indexOf(binary.toString(ISO_8859_1)), binary.size());
        }
        Set<Integer> numbers = new HashSet<>();
        tree(UnsafeByteOperations.unsafeWrap(probed))
                .ifPresent(tree -> forEachNumberedField(tree, (number, _) -> numbers.add(number)));
        return numbers.contains(PROBE);
    }

    /** Decodes an object; empty if it is encrypted, malformed or too large. */
    static Optional<Map<?, ?>> tree(ByteString value) {
        try {
            return StoredObject.of(value).map(StoredObject::tree);
        } catch (UndecodableException _) {
            return Optional.empty();
        }
    }

    /** Visits the fields without a name whose parents all have one. */
    private static void forEachNumberedField(Object node, BiConsumer<Integer, Object> visitor) {
        if (node instanceof List<?> list) {
            list.forEach(element -> forEachNumberedField(element, visitor));
        } else if (node instanceof Map<?, ?> map) {
            map.forEach((name, content) -> {
                if (name instanceof Integer number) {
                    visitor.accept(number, content);
                } else {
                    forEachNumberedField(content, visitor);
                }
            });
        }
    }

    private static void addBinaries(Object content, List<ByteString> binaries) {
        switch (content) {
            case List<?> list -> list.forEach(element -> addBinaries(element, binaries));
            case String text -> addBinaries(ByteString.copyFromUtf8(text), binaries);
            case ByteString bytes
            when bytes.size() >= PROBE_HEAD_BYTES && !Protobuf.isText(bytes) -> binaries.add(bytes);
            default -> {}
        }
    }

    /** Overwrites a part of a value with a message of the same length, which has only the probe. */
    private static void writeProbe(byte[] value, int offset, int length) {
        Arrays.fill(value, offset, offset + length, (byte) 'x');
        writeVarint(value, offset, PROBE_TAG_BYTES, PROBE << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
        writeVarint(value, offset + PROBE_TAG_BYTES, PROBE_LENGTH_BYTES, length - PROBE_HEAD_BYTES);
    }

    private static void writeVarint(byte[] target, int offset, int length, int number) {
        for (int i = 0; i < length; i++) {
            target[offset + i] = (byte) (((number >>> (7 * i)) & 0x7f) | (i + 1 < length ? 0x80 : 0));
        }
    }
}
