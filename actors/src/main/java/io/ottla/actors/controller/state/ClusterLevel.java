package io.ottla.actors.controller.state;

import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.level.Capability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides the level of {@link Feature#OTTLA_VERSION}, which sets the formats of the metadata and of the messages between nodes. A broker
 * that cannot read those formats may not register.
 *
 * <p>A new cluster begins with the newest level. After an upgrade it keeps its level until the operator raises it, or migrates if that level
 * is below {@link Capability#OLDEST_LEVEL}. The level never goes down.
 */
public final class ClusterLevel {

    /** The message for a cluster whose level is too low to keep an old password. It names the remedy. */
    public static final String TOO_LOW_FOR_OLD_PASSWORDS =
            "Keeping an old password needs level " + Capability.OLD_PASSWORDS.level()
                    + " of ottla.version: upgrade every node, then run 'ottla cluster level --raise'.";

    private static final String KEY = Feature.OTTLA_VERSION.key();

    private ClusterLevel() {}

    /**
     * What a controller writes before anything else: the level of a new cluster, or the migration of an old one. The migration is this one
     * event, so a crash leaves either level. It waits for no broker; one that returns with an older version cannot register.
     */
    public static List<MetadataEvent> atElection(MetadataImage image) {
        if (image.sequenceNr() == 0) {
            return List.of(new MetadataEvent.ClusterLevelRaised(Capability.NEWEST_LEVEL), BalanceRun.ofNewCluster());
        }
        return migrates(image) ? List.of(new MetadataEvent.ClusterLevelRaised(Capability.OLDEST_LEVEL)) : List.of();
    }

    /** Whether this is the metadata of a cluster that has yet to migrate. */
    public static boolean migrates(MetadataImage image) {
        return image.sequenceNr() > 0 && Feature.storedLevel(image) < Capability.OLDEST_LEVEL;
    }

    /** Why the level cannot be raised to {@code level}; empty if it can. */
    static Optional<String> whyNot(MetadataImage image, int level, Map<UUID, Integer> reads) {
        return image.nodes().values().stream()
                .sorted((one, other) -> Integer.compare(one.id(), other.id()))
                .flatMap(broker -> whyNot(broker, level, reads).stream())
                .findFirst();
    }

    private static Optional<String> whyNot(BrokerImage broker, int level, Map<UUID, Integer> reads) {
        Integer known = reads.get(broker.incarnation());
        if (known == null) {
            return Optional.of(
                    "Broker " + broker.id() + " does not answer, so its version is not known: start it, or take"
                            + " it out of the cluster with 'ottla cluster decommission " + broker.id() + "'.");
        }
        return known >= level
                ? Optional.empty()
                : Optional.of("Broker " + broker.id() + " runs a version of Ottla that reads only up to " + known
                        + ": upgrade it first.");
    }

    /** Why a process that reads only up to level {@code reads} must not register; empty if it may. The preview of 0.1.0 reports 0. */
    static Optional<String> whyNotRegister(MetadataImage image, int reads) {
        int level = Feature.OTTLA_VERSION.level(image);
        return reads >= level
                ? Optional.empty()
                : Optional.of("the cluster has level " + level + " of " + KEY
                        + ", and this version of Ottla reads only up to " + Math.max(1, reads)
                        + ": start this node with a newer version");
    }
}
