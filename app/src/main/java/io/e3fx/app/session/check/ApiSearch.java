package io.e3fx.app.session.check;

import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FirstChild;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.AuthClient;
import io.e3fx.client.v2.V2Client;
import java.util.List;
import java.util.Optional;

/** Detects whether to open a cluster with the v2 or the v3 API. Stateless. */
public final class ApiSearch {

    /** The result of probing an API, ordered from least to most likely to be in use. */
    private enum Use {
        UNAVAILABLE,
        EMPTY,
        PROTECTED,
        HAS_KEYS
    }

    private ApiSearch() {}

    /**
     * Selects the API that the cluster seems to use. An API with keys is preferred, then one that denies access, then
     * an empty one. In a tie, v3 wins. If no entered address responds, a remembered member decides. Blocks.
     *
     * @return empty if v3 does not respond and v2 is empty or unavailable. An empty v2 is not a safe choice, because a
     *     proxy that blocks gRPC may be hiding v3 keys.
     */
    public static Optional<ApiVersion> of(ConnectionSettings access) throws InterruptedException {
        Optional<ApiVersion> found = atEndpoints(access);
        if (found.isPresent()) {
            return found;
        }
        for (ApiVersion api : List.of(ApiVersion.V3, ApiVersion.V2)) {
            ConnectionSettings others = MemberAddresses.reachable(access.with(api));
            if (!others.endpoints().equals(access.endpoints())) {
                return atEndpoints(others);
            }
        }
        return Optional.empty();
    }

    private static Optional<ApiVersion> atEndpoints(ConnectionSettings access) throws InterruptedException {
        // Try gRPC first, so that no HTTP request goes to a port that serves only gRPC.
        Use v3 = probe(access.with(ApiVersion.V3), false);
        Use v2 = probe(access.with(ApiVersion.V2), true);
        if (v3 == Use.EMPTY && v2.compareTo(Use.EMPTY) > 0) {
            v3 = probe(access.with(ApiVersion.V3), true);
        }
        if (v3 == Use.EMPTY && v2 == Use.PROTECTED && requiresV3Root(access)) {
            return Optional.of(ApiVersion.V3);
        }
        if (v2.compareTo(v3) > 0 && v2 != Use.EMPTY) {
            return Optional.of(ApiVersion.V2);
        }
        return v3 == Use.UNAVAILABLE ? Optional.empty() : Optional.of(ApiVersion.V3);
    }

    /** Such a denial comes from v3's auth, so it is no sign that v2 is in use. */
    private static boolean requiresV3Root(ConnectionSettings access) throws InterruptedException {
        try (V2Client client = Clients.v2(access.endpoints(), access.options())) {
            return client.auth().protection().value() == AuthClient.Protection.V3_ROOT;
        } catch (EtcdException _) {
            return false;
        }
    }

    /**
     * Probes one API. Lists keys only if {@code looksForKeys} is set, because a v3 listing is expensive: etcd walks its
     * index for the whole range.
     */
    private static Use probe(ConnectionSettings access, boolean looksForKeys) throws InterruptedException {
        try (ClusterClient client = Clients.open(access, access.options())) {
            if (looksForKeys) {
                return FirstChild.of(client, access.start()).isPresent() ? Use.HAS_KEYS : Use.EMPTY;
            }
            var _ = client.newestIndex(access.start().range());
            return Use.EMPTY;
        } catch (RejectedException rejected) {
            if (rejected.is(Reason.NOT_FOUND)) {
                // The user may have mistyped the start directory. So if v2 has keys elsewhere, still prefer it to an
                // empty v3. The user then sees a "not found" error instead of an empty v3 prefix.
                boolean isInUse = access.api() == ApiVersion.V2
                        && !access.start().isRoot()
                        && probe(access.startingAt(TreePath.ROOT), true) != Use.EMPTY;
                return isInUse ? Use.PROTECTED : Use.EMPTY;
            }
            return rejected.is(Reason.PERMISSION_DENIED) ? Use.PROTECTED : Use.UNAVAILABLE;
        } catch (EtcdException failure) {
            // Neither a lost quorum nor another cluster means that the API is disabled. Rank them like a denial.
            return failure.is(Reason.NO_QUORUM) || failure.is(Reason.OTHER_CLUSTER) ? Use.PROTECTED : Use.UNAVAILABLE;
        }
    }
}
