package io.ottla.actors.membership.state;

import io.ottla.limits.Capability;
import java.util.Optional;

/**
 * Decides whether a node without a broker may join through a member (safety rule M14). It has to know before it is in: an
 * older node would expect the controller on it once it is the oldest, and an older controller would give it replicas.
 */
public final class BrokerlessEntry {
    /** Why a cluster of a lower level refuses one, and the way out. */
    public static final String LEVEL_TOO_LOW =
            "a node without the role broker needs level " + Capability.BROKERLESS_NODES.level()
                    + " of ottla.version: upgrade every node, then run 'ottla cluster level --raise'";

    /** The level that a member reports until it serves. Earlier releases report none, which reads as 0. */
    public static final int LEVEL_UNKNOWN = -1;

    private BrokerlessEntry() {}

    /** Why the node must not join the cluster of a node that reports this. */
    public static Optional<String> refusal(Standing standing, int level) {
        if (standing != Standing.UP || level == LEVEL_UNKNOWN || Capability.BROKERLESS_NODES.isAllowedAt(level)) {
            return Optional.empty();
        }
        return Optional.of(LEVEL_TOO_LOW);
    }

    /** Where that node stands for {@link Joining}: it is a way in only once it has told a level that suffices. */
    public static Standing standing(Standing told, int level) {
        return told == Standing.UP && !Capability.BROKERLESS_NODES.isAllowedAt(level) ? Standing.JOINING : told;
    }

    /** Why a node cannot drop its broker, and the way out. */
    public static String whyNotOf(int id) {
        return "node " + id + " is a broker of its cluster: add broker to --roles, or run 'ottla cluster decommission "
                + id + "' and start with an empty data folder";
    }
}
