package io.e3fx.launcher.health;

/** A measure of a member's performance; {@link MetricsWindow#value} gives the units. */
public enum Signal {
    FSYNC("etcd_disk_wal_fsync_duration_seconds_bucket"),
    COMMIT("etcd_disk_backend_commit_duration_seconds_bucket"),
    ROUND_TRIP("etcd_network_peer_round_trip_time_seconds"),
    PENDING("etcd_server_proposals_pending"),
    FAILED("etcd_server_proposals_failed_total"),
    SLOW_APPLIES("etcd_server_slow_apply_total"),
    WATCHERS("etcd_debugging_mvcc_watcher_total"),
    SLOW_WATCHERS("etcd_debugging_mvcc_slow_watcher_total");

    private final String metric;

    Signal(String metric) {
        this.metric = metric;
    }

    String metric() {
        return metric;
    }

    public boolean isLatency() {
        return this == FSYNC || this == COMMIT || this == ROUND_TRIP;
    }
}
