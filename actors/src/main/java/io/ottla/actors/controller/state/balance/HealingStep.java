package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.Mover;
import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * The next step of healing or of a decommission for one partition.
 *
 * @param partitionEpoch the partition epoch that the step was planned on; the step is dropped if the epoch has changed
 * @param target the brokers that shall have the partition; it replaces the target of any reassignment under way
 */
public record HealingStep(Uuid topicId, int partition, int partitionEpoch, List<Integer> target, Mover mover) {}
