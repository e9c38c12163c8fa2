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
 * The metrics of this member for Prometheus. They have etcd's names where etcd has the same thing, so that its dashboards
 * work, and others begin with {@code e3fx_}. Thread-safe.
 */
public final class Metrics {
    /** From a millisecond to eight seconds, as etcd's for its disk. */
    private static final double[] DISK_SECONDS = Buckets.doubling(0.001, 14);

    private static final PrometheusTextFormatWriter WRITER =
            PrometheusTextFormatWriter.builder().build();

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final HttpMetrics http = new HttpMetrics(registry);
    private final CallMetrics calls = new CallMetrics(registry);
    private final PeerMetrics peers = new PeerMetrics(registry);
    private final RuntimeMetrics runtime = new RuntimeMetrics();
    private final DistributionDataPoint logForced =
            disk("etcd_disk_wal_fsync_duration_seconds", "Latency of Raft log fsync calls.");
    private final DistributionDataPoint snapshotTaken =
            disk("etcd_debugging_snap_save_total_duration_seconds", "Latency of writing and fsyncing a snapshot.");
    private final DistributionDataPoint entryApplied = disk(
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
        return Counter.builder().name(name).help(help).withoutExemplars().register(registry);
    }

    private DistributionDataPoint disk(String name, String help) {
        return Histogram.builder()
                .name(name)
                .help(help)
                .classicOnly()
                .classicUpperBounds(DISK_SECONDS)
                .withoutExemplars()
                .register(registry);
    }

    /** Requests of clients. */
    public HttpMetrics http() {
        return http;
    }

    /** Calls of the v3 API. */
    public CallMetrics calls() {
        return calls;
    }

    /** Traffic with other members. */
    public PeerMetrics peers() {
        return peers;
    }

    /** A watch was asked for. */
    public void watchRequested() {
        watchRequests.inc();
    }

    /** The log was forced to the disk. */
    public void logForced(Duration took) {
        logForced.observe(took.toNanos() / 1e9);
    }

    /** A log entry was applied to the store. */
    public void entryApplied(Duration took) {
        entryApplied.observe(took.toNanos() / 1e9);
    }

    /** A v3 put was applied. */
    public void putApplied() {
        puts.inc();
    }

    /** A v3 range deletion was applied. */
    public void deleteApplied() {
        deletes.inc();
    }

    /** A v3 transaction was applied. */
    public void txnApplied() {
        txns.inc();
    }

    /** A snapshot was written. */
    public void snapshotTaken(Duration took) {
        snapshotTaken.observe(took.toNanos() / 1e9);
    }

    /** The type of what {@link #writeTo} writes. */
    public static String contentType() {
        return WRITER.getContentType();
    }

    /**
     * Writes all that was measured, as text for Prometheus. Takes some milliseconds.
     *
     * @param status how the member stands at this moment
     */
    public void writeTo(OutputStream target, MemberStatus status) throws IOException {
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        registry.scrape().forEach(all::metricSnapshot);
        runtime.scrape().forEach(all::metricSnapshot);
        http.asEtcd().forEach(all::metricSnapshot);
        MemberStatusMetrics.of(status).forEach(all::metricSnapshot);
        WRITER.write(target, all.build());
    }
}
