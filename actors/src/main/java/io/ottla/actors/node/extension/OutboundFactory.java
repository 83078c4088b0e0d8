package io.ottla.actors.node.extension;

/** Makes a node's streams to other nodes. The module that speaks the Kafka protocol implements it. */
@FunctionalInterface
public interface OutboundFactory {
    /** Makes no streams; for a node without peers. */
    OutboundFactory NONE = context -> OutboundStreams.NONE;

    /** The streams of the node; they end with its actor system. */
    OutboundStreams create(OutboundContext context);
}
