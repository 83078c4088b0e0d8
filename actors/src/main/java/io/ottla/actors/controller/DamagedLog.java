package io.ottla.actors.controller;

import org.apache.kafka.common.Uuid;

/**
 * A replica whose log has a hole (safety rule R11).
 *
 * @param needsCopy whether it cannot fill the hole from the other replicas, as with a compacted log, and has read its leader's records intact
 */
public record DamagedLog(Uuid topicId, int partition, boolean needsCopy) {
    /** The most that a node names in one heartbeat. A node that names so many may have more. */
    public static final int MAX_NAMED = 100;

    /** Whether both are replicas of one partition. */
    public boolean isOfPartitionOf(DamagedLog other) {
        return topicId.equals(other.topicId) && partition == other.partition;
    }
}
