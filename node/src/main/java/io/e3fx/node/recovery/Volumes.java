package io.e3fx.node.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.UnsafeByteOperations;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.snapshot.recovery.Doubts;
import io.e3fx.snapshot.recovery.KubernetesFindings;
import io.e3fx.snapshot.recovery.KubernetesFindings.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the PersistentVolumes whose claims are lost. Kubernetes releases such a volume, and may erase its data. Immutable. */
final class Volumes {
    /** The groups are the API server's prefix and the volume's name. */
    private static final Pattern VOLUME = Pattern.compile("(.*)/persistentvolumes/([^/]+)");

    private final Keyspace keyspace;
    private final Set<ByteString> corruptObjects;

    Volumes(Keyspace keyspace, Set<ByteString> corruptObjects) {
        this.keyspace = keyspace;
        this.corruptObjects = corruptObjects;
    }

    /** @param mayHaveLostKeys if false, only a corrupt volume or claim is a reason to check */
    KubernetesFindings findings(boolean mayHaveLostKeys) {
        List<Volume> withoutClaim = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        List<KeyValue> rows = mayHaveLostKeys || hasCorruptVolumeOrClaim() ? keyspace.live() : List.of();
        for (KeyValue row : rows) {
            Matcher key = VOLUME.matcher(new String(row.key().unsafeArray(), UTF_8));
            if (!key.matches() || !CorruptObjects.isStoredByKubernetes(row)) {
                continue;
            }
            Optional<Map<?, ?>> volume = CorruptObjects.tree(CorruptObjects.value(row));
            if (volume.isEmpty() || corruptObjects.contains(row.key())) {
                unchecked.add(key.group(2));
            } else if (hasLostClaim(key.group(1), volume.get())) {
                withoutClaim.add(new Volume(
                        key.group(2),
                        claim(volume.get()),
                        text(volume.get(), "spec", "persistentVolumeReclaimPolicy")));
            }
        }
        return new KubernetesFindings(
                corruptObjects.stream()
                        .limit(Doubts.MAX_KEYS)
                        .map(key -> UnsafeByteOperations.unsafeWrap(key.unsafeArray()))
                        .toList(),
                withoutClaim,
                unchecked);
    }

    private boolean hasCorruptVolumeOrClaim() {
        return corruptObjects.stream()
                .anyMatch(key -> new String(key.unsafeArray(), UTF_8).contains("/persistentvolume"));
    }

    private boolean hasLostClaim(String prefix, Map<?, ?> volume) {
        String uid = text(volume, "spec", "claimRef", "uid");
        if (uid.isEmpty() || wasReleased(volume)) {
            return false;
        }
        ByteString key = ByteString.of(prefix + "/persistentvolumeclaims/" + claim(volume));
        Optional<KeyValue> row = keyspace.get(key);
        if (row.isEmpty() || corruptObjects.contains(key)) {
            return true;
        }
        // An earlier claim of the same name does not hold the volume.
        Optional<Map<?, ?>> claim = CorruptObjects.tree(CorruptObjects.value(row.get()));
        return claim.isPresent() && !text(claim.get(), "metadata", "uid").equals(uid);
    }

    /** Whether Kubernetes had already seen the claim deleted. */
    private static boolean wasReleased(Map<?, ?> volume) {
        return Set.of("Released", "Failed").contains(text(volume, "status", "phase"));
    }

    private static String claim(Map<?, ?> volume) {
        return text(volume, "spec", "claimRef", "namespace") + "/" + text(volume, "spec", "claimRef", "name");
    }

    private static String text(Map<?, ?> object, String... path) {
        Object node = object;
        for (String name : path) {
            node = node instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return node instanceof String text ? text : "";
    }
}
