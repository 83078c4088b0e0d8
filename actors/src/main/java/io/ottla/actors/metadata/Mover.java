package io.ottla.actors.metadata;

/** Who began a reassignment. The names are stored. */
public enum Mover {
    /** An operator, whose own throttle settings apply. */
    OPERATOR,
    /** Healing, for a partition that lacks replicas. */
    HEALING,
    /** Healing, for a replica that must leave a decommissioned broker. */
    DECOMMISSION,
    /** The balancer. */
    BALANCER;

    /** The setting that limits the copying for {@link #OPERATOR}. */
    public static final String OPERATOR_THROTTLE = "ottla.move.bytes.per.second";

    /** Whether {@code ottla.balance.bytes.per.second} limits the copying. */
    public boolean isThrottled() {
        return this == DECOMMISSION || this == BALANCER;
    }
}
