package io.e3fx.keyspace.kubernetes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides which objects an export omits because Kubernetes makes them again, or must not run them again. Not thread-safe. */
final class Skipping {

    /** All other owned objects are kept: an operator's generated password, or a StatefulSet's claim, cannot be made again. */
    private static final Set<String> MADE_BY_OWNER =
            Set.of("Pod", "ReplicaSet", "ControllerRevision", "EndpointSlice", "Job");

    private static final Set<String> MADE_BY_CLUSTER = Set.of("Event", "Lease", "Node", "IPAddress");

    /** The controlling owner of each object that its owner makes, by UID. */
    private final Map<String, String> makers = new HashMap<>();

    /** The UIDs of the objects that are exported whatever else is, and of the finished Jobs. */
    private final Set<String> roots = new HashSet<>();

    private final Set<String> servicesWithSelector = new HashSet<>();

    /** Whether the object is skipped whatever else is exported. */
    static boolean isAlways(ApiObject object) {
        return switch (object.builtInKind()) {
            case "ConfigMap" -> object.name().equals("kube-root-ca.crt");
            case "Pod" ->
                object.metadata().at("annotations").has("kubernetes.io/config.mirror")
                        || List.of("Succeeded", "Failed")
                                .contains(object.fields().at("status").text("phase"));
            case "Job" -> isFinished(object);
            default -> MADE_BY_CLUSTER.contains(object.builtInKind());
        };
    }

    private static boolean isFinished(ApiObject job) {
        return job.fields().at("status").list("conditions").stream()
                .filter(condition -> condition.text("status").equals("True"))
                .anyMatch(condition -> List.of("Complete", "Failed").contains(condition.text("type")));
    }

    /** Notes an object of the selection. */
    void add(ApiObject object) {
        String uid = object.metadata().text("uid");
        Optional<String> maker = maker(object);
        boolean isFinishedJob = object.builtInKind().equals("Job") && isFinished(object);
        if (isFinishedJob || (maker.isEmpty() && !isAlways(object))) {
            roots.add(uid);
        } else {
            maker.ifPresent(owner -> makers.put(uid, owner));
        }
        if (object.builtInKind().equals("Service")
                && !object.spec().at("selector").map().isEmpty()) {
            servicesWithSelector.add(object.namespace() + "/" + object.name());
        }
    }

    /** Whether another object of the selection makes this one. Call it after all were added. */
    boolean isMadeByAnother(ApiObject object) {
        if (object.builtInKind().equals("Endpoints")) {
            return servicesWithSelector.contains(object.namespace() + "/" + object.name());
        }
        // An owner that is in the selection is either exported or made again by its own owner.
        return maker(object)
                .filter(owner -> roots.contains(owner) || makers.containsKey(owner))
                .isPresent();
    }

    private static Optional<String> maker(ApiObject object) {
        if (!MADE_BY_OWNER.contains(object.builtInKind())) {
            return Optional.empty();
        }
        return object.owners().stream()
                .filter(owner -> owner.isTrue("controller"))
                .map(owner -> owner.text("uid"))
                .filter(uid -> !uid.isEmpty())
                .findFirst();
    }
}
