package io.ottla.tier.format;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.storage.config.LogConfig;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** What a restore needs to create a topic. */
public record TopicFacts(String name, int partitions, int replicationFactor, Map<String, String> settings) {
    /**
     * Of a topic as it is now. The throttles of moves name brokers, and are left out. Retention is included even if it is the broker's
     * default, because another cluster's default could delete the restored records.
     */
    public static TopicFacts of(MetadataImage image, TopicImage topic, BrokerSettings broker) {
        Map<String, String> settings = new TreeMap<>(image.config(ConfigResource.topic(topic.name())));
        LogConfig config = TopicSettings.toLogConfig(settings, broker);
        settings.putIfAbsent("retention.ms", String.valueOf(config.retentionMs()));
        settings.putIfAbsent("retention.bytes", String.valueOf(config.retentionBytes()));
        settings.putIfAbsent("cleanup.policy", config.isDeleted() ? "delete" : "");
        settings.keySet().removeIf(name -> name.endsWith(".throttled.replicas"));
        return new TopicFacts(topic.name(), topic.partitions().size(), topic.replicationFactor(), settings);
    }

    /** The same in every process and version. */
    public int hash() {
        CRC32C crc = new CRC32C();
        String text = name + "\n" + partitions + "\n" + replicationFactor + "\n" + new TreeMap<>(settings);
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }
}
