package io.ottla.actors.metadata;

import io.ottla.limits.level.Capability;

/**
 * How many replicas a topic gets, and how many must be in sync, where nobody has said so (safety rules S1 and C7). Controller and leaders
 * both ask here, and these defaults begin with a level of the cluster. So nodes of two versions never disagree about them.
 */
public final class ReplicaDefaults {
    /** Stands for a {@code default.replication.factor} or a {@code min.insync.replicas} that is not set. */
    public static final int UNSET = Integer.MIN_VALUE;

    private static final int REPLICAS = 3;

    private ReplicaDefaults() {}

    /** The replication factor of a new topic that names none, from {@code default.replication.factor}. */
    public static int factor(int configured, MetadataImage image) {
        int atLevel = atLevel(configured, image);
        return atLevel == UNSET ? REPLICAS : atLevel;
    }

    /** The value of either setting in this cluster. It stays {@link #UNSET} only if the cluster's level has these defaults. */
    public static int atLevel(int configured, MetadataImage image) {
        return configured == UNSET && !image.allows(Capability.REPLICATED_DEFAULTS) ? 1 : configured;
    }

    /**
     * How many replicas of a partition must be in sync. By default a partition bears the loss of one replica: with two, it needs one.
     *
     * @param configured the topic's {@code min.insync.replicas}, {@link #atLevel at the cluster's level}
     * @param assigned its replicas, without those that are being added
     */
    public static int minInSync(int configured, int assigned) {
        if (configured == UNSET) {
            return assigned >= REPLICAS ? 2 : 1;
        }
        return Math.max(1, Math.min(configured, assigned));
    }
}
