package io.e3fx.node.stats;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/**
 * This member's Prometheus metrics. Metrics that etcd also has use etcd's names, so that existing dashboards work; the
 * others start with {@code e3fx_}. Thread-safe.
 */
public final class Metrics {
    /** Histogram buckets from 1 ms to 8 s, like those of etcd's disk metrics. */
    private static final double[] DISK_SECONDS = Buckets.doubling(0.001, 14);

    private static final PrometheusTextFormatWriter WRITER =
            PrometheusTextFormatWriter.builder().build();

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final HttpMetrics http = new HttpMetrics(registry);
    private final CallMetrics calls = new CallMetrics(registry);
    private final PeerMetrics peers = new PeerMetrics(registry);
    private final RuntimeMetrics runtime = new RuntimeMetrics();
    private final DistributionDataPoint logSynced =
            diskHistogram("etcd_disk_wal_fsync_duration_seconds", "Latency of Raft log fsync calls.");
    private final DistributionDataPoint snapshotTaken = diskHistogram(
            "etcd_debugging_snap_save_total_duration_seconds", "Latency of writing and fsyncing a snapshot.");
    private final DistributionDataPoint entryApplied = diskHistogram(
            "etcd_disk_backend_commit_duration_seconds", "Latency of applying a log entry to the in-memory store.");
    private final CounterDataPoint watchRequests =
            counter("etcd_debugging_store_watch_requests", "Total number of watch requests.");
    private final CounterDataPoint puts =
            counter("etcd_mvcc_put", "Total number of puts applied by this member, including those in transactions.");
    private final CounterDataPoint deletes = counter(
            "etcd_mvcc_delete",
            "Total number of range deletes applied by this member, including those in transactions.");
    private final CounterDataPoint txns =
            counter("etcd_mvcc_txn", "Total number of transactions applied by this member from the log.");

    private CounterDataPoint counter(String name, String help) {
        return counter(registry, name, help);
    }

    static Counter counter(PrometheusRegistry registry, String name, String help, String... labels) {
        return Counter.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .register(registry);
    }

    private DistributionDataPoint diskHistogram(String name, String help) {
        return histogram(registry, name, help, DISK_SECONDS);
    }

    static Histogram histogram(
            PrometheusRegistry registry, String name, String help, double[] bounds, String... labels) {
        return Histogram.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .classicOnly()
                .classicUpperBounds(bounds)
                .withoutExemplars()
                .register(registry);
    }

    public HttpMetrics http() {
        return http;
    }

    public CallMetrics calls() {
        return calls;
    }

    public PeerMetrics peers() {
        return peers;
    }

    public void watchRequested() {
        watchRequests.inc();
    }

    /** Records the duration of a Raft log fsync. */
    public void logSynced(Duration took) {
        logSynced.observe(took.toNanos() / 1e9);
    }

    /** Records the time taken to apply a log entry. */
    public void entryApplied(Duration took) {
        entryApplied.observe(took.toNanos() / 1e9);
    }

    /** Counts an applied v3 put. */
    public void putApplied() {
        puts.inc();
    }

    /** Counts an applied v3 range deletion. */
    public void deleteApplied() {
        deletes.inc();
    }

    /** Counts an applied v3 transaction. */
    public void txnApplied() {
        txns.inc();
    }

    /** Records the time taken to write a snapshot. */
    public void snapshotTaken(Duration took) {
        snapshotTaken.observe(took.toNanos() / 1e9);
    }

    /** Returns the content type of the output of {@link #writeTo}. */
    public static String contentType() {
        return WRITER.getContentType();
    }

    /** Writes all metrics in the Prometheus text format. Takes a few milliseconds. */
    public void writeTo(OutputStream target, MemberStatus status) throws IOException {
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        registry.scrape().forEach(all::metricSnapshot);
        runtime.scrape().forEach(all::metricSnapshot);
        http.etcdMetrics().forEach(all::metricSnapshot);
        MemberStatusMetrics.of(status).forEach(all::metricSnapshot);
        WRITER.write(target, all.build());
    }
}
