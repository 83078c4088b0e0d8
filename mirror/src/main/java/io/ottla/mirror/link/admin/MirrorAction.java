package io.ottla.mirror.link.admin;

/** A change of a mirrored topic, as a broker's enum of this name has it. A request gives its name in lower case. */
public enum MirrorAction {
    CREATE,
    GROW,
    PAUSE,
    RESUME,
    ACCEPT,
    FAILOVER,
    FREEZE,
    UNFREEZE,
    REVERSE
}
