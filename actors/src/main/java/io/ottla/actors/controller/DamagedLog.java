package io.ottla.actors.controller;

import org.apache.kafka.common.Uuid;

/** A replica whose log has a hole (safety rule R11). */
public record DamagedLog(Uuid topicId, int partition) {
    /** The most that a node names in one heartbeat. A node that names so many may have more. */
    public static final int MAX_NAMED = 100;
}
