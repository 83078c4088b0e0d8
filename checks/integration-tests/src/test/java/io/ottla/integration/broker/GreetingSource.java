package io.ottla.integration.broker;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** A source connector that writes one record to the topic {@code a-greetings}, unless it has a stored offset. */
public final class GreetingSource extends SourceConnector {
    @Override
    public String version() {
        return "1";
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public Class<GreetingTask> taskClass() {
        return GreetingTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return List.of(Map.of());
    }

    @Override
    public void start(Map<String, String> settings) {}

    @Override
    public void stop() {}

    /** The only task. */
    public static final class GreetingTask extends SourceTask {
        private static final Map<String, String> PARTITION = Map.of("source", "greeting");
        private final BlockingQueue<SourceRecord> unsent = new ArrayBlockingQueue<>(1);

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void start(Map<String, String> settings) {
            if (context.offsetStorageReader().offset(PARTITION) == null) {
                unsent.add(new SourceRecord(
                        PARTITION, Map.of("greeted", true), "a-greetings", Schema.STRING_SCHEMA, "hello"));
            }
        }

        @Override
        public List<SourceRecord> poll() throws InterruptedException {
            return Stream.ofNullable(unsent.poll(100, TimeUnit.MILLISECONDS)).toList();
        }

        @Override
        public void stop() {}
    }
}
