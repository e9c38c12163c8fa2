package io.e3fx.app.format;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.EncryptedValue;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import io.e3fx.kubernetes.Protobuf;
import java.util.Optional;

/** The detected encoding of a value. */
public enum ByteKind {
    TEXT,
    GZIP,
    /** A Kubernetes object in protobuf or CBOR. */
    KUBERNETES,
    /** A Kubernetes object in JSON, such as a custom resource. */
    KUBERNETES_JSON,
    /** Encrypted at rest by Kubernetes. */
    ENCRYPTED,
    /** A protobuf message with an unknown schema. */
    PROTOBUF,
    OTHER;

    private static final Bytes GZIP_START = Bytes.of(new byte[] {0x1f, (byte) 0x8b});

    public static ByteKind of(Bytes value) {
        if (KubernetesObject.isProtobuf(value)) {
            return KUBERNETES;
        }
        if (value.startsWith(GZIP_START)) {
            return GZIP;
        }
        if (EncryptedValue.of(value).isPresent()) {
            return ENCRYPTED;
        }
        if (KubernetesObject.of(value).isPresent()) {
            return value.isText() ? KUBERNETES_JSON : KUBERNETES;
        }
        if (Protobuf.isMessage(ByteString.copyFrom(value.toArray()))) {
            return PROTOBUF;
        }
        return value.isText() ? TEXT : OTHER;
    }

    /** Whether the value is edited as text. */
    public boolean isText() {
        return this == TEXT || this == KUBERNETES_JSON;
    }

    /** Whether the value is a Kubernetes object in any form. */
    public boolean isObject() {
        return this == KUBERNETES || this == KUBERNETES_JSON;
    }

    /**
     * The text that a preview shows instead of the content: the kind of a Kubernetes object, or the header of an
     * encrypted value.
     */
    public static Optional<String> summary(Bytes value) {
        return KubernetesObject.of(value)
                .map(KubernetesObject::summary)
                .or(() -> EncryptedValue.of(value).map(EncryptedValue::label));
    }

    /** Like {@link #readable(Bytes, long)}, for a value whose revision is unknown. */
    public static String readable(Bytes value) {
        return readable(value, 0);
    }

    /**
     * Returns the value in readable form: text unchanged, known encodings decoded with Secret data masked, and anything
     * else as a {@link HexDump}.
     */
    public static String readable(Bytes value, long modRevision) {
        return decoded(value, modRevision)
                .orElseGet(() -> EncryptedValue.of(value)
                                .map(encrypted -> encrypted.label() + "\n")
                                .orElse("")
                        + HexDump.of(value.toArray()));
    }

    /** Like {@link #readable(Bytes, long)}, but empty in place of a hex dump. */
    static Optional<String> decoded(Bytes value, long modRevision) {
        return switch (of(value)) {
            case TEXT -> Optional.of(value.text());
            case GZIP ->
                Gzip.decompress(value).filter(packed -> of(packed).isText()).map(ByteKind::readable);
            case KUBERNETES, KUBERNETES_JSON ->
                KubernetesObject.of(value).flatMap(object -> object.yaml(modRevision, Disclosure.NONE));
            case PROTOBUF -> Protobuf.yaml(ByteString.copyFrom(value.toArray()));
            case ENCRYPTED, OTHER -> Optional.empty();
        };
    }
}
