package io.e3fx.keyspace.kubernetes;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.kubernetes.StoredObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A decoded Kubernetes object and its key in etcd. Its fields are mutable. */
record ApiObject(Key key, String group, String kind, boolean isProtobuf, Fields fields) {

    /** The groups whose keys have the group's name, as those of custom resources do, although they are built in. */
    private static final Set<String> EXTENSION_GROUPS = Set.of("apiextensions.k8s.io", "apiregistration.k8s.io");

    /**
     * Decodes a value that is not encrypted; empty if it is not an object.
     *
     * @throws io.e3fx.kubernetes.UndecodableException if it is a corrupt one
     */
    static Optional<ApiObject> of(Key key, Bytes value) {
        return KubernetesObject.of(value).map(KubernetesObject::stored).map(stored -> {
            String group = stored.apiVersion()
                    .substring(0, Math.max(0, stored.apiVersion().indexOf('/')));
            return new ApiObject(
                    key, group, stored.kind(), StoredObject.isProtobuf(stored.value()), new Fields(stored.tree()));
        });
    }

    Fields metadata() {
        return fields.at("metadata");
    }

    Fields spec() {
        return fields.at("spec");
    }

    String name() {
        return metadata().text("name");
    }

    String namespace() {
        return metadata().text("namespace");
    }

    boolean isCustom() {
        return !isProtobuf
                && !group.isEmpty()
                && !EXTENSION_GROUPS.contains(group)
                && key.bytes().text().contains("/" + group + "/");
    }

    /** The kind if it is built in. A custom resource may have the name of a built-in kind, but none of its rules. */
    String builtInKind() {
        return isCustom() ? "" : kind;
    }

    /** Names the object as in {@code Secret shop/db}. */
    String label() {
        return kind + " " + (namespace().isEmpty() ? "" : namespace() + "/") + name();
    }

    List<Fields> owners() {
        return metadata().list("ownerReferences");
    }

    String ownerLabels() {
        return owners().stream()
                .map(owner -> owner.text("kind") + " " + owner.text("name"))
                .collect(Collectors.joining(", "));
    }

    boolean isErasedWithoutClaim() {
        return builtInKind().equals("PersistentVolume")
                && List.of("Delete", "Recycle").contains(spec().text("persistentVolumeReclaimPolicy"));
    }
}
