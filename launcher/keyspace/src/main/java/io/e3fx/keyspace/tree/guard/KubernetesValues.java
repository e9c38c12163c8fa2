package io.e3fx.keyspace.tree.guard;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.kubernetes.EncryptedValue;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Recognizes the values that the Kubernetes API server writes, without decoding them. */
final class KubernetesValues {

    /**
     * The start of a Kubernetes protobuf value: the magic bytes, then the tag of the field that holds the object's
     * kind.
     */
    private static final Bytes PROTOBUF_START = Bytes.of("k8s\0\n");

    private static final Bytes JSON_START = Bytes.of("{\"");
    private static final Bytes CBOR_START = Bytes.of(new byte[] {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7});
    private static final JsonFactory JSON = new JsonFactory();

    private KubernetesValues() {}

    static boolean isStoredByKubernetes(Bytes value) {
        return value.startsWith(PROTOBUF_START)
                || EncryptedValue.of(value).isPresent()
                || (value.startsWith(CBOR_START)
                        && Stream.of("apiVersion", "metadata", "uid").allMatch(value.text()::contains))
                || (value.startsWith(JSON_START) && value.text().contains("\"uid\":\"") && isObject(value));
    }

    /**
     * Whether the JSON is an object written by the API server: it has an API version, a kind and a UID. Requiring the
     * UID excludes manifests that other applications store in etcd.
     */
    private static boolean isObject(Bytes json) {
        Set<String> missing = new HashSet<>(Set.of("/apiVersion", "/kind", "/metadata/uid"));
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json.toArray())) {
            while (!missing.isEmpty() && in.nextValue() != null) {
                if (in.streamReadContext().getNestingDepth() <= 2) {
                    missing.remove(in.streamReadContext().pathAsPointer().toString());
                }
            }
            return missing.isEmpty();
        } catch (JacksonException _) {
            return false;
        }
    }
}
