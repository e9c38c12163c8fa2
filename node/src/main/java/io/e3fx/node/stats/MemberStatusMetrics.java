package io.e3fx.node.stats;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Converts a {@link MemberStatus} to Prometheus metrics. */
final class MemberStatusMetrics {
    private final List<MetricSnapshot> all = new ArrayList<>();

    private MemberStatusMetrics() {}

    static List<MetricSnapshot> of(MemberStatus status) {
        MemberStatusMetrics metrics = new MemberStatusMetrics();
        metrics.identity(status.identity());
        metrics.raft(status.raft());
        metrics.store(status.store());
        metrics.mvcc(status.mvcc());
        metrics.gauge(
                "etcd_debugging_auth_revision",
                "The current revision of the v3 users and roles.",
                status.authRevision());
        return metrics.all;
    }

    private void identity(MemberStatus.Identity identity) {
        info("etcd_server_id", "The ID of this member.", "server_id", identity.memberId());
        gauge("etcd_server_is_learner", "1 if this member is a learner, 0 otherwise.", identity.isLearner() ? 1 : 0);
        info(
                "etcd_server_version",
                "The etcd version whose API this member serves.",
                "server_version",
                identity.serverVersion());
        if (!identity.clusterVersion().isEmpty()) {
            // Unlike /version, etcd's metric omits the patch version.
            info(
                    "etcd_cluster_version",
                    "The cluster version, which all members support.",
                    "cluster_version",
                    identity.clusterVersion().replaceFirst("^(\\d+\\.\\d+)\\..*", "$1"));
        }
    }

    private void raft(MemberStatus.Raft raft) {
        gauge(
                "etcd_server_has_leader",
                "1 if a leader is known, 0 otherwise.",
                raft.role() == MemberStatus.Role.LEADERLESS ? 0 : 1);
        gauge(
                "etcd_server_is_leader",
                "1 if this member is the leader, 0 otherwise.",
                raft.role() == MemberStatus.Role.LEADER ? 1 : 0);
        counter("etcd_server_leader_changes_seen", "The number of leader changes seen.", raft.leaderChanges());
        gauge("e3fx_raft_term", "The current Raft term.", raft.raftTerm());
        gauge(
                "etcd_server_proposals_pending",
                "The number of pending proposals from this member's clients.",
                raft.pendingProposals());
        counter(
                "etcd_server_proposals_failed",
                "Total number of failed proposals from this member's clients.",
                raft.failedProposals());
        counter(
                "etcd_server_proposals_committed",
                "The highest Raft index that a majority has synced to disk.",
                raft.log().committed());
        counter(
                "etcd_server_proposals_applied",
                "The highest Raft index that this member has applied.",
                raft.log().applied());
        gauge(
                "e3fx_raft_first_index",
                "The index of the oldest entry in the Raft log.",
                raft.log().first());
        gauge(
                "e3fx_raft_flushed_index",
                "The highest Raft index that this member has synced to disk.",
                raft.log().flushed());
        gauge(
                "e3fx_raft_snapshot_index",
                "The Raft index of the latest snapshot, or -1 if there is none.",
                raft.log().snapshot());
    }

    private void store(MemberStatus.Store store) {
        gauge("e3fx_store_etcd_index", "The current index of the v2 keyspace.", store.etcdIndex());
        gauge("e3fx_store_keys", "The number of v2 keys, excluding directories.", store.keys());
        gauge("e3fx_store_bytes", "Memory used by the v2 keys, in bytes.", store.bytes());
        gauge(
                "e3fx_store_history_bytes",
                "Memory used by the v2 event history for watchers, in bytes.",
                store.historyBytes());
        gauge("etcd_debugging_store_watchers", "The number of active watchers.", store.watchers());
        operations(
                "etcd_debugging_store_reads",
                "Total number of reads through this member.",
                of(store, MemberStatus.Kind.READ),
                MemberStatus.Operation::total);
        operations(
                "etcd_debugging_store_reads_failed",
                "Total number of reads through this member that found no key.",
                of(store, MemberStatus.Kind.READ),
                MemberStatus.Operation::failed);
        operations(
                "etcd_debugging_store_writes",
                "Total number of writes in the cluster.",
                of(store, MemberStatus.Kind.WRITE),
                MemberStatus.Operation::total);
        operations(
                "etcd_debugging_store_writes_failed",
                "Total number of rejected writes in the cluster.",
                of(store, MemberStatus.Kind.WRITE),
                MemberStatus.Operation::failed);
        counter(
                "etcd_debugging_store_expires",
                "Total number of expired keys and directories.",
                of(store, MemberStatus.Kind.EXPIRY).stream()
                        .mapToLong(MemberStatus.Operation::total)
                        .sum());
    }

    private void mvcc(MemberStatus.Mvcc mvcc) {
        gauge("etcd_debugging_mvcc_current_revision", "The current revision of the v3 store.", mvcc.revision());
        gauge(
                "etcd_mvcc_db_total_size_in_bytes",
                "Memory used by the v3 keys and their history, in bytes.",
                mvcc.bytes());
        gauge(
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "Equal to the total size, because the store has no free pages.",
                mvcc.bytes());
        gauge(
                "etcd_server_quota_backend_bytes",
                "The effective quota of the v3 keys and their history.",
                mvcc.quotaBytes());
        gauge("etcd_debugging_mvcc_keys_total", "The number of v3 keys.", mvcc.keys());
        gauge("etcd_debugging_mvcc_watcher_total", "The number of v3 watchers.", mvcc.watchers());
    }

    private static List<MemberStatus.Operation> of(MemberStatus.Store store, MemberStatus.Kind kind) {
        return store.operations().stream().filter(one -> one.kind() == kind).toList();
    }

    private void info(String name, String help, String label, String value) {
        gauge(name, help, 1, Labels.of(label, value));
    }

    private void gauge(String name, String help, long value) {
        gauge(name, help, value, Labels.EMPTY);
    }

    private void gauge(String name, String help, long value, Labels labels) {
        all.add(GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(GaugeDataPointSnapshot.builder()
                        .labels(labels)
                        .value((double) value)
                        .build())
                .build());
    }

    private void counter(String name, String help, long value) {
        all.add(CounterSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(point(Labels.EMPTY, value))
                .build());
    }

    private void operations(
            String name,
            String help,
            List<MemberStatus.Operation> operations,
            ToLongFunction<MemberStatus.Operation> count) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder().name(name).help(help);
        operations.forEach(one -> counter.dataPoint(point(Labels.of("action", one.action()), count.applyAsLong(one))));
        all.add(counter.build());
    }

    private static CounterDataPointSnapshot point(Labels labels, long value) {
        return CounterDataPointSnapshot.builder()
                .labels(labels)
                .value((double) Math.max(0, value))
                .build();
    }
}
