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
     * Returns the executor for work proportional to the data size. That work must not run on the thread that invokes
     * the method, which many clients share.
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

    /** Reports the user whose credentials have been verified. */
    default void authenticated(String user) {}

    /** The injected faults; empty if the caller is exempt or fault injection is disabled. */
    default Optional<ClientFaults> faults() {
        return Optional.empty();
    }
}
