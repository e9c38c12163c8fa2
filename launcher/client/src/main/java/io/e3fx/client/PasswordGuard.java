package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps a connection's password from a cluster with another ID. A client asks for the ID without a login, and has it
 * checked here, before it sends the password. This prevents mistakes, such as a port that is forwarded elsewhere. It
 * does not authenticate the server. Thread-safe; shared by all clients of a connection.
 */
public final class PasswordGuard {

    /** Lets any cluster have the password. */
    public static final PasswordGuard NONE = new PasswordGuard(Optional::empty);

    private final Supplier<Optional<String>> clusterId;
    private final Map<Endpoint, Boolean> httpRecipients = new ConcurrentHashMap<>();

    PasswordGuard(Supplier<Optional<String>> clusterId) {
        this.clusterId = clusterId;
    }

    /** Whether it is known which cluster the password is for. */
    public boolean isActive() {
        return clusterId.get().isPresent();
    }

    /** Whether a server with this ID may have the password. One that reveals no ID may. */
    public boolean allows(Optional<String> reportedId) {
        Optional<String> expected = clusterId.get();
        return reportedId.isEmpty() || expected.isEmpty() || reportedId.equals(expected);
    }

    /**
     * Checks the ID that a server has reported.
     *
     * @throws OtherClusterException if the password must not be sent
     */
    public void check(Optional<String> reportedId) throws OtherClusterException {
        if (!allows(reportedId)) {
            throw new OtherClusterException(
                    FailureCause.CLUSTER_ID_MISMATCH,
                    "cluster ID mismatch: got " + reportedId.orElseThrow() + ", expected "
                            + clusterId.get().orElseThrow());
        }
    }

    /** Whether HTTP requests to the endpoint, each of which would have the password, get it; empty until it is checked. */
    public Optional<Boolean> isHttpRecipient(Endpoint endpoint) {
        return Optional.ofNullable(httpRecipients.get(endpoint));
    }

    public void checkedHttp(Endpoint endpoint, boolean isRecipient) {
        httpRecipients.put(endpoint, isRecipient);
    }

    /** Records that another server may have taken the endpoint's place, so it must be checked again. */
    public void lost(Endpoint endpoint) {
        httpRecipients.keySet().removeIf(each -> each.toAnyMember().equals(endpoint.toAnyMember()));
    }
}
