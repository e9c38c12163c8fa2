package io.e3fx.node.stats;

import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import org.jspecify.annotations.Nullable;

/**
 * JVM and process metrics. The JVM tracks these values anyway, so the collectors are loaded on the first scrape instead
 * of at startup. Thread-safe.
 */
final class RuntimeMetrics {
    private @Nullable PrometheusRegistry registry;

    MetricSnapshots scrape() {
        return registry().scrape();
    }

    private synchronized PrometheusRegistry registry() {
        if (registry == null) {
            registry = createRegistry();
        }
        return registry;
    }

    private static PrometheusRegistry createRegistry() {
        PrometheusRegistry all = new PrometheusRegistry();
        ProcessMetrics.builder().register(all);
        JvmMemoryMetrics.builder().register(all);
        JvmGarbageCollectorMetrics.builder().register(all);
        JvmThreadsMetrics.builder().register(all);
        JvmRuntimeInfoMetric.builder().register(all);
        return all;
    }
}
