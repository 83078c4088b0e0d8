package org.apache.kafka.streams;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Refuses settings that contradict each other, when the StreamsConfig is made. */
final class SettingChecks {
    private final StreamsConfig config;
    private final ClientSettings clients;

    SettingChecks(StreamsConfig config) {
        this.config = config;
        clients = new ClientSettings(config);
    }

    void all() {
        StreamsConfig.verifyTopologyOptimizationConfigs(config.getString(StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG));
        transactionTimeout();
        metricsPush();
        clientTags();
    }

    private void transactionTimeout() {
        if (!clients.exactlyOnce()) {
            return;
        }
        String name = "transaction.timeout.ms";
        Object given = clients.given(ProducerConfig.configNames(), StreamsConfig.PRODUCER_PREFIX)
                .getOrDefault(name, ClientSettings.TRANSACTION_TIMEOUT_MS);
        long timeoutMs = (Long) ConfigDef.parseType(name, given, ConfigDef.Type.LONG);
        long intervalMs = config.getLong(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG);
        if (timeoutMs < intervalMs) {
            throw new IllegalArgumentException("commit.interval.ms=" + intervalMs + " exceeds " + name + "=" + timeoutMs
                    + "; lower the first or raise the second");
        }
    }

    /** As in Kafka, the setting of all consumers counts only if neither of the other two is given. */
    private void metricsPush() {
        String name = StreamsConfig.ENABLE_METRICS_PUSH_CONFIG;
        Map<String, Object> given = config.originals();
        List<String> own = Stream.of(StreamsConfig.mainConsumerPrefix(name), StreamsConfig.adminClientPrefix(name))
                .filter(given::containsKey)
                .toList();
        for (String setting : own.isEmpty() ? List.of(StreamsConfig.consumerPrefix(name)) : own) {
            if (config.getBoolean(name)
                    && Boolean.FALSE.equals(ConfigDef.parseType(setting, given.get(setting), ConfigDef.Type.BOOLEAN))) {
                throw new ConfigException(setting, false, "it contradicts " + name + "=true; turn off both or neither");
            }
        }
    }

    private void clientTags() {
        Map<String, String> tags = config.getClientTags();
        if (tags.size() > StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE) {
            throw new ConfigException("An instance can have " + StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE
                    + " client tags, but has " + tags.keySet());
        }
        for (String tag : config.getList(StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG)) {
            if (!tags.containsKey(tag)) {
                throw new ConfigException(
                        StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG,
                        tag,
                        "set " + StreamsConfig.clientTagPrefix(tag) + " too");
            }
        }
        tags.forEach((tag, value) -> {
            requireLength(tag, "name", tag, StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_KEY_LENGTH);
            requireLength(tag, "value", value, StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_VALUE_LENGTH);
        });
    }

    private static void requireLength(String tag, String part, String text, int longest) {
        if (text.isBlank() || text.length() > longest) {
            throw new ConfigException(
                    StreamsConfig.clientTagPrefix(tag),
                    text,
                    "the " + part + " of a tag needs 1 to " + longest + " characters");
        }
    }
}
