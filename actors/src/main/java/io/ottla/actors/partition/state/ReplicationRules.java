package io.ottla.actors.partition.state;

/**
 * The settings that a leader judges its followers by.
 *
 * @param minInSyncReplicas {@code min.insync.replicas} as configured, for {@link io.ottla.actors.metadata.ReplicaDefaults#minInSync}
 * @param maxLagMs {@code replica.lag.time.max.ms}: a follower that has been behind for so long is no longer in sync
 */
public record ReplicationRules(int minInSyncReplicas, long maxLagMs) {}
