package org.apache.kafka.streams;

import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.streams.processor.TopicNameExtractor;

/** The nodes of a topology and their connections. */
public interface TopologyDescription {
    Set<TopologyDescription.GlobalStore> globalStores();

    Set<TopologyDescription.Subtopology> subtopologies();

    /** A source and the processor that fills a global store from it. */
    interface GlobalStore {
        int id();

        TopologyDescription.Processor processor();

        TopologyDescription.Source source();
    }

    /** A source, processor or sink with its neighbours. */
    interface Node {
        String name();

        Set<TopologyDescription.Node> predecessors();

        Set<TopologyDescription.Node> successors();
    }

    /** A node that processes records, with the stores that it may use. */
    interface Processor extends TopologyDescription.Node {
        Set<String> stores();
    }

    /** A node that writes to a topic. */
    interface Sink extends TopologyDescription.Node {
        String topic();

        TopicNameExtractor<?, ?> topicNameExtractor();
    }

    /** A node that reads topics. */
    interface Source extends TopologyDescription.Node {
        Pattern topicPattern();

        Set<String> topicSet();
    }

    /** The nodes that run together in one kind of task. */
    interface Subtopology {
        int id();

        Set<TopologyDescription.Node> nodes();
    }
}
