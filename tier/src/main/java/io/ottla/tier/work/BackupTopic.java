package io.ottla.tier.work;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.storage.config.LogConfig;
import io.ottla.tier.format.TopicFacts;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the partitions of a backed-up topic share.
 *
 * @param overrides the topic's own settings, which {@code stored} was made from
 */
record BackupTopic(
        BackupSettings settings,
        BackupSettings.Treatment treatment,
        boolean mirrored,
        Map<String, String> overrides,
        Situation.Topic stored) {
    /** The objects that a round has dropped stay for this many rounds, because a running restore may still read them. */
    private static final int DROPPED_STAYS_ROUNDS = 3;

    /** Describes a topic. Parsing its settings is costly, so this reuses the earlier description where it can. */
    static BackupTopic of(
            MetadataImage image,
            TopicImage topic,
            BrokerSettings broker,
            BackupSettings settings,
            @Nullable BackupTopic earlier) {
        Map<String, String> overrides = Links.replicaSettings(image, topic);
        boolean mirrored = topic.mirrorState().mirrored();
        if (earlier != null
                && !mirrored
                && !earlier.mirrored
                && earlier.overrides.equals(overrides)
                && earlier.stored.facts().partitions() == topic.partitions().size()
                && earlier.stored.facts().replicationFactor() == topic.replicationFactor()) {
            return new BackupTopic(settings, settings.treatment(image, topic), false, overrides, earlier.stored);
        }
        TopicFacts facts = TopicFacts.of(image, topic, broker);
        LogConfig config = TopicSettings.toLogConfig(overrides, broker).toBuilder()
                .fileDeleteDelayMs(DROPPED_STAYS_ROUNDS * Math.min(Janitor.SWEEP_EVERY_MS, settings.intervalMs()))
                .build();
        return new BackupTopic(
                settings,
                settings.treatment(image, topic),
                mirrored,
                overrides,
                new Situation.Topic(facts, facts.hash(), true, List.of(), List.of(), config));
    }
}
