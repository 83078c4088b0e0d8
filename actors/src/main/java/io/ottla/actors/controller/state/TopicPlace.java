package io.ottla.actors.controller.state;

import org.apache.kafka.common.Uuid;

/** A partition by the id of its topic. */
record TopicPlace(Uuid topicId, int partition) {}
