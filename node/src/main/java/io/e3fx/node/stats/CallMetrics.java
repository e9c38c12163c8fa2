package io.e3fx.node.stats;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** Metrics of v3 calls by method and status, with the names that Go gRPC servers use. Thread-safe. */
public final class CallMetrics {
    /** Histogram buckets from 5 ms to 10 s, as in etcd. */
    private static final double[] SECONDS = {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10};

    private final Counter started;
    private final Counter handled;
    private final Histogram handling;
    private final Counter received;
    private final Counter sent;

    CallMetrics(PrometheusRegistry registry) {
        started = Metrics.counter(
                registry,
                "grpc_server_started",
                "Total number of RPCs started, over gRPC and its JSON gateway.",
                "grpc_type",
                "grpc_service",
                "grpc_method");
        handled = Metrics.counter(
                registry,
                "grpc_server_handled",
                "Total number of RPCs completed, by status.",
                "grpc_type",
                "grpc_service",
                "grpc_method",
                "grpc_code");
        handling = Metrics.histogram(
                registry,
                "grpc_server_handling_seconds",
                "Latency of RPCs from start to completion.",
                SECONDS,
                "grpc_type",
                "grpc_service",
                "grpc_method");
        received = bytes("etcd_network_client_grpc_received_bytes", "from", registry);
        sent = bytes("etcd_network_client_grpc_sent_bytes", "to", registry);
    }

    private static Counter bytes(String name, String direction, PrometheusRegistry registry) {
        return Metrics.counter(registry, name, "Total bytes of messages " + direction + " v3 API clients.");
    }

    /**
     * Returns the metrics of one method.
     *
     * @param type the gRPC call type, such as {@code unary}
     * @param path the method's path, such as {@code /etcdserverpb.KV/Range}
     */
    public Method of(String type, String path) {
        int end = path.lastIndexOf('/');
        return new Method(type, path.substring(1, end), path.substring(end + 1));
    }

    /** Records the calls of one method. */
    public final class Method {
        private final String type;
        private final String service;
        private final String name;
        private final CounterDataPoint startedCalls;

        private Method(String type, String service, String name) {
            this.type = type;
            this.service = service;
            this.name = name;
            this.startedCalls = started.labelValues(type, service, name);
        }

        /** Records the start of a call. */
        public void started() {
            startedCalls.inc();
        }

        /** Records the size of a request message. */
        public void received(int bytes) {
            received.inc(bytes);
        }

        /** Records the size of a response message. */
        public void sent(int bytes) {
            sent.inc(bytes);
        }

        /** Records the end of a call, with its duration and the Go name of its status code. */
        public void ended(String code, long nanos) {
            handling.labelValues(type, service, name).observe(nanos / 1e9);
            handled.labelValues(type, service, name, code).inc();
        }
    }
}
