package io.ottla.coordinators.transaction;

import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.transaction.state.PartitionsAnswer;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The requests that this node's transactions send to other nodes; implemented in the protocol module. Every request
 * gets one response. A request that cannot be sent gets a retriable error. Thread-safe.
 */
public interface RemoteTransactions {
    /** Of a node that is alone. */
    RemoteTransactions NONE = new RemoteTransactions() {
        @Override
        public void writeMarkers(
                int node,
                TransactionEnd end,
                Map<TopicPartition, MarkerAttempt> partitions,
                BiConsumer<TopicPartition, Errors> answer) {
            partitions.keySet().forEach(partition -> answer.accept(partition, Errors.NOT_LEADER_OR_FOLLOWER));
        }

        @Override
        public void enter(int node, Entry entry, Reply<PartitionsAnswer> reply) {
            reply.complete(PartitionsAnswer.of(Errors.NOT_COORDINATOR));
        }
    };

    /**
     * Partitions that a transaction is to have.
     *
     * @param adds whether those that it does not have are added, else they must be in it
     */
    record Entry(
            String transactionalId, TransactionalProducer producer, Set<TopicPartition> partitions, boolean adds) {}

    /** Ends a transaction in partitions that this node leads. */
    void writeMarkers(
            int node,
            TransactionEnd end,
            Map<TopicPartition, MarkerAttempt> partitions,
            BiConsumer<TopicPartition, Errors> answer);

    /** Adds partitions to a transaction that this node coordinates, or looks for them in it (KIP-890). */
    void enter(int node, Entry entry, Reply<PartitionsAnswer> reply);
}
