package io.ottla.actors.controller.state;

import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.Capability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides the level of {@link Feature#OTTLA_VERSION}, which sets the formats of the metadata and of the messages between nodes. A broker
 * that cannot read those formats may not register.
 *
 * <p>A new cluster begins with the highest level that all of its first nodes read ({@link FirstLevel}). After an upgrade it keeps its level
 * until the operator raises it. The level never goes down.
 */
public final class ClusterLevel {
    /** The message for a cluster whose level is too low to store security state. It names the remedy. */
    public static final String TOO_LOW_FOR_SECURITY =
            "Users, ACLs, quotas and delegation tokens need level " + Capability.SECURITY.level()
                    + " of ottla.version: upgrade every node, then run 'ottla cluster level --raise'.";

    /** The message for a cluster whose level is too low to use the groups of tokens. It names the remedy. */
    public static final String TOO_LOW_FOR_GROUPS =
            "Groups (ottla.token.groups.claim) need level " + Capability.TOKEN_GROUPS.level() + " of ottla.version,"
                    + " because older nodes ignore them: upgrade every node, then run 'ottla cluster level --raise'.";

    /** The message for a cluster whose level is too low to keep an old password. It names the remedy. */
    public static final String TOO_LOW_FOR_OLD_PASSWORDS =
            "Keeping an old password needs level " + Capability.OLD_PASSWORDS.level()
                    + " of ottla.version: upgrade every node, then run 'ottla cluster level --raise'.";

    private static final String KEY = Feature.OTTLA_VERSION.key();
    private static final int FIRST = Feature.OTTLA_VERSION.min();
    private static final int NEWEST = Feature.OTTLA_VERSION.max();

    private ClusterLevel() {}

    /**
     * The events that the first controller of a new cluster writes. If several nodes begin the cluster, their number is stored as a
     * negative level. {@link FirstLevel} then decides the real level once they have registered.
     */
    static List<MetadataEvent> begin(int nodes) {
        return nodes <= 1 ? settleAt(NEWEST) : List.of(new MetadataEvent.FeatureChanged(KEY, -nodes));
    }

    /** The events that give a new cluster this level. Level 1 uses an event that the first release can read. */
    static List<MetadataEvent> settleAt(int level) {
        if (level == FIRST) {
            return List.of(new MetadataEvent.FeatureChanged(KEY, FIRST));
        }
        MetadataEvent raised = new MetadataEvent.ClusterLevelRaised(level);
        return Capability.BALANCER.isAllowedAt(level) ? List.of(raised, BalanceRun.ofNewCluster()) : List.of(raised);
    }

    /** How many nodes begin the cluster, while its level is undecided; 0 or less afterwards. */
    static int firstNodes(MetadataImage image) {
        return -image.features().getOrDefault(KEY, 0);
    }

    /** Whether the level allows users, ACLs, quotas and tokens, or is not decided yet. */
    public static boolean mayStoreSecurity(MetadataImage image) {
        return undecided(image) || image.allows(Capability.SECURITY);
    }

    /** Whether the cluster is new and still waits for its first nodes. */
    public static boolean undecided(MetadataImage image) {
        return firstNodes(image) > 0;
    }

    /**
     * Checks that the cluster may store a security event.
     *
     * @throws CommandRejectedException if the level is too low, or not decided yet
     */
    static void requireForSecurity(MetadataImage image) {
        if (undecided(image)) {
            throw new CommandRejectedException(Errors.NOT_CONTROLLER, "The cluster is still forming; try again.");
        }
        if (!mayStoreSecurity(image)) {
            throw new CommandRejectedException(Errors.UNSUPPORTED_VERSION, TOO_LOW_FOR_SECURITY);
        }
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
        return read(known) >= level
                ? Optional.empty()
                : Optional.of("Broker " + broker.id() + " runs a version of Ottla that reads only up to " + read(known)
                        + ": upgrade it first.");
    }

    /** Why a process that reads only up to level {@code reads} must not register; empty if it may. */
    static Optional<String> whyNotRegister(MetadataImage image, int reads) {
        int level = Feature.OTTLA_VERSION.level(image);
        return read(reads) >= level
                ? Optional.empty()
                : Optional.of("the cluster has level " + level + " of " + KEY
                        + ", and this version of Ottla reads only up to " + read(reads)
                        + ": start this node with a newer version");
    }

    /** The highest level that a process reads, from the level that it has reported. The first release reports none, and reads level 1. */
    static int read(int told) {
        return Math.max(FIRST, told);
    }
}
