package io.ottla.coordinators.delivery;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicBatchLimit;
import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.ReplicaDefaults;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.delivery.state.LetterRules;
import io.ottla.coordinators.delivery.state.LetterTopicSettings;
import io.ottla.coordinators.share.RemoteShares;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.limits.logging.AuditLog;
import io.ottla.storage.append.AppendOrigin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Writes dead letters to their topics, on whichever node leads them. Thread-safe. */
final class DeadLetterQueues {
    private static final String ENABLE = "errors.deadletterqueue.group.enable";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final CoordinationContext context;
    private final RemoteShares remote;

    DeadLetterQueues(CoordinationContext context, RemoteShares remote) {
        this.context = context;
        this.remote = remote;
    }

    /** The largest batch that a topic takes, in bytes. */
    int maxBatchBytes(String topic) {
        return new TopicBatchLimit(
                        topic, context.node().settings(), context.node().metadata())
                .getAsInt();
    }

    /**
     * Why letters cannot go to this topic now. A missing topic is created if it is one of the nodes' own, or the broker's settings say so.
     *
     * @param refused told later, on any thread, why the controller has not done that
     */
    Optional<String> obstacle(LetterRules.Target target, Consumer<String> refused) {
        return target.own().isPresent() ? ofOwn(target.own().get(), refused) : ofNamed(target.topic(), refused);
    }

    private Optional<String> ofOwn(LetterTopic letters, Consumer<String> refused) {
        MetadataImage image = context.node().metadata().image();
        String topic = letters.name();
        Map<String, String> present = image.config(ConfigResource.topic(topic));
        if (LetterTopic.of(topic, present).isPresent()) {
            return Optional.empty();
        }
        Map<String, String> wanted =
                LetterTopicSettings.of(letters, image.config(ConfigResource.topic(letters.topic())));
        if (image.topics().topic(topic).isEmpty()) {
            create(
                    new NewTopic(
                            topic,
                            1,
                            replicationFactor(image, context.node().settings().get(), letters.topic()),
                            Map.of(),
                            wanted),
                    refused);
            return Optional.of("it does not exist");
        }
        // A client was first, perhaps only by asking for the name. Its settings would let the letters expire.
        ConfigChange change =
                new ConfigChange(ConfigResource.topic(topic), LetterTopicSettings.replacing(present, wanted));
        CompletionStage<?> _ = context.controller()
                .alterConfigs(List.of(change), false, REQUEST_TIMEOUT)
                .thenAccept(altered -> altered.results().forEach(result -> refused.accept(result.message())));
        return Optional.of("it lacks the settings of a topic for dead letters");
    }

    /** The default, unless that is below the replicas of the jobs. */
    static int replicationFactor(MetadataImage image, BrokerSettings settings, String jobs) {
        return image.topics()
                .topic(jobs)
                .map(topic -> Math.min(
                        topic.replicationFactor(),
                        topic.partitions().get(0).replicas().size()))
                .filter(replicas -> replicas > ReplicaDefaults.factor(settings.replicationFactor(), image))
                .orElse(-1);
    }

    private void create(NewTopic wanted, Consumer<String> refused) {
        AuditLog.Author node = new AuditLog.Author("Node:" + context.node().nodeId(), "dead letters");
        CompletionStage<?> _ = context.controller()
                .createAutomatically(node, List.of(wanted), REQUEST_TIMEOUT)
                .thenAccept(changed -> changed.results().forEach(result -> refused.accept(result.message())));
    }

    private Optional<String> ofNamed(String topic, Consumer<String> refused) {
        BrokerSettings settings = context.node().settings().get();
        MetadataImage image = context.node().metadata().image();
        String prefix = settings.getString("errors.deadletterqueue.topic.name.prefix");
        if (!topic.startsWith(prefix) || !Topic.isValid(topic)) {
            return Optional.of("its name must be valid and begin with '" + prefix + "'");
        }
        if (LetterTopic.isReserved(topic)) {
            return Optional.of("such names belong to the nodes' own topics for dead letters");
        }
        if (image.topics().topic(topic).isPresent()) {
            boolean enabled = Boolean.parseBoolean(image.config(ConfigResource.topic(topic))
                    .getOrDefault(ENABLE, "")
                    .strip());
            return enabled ? Optional.empty() : Optional.of("it needs the setting " + ENABLE + "=true");
        }
        if (settings.getBoolean("errors.deadletterqueue.auto.create.topics.enable")) {
            create(new NewTopic(topic, -1, -1, Map.of(), Map.of(ENABLE, "true")), refused);
        }
        return Optional.of("it does not exist");
    }

    /** Appends letters with {@code acks=all}. Those of one source partition go to one partition, as long as that has a leader. */
    void append(String topic, int sourcePartition, MemoryRecords letters, Reply<Errors> reply) {
        List<PartitionImage> all = context.node()
                .metadata()
                .image()
                .topics()
                .topic(topic)
                .map(image -> List.copyOf(image.partitions()))
                .orElse(List.of());
        Optional<PartitionImage> target = IntStream.range(0, all.size())
                .mapToObj(step -> all.get((sourcePartition + step) % all.size()))
                .filter(PartitionImage::hasLeader)
                .findFirst();
        if (target.isEmpty()) {
            reply.complete(Errors.LEADER_NOT_AVAILABLE);
            return;
        }
        TopicPartition partition = new TopicPartition(topic, target.get().partition());
        PartitionHandle here = context.partitions().find(partition);
        if (target.get().leader() != context.node().nodeId()) {
            remote.produce(target.get().leader(), partition, letters, reply);
        } else if (here == null || here.sendsClientsAway()) {
            reply.complete(Errors.NOT_LEADER_OR_FOLLOWER);
        } else {
            Reply<Errors> once = here.untilSentAway(reply, Errors.NOT_LEADER_OR_FOLLOWER);
            here.tell(new Partition.Append(
                    letters,
                    (short) -1,
                    AppendOrigin.CLIENT,
                    -1,
                    null,
                    Uptime.ms() + REQUEST_TIMEOUT.toMillis(),
                    answer -> once.complete(
                            answer instanceof AppendReply.Refused refused ? refused.error() : Errors.NONE)));
        }
    }
}
