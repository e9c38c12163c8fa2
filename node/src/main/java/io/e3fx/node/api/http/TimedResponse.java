package io.e3fx.node.api.http;

import io.e3fx.node.stats.HttpMetrics;
import io.e3fx.node.stats.RecordedCall;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Records a request in the HTTP metrics and the per-client statistics when its response ends. The metrics omit requests
 * whose client disconnected.
 */
public final class TimedResponse extends Callback.Nested {
    private final HttpMetrics metrics;
    private final HttpMetrics.Endpoint endpoint;
    private final Request request;
    private final Response response;
    private volatile boolean isExcluded;
    private volatile @Nullable RecordedCall recorded;
    private long recordedBytes;

    public TimedResponse(
            HttpMetrics metrics, HttpMetrics.Endpoint endpoint, Request request, Response response, Callback callback) {
        super(callback);
        this.metrics = metrics;
        this.endpoint = endpoint;
        this.request = request;
        this.response = response;
    }

    /**
     * Excludes this request from the HTTP metrics. Used for requests that wait for events, whose latency is
     * meaningless.
     */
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
        // v2 responds with 404 to a read of a missing key. Do not count that as an error, because the same read
        // succeeds in v3.
        boolean isMiss = response.getStatus() == 404 && List.of("GET", "HEAD").contains(request.getMethod());
        endRecord(response.getStatus() >= 400 && !isMiss ? "HTTP " + response.getStatus() : "");
        super.succeeded();
    }

    @Override
    public void failed(Throwable cause) {
        endRecord(isExcluded ? "" : "Canceled");
        super.failed(cause);
    }

    void record(RecordedCall call) {
        call.count(1, 0, 0);
        recorded = call;
    }

    Optional<RecordedCall> recorded() {
        return Optional.ofNullable(recorded);
    }

    /**
     * Adds the bytes that a streaming response has just sent to the per-client statistics, without waiting for the
     * response to end.
     */
    void streamed(int bytes) {
        RecordedCall call = recorded;
        if (call != null) {
            recordedBytes += bytes;
            call.count(0, 0, bytes);
            call.flush("");
        }
    }

    private void endRecord(String error) {
        RecordedCall call = recorded;
        if (call != null) {
            recorded = null;
            long sentBytes = Response.getContentBytesWritten(response) - recordedBytes;
            call.count(0, Math.max(0, Request.getContentBytesRead(request)), Math.max(0, sentBytes));
            call.end(error, isExcluded);
        }
    }
}
