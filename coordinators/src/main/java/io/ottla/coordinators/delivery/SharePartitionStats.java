package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.DeliveryTally;
import io.ottla.coordinators.delivery.state.Stall;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * How a share partition on this node stands.
 *
 * @param tally empty while its state is not loaded
 * @param lag the records below the high watermark that are neither acknowledged nor archived; 0 while the state is not loaded
 * @param deadLetters how many it has written since its state was loaded
 * @param stall present if it has stood still for some seconds
 * @param counters its acquisitions, delivered records and lock timeouts
 */
public record SharePartitionStats(
        String group,
        TopicPartition partition,
        Optional<DeliveryTally> tally,
        long lag,
        long deadLetters,
        Optional<Stall> stall,
        ShareCounters counters) {}
