package io.ottla.actors.controller;

import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * What a broker cannot do, as it says in its answer to a heartbeat (safety rule M11).
 *
 * @param disks how many of its log directories are stalled
 * @param replicas if only some are: their replicas that are still in an ISR, the leaders first
 * @param unreachable the brokers that it follows, and whose Kafka port has not answered for the time of a stall
 */
public record StallReport(Disks disks, List<Replica> replicas, List<Integer> unreachable) {
    /** The most replicas in one report. The others follow in later reports. */
    public static final int MAX_REPLICAS = 1_000;

    public StallReport {
        replicas = List.copyOf(replicas);
        unreachable = List.copyOf(unreachable);
    }

    /** The share of a broker's log directories. */
    public enum Disks {
        NONE,
        SOME,
        ALL
    }

    /** A partition that the broker has a replica of. */
    public record Replica(Uuid topicId, int partition) {}
}
