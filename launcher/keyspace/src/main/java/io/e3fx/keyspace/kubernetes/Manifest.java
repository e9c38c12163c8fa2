package io.e3fx.keyspace.kubernetes;

import io.e3fx.keyspace.kubernetes.ExportReport.Note;
import io.e3fx.kubernetes.RemovedField;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Turns a stored object into one that can be applied, and that Kubernetes neither deletes nor lets erase data. Stateless. */
final class Manifest {

    /** The kinds that other objects need, in order. */
    private static final List<String> FIRST = List.of(
            "CustomResourceDefinition",
            "Namespace",
            "StorageClass",
            "PriorityClass",
            "RuntimeClass",
            "IngressClass",
            "PersistentVolume",
            "PersistentVolumeClaim",
            "ServiceAccount",
            "Secret",
            "ConfigMap");

    /** These would change or reject the restored Pods. */
    private static final List<String> LAST = List.of("LimitRange", "ResourceQuota");

    /** The lists in which Kubernetes accepts a repeated entry, each with the field that identifies an entry. */
    private static final Map<String, String> REPEATABLE = Map.of(
            "env",
            "name",
            "ports",
            "containerPort",
            "imagePullSecrets",
            "name",
            "hostAliases",
            "ip",
            "secrets",
            "name");

    /**
     * kubectl sends these unescaped, and the API server reads a server-side apply as YAML, which forbids them. YAML
     * allows U+0085, but folds it into a space, so only {@code kubectl create} and {@code replace} keep that character.
     */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7f-\\x84\\x86-\\x9f\\x{fffe}\\x{ffff}]");

    private Manifest() {}

    /** The object's place in the file. */
    static int rank(ApiObject object) {
        int first = FIRST.indexOf(object.builtInKind());
        return first >= 0 ? first : FIRST.size() + 1 + LAST.indexOf(object.builtInKind());
    }

    /** Changes the object, and reports each change that an administrator may have to act on. */
    static void prepare(ApiObject object, BiConsumer<Note, String> notes) {
        if (!object.owners().isEmpty()) {
            notes.accept(Note.OWNER_REMOVED, object.label() + " (" + object.ownerLabels() + ")");
        }
        object.metadata()
                .remove(
                        "uid",
                        "resourceVersion",
                        "generation",
                        "generateName",
                        "selfLink",
                        "creationTimestamp",
                        "deletionTimestamp",
                        "deletionGracePeriodSeconds",
                        "ownerReferences",
                        "managedFields");
        // If this annotation exists, kubectl can fill it with the whole object. The owner's next apply would then
        // remove every field that their manifest lacks.
        object.metadata().at("annotations").remove(KubernetesObject.LAST_APPLIED);
        // Without a status subresource, the status of a custom resource is data.
        if (!object.isCustom()) {
            object.fields().remove("status");
        }
        Consumer<Note> changed = note -> notes.accept(note, object.label());
        switch (object.builtInKind()) {
            case "CustomResourceDefinition" -> convertDefinition(object, changed);
            case "APIService" -> object.fields().map().put("apiVersion", object.group() + "/v1");
            case "PersistentVolume" -> prepareVolume(object, changed);
            case "PersistentVolumeClaim" -> removeBinding(object);
            case "Service" -> removeAddress(object.spec(), changed);
            case "Job" -> removeSelector(object, changed);
            case "Pod" -> {
                if (object.spec().remove("ephemeralContainers", "nodeName", "priority")) {
                    changed.accept(Note.NODE_REMOVED);
                }
            }
            case "Secret" -> removeToken(object, changed);
            default -> {}
        }
        if (removeFields(object.fields().map(), RemovedField.class)) {
            changed.accept(Note.OBSOLETE_FIELDS);
        }
        if (removeFields(object.fields().map(), Integer.class)) {
            changed.accept(Note.UNKNOWN_FIELDS);
        }
    }

    private static void prepareVolume(ApiObject volume, Consumer<Note> changed) {
        removeBinding(volume);
        volume.spec().at("claimRef").remove("uid", "resourceVersion");
        if (volume.isErasedWithoutClaim()) {
            changed.accept(Note.RETAINED);
        }
        volume.spec().map().put("persistentVolumeReclaimPolicy", "Retain");
    }

    private static void removeBinding(ApiObject object) {
        object.metadata()
                .at("annotations")
                .remove("pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller");
    }

    private static void removeAddress(Fields spec, Consumer<Note> changed) {
        if (!spec.text("clusterIP").equals("None") && spec.remove("clusterIP", "clusterIPs")) {
            changed.accept(Note.ADDRESS_REMOVED);
        }
    }

    private static void removeSelector(ApiObject job, Consumer<Note> changed) {
        if (job.spec().isTrue("manualSelector")) {
            return;
        }
        job.spec().remove("selector");
        for (Fields metadata : List.of(job.metadata(), job.spec().at("template", "metadata"))) {
            metadata.at("labels").remove("controller-uid", "batch.kubernetes.io/controller-uid");
        }
        changed.accept(Note.JOB_RESTARTS);
    }

    private static void removeToken(ApiObject secret, Consumer<Note> changed) {
        if (secret.fields().text("type").equals("kubernetes.io/service-account-token")) {
            secret.fields().remove("data");
            secret.metadata().at("annotations").remove("kubernetes.io/service-account.uid");
            changed.accept(Note.TOKEN_REMOVED);
        }
    }

    /** Definitions are stored as v1beta1, which the server no longer serves. */
    private static void convertDefinition(ApiObject definition, Consumer<Note> changed) {
        if (!definition.fields().text("apiVersion").endsWith("/v1beta1")) {
            return;
        }
        definition.fields().map().put("apiVersion", definition.group() + "/v1");
        Fields spec = definition.spec();
        if (!spec.isTrue("preserveUnknownFields")) {
            spec.remove("preserveUnknownFields");
        }
        spec.move("validation", spec, "schema");
        List<String> shared = List.of("schema", "subresources", "additionalPrinterColumns", "selectableFields");
        for (Fields version : spec.list("versions")) {
            // Each of these is stored at the top only if all versions agree.
            shared.stream()
                    .filter(spec::has)
                    .forEach(name -> version.map().put(name, spec.map().get(name)));
            version.list("additionalPrinterColumns").forEach(column -> column.move("JSONPath", column, "jsonPath"));
        }
        shared.forEach(spec::remove);
        spec.remove("version");
        Fields conversion = spec.at("conversion");
        Fields webhook = new Fields(null);
        conversion.move("webhookClientConfig", webhook, "clientConfig");
        conversion.move("conversionReviewVersions", webhook, "conversionReviewVersions");
        if (!webhook.map().isEmpty()) {
            conversion.map().put("webhook", webhook.map());
        }
        changed.accept(Note.CONVERTED);
    }

    /** Removes the fields with such a key in place of a name, which the server would reject. Returns whether there were any. */
    private static boolean removeFields(Object node, Class<?> keyType) {
        boolean found = node instanceof Map<?, ?> fields && fields.keySet().removeIf(keyType::isInstance);
        Collection<?> children = switch (node) {
            case Map<?, ?> map -> map.values();
            case List<?> list -> list;
            default -> List.of();
        };
        for (Object child : children) {
            found |= removeFields(child, keyType);
        }
        return found;
    }

    /**
     * Whether a server-side apply rejects the object because of a control character or a repeated entry. Removing an
     * entry is not safe: a variable can refer to its earlier value, and a Service to either name of a port.
     */
    static boolean needsCreate(ApiObject object) {
        Map<?, ?> fields = object.fields().map();
        return hasUnprintableText(fields) || (!object.isCustom() && hasRepeatedEntry(fields));
    }

    private static boolean hasUnprintableText(Object node) {
        return switch (node) {
            case String text -> UNPRINTABLE.matcher(text).find();
            case Collection<?> items -> items.stream().anyMatch(Manifest::hasUnprintableText);
            case Map<?, ?> map -> hasUnprintableText(map.keySet()) || hasUnprintableText(map.values());
            case null, default -> false;
        };
    }

    private static boolean hasRepeatedEntry(Object node) {
        if (node instanceof List<?> list) {
            return list.stream().anyMatch(Manifest::hasRepeatedEntry);
        }
        if (!(node instanceof Map<?, ?> map)) {
            return false;
        }
        for (Map.Entry<String, String> list : REPEATABLE.entrySet()) {
            Set<List<String>> seen = new HashSet<>();
            for (Fields entry : new Fields(map).list(list.getKey())) {
                String id = entry.text(list.getValue());
                if (!id.isEmpty() && !seen.add(List.of(id, entry.text("protocol")))) {
                    return true;
                }
            }
        }
        return map.values().stream().anyMatch(Manifest::hasRepeatedEntry);
    }

    /** Reports the classes and roles that the object names, which must exist in the cluster. */
    static void neededClasses(ApiObject object, Consumer<String> classes) {
        if (object.isCustom()) {
            return;
        }
        Fields role = object.fields().at("roleRef");
        boolean isDefaultRole = role.text("name").matches("admin|edit|view|cluster-admin|system:.*");
        if (role.text("kind").equals("ClusterRole") && !isDefaultRole) {
            classes.accept("ClusterRole " + role.text("name"));
        }
        Fields spec = object.spec();
        List<Fields> specs = new ArrayList<>(
                List.of(spec, spec.at("template", "spec"), spec.at("jobTemplate", "spec", "template", "spec")));
        spec.list("volumeClaimTemplates").forEach(claim -> specs.add(claim.at("spec")));
        for (Fields each : specs) {
            Map.of(
                            "storageClassName",
                            "StorageClass ",
                            "priorityClassName",
                            "PriorityClass ",
                            "runtimeClassName",
                            "RuntimeClass ")
                    .forEach((field, kind) -> {
                        if (!each.text(field).isEmpty()) {
                            classes.accept(kind + each.text(field));
                        }
                    });
        }
    }
}
