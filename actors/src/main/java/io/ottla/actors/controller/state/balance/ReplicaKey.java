package io.ottla.actors.controller.state.balance;

import org.apache.kafka.common.Uuid;

/** Identifies a partition's replica on one broker. The replica need not exist. */
public record ReplicaKey(Uuid topicId, int partition, int broker) {}
