package io.e3fx.app.session.requests;

import io.e3fx.client.EtcdException;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.RawRequest;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import java.time.Duration;

/** Sends requests that the user wrote by hand. Thread-safe. */
public interface RawRequests {
    /** A member's response, with any HTTP status. */
    record Response(RawReply reply, Duration duration) {}

    /**
     * Sends a request and waits for the response. {@link CommandCalls} applies limits that protect the cluster.
     *
     * <p>A read may be retried on another member; a write only if it was not sent. An interrupt cancels the request,
     * and leaves the outcome of a write unknown.
     */
    Response run(RawRequest request) throws EtcdException, InterruptedException;

    /** Returns a sender that lets the guard check each request before it is sent. */
    default RawRequests guardedBy(KubernetesGuard guard) {
        return request -> {
            guard.check(request);
            return run(request);
        };
    }
}
