package io.ottla.http.rest.kafka;

import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;

/** Turns topic names from URLs into config resources. */
public final class TopicResources {
    private TopicResources() {}

    /** Refuses a name with a slash: no topic has one, and brokers would take it for a link or a mirror. */
    public static ConfigResource of(String topic) {
        if (topic.contains("/")) {
            throw KafkaFailures.refusal(new InvalidTopicException("A topic name cannot contain '/'."));
        }
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
