package io.ottla.actors.controller.state.partition;

import org.apache.kafka.common.Uuid;

/** A partition by the id of its topic. */
public record TopicPlace(Uuid topicId, int partition) {}
