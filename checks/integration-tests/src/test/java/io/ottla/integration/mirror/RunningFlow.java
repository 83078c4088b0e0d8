package io.ottla.integration.mirror;

import static io.ottla.clients.KafkaResults.result;
import static io.ottla.integration.mirror.Side.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.flow.FlowReport;
import io.ottla.mirror.flow.Mirror;
import io.ottla.mirror.job.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** A flow in this JVM that copies the topics which start with its source's alias, and counts 1 s without progress as a stall. */
final class RunningFlow implements AutoCloseable {
    private final Mirror mirror;
    private final String name;

    /** Further settings have the form NAME=VALUE. */
    RunningFlow(String alias, Side from, Side to, String... more) {
        name = alias + "->there";
        Map<String, String> file = new HashMap<>(Map.of(
                "clusters",
                alias + ",there",
                alias + ".bootstrap.servers",
                from.cluster.bootstrapServers(),
                "there.bootstrap.servers",
                to.cluster.bootstrapServers(),
                name + ".enabled",
                "true",
                "topics",
                alias + ".*",
                "offset.storage.partitions",
                "2",
                "emit.heartbeats.enabled",
                "false",
                "ottla.stall.ms",
                "1000"));
        for (String setting : more) {
            file.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        mirror = Mirror.start(file, List.of());
    }

    Map<String, String> status() {
        return requireNonNull(mirror.status().get(name));
    }

    void cutOff(Optional<String> reason) {
        mirror.cutOff(reason);
    }

    FlowReport report() {
        return mirror.reports().get(0);
    }

    void awaitProblem(String subject, String... words) {
        soon(() -> assertThat(status().get(subject)).as(status().toString()).contains(words));
    }

    /** Waits for a stall in the status, the report and the gauge. */
    void awaitStall(String... words) {
        awaitProblem("stalled", words);
        soon(() -> assertThat(report().stalled().get("reason")).contains(words));
        assertThat(metric("stalled_seconds").get(0)).isPositive();
    }

    /** Waits until the lag is 0 and the status has no other subjects than these. */
    void awaitCaughtUp(String... subjects) {
        soon(() -> {
            assertThat(status()).containsOnlyKeys(subjects);
            assertThat(report().lag()).isZero();
            assertThat(metric("stalled_seconds")).containsExactly(0.0);
        });
    }

    /** The values of the series of {@code ottla_mirror_NAME}. */
    List<Double> metric(String name) {
        return report().metrics().stream()
                .filter(sample -> sample.name().equals("ottla_mirror_" + name))
                .map(Sample::value)
                .toList();
    }

    /** The values of partition 0, cut to 10 characters. */
    static List<String> values(Side side, String topic, String isolation) {
        return records(side, topic, isolation).stream()
                .map(record -> new String(record.value(), 0, Math.min(10, record.value().length), UTF_8))
                .toList();
    }

    static void awaitValues(Side side, String topic, String... values) {
        soon(() -> assertThat(values(side, topic, "read_committed")).containsExactly(values));
    }

    static List<ConsumerRecord<byte[], byte[]>> records(Side side, String topic, String isolation) {
        assertThat(result(side.admin.listTopics().names())).contains(topic);
        TopicPartition partition = new TopicPartition(topic, 0);
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (var consumer = side.clients.consumer(
                "test",
                Map.of("isolation.level", isolation, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10))) {
            consumer.assign(List.of(partition));
            long end = requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
            }
        }
        return records;
    }

    static String setting(Side side, String topic, String name) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return result(side.admin.describeConfigs(List.of(resource)).all())
                .get(resource)
                .get(name)
                .value();
    }

    @Override
    public void close() {
        mirror.close();
    }
}
