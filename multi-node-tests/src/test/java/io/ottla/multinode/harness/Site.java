package io.ottla.multinode.harness;

import java.util.List;

/**
 * All addresses of one node of a cluster. A node that moves takes another site.
 *
 * @param addresses where clients reach it
 * @param akka where other nodes reach it, HOST:PORT
 */
public record Site(NodeAddresses addresses, String akka) {
    /** Ports of the loopback interface that are free now. */
    public static Site free() {
        return new Site(
                NodeAddresses.ANY_FREE.reserved(), FreePorts.addresses(1).get(0));
    }

    /** Where a node at this site listens for clients. */
    public Place place() {
        return new Place(addresses, List.of());
    }
}
