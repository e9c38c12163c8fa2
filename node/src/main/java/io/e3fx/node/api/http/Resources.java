package io.e3fx.node.api.http;

import io.e3fx.node.api.http.connection.ClientEndPoint;
import io.e3fx.node.faults.ClientFaults;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/**
 * The resources that all requests of a server share.
 *
 * @param pool runs long tasks
 * @param completions sends responses on behalf of threads that must not write to connections
 * @param events sends streaming responses. It is separate from {@code completions}, so that neither kind of response
 *     delays the other.
 * @param bodies the memory budget for request bodies
 * @param responses the memory budget for response buffers that clients have not read yet
 * @param faults empty if fault injection is disabled
 */
public record Resources(
        Executor pool,
        SerialExecutor completions,
        SerialExecutor events,
        BodyMemory bodies,
        BodyMemory responses,
        Optional<ClientFaults> faults) {
    /** The user agent of the launcher and the app. Their requests are exempt from injected faults. */
    private static final String MONITOR_USER_AGENT = "e3fx";

    public static Resources on(Executor pool, ApiLimits limits, Optional<ClientFaults> faults) {
        return new Resources(
                pool,
                new SerialExecutor(pool),
                new SerialExecutor(pool),
                new BodyMemory(limits.bodyBytes()),
                new BodyMemory(limits.responseBytes()),
                faults);
    }

    /**
     * Returns the injected faults that may affect a request. Also registers the request's connection, so that a
     * disconnect fault can close it. Does nothing and returns empty if fault injection is disabled, or if the request
     * comes from the launcher or the app.
     */
    public Optional<ClientFaults> faultsFor(Request request) {
        if (faults.isEmpty() || MONITOR_USER_AGENT.equals(request.getHeaders().get(HttpHeader.USER_AGENT))) {
            return Optional.empty();
        }
        ClientEndPoint.exposeToFaults(request);
        return faults;
    }
}
