package io.e3fx.app.format;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import java.util.Optional;
import java.util.Set;

/** The fields of a JSON value or a Kubernetes object, by their {@link FieldPath}. Secrets are masked. Immutable. */
public final class JsonFields {

    private static final int MAX_DEPTH = 8;

    private final Optional<Setting> root;

    private JsonFields(Optional<Setting> root) {
        this.root = root;
    }

    /** A value that is neither has no fields. */
    public static JsonFields of(Bytes value) {
        Optional<KubernetesObject> object = KubernetesObject.of(value);
        Optional<String> json = object.isPresent()
                ? object.get().diffJson(Disclosure.NONE, object.get(), "")
                : Optional.of(value.text());
        return new JsonFields(json.flatMap(JsonSettings::parse).filter(Setting::isObject));
    }

    /** Adds the paths of the fields, until the set has {@code maxCount}. An array counts as one field. */
    public void addPaths(Set<String> paths, int maxCount) {
        root.ifPresent(object -> addPaths("", object, paths, maxCount, 1));
    }

    private static void addPaths(String path, Setting object, Set<String> paths, int maxCount, int depth) {
        for (int i = 0; i < object.children().size() && paths.size() < maxCount; i++) {
            Setting field = object.children().get(i);
            if (field.isObject() && !field.children().isEmpty() && depth < MAX_DEPTH) {
                addPaths(FieldPath.of(path, object, i), field, paths, maxCount, depth + 1);
            } else {
                paths.add(FieldPath.of(path, object, i));
            }
        }
    }

    /** Returns the field at this path. Of duplicates, that is the last one, which most programs use. */
    public Optional<Setting> get(String path) {
        return root.flatMap(object -> find("", object, path));
    }

    private static Optional<Setting> find(String path, Setting object, String wanted) {
        for (int i = object.children().size() - 1; i >= 0; i--) {
            Setting field = object.children().get(i);
            String own = FieldPath.of(path, object, i);
            if (own.equals(wanted)) {
                return Optional.of(field);
            }
            if (field.isObject() && (wanted.startsWith(own + ".") || wanted.startsWith(own + "["))) {
                return find(own, field, wanted);
            }
        }
        return Optional.empty();
    }
}
