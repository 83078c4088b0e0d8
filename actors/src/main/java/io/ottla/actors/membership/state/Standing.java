package io.ottla.actors.membership.state;

/** A node's progress in joining the cluster. */
public enum Standing {
    /** It is in no cluster. */
    OUTSIDE,
    /** It is joining one that exists. */
    JOINING,
    /** It is a full member of one: others can join through it. */
    UP,
    /** It takes no part: it is leaving, has been removed, or waits for a migration. */
    ENDING
}
