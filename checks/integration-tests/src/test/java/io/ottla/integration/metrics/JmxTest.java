package io.ottla.integration.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The beans of two nodes that share a JVM. */
@Tag("nodes")
@Tag("part:cluster")
class JmxTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String MESSAGES = "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,topic=beans,*";
    private static final String CONTROLLERS = "kafka.controller:type=KafkaController,name=ActiveControllerCount,*";

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();

    @Test
    void eachNodeHasBeansUntilItEnds() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.builder()
                        .brokers(2)
                        .set("ottla.jmx.beans", "on")
                        .start();
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer())) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(read(CONTROLLERS, "Value")).containsExactlyInAnyOrder(0, 1));

            producer.send(new ProducerRecord<>("beans", "one")).get();

            // No existing bean is read meanwhile, so the topic's bean has to appear by itself.
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(read(MESSAGES, "Count")).contains(1L));
        }
        assertThat(server.queryNames(new ObjectName("kafka.server:*"), null)).isEmpty();
    }

    private List<Object> read(String pattern, String attribute) throws JMException {
        List<Object> values = new ArrayList<>();
        for (ObjectName bean : server.queryNames(new ObjectName(pattern), null)) {
            values.add(server.getAttribute(bean, attribute));
        }
        return values;
    }
}
