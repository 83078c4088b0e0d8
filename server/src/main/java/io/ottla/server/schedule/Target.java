package io.ottla.server.schedule;

import io.ottla.actors.access.Resource;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.protocol.Broker;
import io.ottla.storage.config.LogConfig;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;

/**
 * What a node's metadata says about the topic of scheduled records. It is equal to an earlier one while the topic accepts the same.
 *
 * @param refusal why it accepts no record at all
 * @param writable the partitions that accept a record with {@code acks=all} now, in order
 */
record Target(
        String name,
        Optional<String> refusal,
        int partitions,
        List<Integer> writable,
        Map<String, String> settings,
        LogConfig log) {
    /** So many consecutive records without a key share a partition, and so a batch. */
    private static final int RUN = 16;

    /** Looks topics up in the present metadata, each once. For one thread. */
    static Function<String, Target> lookUp(Broker broker) {
        MetadataImage image = broker.metadata().image();
        BrokerSettings settings = broker.settings().get();
        Map<String, Target> known = new HashMap<>();
        return topic -> known.computeIfAbsent(topic, name -> of(name, image, settings));
    }

    private static Target of(String name, MetadataImage image, BrokerSettings broker) {
        Optional<TopicImage> topic = image.topics().topic(name);
        Map<String, String> settings = image.config(ConfigResource.topic(name));
        List<PartitionImage> partitions = topic.map(TopicImage::partitions).orElse(List.of());
        int minInSync = TopicSettings.minInSyncReplicas(settings, broker, image);
        return new Target(
                name,
                topic.isEmpty()
                        ? Optional.of("Topic " + name + " does not exist")
                        : topic.get().writeRefusal(),
                partitions.size(),
                partitions.stream()
                        .filter(one -> one.hasLeader() && one.isr().size() >= one.minInSync(minInSync))
                        .map(PartitionImage::partition)
                        .toList(),
                settings,
                TopicSettings.toLogConfig(settings, broker));
    }

    /** Why the topic would refuse the record until somebody changes the topic. Its contract is checked apart. */
    Optional<String> obstacle(Scheduled record) {
        if (Topic.isInternal(name) || Resource.topic(name).ownedByNodes()) {
            return Optional.of("Only nodes write to topic " + name);
        } else if (refusal.isPresent()) {
            return refusal;
        } else if (record.partition() >= partitions) {
            return Optional.of("Topic " + name + " has no partition " + record.partition());
        } else if (record.key() == null && log.isCompacted()) {
            return Optional.of("Topic " + name + " is compacted, so its records need a key");
        }
        return record.batchBytes() <= log.maxMessageBytes()
                ? Optional.empty()
                : Optional.of("The record takes " + record.batchBytes() + " bytes, and the max.message.bytes of topic "
                        + name + " is " + log.maxMessageBytes());
    }

    /** The partition that the record names, or that Java's producer chooses for its key. Other records go to one that works. */
    int partitionOf(Scheduled record, long offset) {
        if (record.partition() != Scheduled.NONE) {
            return record.partition();
        } else if (record.key() != null) {
            return Utils.toPositive(Utils.murmur2(record.key())) % partitions;
        }
        return writable.isEmpty() ? 0 : writable.get(Math.floorMod(Long.hashCode(offset / RUN), writable.size()));
    }

    /** Why a partition cannot be written now. */
    Optional<String> outage(int partition) {
        return Collections.binarySearch(writable, partition) >= 0
                ? Optional.empty()
                : Optional.of("Partition " + name + "-" + partition + " has no leader, or too few replicas in sync");
    }
}
