package io.ottla.actors.node.extension;

/** Makes a node's streams to other nodes; named here, and made where the Kafka protocol is spoken. */
@FunctionalInterface
public interface OutboundFactory {
    /** Of a node that is alone. */
    OutboundFactory NONE = context -> OutboundStreams.NONE;

    /** The streams of the node; they end with its actor system. */
    OutboundStreams create(OutboundContext context);
}
