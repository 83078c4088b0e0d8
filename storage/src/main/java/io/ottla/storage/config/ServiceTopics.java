package io.ottla.storage.config;

import io.ottla.limits.conventions.ScheduledTopic;
import org.apache.kafka.common.internals.Topic;

/** The topics that the cluster's own services depend on. Unlike users' topics they may use the disk reserve (safety rule R13). */
public final class ServiceTopics {
    private ServiceTopics() {}

    /** Whether the topic holds the state of the coordinators, the registry, the REST proxy or links. Scheduled records are users' data. */
    public static boolean isServiceTopic(String topic) {
        return topic.startsWith("_")
                && (Topic.isInternal(topic) || topic.equals("_schemas") || topic.startsWith("_ottla_"))
                && !topic.equals(ScheduledTopic.NAME);
    }
}
