package io.e3fx.app.page;

import io.e3fx.app.session.KeySource;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The keys and directories that the user has selected, as they were shown at one moment. Immutable.
 *
 * @param cluster the cluster and keyspace that they belong to
 * @param source where they were read, which includes the revision of a time travel
 * @param paths the selected paths, sorted. That of a v3 search result is {@linkplain TreePath#asOwnKey restricted to its
 *     key}.
 * @param modRevisions the mod revisions that were shown, by {@linkplain TreePath#asPlainPath plain path}
 */
public record SelectedKeys(
        ShownCluster cluster, KeySource source, List<TreePath> paths, Map<TreePath, Long> modRevisions) {

    public SelectedKeys {
        paths = List.copyOf(paths);
        // Map.copyOf probes linearly, which is slow for the adjacent hash codes of numbered keys.
        modRevisions = Collections.unmodifiableMap(new HashMap<>(modRevisions));
    }

    public boolean isEmpty() {
        return paths.isEmpty();
    }

    /** The mod revision that was shown; absent for a directory, and for a key that has not been read. */
    public OptionalLong modRevision(TreePath path) {
        Long shown = modRevisions.get(path.asPlainPath());
        return shown == null ? OptionalLong.empty() : OptionalLong.of(shown);
    }

    /**
     * Returns the source of keys for an export or a copy. That is the past revision if one is displayed, and otherwise
     * the live cluster. It is never a single member's local data, which may lack committed writes.
     */
    public KeyAccess committedKeys() {
        return source.isPast() ? source.keys() : cluster.access();
    }
}
