package io.ottla.actors.courier;

import io.ottla.actors.remote.ControlMessage;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;

/**
 * What one member sends to another in one interval. It also is a heartbeat for the receiver's failure detector.
 *
 * @param fromUid the sender's incarnation
 * @param toUid the incarnation that it is meant for (safety rule M9)
 * @param hears whether the sender gets the receiver's bundles
 */
record Bundle(NodeAddress from, long fromUid, long toUid, boolean hears, List<Letter> letters)
        implements ControlMessage, CourierActor.Command {

    /**
     * A serialized {@link ControlMessage}. It names its own addressee, as it does when it travels alone.
     *
     * @param to the path of the receiving actor
     * @param type the message's manifest
     */
    @SuppressWarnings("ArrayRecordComponent") // a message carries bytes; nobody compares them
    record Letter(String to, String type, byte[] bytes) {}
}
