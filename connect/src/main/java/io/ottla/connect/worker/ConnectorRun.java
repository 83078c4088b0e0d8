package io.ottla.connect.worker;

import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.definition.Secrets;
import io.ottla.connect.offsets.OffsetTopic;
import io.ottla.connect.offsets.SourceOffsets;
import io.ottla.connect.task.PluginTimer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnectorContext;
import org.apache.kafka.connect.source.SourceConnectorContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** Runs a connector object and generates its task configurations. A pause stops the object; a resume starts it again. */
final class ConnectorRun extends ControlledRun {
    private static final int MAX_TASKS = 1_000;
    private final AtomicBoolean reconfigure = new AtomicBoolean();
    private final Map<String, String> stored;
    private final Listener listener;
    private final OffsetTopic offsets;
    private volatile @Nullable Exception raised;
    private boolean started;
    /** Receives the events of a connector on the connector's thread. */
    public interface Listener {
        /** The connector has started or resumed. */
        void running();
        /** The connector has paused. */
        void paused();
        /** The task configurations, ready to store. They may equal the previous ones. */
        void taskConfigs(List<Map<String, String>> configs);
        /** A secret has expired; the connector and its tasks need a restart. */
        void secretsExpired();
    }

    ConnectorRun(
            Supplier<ConnectorDefinition> definition,
            Map<String, String> stored,
            Listener listener,
            OffsetTopic offsets) {
        super(definition);
        this.stored = stored;
        this.listener = listener;
        this.offsets = offsets;
    }
    /** How long the current call into the plugin has taken; 0 if there is none. */
    public long pluginCallMs() {
        return timer().currentMs();
    }

    @Override
    protected void execute(ConnectorDefinition definition) {
        Connector connector = timer().call("load", definition::newConnector).instance();
        Context context = new Context(
                own(new SourceOffsets(definition, offsets)), pluginMetrics(Map.of("connector", definition.name())));
        timer().run("initialize", () -> connector.initialize(context));
        atEnd(() -> stopPlugin(connector));
        long lifetimeMs =
                definition.is("config.action.reload", "restart") ? definition.secretLifetimeMs() : Long.MAX_VALUE;
        long began = PluginTimer.nowMs();
        for (boolean first = true; !isStopping(); first = false) {
            Exception error = raised;
            if (error != null) {
                throw new ConnectException("the connector raised an error: " + error, error);
            }
            boolean wanted = !isPaused();
            if (first || wanted != started) {
                switchTo(wanted, connector, definition);
            }
            if (started && reconfigure.getAndSet(false)) {
                List<Map<String, String>> configs =
                        timer().call("taskConfigs", () -> taskConfigs(connector, definition));
                tell(() -> listener.taskConfigs(configs));
            }
            if (PluginTimer.nowMs() - began >= lifetimeMs) {
                lifetimeMs = Long.MAX_VALUE;
                tell(listener::secretsExpired);
            }
            await(Math.min(60_000, lifetimeMs - (PluginTimer.nowMs() - began)));
        }
    }

    private void switchTo(boolean running, Connector connector, ConnectorDefinition definition) {
        if (running) {
            started = true;
            timer().run("start", () -> connector.start(new HashMap<>(definition.config())));
            reconfigure.set(true);
            tell(listener::running);
        } else {
            stopPlugin(connector);
            tell(listener::paused);
        }
    }

    private void stopPlugin(Connector connector) {
        if (started) {
            started = false;
            timer().run("stop", connector::stop);
        }
    }

    private void tell(Runnable event) {
        if (!isAbandoned()) {
            event.run();
        }
    }

    private List<Map<String, String>> taskConfigs(Connector connector, ConnectorDefinition definition) {
        int max = (int) Math.min(MAX_TASKS, definition.number("tasks.max"));
        int limit = definition.is("tasks.max.enforce", "true") ? max : MAX_TASKS;
        List<Map<String, String>> generated = connector.taskConfigs(max);
        if (generated.size() > limit) {
            throw new ConnectException(
                    definition.plugin() + " generated " + generated.size() + " tasks, but the limit is " + limit
                            + (generated.size() > MAX_TASKS ? "; split the connector" : "; raise tasks.max"));
        }
        return generated.stream()
                .map(given -> {
                    Map<String, String> config = Secrets.hide(given, stored);
                    config.put("task.class", connector.taskClass().getName());
                    Stream.of("topics", "topics.regex")
                            .filter(stored::containsKey)
                            .forEach(key -> config.put(key, stored.get(key)));
                    return config;
                })
                .toList();
    }

    private final class Context implements SourceConnectorContext, SinkConnectorContext {
        private final OffsetStorageReader reader;
        private final PluginMetrics metrics;

        Context(OffsetStorageReader reader, PluginMetrics metrics) {
            this.reader = reader;
            this.metrics = metrics;
        }

        @Override
        public void requestTaskReconfiguration() {
            reconfigure.set(true);
            wake();
        }

        @Override
        public void raiseError(Exception error) {
            raised = error;
            wake();
        }

        @Override
        public PluginMetrics pluginMetrics() {
            return metrics;
        }

        @Override
        public OffsetStorageReader offsetStorageReader() {
            return reader;
        }
    }
}
