package io.ottla.server.cli;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkTask;

/** A connector without tasks. Only its definition tells that {@code pin} is a secret. */
public final class IdleSink extends SinkConnector {
    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define("pin", ConfigDef.Type.PASSWORD, null, ConfigDef.Importance.LOW, "A secret.")
                .define("size", ConfigDef.Type.INT, 1, ConfigDef.Importance.LOW, "A number.");
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void start(Map<String, String> settings) {}

    @Override
    public Class<? extends Task> taskClass() {
        return SinkTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int most) {
        return List.of();
    }

    @Override
    public void stop() {}
}
