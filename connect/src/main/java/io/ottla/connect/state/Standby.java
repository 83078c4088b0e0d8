package io.ottla.connect.state;

import java.util.Collection;
import java.util.Optional;

/**
 * What a link has to do with Connect's topics. Their connectors belong to another cluster, where they may still run. So they start
 * here only when an operator says so.
 *
 * @param mirrored whether one of the topics is a read-only mirror
 * @param failedOver whether one has been a mirror
 * @param ownFrom the first offset of the placement topic that this cluster has written
 * @param held why the node holds all connectors back
 * @param deleted whether one was deleted since this node has read it, as at the end of a drill
 */
public record Standby(boolean mirrored, boolean failedOver, long ownFrom, boolean deleted, Optional<String> held) {
    /** No link has copied the topics. */
    public static final Standby NONE = new Standby(false, false, 0, false, Optional.empty());

    /** What the node has read counts no more. It must write nothing either, because that would create the topic again. */
    public static final Standby DELETED = new Standby(false, false, 0, true, Optional.empty());

    /** Why Connect cannot start while the topics are mirrors. */
    public static final String MIRRORED =
            "Connect's topics are read-only mirrors; after their failover or promote, run 'ottla connect start'";

    /** From the generations that the node's mirrors give to the topics. */
    public static Standby of(Collection<Long> generations, long ownFrom, Optional<String> held) {
        return new Standby(
                generations.stream().anyMatch(generation -> generation > 0),
                generations.stream().anyMatch(generation -> generation < 0),
                ownFrom,
                false,
                held);
    }

    /** Why no connector may run. Running connectors write to the placement topic, and so does the operator's start. */
    public Optional<String> obstacle(Placement placement) {
        if (mirrored) {
            return Optional.of(MIRRORED);
        }
        if (held.isPresent()) {
            return held;
        }
        if (deleted) {
            return Optional.of("one of Connect's topics was deleted");
        }
        return failedOver && placement.lastUse() < ownFrom
                ? Optional.of(
                        "a link or a restore has copied the connectors from another cluster; stop them there, then run 'ottla connect start'")
                : Optional.empty();
    }
}
