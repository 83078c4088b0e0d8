package io.ottla.protocol.api.topic;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.coordinators.share.ShareStateTopic;
import io.ottla.limits.conventions.ScheduledTopic;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;

/** How the topics are made in which coordinators keep their state, and that of the scheduled records. */
final class InternalTopics {
    private static final String MIN_ISR = "transaction.state.log.min.isr";

    private InternalTopics() {}

    /** The internal topic of this name as these settings want it, if it is one that coordinators use. */
    static Optional<NewTopic> find(String name, BrokerSettings settings, MetadataImage image) {
        return switch (name) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> Optional.of(groups(settings));
            case Topic.TRANSACTION_STATE_TOPIC_NAME -> Optional.of(transactions(settings, image));
            case ShareStateTopic.NAME -> Optional.of(ShareStateTopic.of(settings, image));
            case ScheduledTopic.NAME -> Optional.of(scheduled());
            default -> Optional.empty();
        };
    }

    /** The wanted topic. If coordinators use it, what the client has left out is as they need it. */
    static NewTopic complete(NewTopic wanted, BrokerSettings settings, MetadataImage image) {
        return find(wanted.name(), settings, image)
                .map(own -> complete(wanted, own))
                .orElse(wanted);
    }

    private static NewTopic complete(NewTopic wanted, NewTopic own) {
        Map<String, String> configs = new HashMap<>(own.configs());
        configs.putAll(wanted.configs());
        boolean unplaced = wanted.assignments().isEmpty();
        return new NewTopic(
                wanted.name(),
                unplaced && wanted.partitions() == TopicCreations.UNTOLD ? own.partitions() : wanted.partitions(),
                unplaced && wanted.replicationFactor() == TopicCreations.UNTOLD
                        ? own.replicationFactor()
                        : wanted.replicationFactor(),
                wanted.assignments(),
                configs);
    }

    /** No default of the brokers may empty it, refuse what a writer's own topic would take, or bring delivered records back. */
    private static NewTopic scheduled() {
        return new NewTopic(
                ScheduledTopic.NAME,
                1,
                TopicCreations.UNTOLD,
                Map.of(),
                Map.of(
                        TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT,
                        TopicConfig.DELETE_RETENTION_MS_CONFIG, "86400000",
                        TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, "1",
                        // Beside many pending records, the cancelled ones would never make the log dirty enough.
                        TopicConfig.MAX_COMPACTION_LAG_MS_CONFIG, "86400000",
                        TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(16 << 20),
                        TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE),
                        // A restore goes back to before the newest tombstones, and needs their records.
                        TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG, "21600000",
                        TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(64 << 20),
                        TopicConfig.SEGMENT_MS_CONFIG, "86400000",
                        TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false"));
    }

    private static NewTopic groups(BrokerSettings settings) {
        return new NewTopic(
                Topic.GROUP_METADATA_TOPIC_NAME,
                settings.getInt("offsets.topic.num.partitions"),
                settings.getInt("offsets.topic.replication.factor"),
                Map.of(),
                Map.of(
                        TopicConfig.CLEANUP_POLICY_CONFIG,
                        TopicConfig.CLEANUP_POLICY_COMPACT,
                        TopicConfig.COMPRESSION_TYPE_CONFIG,
                        "producer",
                        TopicConfig.SEGMENT_BYTES_CONFIG,
                        Integer.toString(settings.getInt("offsets.topic.segment.bytes"))));
    }

    private static NewTopic transactions(BrokerSettings settings, MetadataImage image) {
        return new NewTopic(
                Topic.TRANSACTION_STATE_TOPIC_NAME,
                settings.getInt("transaction.state.log.num.partitions"),
                settings.getInt("transaction.state.log.replication.factor"),
                Map.of(),
                TopicSettings.withMinimum(
                        Map.of(
                                TopicConfig.CLEANUP_POLICY_CONFIG,
                                TopicConfig.CLEANUP_POLICY_COMPACT,
                                TopicConfig.COMPRESSION_TYPE_CONFIG,
                                "uncompressed",
                                TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
                                "false",
                                TopicConfig.SEGMENT_BYTES_CONFIG,
                                Integer.toString(settings.getInt("transaction.state.log.segment.bytes"))),
                        MIN_ISR,
                        settings.getInt(MIN_ISR),
                        settings,
                        image));
    }
}
