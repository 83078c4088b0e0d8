package io.ottla.streams.topology;

/** The definition of a node. */
public interface NodeSpec {
    /** The name, which is unique in the topology. */
    String name();
}
