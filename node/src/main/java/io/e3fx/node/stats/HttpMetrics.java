package io.e3fx.node.stats;

import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Stream;

/**
 * Counts and latencies of client requests by endpoint, method and status. Thread-safe; recording a request needs no
 * lock or label lookup.
 */
public final class HttpMetrics {
    /** Histogram buckets from 0.5 ms to 2 s, as in etcd. */
    private static final double[] SECONDS = Buckets.doubling(0.0005, 13);

    private static final int STATUSES = 600;
    private static final int FIRST_FAILURE = 400;
    private static final List<String> METHODS = List.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS");
    private static final String OTHER_METHOD = "other";

    private final Histogram durations;
    private final Map<Endpoint, Map<String, Series>> seriesByEndpoint = new EnumMap<>(Endpoint.class);

    /** The endpoint of a request. */
    public enum Endpoint {
        KEYS,
        MEMBERS,
        AUTH,
        STATS,
        ADMIN,
        /** Version, health, metrics and all remaining paths. */
        OTHER;

        private String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    HttpMetrics(PrometheusRegistry registry) {
        durations = Metrics.histogram(
                registry,
                "e3fx_http_request_duration_seconds",
                "Latency from the request headers to the end of the response, excluding watches.",
                SECONDS,
                "endpoint",
                "method",
                "code");
        for (Endpoint endpoint : Endpoint.values()) {
            Map<String, Series> ofEndpoint = new TreeMap<>();
            Stream.concat(METHODS.stream(), Stream.of(OTHER_METHOD))
                    .forEach(method -> ofEndpoint.put(method, new Series(endpoint, method)));
            seriesByEndpoint.put(endpoint, Map.copyOf(ofEndpoint));
        }
    }

    /**
     * Records a completed request.
     *
     * @param method the HTTP method; uncommon methods share one label
     * @param nanos the latency
     */
    public void completed(Endpoint endpoint, String method, int status, long nanos) {
        Map<String, Series> ofEndpoint = seriesByEndpoint.getOrDefault(endpoint, Map.of());
        Series series = ofEndpoint.get(method);
        if (series == null) {
            series = ofEndpoint.get(OTHER_METHOD);
        }
        if (series != null && status >= 0 && status < STATUSES) {
            series.of(status).observe(nanos / 1e9);
        }
    }

    /** Derives etcd's HTTP metrics, which cover only key requests. */
    List<MetricSnapshot> etcdMetrics() {
        SortedMap<String, Long> received = new TreeMap<>();
        CounterSnapshot.Builder failed = CounterSnapshot.builder()
                .name("etcd_http_failed")
                .help("Total number of failed key requests, excluding watches.");
        SortedMap<String, Sum> succeeded = new TreeMap<>();
        for (HistogramDataPointSnapshot point : durations.collect().getDataPoints()) {
            Labels labels = point.getLabels();
            if (!Endpoint.KEYS.label().equals(labels.get("endpoint"))) {
                continue;
            }
            String method = labels.get("method");
            received.merge(method, point.getCount(), Long::sum);
            if (Integer.parseInt(labels.get("code")) >= FIRST_FAILURE) {
                failed.dataPoint(CounterDataPointSnapshot.builder()
                        .labels(Labels.of("method", method, "code", labels.get("code")))
                        .value((double) point.getCount())
                        .build());
            } else {
                succeeded.computeIfAbsent(method, _ -> new Sum()).add(point);
            }
        }
        return List.of(received(received), failed.build(), succeeded(succeeded));
    }

    private static MetricSnapshot received(SortedMap<String, Long> counts) {
        CounterSnapshot.Builder received = CounterSnapshot.builder()
                .name("etcd_http_received")
                .help("Total number of completed key requests, excluding watches.");
        counts.forEach((method, count) -> received.dataPoint(CounterDataPointSnapshot.builder()
                .labels(Labels.of("method", method))
                .value(count)
                .build()));
        return received.build();
    }

    private static MetricSnapshot succeeded(SortedMap<String, Sum> sums) {
        HistogramSnapshot.Builder succeeded = HistogramSnapshot.builder()
                .name("etcd_http_successful_duration_seconds")
                .help("Latency of successful key requests, excluding watches.");
        sums.forEach((method, sum) -> succeeded.dataPoint(sum.point(Labels.of("method", method))));
        return succeeded.build();
    }

    /** The data points of one endpoint and method, by status. */
    private final class Series {
        private final Endpoint endpoint;
        private final String method;
        private final AtomicReferenceArray<DistributionDataPoint> byStatus = new AtomicReferenceArray<>(STATUSES);

        Series(Endpoint endpoint, String method) {
            this.endpoint = endpoint;
            this.method = method;
        }

        DistributionDataPoint of(int status) {
            DistributionDataPoint known = byStatus.get(status);
            if (known != null) {
                return known;
            }
            DistributionDataPoint point = durations.labelValues(endpoint.label(), method, Integer.toString(status));
            byStatus.set(status, point);
            return point;
        }
    }

    /** Adds up histogram data points. */
    private static final class Sum {
        private final long[] counts = new long[SECONDS.length + 1];
        private double seconds;

        void add(HistogramDataPointSnapshot point) {
            ClassicHistogramBuckets buckets = point.getClassicBuckets();
            for (int i = 0; i < counts.length; i++) {
                counts[i] += buckets.getCount(i);
            }
            seconds += point.getSum();
        }

        HistogramDataPointSnapshot point(Labels labels) {
            return HistogramDataPointSnapshot.builder()
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(Buckets.withInfinity(SECONDS), counts))
                    .sum(seconds)
                    .labels(labels)
                    .build();
        }
    }
}
