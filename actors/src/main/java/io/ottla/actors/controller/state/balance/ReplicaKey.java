package io.ottla.actors.controller.state.balance;

import org.apache.kafka.common.Uuid;

/** The replica of a partition on one broker, whether it is there or not. */
public record ReplicaKey(Uuid topicId, int partition, int broker) {}
