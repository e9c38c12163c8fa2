package io.e3fx.node.api.http;

import io.e3fx.node.stats.HttpMetrics;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Records a request and its latency when the response is complete. Requests whose client disconnected are not recorded.
 */
public final class TimedResponse extends Callback.Nested {
    private final HttpMetrics metrics;
    private final HttpMetrics.Endpoint endpoint;
    private final Request request;
    private final Response response;
    private volatile boolean isExcluded;

    public TimedResponse(
            HttpMetrics metrics, HttpMetrics.Endpoint endpoint, Request request, Response response, Callback callback) {
        super(callback);
        this.metrics = metrics;
        this.endpoint = endpoint;
        this.request = request;
        this.response = response;
    }

    /** Excludes a request that waits for events, because its latency is meaningless. */
    public void exclude() {
        isExcluded = true;
    }

    @Override
    public void succeeded() {
        if (!isExcluded) {
            metrics.completed(
                    endpoint,
                    request.getMethod(),
                    response.getStatus(),
                    System.nanoTime() - request.getHeadersNanoTime());
        }
        super.succeeded();
    }
}
