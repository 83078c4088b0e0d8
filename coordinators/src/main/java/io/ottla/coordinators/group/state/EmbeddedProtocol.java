package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.assignor.TopicFacts;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;

/**
 * The payloads that classic consumers exchange. They are opaque to a classic group, but a consumer group must translate
 * them between topic names and ids.
 */
final class EmbeddedProtocol {
    /**
     * A consumer's subscription.
     *
     * @param owned what it has, as far as its assignor tells
     */
    record Wish(SortedSet<String> topics, PartitionSet owned, Optional<String> rack) {}

    private final TopicsView topics;

    EmbeddedProtocol(TopicsView topics) {
        this.topics = topics;
    }

    /** Reads a subscription; empty if it is damaged. */
    Optional<Wish> wish(Bytes metadata) {
        try {
            ConsumerPartitionAssignor.Subscription read =
                    ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(metadata.get()));
            return Optional.of(
                    new Wish(new TreeSet<>(read.topics()), partitions(read.ownedPartitions()), read.rackId()));
        } catch (SchemaException | IllegalArgumentException | BufferUnderflowException damaged) {
            return Optional.empty();
        }
    }

    /** Reads an assignment. Empty if it is damaged, or has the user data of a custom assignor, which a consumer group would drop. */
    Optional<PartitionSet> assignment(Bytes assignment) {
        if (assignment.get().length == 0) {
            return Optional.of(PartitionSet.EMPTY);
        }
        try {
            ConsumerPartitionAssignor.Assignment read =
                    ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(assignment.get()));
            boolean hasUserData = read.userData() != null && read.userData().hasRemaining();
            return hasUserData ? Optional.empty() : Optional.of(partitions(read.partitions()));
        } catch (SchemaException | IllegalArgumentException | BufferUnderflowException damaged) {
            return Optional.empty();
        }
    }

    /** Writes an assignment; partitions of topics that are no more are left out. */
    Bytes assignment(PartitionSet partitions) {
        List<TopicPartition> named = new ArrayList<>();
        partitions.forEach((id, partition) -> topics.topic(id)
                .map(TopicFacts::name)
                .ifPresent(name -> named.add(new TopicPartition(name, partition))));
        return Bytes.wrap(
                Utils.toArray(ConsumerProtocol.serializeAssignment(new ConsumerPartitionAssignor.Assignment(named))));
    }

    private PartitionSet partitions(Collection<TopicPartition> named) {
        PartitionSet.Builder partitions = new PartitionSet.Builder();
        named.forEach(
                each -> topics.topic(each.topic()).ifPresent(topic -> partitions.add(topic.id(), each.partition())));
        return partitions.build();
    }
}
