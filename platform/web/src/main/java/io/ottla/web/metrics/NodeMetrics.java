package io.ottla.web.metrics;

import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmCompilationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** Makes the registry of one node: the broker, the JVM, the process and the parts. */
public final class NodeMetrics {
    private NodeMetrics() {}

    /**
     * A registry that reads everything at the moment of a scrape; nothing runs and nothing listens in between.
     *
     * @param others what other parts of the node have counted
     */
    public static PrometheusRegistry registry(BrokerStats stats, SeriesLimits limits, MultiCollector... others) {
        PrometheusRegistry registry = new PrometheusRegistry();
        registry.register(new BrokerMetrics(stats, limits));
        JvmMemoryMetrics.builder().register(registry);
        JvmGarbageCollectorMetrics.builder().register(registry);
        JvmBufferPoolMetrics.builder().register(registry);
        JvmClassLoadingMetrics.builder().register(registry);
        JvmCompilationMetrics.builder().register(registry);
        JvmThreadsMetrics.builder().register(registry);
        JvmRuntimeInfoMetric.builder().register(registry);
        ProcessMetrics.builder().register(registry);
        for (MultiCollector other : others) {
            registry.register(other);
        }
        return registry;
    }
}
