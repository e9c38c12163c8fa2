package io.e3fx.launcher.transfer;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.MemberObserver;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.task.QuotaGuard;
import io.e3fx.keyspace.task.QuotaGuard.Database;
import io.e3fx.launcher.usage.Space;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/**
 * Measures the database of each member that responds, for one task. What Status does not reveal comes from the
 * member's metrics: the quota before etcd 3.6, and the size if the user may not call Status. Thread-safe.
 */
public final class DatabaseGauge implements QuotaGuard.Gauge {
    private static final Duration METRICS_TIMEOUT = Duration.ofSeconds(5);

    /** An endpoint that reveals nothing is skipped for this long, so that its timeouts do not delay every round. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(30);

    /** Reads the text of a member's {@code /metrics}. */
    @FunctionalInterface
    public interface MetricsSource {
        MetricsSource NONE = (_, _) -> Optional.empty();

        Optional<String> read(Endpoint member, Duration timeout) throws InterruptedException;
    }

    private final V3Client client;
    private final MetricsSource metrics;
    private final Scheduler scheduler;
    private final Map<Endpoint, OptionalLong> quotas = new ConcurrentHashMap<>();
    private final Map<Endpoint, Long> failedNanos = new ConcurrentHashMap<>();

    /** Status is not repeated where it was rejected, because etcd counts each rejection as a failed call. */
    private final Set<Endpoint> denied = ConcurrentHashMap.newKeySet();

    private volatile List<Endpoint> members = List.of();

    /** Creates a gauge that measures the client's endpoints until it is given the members. */
    public DatabaseGauge(V3Client client, MetricsSource metrics) {
        this.client = client;
        this.metrics = metrics;
        this.scheduler = client.calls().scheduler();
    }

    /** Measures these members from now on. That includes learners, which raise NOSPACE like voters. */
    public void useMembers(ObservedCluster cluster) {
        List<ObservedMember> reached = cluster.members().stream()
                .filter(member -> member.observedState().isUp())
                .toList();
        reached.stream()
                .filter(member -> member.isLearner() && member.status().isEmpty())
                .forEach(member -> denied.add(member.address()));
        members = reached.stream().map(ObservedMember::address).distinct().toList();
    }

    /** Locates the members, for a caller that does not poll them. The client must not track the cluster's identity. Blocks. */
    public void discoverMembers() throws InterruptedException {
        MemberObserver observer = MemberObserver.of(client, scheduler, _ -> Optional.empty());
        try (ExecutorService threads = scheduler.executor("members")) {
            useMembers(observer.poll(threads, response -> response, _ -> {}));
        }
    }

    public QuotaGuard newGuard() {
        return new QuotaGuard(this, scheduler);
    }

    @Override
    public List<Database> read() throws InterruptedException {
        List<Endpoint> all = members.isEmpty() ? client.endpoints() : members;
        List<Endpoint> due = all.stream().filter(this::isDue).toList();
        List<Optional<Database>> found = client.keys().inBulk().map(due.isEmpty() ? all : due, member -> {
            Optional<Database> database = denied.contains(member) ? fromMetrics(member) : fromStatus(member);
            if (database.isEmpty() && isDue(member)) {
                failedNanos.put(member, scheduler.nanoTime());
            }
            return database;
        });
        return found.stream().flatMap(Optional::stream).toList();
    }

    private boolean isDue(Endpoint member) {
        Long failed = failedNanos.get(member);
        return failed == null || scheduler.since(failed).compareTo(RETRY_PAUSE) >= 0;
    }

    private Optional<Database> fromStatus(Endpoint member) throws InterruptedException {
        try {
            Maintenance.Status status = client.maintenance().status(member);
            OptionalLong quota = status.quotaBytes().isPresent() ? status.quotaBytes() : quotas.get(member);
            if (quota == null) {
                quota = Space.parseQuota(metrics.read(member, METRICS_TIMEOUT).orElse(""));
                quotas.put(member, quota);
            }
            return Optional.of(new Database(status.bytes(), status.bytesInUse(), quota));
        } catch (RejectedException _) {
            denied.add(member);
            return fromMetrics(member);
        } catch (EtcdException _) {
            // A member that is down does not stop the task.
            return Optional.empty();
        }
    }

    private Optional<Database> fromMetrics(Endpoint member) throws InterruptedException {
        if (!isDue(member)) {
            return Optional.empty();
        }
        String text = metrics.read(member, METRICS_TIMEOUT).orElse("");
        long bytes = Space.parseMetric(text, "etcd_mvcc_db_total_size_in_bytes");
        long bytesInUse = Space.parseMetric(text, "etcd_mvcc_db_total_size_in_use_in_bytes");
        OptionalLong quota = Space.parseQuota(text);
        return bytes == 0 && quota.isEmpty() ? Optional.empty() : Optional.of(new Database(bytes, bytesInUse, quota));
    }
}
