package io.ottla.streams.metrics;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;

/** Hands chosen metrics to a Kafka client, which pushes them to brokers that subscribe to them (KIP-1076). */
public record PushedMetrics(
        Predicate<MetricName> chosen, Consumer<KafkaMetric> register, Consumer<KafkaMetric> unregister)
        implements MetricsReporter {
    @Override
    public void init(List<KafkaMetric> metrics) {
        metrics.forEach(this::metricChange);
    }

    @Override
    public void metricChange(KafkaMetric metric) {
        if (chosen.test(metric.metricName())) {
            register.accept(metric);
        }
    }

    @Override
    public void metricRemoval(KafkaMetric metric) {
        if (chosen.test(metric.metricName())) {
            unregister.accept(metric);
        }
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void close() {}
}
