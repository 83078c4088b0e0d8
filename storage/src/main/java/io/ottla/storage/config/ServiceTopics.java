package io.ottla.storage.config;

import org.apache.kafka.common.internals.Topic;

/** The topics without which the cluster's own services stand still. They may use room that users' topics may not (safety rule R13). */
public final class ServiceTopics {
    private ServiceTopics() {}

    /** Whether it holds the state of the coordinators, the registry, the REST proxy or links. */
    public static boolean isOne(String topic) {
        return topic.startsWith("_")
                && (Topic.isInternal(topic) || topic.equals("_schemas") || topic.startsWith("_ottla_"));
    }
}
