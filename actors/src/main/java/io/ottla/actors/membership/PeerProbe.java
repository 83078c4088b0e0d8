package io.ottla.actors.membership;

import io.ottla.actors.remote.NodeAddress;
import java.util.concurrent.CompletionStage;

/** Distinguishes a terminated process from an unresponsive one (safety rule M5). Thread-safe. */
public interface PeerProbe {
    /**
     * Whether nobody listens on either port any more: fresh connects to <em>both</em> are refused or reset. One that connects,
     * or times out, is not gone: it may be stopped, or cut off. The stage never fails.
     *
     * @param kafka the broker's Kafka port
     * @param control its port for other nodes
     */
    CompletionStage<Boolean> gone(NodeAddress kafka, NodeAddress control);

    /** Whether nobody listens on the port for other nodes any more. For a node whose Kafka port is unknown. */
    CompletionStage<Boolean> gone(NodeAddress control);
}
