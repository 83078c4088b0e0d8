package io.ottla.tier.work;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TieredTopic;
import io.ottla.storage.LogView;
import io.ottla.storage.config.LogConfig;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.state.LocalLog;
import java.util.List;
import java.util.Optional;

/**
 * What the worker sees of a partition that this node leads, at one moment.
 *
 * @param log empty unless the replica leads in the metadata's epoch and has the metadata's pointer
 * @param hurries whether the disk is full, or an operator waits for a flush
 */
record Situation(Situation.Topic topic, TierPointer pointer, Optional<Situation.Log> log, boolean hurries) {
    /** What the partitions of a topic share. */
    record Topic(
            TopicFacts facts, int hash, boolean enabled, List<String> adopted, List<String> origin, LogConfig config) {
        static Topic of(MetadataImage image, TopicImage topic, BrokerSettings settings) {
            TopicFacts facts = TopicFacts.of(image, topic, settings);
            TieredTopic tiered = image.tiers().topic(topic.id());
            LogConfig config = TopicSettings.toLogConfig(Links.replicaSettings(image, topic), settings);
            return new Topic(facts, facts.hash(), tiered.enabled(), tiered.adopted(), tiered.origin(), config);
        }
    }

    /** The leader's log. No record from {@code keptFrom} on expires by its age. */
    record Log(LogView view, LocalLog local, long keptFrom) {}

    /** The first offset on the disk; 0 if that is not known. */
    long localStart() {
        return log.map(one -> one.view().localStartOffset()).orElse(0L);
    }

    /** Whether records are neither in the store nor on the disk. They expired before tiering began, or the store is ahead. */
    boolean hasGap() {
        return localStart() > pointer.next();
    }

    /** Whether the manifest lacks the log start or the topic's settings, or is another cluster's. */
    boolean manifestIsOutdated(String folder) {
        return pointer.manifest()
                .filter(name -> name.start() == pointer.start()
                        && name.topicHash() == topic.hash()
                        && name.key().startsWith(folder + "/"))
                .isEmpty();
    }
}
