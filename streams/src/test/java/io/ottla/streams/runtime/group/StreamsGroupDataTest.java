package io.ottla.streams.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.oracle.Published;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Scheduler;
import io.ottla.streams.topology.TopologyPlan;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StreamsGroupDataTest {
    @Test
    void theCoordinatorGetsTheSameTopologyAsFromKafkaStreams(@TempDir Path folder) throws Exception {
        Properties settings = GroupSample.settings(folder.toString());
        var noClients = (KafkaClientSupplier) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {KafkaClientSupplier.class},
                (proxy, method, arguments) -> null);
        StreamsConfig config = new StreamsConfig(settings);
        Instance app = new Instance(
                config,
                TopologyPlan.of(GroupSample.topology(settings), config),
                noClients,
                Time.SYSTEM,
                Scheduler.THREADS,
                UUID.randomUUID().toString());
        var ours = GroupSample.plain(
                new StreamsGroupData(app).describe(Map::of, Map::of).subtopologies());
        app.metrics().close();
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (Published published = new Published()) {
            Thread.currentThread().setContextClassLoader(published);
            assertThat(ours)
                    .isEqualTo(published
                            .loadClass(GroupSample.class.getName())
                            .getMethod("onKafka", String.class)
                            .invoke(null, folder.toString()));
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }
}
