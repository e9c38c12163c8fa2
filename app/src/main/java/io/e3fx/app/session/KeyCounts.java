package io.e3fx.app.session;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.OmittedKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The keyspaces that a cluster is known to serve, with their key counts. Immutable.
 *
 * @param served the key count of each API version; a count is empty if the user may not read that keyspace
 */
public record KeyCounts(Map<ApiVersion, Optional<KeyCount>> served) {

    /** The counts before the cluster has responded. */
    public static final KeyCounts NONE = new KeyCounts(Map.of());

    public KeyCounts {
        served = Map.copyOf(served);
    }

    public boolean serves(ApiVersion api) {
        return served.containsKey(api);
    }

    /** Whether the cluster serves the API that has the maintenance calls. */
    public boolean servesMaintenance() {
        return serves(ApiVersion.V3);
    }

    /** The number of keys of this API, if it is known. */
    public Optional<KeyCount> of(ApiVersion api) {
        return served.getOrDefault(api, Optional.empty());
    }

    /** The number of keys of this API, if it is known and does not show an empty keyspace. */
    public Optional<KeyCount> nonEmpty(ApiVersion api) {
        return of(api).filter(count -> count.keys() > 0 || count.precision() == KeyCount.Precision.AT_LEAST);
    }

    /** The name of the keyspace that the connection does not use, if the cluster serves it. */
    public Optional<String> otherKeyspace(ConnectionSettings access) {
        return Optional.of(access.api().other()).filter(this::serves).map(ApiVersion::toString);
    }

    /** Like {@link #otherKeyspace}, unless it was found empty. Blocks to ask a local cluster, which reports hidden keys. */
    public Optional<String> otherKeyspaceInUse(ConnectionSettings access, Optional<KnownCluster> local)
            throws InterruptedException {
        ApiVersion other = access.api().other();
        if (other == ApiVersion.V2 && local.isPresent()) {
            return OmittedKeys.mayHaveV2Keys(local.get()) ? Optional.of(other.toString()) : Optional.empty();
        }
        boolean isEmpty = of(other).equals(Optional.of(new KeyCount(0, KeyCount.Precision.EXACT)));
        return isEmpty ? Optional.empty() : otherKeyspace(access);
    }

    /** Whether the cluster may have keys that etcd's snapshot format cannot hold. No count rules out hidden ones. */
    public boolean snapshotOmitsKeys() {
        return serves(ApiVersion.V2);
    }

    /** Whether all keys that were counted are v2 keys, and there are some. */
    public boolean hasOnlyV2Keys() {
        return nonEmpty(ApiVersion.V2).isPresent() && nonEmpty(ApiVersion.V3).isEmpty();
    }

    KeyCounts without(ApiVersion api) {
        Map<ApiVersion, Optional<KeyCount>> next = new HashMap<>(served);
        next.remove(api);
        return new KeyCounts(next);
    }

    public KeyCounts with(ApiVersion api, Optional<KeyCount> count) {
        Map<ApiVersion, Optional<KeyCount>> next = new HashMap<>(served);
        next.put(api, count);
        return new KeyCounts(next);
    }
}
