package io.e3fx.node.raft;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.settings.Measurements;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.server.metrics.LeaderElectionMetrics;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.util.TimeDuration;

/**
 * Replaces Ratis's metrics implementation. It forwards the few metrics that {@link Measurements} needs, and discards
 * hundreds of others. Ratis loads only one instance per process, so that instance routes each metric by member ID.
 * Thread-safe.
 *
 * <p>{@link ElectionGuard} depends on this class: the election timer is the only callback that Ratis makes on an
 * election's thread before its first step.
 */
public final class RatisMeters extends MetricRegistries {
    private static final Timekeeper NOT_TIMED = () -> () -> 0;
    private static final LongCounter NOT_COUNTED = new NoOpCounter();

    private final Map<String, Listener> byMember = new ConcurrentHashMap<>();

    private record Listener(Measurements measurements, Runnable beforeElection) {}

    static RatisMeters ofThisProcess() {
        return (RatisMeters) MetricRegistries.global();
    }

    /**
     * Starts forwarding a member's measurements. Must be called before its Ratis server is built.
     *
     * @param beforeElection runs first on each election thread; an exception ends the election
     */
    void register(MemberId member, Measurements measurements, Runnable beforeElection) {
        byMember.put(member.text(), new Listener(measurements, beforeElection));
    }

    void unregister(MemberId member) {
        byMember.remove(member.text());
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        String server = info.getPrefix();
        int group = server.indexOf('@');
        Listener listener = byMember.get(group < 0 ? server : server.substring(0, group));
        return listener == null ? new NoOpRegistry(info) : new MemberRegistry(info, listener);
    }

    /** Always returns empty, because registries are not stored. */
    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.empty();
    }

    @Override
    public boolean remove(MetricRegistryInfo info) {
        return false;
    }

    @Override
    public void clear() {
        // There is nothing to clear, because this class does not store registries.
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.of();
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return List.of();
    }

    @Override
    public void addReporterRegistration(Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {
        // Ratis's reporters are not used.
    }

    @Override
    public void enableJmxReporter() {
        // Ratis's reporters are not used.
    }

    @Override
    public void enableConsoleReporter(TimeDuration rate) {
        // Ratis's reporters are not used.
    }

    private static class NoOpRegistry implements RatisMetricRegistry {
        private final MetricRegistryInfo info;

        NoOpRegistry(MetricRegistryInfo info) {
            this.info = info;
        }

        @Override
        public Timekeeper timer(String name) {
            return NOT_TIMED;
        }

        @Override
        public LongCounter counter(String name) {
            return NOT_COUNTED;
        }

        @Override
        public boolean remove(String name) {
            return false;
        }

        @Override
        public <T> void gauge(String name, Supplier<Supplier<T>> value) {
            // The value is never read.
        }

        @Override
        public MetricRegistryInfo getMetricRegistryInfo() {
            return info;
        }
    }

    /** Measures the duration of log fsyncs, and reports the start of each election. */
    private static final class MemberRegistry extends NoOpRegistry {
        private final Listener listener;

        MemberRegistry(MetricRegistryInfo info, Listener listener) {
            super(info);
            this.listener = listener;
        }

        @Override
        public Timekeeper timer(String name) {
            return switch (name) {
                case SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME -> this::stopwatch;
                case LeaderElectionMetrics.LEADER_ELECTION_TIME_TAKEN -> this::reportElection;
                default -> NOT_TIMED;
            };
        }

        private Timekeeper.Context reportElection() {
            listener.beforeElection().run();
            return NOT_TIMED.time();
        }

        private Timekeeper.Context stopwatch() {
            long startNanos = System.nanoTime();
            return () -> {
                long nanos = System.nanoTime() - startNanos;
                listener.measurements().logSynced(Duration.ofNanos(nanos));
                return nanos;
            };
        }
    }

    private static final class NoOpCounter implements LongCounter {
        @Override
        public void inc(long times) {
            // The value is never read.
        }

        @Override
        public void dec(long times) {
            // The value is never read.
        }

        @Override
        public long getCount() {
            return 0;
        }
    }
}
