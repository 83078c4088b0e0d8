package io.ottla.tier.format;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.storage.config.LogConfig;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;

/**
 * What a restore needs to create a topic.
 *
 * @param backup present in the copy of a topic that is not tiered
 */
public record TopicFacts(
        String name,
        int partitions,
        int replicationFactor,
        Map<String, String> settings,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Backup> backup) {

    /** The id of a copy's topic, and the id of the key that encrypts the copy. The key id is empty for an unencrypted copy. */
    public record Backup(Uuid topicId, String keyId) {}

    /** The facts of a tiered topic. */
    public TopicFacts(String name, int partitions, int replicationFactor, Map<String, String> settings) {
        this(name, partitions, replicationFactor, settings, Optional.empty());
    }

    /** These facts as the backup's copy of the topic stores them. */
    public TopicFacts as(Backup copy) {
        return new TopicFacts(name, partitions, replicationFactor, settings, Optional.of(copy));
    }

    /** Whether compaction works on the topic. */
    public boolean isCompacted() {
        return settings.getOrDefault("cleanup.policy", "")
                .toLowerCase(Locale.ROOT)
                .contains("compact");
    }

    /**
     * The current facts of a topic. The throttles of moves name brokers, and are left out. Retention is included even if it is the broker's
     * default, because another cluster's default could delete the restored records.
     */
    public static TopicFacts of(MetadataImage image, TopicImage topic, BrokerSettings broker) {
        Map<String, String> settings = new TreeMap<>(image.config(ConfigResource.topic(topic.name())));
        LogConfig config = TopicSettings.toLogConfig(settings, broker);
        settings.putIfAbsent("retention.ms", String.valueOf(config.retentionMs()));
        settings.putIfAbsent("retention.bytes", String.valueOf(config.retentionBytes()));
        settings.putIfAbsent(
                "cleanup.policy",
                Stream.of(config.isCompacted() ? "compact" : "", config.isDeleted() ? "delete" : "")
                        .filter(policy -> !policy.isEmpty())
                        .collect(Collectors.joining(",")));
        settings.keySet().removeIf(name -> name.endsWith(".throttled.replicas"));
        return new TopicFacts(topic.name(), topic.partitions().size(), topic.replicationFactor(), settings);
    }

    /** A hash that is equal in every process and version. */
    public int hash() {
        CRC32C crc = new CRC32C();
        String text = name + "\n" + partitions + "\n" + replicationFactor + "\n" + new TreeMap<>(settings);
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }
}
