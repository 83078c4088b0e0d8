package io.ottla.actors.metadata;

/** A change of a mirrored topic. A request gives its name in lower case as {@link Links#ACTION}. */
public enum MirrorAction {
    CREATE,
    /** Adds the partitions that the source has added. */
    GROW,
    PAUSE,
    RESUME,
    /** Accepts a loss of records, so that copying continues. */
    ACCEPT,
    FAILOVER,
    /** Makes the source of a promotion read-only. */
    FREEZE,
    UNFREEZE,
    /** Turns a former source into a mirror. */
    REVERSE
}
