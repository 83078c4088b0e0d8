package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.mirror.flow.settings.FlowSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The settings of the producer that writes the copies. Those of the file take precedence.
 *
 * @param limits the {@code max.message.bytes} of the copies, if they can be read
 */
record ProducerDefaults(int batchBytes, Map<String, Long> limits) {
    private static final long BATCH_BYTES = 256 << 10;

    /** Each partition takes a whole batch from the producer's memory, so only this many get batches of twice the size. */
    private static final int FEW_PARTITIONS = 32;

    private static final int DESCRIBE_TIMEOUT_MS = 5_000;

    static ProducerDefaults of(CopyPlan plan, Admin target) {
        FlowSettings settings = plan.flow().settings();
        Map<String, Long> limits = limits(plan, target);
        long lowest = limits.values().stream().min(Long::compare).orElse(BATCH_BYTES);
        return new ProducerDefaults(
                batchBytes(plan.topicIds().size(), lowest, settings.client(settings.target, "producer")), limits);
    }

    static long transactionTimeoutMs(FlowSettings settings) {
        String name = "transaction.timeout.ms";
        return number(name, settings.client(settings.target, "producer").getOrDefault(name, "60000"));
    }

    long limitBytes(String copy) {
        return limits.getOrDefault(copy, Long.MAX_VALUE);
    }

    Map<String, Object> settings() {
        return Map.of(
                "batch.size",
                batchBytes,
                "linger.ms",
                20,
                "send.buffer.bytes",
                -1,
                "max.request.size",
                32 << 20,
                "buffer.memory",
                48L << 20,
                "retry.backoff.ms",
                20);
    }

    /** A batch above a topic's limit is refused, split and sent again. One above {@code buffer.memory} is never sent. */
    static int batchBytes(int partitions, long topicLimitBytes, Map<String, String> userSettings) {
        long bytes = Math.min(topicLimitBytes, partitions <= FEW_PARTITIONS ? 2 * BATCH_BYTES : BATCH_BYTES);
        for (String name : List.of("buffer.memory", "max.request.size")) {
            String value = userSettings.get(name);
            if (value != null) {
                bytes = Math.min(bytes, number(name, value) / 2);
            }
        }
        return (int) bytes;
    }

    private static Map<String, Long> limits(CopyPlan plan, Admin target) {
        List<ConfigResource> copies = plan.topicIds().keySet().stream()
                .map(partition -> plan.flow().rules().remote(partition.topic()))
                .distinct()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        var described = target.describeConfigs(copies, new DescribeConfigsOptions().timeoutMs(DESCRIBE_TIMEOUT_MS));
        try {
            Map<String, Long> limits = new HashMap<>();
            result(described.all()).forEach((copy, config) -> {
                ConfigEntry limit = config.get("max.message.bytes");
                if (limit != null && limit.value() != null) {
                    limits.put(copy.name(), number(limit.name(), limit.value()));
                }
            });
            return limits;
        } catch (KafkaException e) {
            return Map.of(); // Copying does not need the right to read topic settings.
        }
    }

    private static long number(String name, String value) {
        return (Long) ConfigDef.parseType(name, value, ConfigDef.Type.LONG);
    }
}
