package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.Mover;
import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * The next step of healing or of a decommission for one partition.
 *
 * @param partitionEpoch the state that it was planned on; it is void for any other
 * @param target the brokers that shall have the partition, in the place of any reassignment under way
 */
public record HealingStep(Uuid topicId, int partition, int partitionEpoch, List<Integer> target, Mover mover) {}
