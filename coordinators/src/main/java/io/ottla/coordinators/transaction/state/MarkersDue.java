package io.ottla.coordinators.transaction.state;

import io.ottla.actors.marker.TransactionalProducer;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Markers to be written. Each partition is answered for once, with {@link TransactionCommand.MarkersAnswered}.
 *
 * @param nextEpoch whether the producer's epoch is one above that of its records (version 2)
 */
public record MarkersDue(
        String transactionalId,
        Ending ending,
        TransactionalProducer producer,
        boolean committed,
        boolean nextEpoch,
        Set<TopicPartition> partitions) {}
