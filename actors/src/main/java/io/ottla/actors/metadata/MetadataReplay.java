package io.ottla.actors.metadata;

import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.security.SecurityReplay;
import io.ottla.actors.metadata.tier.TiersImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The only way metadata changes: the image after an event is a function of the image before it and of the event alone, the
 * same on the controller, on every broker and after every restart.
 */
public final class MetadataReplay {
    private MetadataReplay() {}

    /** The image after these events, in order. */
    public static MetadataImage replay(MetadataImage image, List<? extends MetadataEvent> events) {
        MetadataImage result = image;
        for (MetadataEvent event : events) {
            result = replay(result, event);
        }
        return result;
    }

    /** The image after one event. */
    public static MetadataImage replay(MetadataImage image, MetadataEvent event) {
        Draft draft = new Draft(image);
        switch (event) {
            case MetadataEvent.ControllerElected elected -> {
                draft.controllerId = elected.nodeId();
                draft.controllerEpoch = elected.epoch();
            }
            case MetadataEvent.BrokerRegistered registered -> draft.register(registered);
            case MetadataEvent.BrokerlessRegistered registered -> draft.register(registered);
            case MetadataEvent.BrokerUnfenced unfenced ->
                draft.broker(unfenced.id(), broker -> broker.withFenced(false));
            case MetadataEvent.BrokerFenced fenced -> draft.broker(fenced.id(), broker -> broker.withFenced(true));
            case MetadataEvent.BrokerInControlledShutdown leaving -> draft.broker(leaving.id(), BrokerImage::leaving);
            case MetadataEvent.BrokerUnregistered unregistered -> {
                draft.unregister(unregistered.id());
                draft.tiers = draft.tiers.withoutBroker(unregistered.id());
            }
            case MetadataEvent.TopicCreated created -> draft.topics = draft.topics.with(created(created));
            case MetadataEvent.TopicDeleted deleted -> draft.delete(deleted.id());
            case MetadataEvent.PartitionsAdded added ->
                draft.change(added.topicId(), topic -> withPartitions(topic, added.assignments()));
            case MetadataEvent.PartitionsChanged changed ->
                byTopic(changed)
                        .forEach((topicId, changes) -> draft.change(topicId, topic -> topic.withChanges(changes)));
            case MetadataEvent.ReplicationFactorChanged changed ->
                draft.change(changed.topicId(), topic -> topic.withReplicationFactor(changed.replicationFactor()));
            case MetadataEvent.MirrorChanged changed ->
                draft.change(changed.topicId(), topic -> topic.withMirror(changed));
            case MetadataEvent.FeatureChanged changed ->
                draft.features = draft.features.plus(changed.name(), changed.level());
            case MetadataEvent.ClusterLevelRaised raised -> {
                NewerMetadata.refuseLevel(raised.level());
                draft.features = draft.features.plus(Feature.OTTLA_VERSION.key(), raised.level());
            }
            case MetadataEvent.LeaderEpochsSkipped skipped ->
                image.topics()
                        .all()
                        .forEach(each -> draft.change(each.id(), topic -> topic.skipLeaderEpochs(skipped.count())));
            case MetadataEvent.ConfigChanged changed -> draft.configure(changed);
            case MetadataEvent.SecurityChanged changed ->
                draft.security = SecurityReplay.replay(draft.security, changed.change());
            case MetadataEvent.TiersChanged changed -> draft.tiers = draft.tiers.after(changed.changes());
            case MetadataEvent.LeaderEpochRaised raised ->
                draft.change(
                        raised.topicId(), topic -> topic.withLeaderEpoch(raised.partitions(), raised.leaderEpoch()));
            case MetadataEvent.ProducerIdsAllocated allocated -> draft.nextProducerId = allocated.nextProducerId();
            default -> throw new IllegalStateException("event without a rule of replay: " + event);
        }
        return draft.image();
    }

    private static TopicImage created(MetadataEvent.TopicCreated created) {
        return new TopicImage(
                created.name(),
                created.id(),
                born(0, created.assignments()),
                created.replicationFactor(),
                Optional.empty());
    }

    private static TopicImage withPartitions(TopicImage topic, List<List<Integer>> assignments) {
        return topic.withPartitionsAdded(born(topic.partitions().size(), assignments));
    }

    private static List<PartitionImage> born(int first, List<List<Integer>> assignments) {
        List<PartitionImage> result = new ArrayList<>(assignments.size());
        for (int i = 0; i < assignments.size(); i++) {
            result.add(PartitionImage.created(first + i, assignments.get(i)));
        }
        return result;
    }

    /** One failure can change thousands of partitions, so each topic is copied once. */
    private static Map<Uuid, List<PartitionChange>> byTopic(MetadataEvent.PartitionsChanged changed) {
        Map<Uuid, List<PartitionChange>> result = new LinkedHashMap<>();
        changed.changes()
                .forEach(one -> result.computeIfAbsent(one.topicId(), _ -> new ArrayList<>())
                        .add(one));
        return result;
    }

    /** The parts of the next image. */
    private static final class Draft {
        final long sequenceNr;
        int controllerId;
        long controllerEpoch;
        PMap<Integer, BrokerImage> brokers;
        PMap<Integer, BrokerlessNode> brokerless;
        TopicsImage topics;
        PMap<ConfigResource, PMap<String, String>> configs;
        long nextProducerId;
        PMap<String, Integer> features;
        SecurityImage security;
        TiersImage tiers;

        Draft(MetadataImage before) {
            sequenceNr = before.sequenceNr() + 1;
            controllerId = before.controllerId();
            controllerEpoch = before.controllerEpoch();
            brokers = before.brokers();
            brokerless = before.brokerless();
            topics = before.topics();
            configs = before.configs();
            nextProducerId = before.nextProducerId();
            features = before.features();
            security = before.security();
            tiers = before.tiers();
        }

        void register(MetadataEvent.BrokerRegistered event) {
            unregister(event.id());
            brokers = brokers.plus(event.id(), BrokerImage.registered(sequenceNr, event));
        }

        void register(MetadataEvent.BrokerlessRegistered event) {
            BrokerImage process = BrokerImage.registered(sequenceNr, event.process());
            unregister(process.id());
            brokerless = brokerless.plus(process.id(), new BrokerlessNode(process, event.roles()));
        }

        void unregister(int id) {
            brokers = brokers.minus(id);
            brokerless = brokerless.minus(id);
        }

        void broker(int id, UnaryOperator<BrokerImage> change) {
            BrokerImage broker = brokers.get(id);
            if (broker != null) {
                brokers = brokers.plus(id, change.apply(broker));
            }
            BrokerlessNode node = brokerless.get(id);
            if (node != null) {
                brokerless = brokerless.plus(id, new BrokerlessNode(change.apply(node.process()), node.roles()));
            }
        }

        void delete(Uuid topicId) {
            topics.topic(topicId).ifPresent(topic -> {
                topics = topics.without(topic);
                tiers = tiers.withoutTopic(topicId);
                configs = configs.minus(ConfigResource.topic(topic.name()));
            });
        }

        void change(Uuid topicId, UnaryOperator<TopicImage> change) {
            topics.topic(topicId).ifPresent(topic -> topics = topics.with(change.apply(topic)));
        }

        void configure(MetadataEvent.ConfigChanged changed) {
            PMap<String, String> before = configs.get(changed.resource());
            PMap<String, String> settings = before == null ? HashTreePMap.empty() : before;
            PMap<String, String> after = changed.value()
                    .map(value -> settings.plus(changed.name(), value))
                    .orElseGet(() -> settings.minus(changed.name()));
            configs = after.isEmpty() ? configs.minus(changed.resource()) : configs.plus(changed.resource(), after);
        }

        MetadataImage image() {
            return new MetadataImage(
                    sequenceNr,
                    controllerId,
                    controllerEpoch,
                    brokers,
                    brokerless,
                    topics,
                    configs,
                    nextProducerId,
                    features,
                    security,
                    tiers);
        }
    }
}
