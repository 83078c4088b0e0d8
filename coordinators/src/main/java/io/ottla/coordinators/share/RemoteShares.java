package io.ottla.coordinators.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.share.state.QueueStart;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.limits.conventions.HandledLetters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The requests that this node's share groups send to other nodes; implemented in the protocol module. Thread-safe. */
public interface RemoteShares {
    /** Asks a node's share coordinator. A node that cannot be reached counts as COORDINATOR_NOT_AVAILABLE. */
    void call(int node, StateRequest request, Reply<StateAnswer> reply);

    /** Tells a partition's leader that the group owes dead letters or has leases there. Nothing is answered; the caller repeats it. */
    void remind(int node, SharePartitionId id);

    /** Has a partition's leader count the group's records. Empty if it cannot. */
    CompletionStage<Optional<QueueFigures>> figures(int node, SharePartitionId id, boolean added, boolean withKeys);

    /** Reads dead letters from a partition that the node leads. Fails if it cannot. */
    CompletionStage<LetterChunk> letters(int node, HandledLetters.Source source, long offset);

    /** Asks a node for {@link ShareStates#startsHere}. Empty if it cannot tell. */
    CompletionStage<Optional<List<QueueStart>>> queueStarts(int node, List<Integer> statePartitions);

    /** Appends dead letters to a partition that the node leads, with {@code acks=all}. */
    void produce(int node, TopicPartition partition, MemoryRecords records, Reply<Errors> reply);

    /** The high watermarks of those partitions that the node leads. Fails if the node is unreachable. */
    CompletionStage<Map<TopicPartition, Long>> highWatermarks(int node, Set<TopicPartition> partitions);

    /** The log start offsets of those partitions that the node leads. Fails if the node is unreachable. */
    CompletionStage<Map<TopicPartition, Long>> logStarts(int node, Set<TopicPartition> partitions);
}
