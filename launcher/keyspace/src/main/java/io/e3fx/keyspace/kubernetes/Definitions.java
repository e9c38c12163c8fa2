package io.e3fx.keyspace.kubernetes;

import io.e3fx.keyspace.kubernetes.ExportReport.Note;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Fits custom resources to the definitions that precede them in an export. Not thread-safe. */
final class Definitions {
    private record Kind(String group, String name) {}

    /** The served versions of a kind, without their schemas. */
    private record Served(Set<String> versions, Set<String> withStatus, Optional<String> replacement) {}

    private final Map<Kind, Served> kinds = new HashMap<>();

    /** Takes each object after {@link Manifest#prepare}. */
    void accept(ApiObject object, BiConsumer<Note, String> notes) {
        if (object.builtInKind().equals("CustomResourceDefinition")) {
            add(object.spec());
        }
        Served served = kinds.get(new Kind(object.group(), object.kind()));
        if (served == null) {
            return;
        }
        String version =
                object.fields().text("apiVersion").substring(object.group().length() + 1);
        if (!served.versions().contains(version)) {
            notes.accept(
                    served.replacement().isPresent() ? Note.VERSION_CHANGED : Note.VERSION_NOT_SERVED, object.label());
            version = served.replacement().orElse(version);
            object.fields().map().put("apiVersion", object.group() + "/" + version);
        }
        if (served.withStatus().contains(version) && object.fields().has("status")) {
            notes.accept(Note.STATUS_IGNORED, object.label());
        }
    }

    private void add(Fields spec) {
        // Without a webhook, the API server also converts an object by changing only its version.
        boolean hasWebhook = spec.at("conversion").text("strategy").equals("Webhook");
        Served served = new Served(
                versions(spec, _ -> true),
                versions(spec, version -> version.at("subresources").has("status")),
                versions(spec, version -> version.isTrue("storage") && !hasWebhook).stream()
                        .findAny());
        kinds.put(new Kind(spec.text("group"), spec.at("names").text("kind")), served);
    }

    private static Set<String> versions(Fields spec, Predicate<Fields> isWanted) {
        return spec.list("versions").stream()
                .filter(version -> version.isTrue("served") && isWanted.test(version))
                .map(version -> version.text("name"))
                .collect(Collectors.toSet());
    }
}
