package io.ottla.coordinators.group;

import akka.actor.typed.ActorSystem;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicBatchLimit;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.ClusterClock;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.coordinators.group.state.GroupListing;
import io.ottla.coordinators.group.state.OlderOffsets;
import io.ottla.coordinators.group.state.SeparateContexts;
import io.ottla.coordinators.group.state.share.StateJob;
import io.ottla.coordinators.runtime.Coordinators;
import io.ottla.coordinators.runtime.EntityList;
import io.ottla.coordinators.runtime.UserCommand;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The way to the groups that this node coordinates; usable from any thread. */
public final class GroupCoordinators {
    /** Longer names could not be stored: a record's strings have a length of two bytes. */
    public static final int MAX_GROUP_ID_CHARS = 10_000;

    private final Coordinators coordinators;
    private final RebalanceCounts rebalances = new RebalanceCounts();
    private final UnreadyGroups unready = new UnreadyGroups();

    /**
     * The coordinators of a node; they begin their work with {@link #onElected}.
     *
     * @param diskReads gives the threads that replay a partition's log
     * @param stateJobs runs a share group's job, and gives its end to the consumer
     * @param older which offsets stay beyond the default retention
     */
    public GroupCoordinators(
            ActorSystem<?> system,
            int nodeId,
            Supplier<BrokerSettings> settings,
            MetadataCache metadata,
            Function<PartitionHandle, Executor> diskReads,
            ClusterClock clock,
            BiConsumer<StateJob, Consumer<GroupCommand>> stateJobs,
            OlderOffsets older) {
        ConsumerSurroundings surroundings = new ConsumerSurroundings(settings, metadata);
        SeparateContexts others = new SeparateSurroundings(surroundings, job -> stateJobs.accept(job, this::tell));
        TopicBatchLimit batchLimit = new TopicBatchLimit(Topic.GROUP_METADATA_TOPIC_NAME, settings, metadata);
        this.coordinators = Coordinators.create(
                system,
                "group-coordinators",
                nodeId,
                Topic.GROUP_METADATA_TOPIC_NAME,
                leaderEpoch -> GroupKind.from(settings.get(), surroundings, others, rebalances, batchLimit, older),
                metadata,
                diskReads,
                clock);
    }

    /**
     * The partition of the offsets topic that holds a group; empty while there is no such topic. Its leader coordinates the group.
     */
    public Optional<PartitionImage> partitionOf(String groupId) {
        return coordinators.partitionOf(groupId);
    }

    /** Has a command carried out by its group, or refused with the error for a client that must look elsewhere or come again. */
    public void tell(GroupCommand command) {
        send(command);
    }

    /** Like {@link #tell(GroupCommand)}, but for a command that may add to the group. What it adds is charged to this principal. */
    public void tell(KafkaPrincipal principal, GroupCommand command) {
        send(new UserCommand(principal, command));
    }

    private void send(CoordinatorCommand command) {
        if (command.entityId().length() > MAX_GROUP_ID_CHARS) {
            command.refuse(Errors.INVALID_GROUP_ID);
        } else {
            coordinators.tell(command);
        }
    }

    /** Ends a transaction in a partition of the offsets topic: appends its marker; offsets committed in it count or are forgotten. */
    public void endTransaction(int partition, TransactionEnd end, Reply<Errors> reply) {
        coordinators.endTransaction(partition, end, reply);
    }

    /** Lists the groups of all shards of this node. */
    public void list(Reply<GroupList> reply) {
        coordinators.list(listing -> true, list -> reply.complete(groups(list)));
    }

    /** The rebalances on this node by {@link GroupListing#kind}: completed ones of classic groups, and new epochs of the others. */
    public Map<String, Long> rebalances() {
        return rebalances.byKind();
    }

    /** The streams groups on this node whose topics are not ready. */
    public UnreadyGroups unready() {
        return unready;
    }

    private static GroupList groups(EntityList list) {
        List<GroupListing> groups =
                list.entities().stream().map(GroupListing.class::cast).toList();
        return new GroupList(list.error(), groups);
    }

    /** This node leads a partition of the offsets topic in this epoch; its view says so already. */
    public void onElected(PartitionHandle partition, int leaderEpoch) {
        coordinators.onElected(partition, leaderEpoch);
    }

    /** This node does not lead that partition of the offsets topic any more. */
    public void onResigned(int partition) {
        coordinators.onResigned(partition);
    }

    /** Topics were deleted: their committed offsets mean nothing to a topic of the same name that comes later. */
    public void onTopicsDeleted(Set<String> topics) {
        coordinators.tellAll(id -> new GroupCommand.ForgetTopics(id, topics));
    }
}
