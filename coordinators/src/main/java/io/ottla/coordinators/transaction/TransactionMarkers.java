package io.ottla.coordinators.transaction;

import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.GroupCoordinators;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Ends transactions in partitions that this node leads, and has other nodes do so in theirs: appends the marker, and in the offsets topic has the group coordinator take
 * note of it. Usable from any thread.
 */
public final class TransactionMarkers {
    private static final int ANY_LEADER_EPOCH = -1;
    private static final int MAX_SENDERS = 1_000;

    private final MetadataCache metadata;
    private final PartitionRegistry partitions;
    private final GroupCoordinators groups;
    private final int nodeId;
    private final RemoteTransactions remote;
    private final Clock clock;
    private final long sender = ThreadLocalRandom.current().nextLong();
    private final AtomicLong failures = new AtomicLong();

    /** The most failures that each other node has told of, the one heard longest ago first. Guarded by itself. */
    private final Map<Long, Long> failuresBySender = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * The markers of a node.
     *
     * @param remote takes markers to other nodes
     */
    public TransactionMarkers(
            int nodeId,
            MetadataCache metadata,
            PartitionRegistry partitions,
            GroupCoordinators groups,
            RemoteTransactions remote,
            Clock clock) {
        this.nodeId = nodeId;
        this.remote = remote;
        this.metadata = metadata;
        this.partitions = partitions;
        this.groups = groups;
        this.clock = clock;
    }

    private Optional<PartitionImage> find(TopicPartition partition) {
        return metadata.image()
                .topics()
                .topic(partition.topic())
                .flatMap(topic -> topic.partition(partition.partition()));
    }

    /** Ends a transaction in partitions wherever they are led; answers for each, on any thread. */
    void writeEverywhere(
            Set<TopicPartition> partitions, TransactionEnd end, BiConsumer<TopicPartition, Errors> answer) {
        Map<Integer, Map<TopicPartition, MarkerAttempt>> elsewhere = new HashMap<>();
        long failedSoFar = failures.get();
        for (TopicPartition partition : partitions) {
            PartitionImage led = find(partition).orElse(null);
            if (led == null || led.leader() == nodeId || !led.hasLeader()) {
                write(partition, end, error -> answer.accept(partition, error));
            } else {
                elsewhere
                        .computeIfAbsent(led.leader(), _ -> new HashMap<>())
                        .put(partition, new MarkerAttempt(sender, failedSoFar, led.leaderEpoch()));
            }
        }
        elsewhere.forEach((leader, theirs) -> remote.writeMarkers(leader, end, theirs, (partition, error) -> {
            if (error != Errors.NONE) {
                failures.incrementAndGet();
            }
            answer.accept(partition, checked(partition, error));
        }));
    }

    /**
     * A replica that has moved away refuses as a deleted one does, and so does a node that does not know the topic yet. The partition
     * still needs its marker then, or the producer's next marker would decide this transaction too.
     */
    private Errors checked(TopicPartition partition, Errors error) {
        return error == Errors.UNKNOWN_TOPIC_OR_PARTITION && find(partition).isPresent()
                ? Errors.NOT_LEADER_OR_FOLLOWER
                : error;
    }

    /** Ends a transaction in one partition of this node; answers once the marker is committed. */
    public void write(TopicPartition partition, TransactionEnd end, Reply<Errors> reply) {
        write(partition, end, ANY_LEADER_EPOCH, reply);
    }

    /**
     * Ends a transaction in one partition of this node, at another node's request. Refuses a request that a later attempt may have
     * overtaken, here or at another leader (safety rule G6).
     */
    public void write(TopicPartition partition, TransactionEnd end, MarkerAttempt attempt, Reply<Errors> reply) {
        // The lock keeps the order of the tries until they are in the partition's mailbox.
        synchronized (failuresBySender) {
            long most = failuresBySender.merge(attempt.sender(), attempt.failures(), Math::max);
            if (failuresBySender.size() > MAX_SENDERS) {
                failuresBySender.remove(failuresBySender.keySet().iterator().next());
            }
            if (attempt.failures() == most) {
                write(partition, end, attempt.leaderEpoch(), reply);
                return;
            }
        }
        reply.complete(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private void write(TopicPartition partition, TransactionEnd end, int leaderEpoch, Reply<Errors> reply) {
        PartitionHandle handle = partitions.find(partition);
        PartitionView view = handle == null ? null : handle.leadingView();
        if (find(partition).isEmpty()) {
            reply.complete(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        } else if (handle == null
                || view == null
                // A marker that waits holds up all others from its coordinator's node.
                || handle.isStalled()
                || (leaderEpoch != ANY_LEADER_EPOCH && leaderEpoch != view.leaderEpoch())) {
            reply.complete(Errors.NOT_LEADER_OR_FOLLOWER);
        } else if (partition.topic().equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            groups.endTransaction(partition.partition(), end, reply);
        } else {
            Reply<Errors> once = handle.untilSentAway(reply, Errors.NOT_LEADER_OR_FOLLOWER);
            handle.tell(Partition.Append.ofMarker(
                    MarkerBatch.of(end, clock.millis()),
                    end.nextEpoch(),
                    leaderEpoch,
                    answer -> once.complete(
                            answer instanceof AppendReply.Refused refused
                                    ? checked(partition, refused.error())
                                    : Errors.NONE)));
        }
    }
}
