package io.ottla.actors.metadata.tier;

/**
 * Names a manifest, and says enough of it to tell when a new one is due.
 *
 * @param key its object; after a restore that is another cluster's
 * @param start the log start that it lists
 * @param topicHash of the topic's name, partition count and settings that it lists
 */
public record ManifestName(String key, int checksum, long start, int topicHash) {}
