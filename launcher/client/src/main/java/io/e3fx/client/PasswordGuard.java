package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps a connection's password from a cluster with another ID. A client asks for the ID without a login, and has it
 * checked here, before it sends the password. What one protocol reveals about an address also holds for the other. This
 * prevents mistakes, such as a port that is forwarded elsewhere. It does not authenticate the server. Thread-safe.
 *
 * <p>An address with another ID gets no token either, because a restored etcd would wait for the token's Raft index
 * instead of responding.
 *
 * <p>v2 needs the password in every request. The ID is checked again whenever a connection has closed, so a proxy that
 * changes its target and keeps its connections open goes unnoticed.
 */
public final class PasswordGuard {

    /** Lets any cluster have the password. */
    public static final PasswordGuard NONE = new PasswordGuard(Optional::empty, new Sightings());

    /** What has responded at each address. All clients of a connection share it, whichever API they use. */
    public static final class Sightings {
        private final Map<Endpoint, String> clusterIds = new ConcurrentHashMap<>();
        private final Map<Endpoint, Boolean> httpRecipients = new ConcurrentHashMap<>();
        private volatile boolean hasChanged;
    }

    private final Supplier<Optional<String>> clusterId;
    private final Sightings seen;

    PasswordGuard(Supplier<Optional<String>> clusterId, Sightings seen) {
        this.clusterId = clusterId;
        this.seen = seen;
    }

    /** Returns a guard that allows any cluster until one takes another's place at an address. */
    public PasswordGuard onceAnAddressChanges() {
        return new PasswordGuard(() -> clusterId.get().filter(_ -> seen.hasChanged), seen);
    }

    /** Whether it is known which cluster the password is for. */
    public boolean isActive() {
        return clusterId.get().isPresent();
    }

    /** Whether the last ID that was seen at the address is another cluster's. */
    public boolean isOtherCluster(Endpoint endpoint) {
        String lastId = seen.clusterIds.get(endpoint.toAnyMember());
        return lastId != null
                && clusterId.get().filter(id -> !id.equals(lastId)).isPresent();
    }

    /** Records the ID in a response. One without an ID changes nothing. */
    public void record(Endpoint endpoint, Optional<String> reportedId) {
        reportedId.ifPresent(id -> {
            String before = seen.clusterIds.put(endpoint.toAnyMember(), id);
            if (before != null && !before.equals(id)) {
                seen.hasChanged = true;
                // The other addresses have probably changed too.
                seen.httpRecipients.clear();
            }
        });
    }

    /**
     * Records and checks the ID in a response. A server that has never revealed one may have the password.
     *
     * @throws OtherClusterException if the password must not be sent
     */
    public void check(Endpoint endpoint, Optional<String> reportedId) throws OtherClusterException {
        record(endpoint, reportedId);
        Optional<String> found = reportedId.or(() -> Optional.ofNullable(seen.clusterIds.get(endpoint.toAnyMember())));
        Optional<String> expected = clusterId.get();
        if (found.isPresent() && expected.isPresent() && !found.equals(expected)) {
            throw new OtherClusterException(
                    FailureCause.CLUSTER_ID_MISMATCH,
                    "cluster ID mismatch: got " + found.get() + ", expected " + expected.get());
        }
    }

    /** Whether HTTP requests to the endpoint, each of which would have the password, get it; empty if it must be checked. */
    public Optional<Boolean> isHttpRecipient(Endpoint endpoint) {
        return Optional.ofNullable(seen.httpRecipients.get(endpoint)).filter(_ -> !isOtherCluster(endpoint));
    }

    public void checkedHttp(Endpoint endpoint, boolean isRecipient) {
        seen.httpRecipients.put(endpoint, isRecipient);
    }

    /** Records that an HTTP connection has closed, as it does when its port is forwarded elsewhere. */
    public void httpConnectionClosed() {
        seen.httpRecipients.clear();
    }

    /** Records that another server may have taken the endpoint's place, so it must be checked again. */
    public void lost(Endpoint endpoint) {
        seen.httpRecipients.keySet().removeIf(each -> each.toAnyMember().equals(endpoint.toAnyMember()));
    }
}
