package io.e3fx.snapshot.recovery;

import com.google.protobuf.ByteString;
import java.io.Serializable;
import java.util.List;

/**
 * What would harm a Kubernetes cluster that starts from a result. Immutable.
 *
 * @param corruptObjects the keys of the objects that do not decode, up to {@link Doubts#MAX_KEYS}
 * @param uncheckedVolumes the names of the volumes whose claims are unknown, because they are encrypted or corrupt
 */
public record KubernetesFindings(
        List<ByteString> corruptObjects, List<Volume> volumesWithoutClaim, List<String> uncheckedVolumes)
        implements Serializable {
    public KubernetesFindings {
        corruptObjects = List.copyOf(corruptObjects);
        volumesWithoutClaim = List.copyOf(volumesWithoutClaim);
        uncheckedVolumes = List.copyOf(uncheckedVolumes);
    }

    /**
     * A PersistentVolume.
     *
     * @param claim the namespace and the name, with a slash between them
     */
    public record Volume(String name, String claim, String reclaimPolicy) implements Serializable {}
}
