package io.e3fx.node.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.kubernetes.StoredObject;
import io.e3fx.kubernetes.UndecodableException;
import io.e3fx.node.v3.KeyValue;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
            return hasBrokenEnvelope(value)
                    || StoredObject.of(value)
                            .map(StoredObject::hasMalformedField)
                            .orElse(false);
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

    /** Decodes an object; empty if it is encrypted, malformed or too large. */
    static Optional<Map<?, ?>> tree(ByteString value) {
        try {
            return StoredObject.of(value).map(StoredObject::tree);
        } catch (UndecodableException _) {
            return Optional.empty();
        }
    }
}
