package io.ottla.server.cli.apply.state;

import java.util.Locale;

/** The sections of a file. Items are created in this order, and deleted in the opposite one. */
public enum Kind {
    SETTINGS("cluster settings"),
    USERS("user"),
    ACLS("acl"),
    QUOTAS("quota"),
    SUBJECTS("subject"),
    TOPICS("topic"),
    GROUPS("group"),
    LINKS("link"),
    CONNECTORS("connector");

    private final String noun;

    Kind(String noun) {
        this.noun = noun;
    }

    /** What a plan calls one item. */
    public String noun() {
        return noun;
    }

    /** Its key in a file. */
    public String section() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether an item is nothing but its values, so that an empty one equals a missing one. */
    boolean existsByValues() {
        return this == SETTINGS || this == QUOTAS || this == SUBJECTS || this == GROUPS;
    }
}
