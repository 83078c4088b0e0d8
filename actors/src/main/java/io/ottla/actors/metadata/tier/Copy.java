package io.ottla.actors.metadata.tier;

import org.apache.kafka.common.Uuid;

/**
 * Where the backup keeps a topic's records.
 *
 * @param id names its folder and its pointers. A tiered topic is its own copy, with its own id. Any other copy has a random id, so no rule
 *     for the topic's replicas sees its pointers
 * @param keyId tells the key that encrypts it; empty for a copy in clear
 */
public record Copy(Uuid id, String keyId) {}
