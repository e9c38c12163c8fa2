package io.e3fx.node.api.http.rpc;

import io.e3fx.node.faults.ClientFaults;
import io.e3fx.node.stats.ClientStats;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The context of one RPC, as seen by the method implementation. Thread-safe. */
public interface Call {
    /**
     * Returns a request metadata value, such as {@code token}. The gateway takes metadata from the HTTP headers {@code
     * Authorization} (the token) and {@code Grpc-Metadata-NAME}.
     *
     * @param name in lower case
     */
    Optional<String> metadata(String name);

    /**
     * Returns the user named by the client certificate, if {@code --client-cert-auth} is set. Always empty for gateway
     * calls, as in etcd.
     */
    Optional<String> certificateUser();

    /**
     * Returns the executor for work that grows with the size of the data. Such work must not run on the thread that
     * invokes the RPC method, because many clients share that thread.
     */
    Executor pool();

    /**
     * Signals that {@link ResponseStream#next()} has more to return. May be called on any thread, including the apply
     * thread.
     */
    void wakeUp();

    default ClientStats.Origin origin() {
        return ClientStats.Origin.UNKNOWN;
    }

    /** Returns the host that the client has used, if this is a member of a shared local cluster. */
    default Optional<String> sharedHost() {
        return Optional.empty();
    }

    /** Records the authenticated user of this call for the client statistics. */
    default void authenticated(String user) {}

    /**
     * Returns the faults to inject into this call. Empty if fault injection is disabled, or if the caller is the
     * launcher or the app.
     */
    default Optional<ClientFaults> faults() {
        return Optional.empty();
    }
}
