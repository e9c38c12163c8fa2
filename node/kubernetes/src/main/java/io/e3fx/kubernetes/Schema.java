package io.e3fx.kubernetes;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The message types of the Kubernetes API, and how their JSON form differs from protobuf. The differences are listed
 * here, because only Kubernetes' Go source records them.
 *
 * <p>The build extracts {@code descriptors.pb} from {@code io.kubernetes:client-java-proto}. That library still
 * includes kinds that Kubernetes has removed, but lacks the newest kinds and most beta versions. The missing types are
 * in {@code api.pb}, which {@code src/build/kubernetes-api} updates.
 */
final class Schema {

    /** The fields that are embedded structs in Go. JSON inlines their contents into the parent object. */
    private static final Set<String> INLINED = names("""
            volumeSource persistentVolumeSource localObjectReference handler ephemeralContainerCommon ingressRuleValue
            rule ruleWithOperations deviceConfiguration
            """);

    /**
     * Number and boolean fields that JSON omits when they are zero or false, although protobuf always stores them. A
     * zero in any other field is shown, because it may have been set explicitly, as in {@code runAsUser: 0}.
     */
    private static final Set<String> OMITTED_ZEROS = names("""
            stdin stdinOnce tty hostPort hostIPC hostNetwork hostPID nodePort healthCheckNodePort publishNotReadyAddresses
            unschedulable minReadySeconds paused observedGeneration readyReplicas updatedReplicas unavailableReplicas
            fullyLabeledReplicas numberAvailable numberUnavailable updatedNumberScheduled globalDefault deprecatedCount
            ObjectMeta.generation Event.count ContainerStateTerminated.signal
            Probe.initialDelaySeconds Probe.timeoutSeconds Probe.periodSeconds Probe.successThreshold Probe.failureThreshold
            VolumeMount.readOnly VolumeMountStatus.readOnly PersistentVolumeClaimVolumeSource.readOnly
            NFSVolumeSource.readOnly CSIPersistentVolumeSource.readOnly
            DeploymentStatus.replicas DeploymentStatus.availableReplicas ReplicaSetStatus.availableReplicas
            ReplicationControllerStatus.availableReplicas StatefulSetStatus.currentReplicas
            JobStatus.active JobStatus.succeeded JobStatus.failed
            """);

    /**
     * String fields that JSON shows even when empty. Other empty strings are omitted, because Kubernetes also stores
     * most unset string fields as empty strings.
     */
    private static final Set<String> KEPT_EMPTY_STRINGS = names("""
            PersistentVolumeClaimSpec.storageClassName volumeAttributesClassName runtimeClassName ingressClassName
            HostPathVolumeSource.type RoleRef.apiGroup TypedLocalObjectReference.apiGroup TypedObjectReference.apiGroup
            LeaseSpec.holderIdentity GRPCAction.service HTTPHeader.value Sysctl.value ContainerStatus.imageID
            """);

    /**
     * The numbers of removed fields, which Kubernetes never reuses. A gap between numbers proves nothing, because a newer
     * release may fill it.
     *
     * <p>Three alpha fields are not listed, because an object cannot do without them. A Pod is invalid without
     * {@code PodResourceClaim.2}, and a taint applies to more devices without {@code DeviceTaintSelector.1} and 5.
     */
    private static final Set<String> REMOVED = names("""
            ObjectMeta.15 ObjectMeta.16 ManagedFieldsEntry.5 NetworkPolicy.3 ServiceSpec.6 ServiceSpec.15 ServiceSpec.16
            EphemeralVolumeSource.2 EventSeries.3 NodeConfigSource.1 PersistentVolumeClaimStatus.6 PodSpec.42
            VolumeResourceRequirements.3 NodeAllocatableResourceClaimStatus.3 Device.13 BasicDevice.12
            """);

    private static final Map<String, Type> TYPES = load();

    /** A message type with its simple name and its fields by number. */
    record Type(String name, boolean isMapEntry, Map<Integer, FieldDescriptorProto> fields) {

        /** Returns whether Kubernetes' JSON omits the field when it has this value. Applies to non-repeated fields. */
        boolean omits(FieldDescriptorProto field, Object value) {
            return switch (value) {
                case String text -> text.isEmpty() && !isListed(KEPT_EMPTY_STRINGS, field);
                case Long number -> number == 0 && isListed(OMITTED_ZEROS, field);
                case Boolean flag -> !flag && isListed(OMITTED_ZEROS, field);
                default -> false;
            };
        }

        boolean hasRemoved(int number) {
            return !fields.containsKey(number) && REMOVED.contains(name + "." + number);
        }

        private boolean isListed(Set<String> names, FieldDescriptorProto field) {
            return names.contains(field.getName()) || names.contains(name + "." + field.getName());
        }
    }

    private Schema() {}

    /**
     * Returns the message type of a Kubernetes kind. A beta version without a protobuf descriptor falls back to its
     * stable version. If no descriptor is found, the returned type has only the metadata.
     */
    static Type of(String apiVersion, String kind) {
        return packageOf(apiVersion)
                .map(name -> TYPES.getOrDefault(
                        name + "." + kind, TYPES.get(name.replaceFirst("beta\\d+$", "") + "." + kind)))
                .filter(type -> type.fields().containsKey(1)
                        && type.fields().get(1).getName().equals("metadata"))
                .orElseGet(() -> named(".k8s.io.apimachinery.pkg.apis.meta.v1.PartialObjectMetadata"));
    }

    /** Returns the type with this fully qualified protobuf name. */
    static Type named(String fullName) {
        return Objects.requireNonNull(TYPES.get(fullName), fullName);
    }

    static boolean isInlined(FieldDescriptorProto field) {
        return INLINED.contains(field.getName());
    }

    static String jsonName(FieldDescriptorProto field) {
        return switch (field.getName()) {
            case "Webhooks" -> "webhooks";
            case "Expression" -> "expression";
            case "aPIGroup" -> "apiGroup";
            case "uID" -> "uid";
            case "Name" -> "name";
            default -> field.getName();
        };
    }

    private static Optional<String> packageOf(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        String group = slash < 0 ? "core" : apiVersion.substring(0, slash);
        String version = apiVersion.substring(slash + 1);
        if (group.contains(".") && !group.endsWith(".k8s.io")) {
            return Optional.empty();
        }
        String prefix = switch (group) {
            case "apiextensions.k8s.io" -> "apiextensions_apiserver.pkg.apis.apiextensions";
            case "internal.apiserver.k8s.io" -> "api.apiserverinternal";
            default -> "api." + group.split("\\.", 2)[0];
        };
        return Optional.of(".k8s.io." + prefix + "." + version);
    }

    private static Set<String> names(String text) {
        return Set.of(text.strip().split("\\s+", -1));
    }

    private static Map<String, Type> load() {
        Map<String, Type> types = new HashMap<>();
        for (String name : List.of("descriptors.pb", "api.pb")) {
            try (InputStream in = Objects.requireNonNull(Schema.class.getResourceAsStream(name), name)) {
                for (var file : FileDescriptorSet.parseFrom(in).getFileList()) {
                    file.getMessageTypeList().forEach(message -> add("." + file.getPackage(), message, types));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Map.copyOf(types);
    }

    private static void add(String scope, DescriptorProto message, Map<String, Type> types) {
        String fullName = scope + "." + message.getName();
        Map<Integer, FieldDescriptorProto> fields =
                new HashMap<>(types.containsKey(fullName) ? types.get(fullName).fields() : Map.of());
        message.getFieldList().forEach(field -> fields.put(field.getNumber(), field));
        types.put(fullName, new Type(message.getName(), message.getOptions().getMapEntry(), Map.copyOf(fields)));
        message.getNestedTypeList().forEach(nested -> add(fullName, nested, types));
    }
}
