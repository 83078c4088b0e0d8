package io.ottla.actors.metadata;

import io.ottla.limits.level.Capability;
import java.util.Arrays;
import java.util.Optional;

/**
 * The features whose levels a cluster agrees on (KIP-584), by the names and levels of Kafka 4.4. Only what is implemented
 * stands here, because clients take a level as a promise.
 */
public enum Feature {
    /** Eligible leader replicas (KIP-966). */
    ELIGIBLE_LEADER_REPLICAS("eligible.leader.replicas.version", 1, 1),
    /** The consumer protocol (KIP-848). */
    GROUP_VERSION("group.version", 1, 1),
    /** Tools read it as the version of the cluster; the form of our own metadata does not depend on it. */
    METADATA_VERSION("metadata.version", 7, 33),
    /**
     * The forms in which nodes write metadata and talk to each other: the cluster's level. A version runs
     * at its own level and at that of the release before. The operator raises it when the last node is upgraded, and from then on there is no way back.
     * {@link Capability} lists what each level allows.
     */
    OTTLA_VERSION("ottla.version", Capability.OLDEST_LEVEL, Capability.NEWEST_LEVEL),
    /** Share groups (KIP-932), and from 2 on their dead-letter queues (KIP-1191). */
    SHARE_VERSION("share.version", 0, 2),
    /** Streams groups (KIP-1071). */
    STREAMS_VERSION("streams.version", 0, 1),
    /** Transactions that get a new epoch with every end (KIP-890). */
    TRANSACTION_VERSION("transaction.version", 0, 2);

    private final String key;
    private final int min;
    private final int max;

    Feature(String key, int min, int max) {
        this.key = key;
        this.min = min;
        this.max = max;
    }

    /** The feature of this name. */
    public static Optional<Feature> find(String key) {
        return Arrays.stream(values()).filter(one -> one.key.equals(key)).findFirst();
    }

    /** Its name. */
    public String key() {
        return key;
    }

    /** The lowest level this version supports. */
    public int min() {
        return min;
    }

    /** The highest level this version supports, and the one that a new cluster has. */
    public int max() {
        return max;
    }

    /** The level of {@link #OTTLA_VERSION} that the metadata has stored. It is below {@link Capability#OLDEST_LEVEL} until the migration. */
    public static int storedLevel(MetadataImage image) {
        return Math.max(1, image.features().getOrDefault(OTTLA_VERSION.key, 1));
    }

    /** The level the cluster has. */
    public int level(MetadataImage image) {
        Integer set = image.features().get(key);
        if (this == OTTLA_VERSION) {
            return set == null ? min : Math.max(min, set);
        }
        return set == null ? max : set;
    }
}
