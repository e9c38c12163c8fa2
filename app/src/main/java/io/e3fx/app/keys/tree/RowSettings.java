package io.e3fx.app.keys.tree;

import io.e3fx.app.format.FieldPath;
import io.e3fx.app.format.Outline;
import io.e3fx.app.format.Setting;
import io.e3fx.app.format.Syntax;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The settings of a table's rows. Stateless. */
final class RowSettings {

    private static final int MAX_DEPTH = 8;

    /** The preview of a JSON object, of two assignments, of a section with one, or of a Kubernetes object. */
    private static final Pattern PREVIEW = Pattern.compile(
            "\\{ ?[\"/].*|(?:[#;-].* )?(?:\\[[^\\]]++]|[\\w.-]++ ?(?:: |=))(?:.* )?[\\w.-]++ ?(?:: |=).*|[A-Z]\\w++ \\(\\S*v\\d\\w*+\\)");

    private RowSettings() {}

    /** Parses a value. The data of a Secret is masked. */
    static Optional<Outline> of(KeyEntry entry) {
        Bytes value = entry.value().orElse(Bytes.EMPTY);
        Optional<KubernetesObject> object = KubernetesObject.of(value);
        if (object.isPresent()) {
            return object.get()
                    .diffJson(Disclosure.NONE, object.get(), "")
                    .flatMap(json -> Outline.of(Syntax.JSON, json));
        }
        // JSON may be in another charset, but any bytes would pass for properties.
        return value.isText()
                ? Outline.of(entry.key().bytes().text(), value.text())
                : Outline.of(Syntax.JSON, value.text());
    }

    /** Guesses from its name and its preview whether a row has settings, which spares reading its value again. */
    static boolean seemsToHaveAny(TreeEntry row) {
        return Syntax.ofName(row.name()).isPresent()
                || PREVIEW.matcher(row.valuePreview()).matches();
    }

    /** Adds the paths that can be columns, until the set has {@code maxCount}. A list counts as one setting. */
    static void addPaths(Outline outline, Set<String> paths, int maxCount) {
        Setting root = outline.root();
        boolean mayBeDocuments = root.isArray() && outline.syntax() == Syntax.YAML;
        for (Setting top : mayBeDocuments ? root.children() : List.of(root)) {
            if (top.isObject()) {
                addPaths(FieldPath.of(top), top, paths, maxCount, 1);
            }
        }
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
}
