package io.ottla.testkit.node;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A node in this JVM, seen without any of the node's own types. */
public interface EmbeddedNode {
    /** A node that has not been started. */
    static EmbeddedNode create() {
        return NodeClassLoader.newNode();
    }

    /** Starts it and blocks until it serves. An interrupt cancels the start. */
    void start(NodeSpec spec);

    /** The spec that it was started with, with the ports that it has bound. */
    NodeSpec bound();

    /** The port of each Kafka listener, by its name. */
    Map<String, Integer> listenerPorts();

    /** The URL of its HTTP port. */
    String httpUrl();

    /** Applies YAML files to the cluster, and throws {@link IllegalArgumentException} if they are refused. */
    void apply(List<Path> files, Map<String, String> variables);

    /** Shuts it down cleanly. */
    void stop();

    /** Stops it as a crash would. */
    void kill();
}
