package io.ottla.streams.runtime.thread;

import io.ottla.streams.metrics.MetricGroup;
import io.ottla.streams.metrics.PushedMetrics;
import io.ottla.streams.runtime.Instance;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.streams.KafkaStreams;

/** The metrics of a whole instance, in the group {@code stream-metrics}. */
final class InstanceMetrics {
    private static final String GROUP = "stream-metrics";
    private static final String UNKNOWN = "unknown";

    private InstanceMetrics() {}

    static void register(Instance app, Supervisor supervisor, String topology) {
        if (app.settings().pushMetrics()) {
            Admin admin = app.brokers().admin();
            app.metrics()
                    .addReporter(new PushedMetrics(
                            name -> name.group().equals(GROUP),
                            admin::registerMetricForSubscription,
                            admin::unregisterMetricFromSubscription));
        }
        String applicationId = app.settings().applicationId();
        String version = Objects.toString(Supervisor.class.getPackage().getImplementationVersion(), UNKNOWN);
        MetricGroup client = new MetricGroup(app.metrics(), GROUP, Map.of("client-id", app.clientId()));
        client.gauge("state", () -> supervisor.state().name());
        client.gauge("application-id", () -> applicationId);
        client.gauge("topology-description", () -> topology);
        client.gauge("version", () -> version);
        // The jar does not record the commit that it was built from.
        client.gauge("commit-id", () -> UNKNOWN);
        client.gauge("alive-stream-threads", () -> supervisor.working().size());
        client.gauge("failed-stream-threads", () -> (double) supervisor.failures());
        MetricGroup process = client.with(Map.of("process-id", app.processId()));
        process.gauge("recording-level", () -> (int) app.metrics().config().recordLevel().id);
        process.with(Map.of("application-id", applicationId))
                .gauge(
                        "client-state",
                        () -> List.of(KafkaStreams.State.values()).indexOf(supervisor.state()));
    }
}
