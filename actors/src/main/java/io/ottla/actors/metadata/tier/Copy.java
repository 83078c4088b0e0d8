package io.ottla.actors.metadata.tier;

import org.apache.kafka.common.Uuid;

/**
 * Where the backup keeps a topic's records.
 *
 * @param id names the copy's folder and pointers. A tiered topic is its own copy, under the topic's id. Any other copy has a random id.
 *     The rules for a topic's replicas look up pointers by the topic's id, so they do not find those of such a copy
 * @param keyId the id of the key that encrypts the copy; empty for an unencrypted copy
 */
public record Copy(Uuid id, String keyId) {}
