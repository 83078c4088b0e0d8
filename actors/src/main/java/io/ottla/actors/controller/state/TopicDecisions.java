package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.MorePartitions;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.Controller.TopicResult;
import io.ottla.actors.controller.Controller.TopicSummary;
import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.Recoveries;
import io.ottla.actors.metadata.ReplicaDefaults;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.limits.level.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/** Decides topic creation, replica assignment and deletion. */
public final class TopicDecisions {
    private final ControllerDefaults defaults;
    private final RandomGenerator random;
    private final BrokerLoads loads;

    /**
     * Decides with these defaults.
     *
     * @param random draws topic ids, and breaks ties in the choice of a topic's first leader
     */
    public TopicDecisions(ControllerDefaults defaults, RandomGenerator random) {
        this(defaults, random, new BrokerLoads());
    }

    TopicDecisions(ControllerDefaults defaults, RandomGenerator random, BrokerLoads loads) {
        this.loads = loads;
        this.defaults = defaults;
        this.random = random;
    }

    /** Creates a topic, or says why not. */
    public Decision<TopicResult> create(MetadataImage image, NewTopic wanted) {
        try {
            return accepted(
                    image, wanted.name(), aboveDeletedEpochs(image, wanted.name(), creation(image, wanted, false)));
        } catch (CommandRejectedException refusal) {
            return refused(wanted.name(), refusal);
        }
    }

    /** Deletes a topic, or says why not. */
    public Decision<TopicResult> delete(MetadataImage image, Uuid id) {
        Optional<TopicImage> topic = image.topics().topic(id);
        if (topic.isEmpty()) {
            return refused(
                    id.toString(),
                    new CommandRejectedException(Errors.UNKNOWN_TOPIC_ID, "This server does not host this topic ID."));
        }
        boolean hadSchemas = topic.get().name().equals("_schemas") && image.allows(Capability.SAFE_STARTS);
        MetadataEvent deleted = new MetadataEvent.TopicDeleted(id);
        return new Decision<>(
                hadSchemas ? List.of(deleted, Recoveries.withoutSchemas(image)) : List.of(deleted),
                new TopicResult(id.toString(), Errors.NONE, "", Optional.empty()));
    }

    /** Gives a topic more partitions, or says why not. */
    public Decision<TopicResult> grow(MetadataImage image, MorePartitions wanted) {
        try {
            image.topics()
                    .topic(wanted.topic())
                    .flatMap(TopicImage::writeRefusal)
                    .ifPresent(reason -> {
                        throw new CommandRejectedException(Errors.POLICY_VIOLATION, reason);
                    });
            return accepted(image, wanted.topic(), aboveDeletedEpochs(image, wanted.topic(), growth(image, wanted)));
        } catch (CommandRejectedException refusal) {
            return refused(wanted.topic(), refusal);
        }
    }

    /** The events that create a topic. With {@code mayClamp}, it gets fewer replicas if too few brokers are registered (safety rule C7). */
    List<MetadataEvent> creation(MetadataImage image, NewTopic wanted, boolean mayClamp) {
        checkName(image, wanted.name());
        Assignments assignments = new Assignments(image, loads);
        boolean internal = Topic.isInternal(wanted.name());
        List<List<Integer>> placed;
        int replicationFactor;
        if (wanted.assignments().isEmpty()) {
            int partitions = wanted.partitions() == -1 ? defaults.partitions() : wanted.partitions();
            checkPartitionCount(partitions);
            replicationFactor = wanted.replicationFactor() == -1
                    ? ReplicaDefaults.factor(defaults.replicationFactor(), image)
                    : wanted.replicationFactor();
            boolean clamped = mayClamp || internal || wanted.replicationFactor() == -1;
            placed = assignments.place(partitions, replicationFactor, clamped, random.nextInt());
        } else {
            placed = assignments.manual(wanted.assignments());
            replicationFactor = placed.get(0).size();
        }
        defaults.room().requireReplicas(image, wanted.name(), placed);
        defaults.room().requireSettings(image, ConfigResource.topic(wanted.name()), wanted.configs());
        Uuid id = randomId(image);
        List<MetadataEvent> events = new ArrayList<>();
        events.add(new MetadataEvent.TopicCreated(wanted.name(), id, replicationFactor, placed));
        wanted.configs()
                .forEach((name, value) -> events.add(new MetadataEvent.ConfigChanged(
                        ConfigResource.topic(wanted.name()), name, Optional.of(value))));
        MetadataImage created = MetadataReplay.replay(image, events);
        events.addAll(TierSwitch.ofSettings(created, wanted.name()));
        events.addAll(withoutSleepers(created, id, 0));
        if (!wanted.assignments().isEmpty()) {
            events.addAll(pinned(MetadataReplay.replay(image, events), id, 0));
        }
        return events;
    }

    /**
     * Raises the leader epochs of new partitions above those of a deleted topic of the same name. A consumer keeps its position by topic
     * name, and only the leader epoch tells it that the position belongs to the deleted topic.
     */
    private static List<MetadataEvent> aboveDeletedEpochs(
            MetadataImage image, String name, List<MetadataEvent> events) {
        Integer deleted = image.topics().deletedEpochs().get(name);
        if (deleted == null) {
            return events;
        }
        int present = image.topics()
                .topic(name)
                .map(topic -> topic.partitions().size())
                .orElse(0);
        TopicImage topic =
                MetadataReplay.replay(image, events).topics().topic(name).orElseThrow();
        List<PartitionImage> added =
                topic.partitions().subList(present, topic.partitions().size());
        List<MetadataEvent> all = new ArrayList<>(events);
        all.add(new MetadataEvent.LeaderEpochRaised(
                topic.id(),
                added.stream().map(PartitionImage::partition).toList(),
                added.stream().mapToInt(PartitionImage::leaderEpoch).reduce(deleted + 1, Math::max)));
        return all;
    }

    /** Takes the replicas on inactive brokers out of the ISRs of new partitions, which are created with all replicas in sync. */
    private List<MetadataEvent> withoutSleepers(MetadataImage image, Uuid id, int firstNew) {
        BrokerStates brokers = new BrokerStates(image);
        return new PartitionSweep(image, defaults.rules())
                .of(
                        image.topics().topic(id).stream().toList(),
                        partition -> partition.partition() >= firstNew
                                && partition.isr().stream().anyMatch(one -> !brokers.isActive(one)),
                        PartitionDraft::createdWithoutInactive);
    }

    /** Pins new partitions that were assigned manually, so that the balancer leaves them alone (safety rule B4). */
    private List<MetadataEvent> pinned(MetadataImage image, Uuid id, int firstNew) {
        return new PartitionSweep(image, defaults.rules())
                .of(
                        image.topics().topic(id).stream().toList(),
                        partition -> partition.partition() >= firstNew,
                        draft -> draft.pinned(true));
    }

    List<MetadataEvent> growth(MetadataImage image, MorePartitions wanted) {
        TopicImage topic = image.topics()
                .topic(wanted.topic())
                .orElseThrow(() -> new CommandRejectedException(
                        Errors.UNKNOWN_TOPIC_OR_PARTITION, "This server does not host this topic-partition."));
        int present = topic.partitions().size();
        FixedPartitionCounts.check(topic.name(), present);
        int more = wanted.total() - present;
        if (more < 0) {
            throw new CommandRejectedException(
                    Errors.INVALID_PARTITIONS,
                    "The topic " + topic.name() + " currently has " + present + " partition(s); " + wanted.total()
                            + " would not be an increase.");
        }
        if (more == 0) {
            throw new CommandRejectedException(
                    Errors.INVALID_PARTITIONS, "Topic already has " + present + " partition(s).");
        }
        checkPartitionCount(wanted.total());
        Assignments assignments = new Assignments(image, loads);
        List<List<Integer>> placed = wanted.assignments().isEmpty()
                ? assignments.place(more, topic.replicationFactor(), true, random.nextInt())
                : assignments.manual(
                        wanted.assignments(),
                        more,
                        Copies.present(topic, topic.partitions().get(0)));
        defaults.room().requireReplicas(image, topic.name(), placed);
        List<MetadataEvent> events = new ArrayList<>();
        events.add(new MetadataEvent.PartitionsAdded(topic.id(), placed));
        events.addAll(withoutSleepers(MetadataReplay.replay(image, events), topic.id(), present));
        if (!wanted.assignments().isEmpty()) {
            events.addAll(pinned(MetadataReplay.replay(image, events), topic.id(), present));
        }
        return events;
    }

    private static void checkName(MetadataImage image, String name) {
        try {
            Topic.validate(name);
        } catch (InvalidTopicException invalid) {
            throw new CommandRejectedException(Errors.INVALID_TOPIC_EXCEPTION, String.valueOf(invalid.getMessage()));
        }
        if (image.topics().topic(name).isPresent()) {
            throw new CommandRejectedException(Errors.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.");
        }
        image.topics().collidingName(name).ifPresent(other -> {
            throw new CommandRejectedException(
                    Errors.INVALID_TOPIC_EXCEPTION, "Topic '" + name + "' collides with existing topic: " + other);
        });
    }

    private void checkPartitionCount(int partitions) {
        if (partitions < 1) {
            throw new CommandRejectedException(
                    Errors.INVALID_PARTITIONS, "Number of partitions was set to an invalid non-positive value.");
        }
        if (partitions > defaults.maxPartitionsPerRequest()) {
            throw new CommandRejectedException(
                    Errors.POLICY_VIOLATION,
                    "Number of partitions " + partitions + " is more than one request may ask for ("
                            + defaults.maxPartitionsPerRequest() + ").");
        }
    }

    private Uuid randomId(MetadataImage image) {
        Uuid id;
        do {
            id = new Uuid(random.nextLong(), random.nextLong());
        } while (Uuid.RESERVED.contains(id)
                || image.topics().topic(id).isPresent()
                || id.toString().startsWith("-"));
        return id;
    }

    private static Decision<TopicResult> accepted(MetadataImage image, String name, List<MetadataEvent> events) {
        Optional<TopicSummary> topic =
                MetadataReplay.replay(image, events).topics().topic(name).map(TopicDecisions::summary);
        return new Decision<>(events, new TopicResult(name, Errors.NONE, "", topic));
    }

    private static TopicSummary summary(TopicImage topic) {
        return new TopicSummary(
                topic.name(),
                topic.id(),
                topic.partitions().size(),
                topic.partitions().get(0).replicas().size());
    }

    private static Decision<TopicResult> refused(String key, CommandRejectedException refusal) {
        return new Decision<>(List.of(), new TopicResult(key, refusal.error(), refusal.words(), Optional.empty()));
    }
}
