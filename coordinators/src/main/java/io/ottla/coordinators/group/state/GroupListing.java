package io.ottla.coordinators.group.state;

import io.ottla.coordinators.runtime.state.EntityListing;

/**
 * A group in a list of groups.
 *
 * @param protocolType for example {@code consumer}; empty when it has none
 * @param state where it stands, as clients call it
 * @param kind one of the constants here
 */
public record GroupListing(String groupId, String protocolType, String state, String kind) implements EntityListing {
    /** The kind of group that the classic protocol makes. */
    public static final String CLASSIC = "classic";

    /** The kind of group that the consumer protocol (KIP-848) makes. */
    public static final String CONSUMER = "consumer";

    /** A share group (KIP-932). */
    public static final String SHARE = "share";

    /** A streams group (KIP-1071). */
    public static final String STREAMS = "streams";

    @Override
    public String id() {
        return groupId;
    }

    @Override
    public boolean visible() {
        return !state.equals(GroupPhase.DEAD.label());
    }
}
