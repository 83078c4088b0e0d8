package io.ottla.actors.controller.state;

import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.metadata.security.UserRules;

/**
 * Defaults for values that a topic creation request or the metadata leaves unset.
 *
 * @param partitions num.partitions
 * @param replicationFactor default.replication.factor, for {@link io.ottla.actors.metadata.ReplicaDefaults#factor}
 * @param maxPartitionsPerRequest the most partitions that one topic of a request may get, so that a typing error does not take the cluster
 *     down
 * @param rules the rules for partitions whose topics set nothing
 * @param upkeep the settings of the controller's periodic work
 * @param room how many replicas and settings the nodes hold
 * @param users who administers users
 */
public record ControllerDefaults(
        int partitions,
        int replicationFactor,
        int maxPartitionsPerRequest,
        PartitionRules rules,
        UpkeepSettings upkeep,
        MetadataRoom room,
        UserRules users) {
    /** The most partitions one request may create; Kafka's controller has the same bound. */
    public static final int MAX_PARTITIONS_PER_REQUEST = 10_000;

    /** Defaults without a bound on the metadata. */
    public ControllerDefaults(
            int partitions,
            int replicationFactor,
            int maxPartitionsPerRequest,
            PartitionRules rules,
            UpkeepSettings upkeep) {
        this(
                partitions,
                replicationFactor,
                maxPartitionsPerRequest,
                rules,
                upkeep,
                MetadataRoom.UNLIMITED,
                UserRules.DEFAULT);
    }

    /** Defaults with Kafka's rules for everything else. */
    public ControllerDefaults(int partitions, int replicationFactor, int maxPartitionsPerRequest) {
        this(partitions, replicationFactor, maxPartitionsPerRequest, PartitionRules.DEFAULT, UpkeepSettings.DEFAULT);
    }
}
