package io.e3fx.keyspace.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.client.Bytes;
import io.e3fx.kubernetes.JsonTree;
import io.e3fx.kubernetes.Protobuf;
import io.e3fx.kubernetes.StoredObject;
import io.e3fx.kubernetes.UndecodableException;
import io.e3fx.kubernetes.YamlWriter;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A Kubernetes object as the API server stores it: protobuf for built-in kinds, JSON or CBOR for custom resources.
 * Immutable.
 */
public final class KubernetesObject {

    private static final Bytes MAGIC = Bytes.of(StoredObject.MAGIC.toByteArray());
    private static final List<Bytes> STARTS = StoredObject.STARTS.stream()
            .map(start -> Bytes.of(start.toByteArray()))
            .toList();
    static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    private static final String MASK = "***";

    private final StoredObject stored;

    private KubernetesObject(StoredObject stored) {
        this.stored = stored;
    }

    /** Whether the value starts with the magic bytes of the protobuf form. */
    public static boolean isProtobuf(Bytes value) {
        return value.startsWith(MAGIC);
    }

    /** Recognizes an object. For the protobuf form, only the header is read. */
    public static Optional<KubernetesObject> of(Bytes value) {
        // Every listed value passes here, so other values are rejected without a copy.
        for (Bytes start : STARTS) {
            if (value.startsWith(start)) {
                return StoredObject.of(UnsafeByteOperations.unsafeWrap(value.toArray()))
                        .map(KubernetesObject::new);
            }
        }
        return Optional.empty();
    }

    StoredObject stored() {
        return stored;
    }

    /** The kind and API version, such as {@code Deployment (apps/v1)}. */
    public String summary() {
        return stored.kind() + " (" + stored.apiVersion() + ")";
    }

    /** Whether this is a Secret, whose data is masked by default. */
    public boolean isSecret() {
        return stored.kind().equals("Secret") && stored.apiVersion().equals("v1");
    }

    /**
     * Returns the object as {@code kubectl get -o yaml} prints it, or empty if the object is corrupt or too large. A
     * masked Secret always yields a result, because a caller might otherwise fall back to showing its raw bytes.
     *
     * @param modRevision shown as {@code resourceVersion}, which Kubernetes does not store; 0 to omit the field
     */
    public Optional<String> yaml(long modRevision, Disclosure disclosure) {
        return write(modRevision, disclosure, this, "", YamlWriter::write);
    }

    /**
     * Returns the YAML for one side of a diff, without {@code resourceVersion}. If a masked Secret value differs from
     * the one in {@code other}, {@code side} is appended to its mask. The diff thus shows that the value has changed,
     * as in {@code kubectl diff}.
     */
    public Optional<String> diffYaml(Disclosure disclosure, KubernetesObject other, String side) {
        return write(0, disclosure, other, " (" + side + ")", YamlWriter::write);
    }

    /** Like {@link #diffYaml}, as JSON. */
    public Optional<String> diffJson(Disclosure disclosure, KubernetesObject other, String side) {
        return write(0, disclosure, other, " (" + side + ")", JsonTree::write);
    }

    private Optional<String> write(
            long modRevision,
            Disclosure disclosure,
            KubernetesObject other,
            String marker,
            Function<Object, String> writer) {
        boolean isMasked = isSecret() && !disclosure.secrets();
        try {
            Map<Object, Object> object = new LinkedHashMap<>(stored.tree());
            Map<Object, Object> metadata = new LinkedHashMap<>(child(object, "metadata"));
            if (!disclosure.managedFields()) {
                metadata.remove("managedFields");
            }
            if (modRevision > 0) {
                metadata.put("resourceVersion", Long.toString(modRevision));
            }
            object.put("metadata", metadata);
            if (isMasked) {
                mask(object, metadata, other.treeOrEmpty(), marker);
            } else if (isSecret()) {
                reveal(object);
            }
            return Optional.of(writer.apply(object));
        } catch (UndecodableException _) {
            String mask = stored.equals(other.stored) ? MASK : MASK + marker;
            return isMasked
                    ? Optional.of(writer.apply(
                            Map.of("apiVersion", stored.apiVersion(), "kind", stored.kind(), "undecodable", mask)))
                    : Optional.empty();
        }
    }

    /**
     * Decodes the Secret's Base64 values that are text. Moves them from {@code data} to {@code stringData}, so that the
     * result still describes the same Secret.
     */
    private static void reveal(Map<Object, Object> secret) {
        Map<Object, Object> data = new LinkedHashMap<>(child(secret, "data"));
        Map<Object, Object> texts = new LinkedHashMap<>();
        data.forEach((key, datum) -> decodedText(datum).ifPresent(text -> texts.put(key, text)));
        if (!texts.isEmpty() && secret.putIfAbsent("stringData", texts) == null) {
            data.keySet().removeAll(texts.keySet());
            secret.put("data", data);
            secret.remove("data", Map.of());
        }
    }

    private static Optional<String> decodedText(Object datum) {
        try {
            return datum instanceof String base64
                    ? Optional.of(ByteString.copyFrom(Base64.getDecoder().decode(base64)))
                            .filter(Protobuf::isText)
                            .map(ByteString::toStringUtf8)
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /**
     * Masks everything that may contain the Secret's data, including unknown fields and the copies that tools store in
     * annotations.
     */
    private static void mask(Map<Object, Object> secret, Map<Object, Object> metadata, Map<?, ?> other, String marker) {
        List<String> visible = List.of("apiVersion", "kind", "metadata", "type", "immutable");
        secret.replaceAll((name, field) -> {
            if (name instanceof String text && visible.contains(text)) {
                return field;
            }
            if (name instanceof String && field instanceof Map<?, ?> data) {
                Map<Object, Object> masked = new LinkedHashMap<>(data);
                masked.replaceAll((key, datum) -> mask(datum, child(other, name), key, marker));
                return masked;
            }
            return mask(field, other, name, marker);
        });
        if (metadata.get("annotations") instanceof Map<?, ?> annotations) {
            Map<?, ?> others = child(child(other, "metadata"), "annotations");
            Map<Object, Object> masked = new LinkedHashMap<>(annotations);
            masked.replaceAll((key, text) -> copiesData(key, text.toString()) ? mask(text, others, key, marker) : text);
            metadata.put("annotations", masked);
        }
    }

    private static String mask(Object datum, Map<?, ?> others, Object key, String marker) {
        return datum.equals(others.get(key)) ? MASK : MASK + marker;
    }

    private static boolean copiesData(Object annotation, String text) {
        return annotation.equals(LAST_APPLIED)
                || annotation.equals("openshift.io/token-secret.value")
                || text.contains("\"data\"")
                || text.contains("\"stringData\"");
    }

    private Map<?, ?> treeOrEmpty() {
        try {
            return stored.tree();
        } catch (UndecodableException _) {
            return Map.of();
        }
    }

    private static Map<?, ?> child(Map<?, ?> parent, Object name) {
        return parent.get(name) instanceof Map<?, ?> child ? child : Map.of();
    }
}
