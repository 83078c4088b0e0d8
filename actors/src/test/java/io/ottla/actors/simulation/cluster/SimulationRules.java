package io.ottla.actors.simulation.cluster;

import io.ottla.actors.partition.PartitionActor;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.storage.config.LogConfig;
import java.util.Set;

/**
 * What holds in a simulated cluster.
 *
 * @param maxLagMs replica.lag.time.max.ms
 * @param forced whether acknowledgements wait for disks (flush.messages=1) at first, so that no failing power takes what they cover
 * @param switches whether an operator switches that on and off
 * @param waitsForAllReplicas whether an election among crashed replicas waits longer than the faults last
 * @param logs the settings of the topic's logs
 * @param broken the rules that are broken on purpose
 */
record SimulationRules(
        long maxLagMs,
        boolean forced,
        boolean switches,
        boolean waitsForAllReplicas,
        LogConfig logs,
        Set<Rule> broken) {
    static final LogConfig FLUSHED_NOW_AND_THEN = LogConfig.DEFAULT.toBuilder()
            .segmentBytes(8_000)
            .indexIntervalBytes(500)
            .retentionMs(-1)
            .flushMs(1_000)
            .build();

    /** The settings of the topic's logs. */
    LogConfig logs(boolean durable) {
        return durable ? logs.toBuilder().flushMessages(1).build() : logs;
    }

    /** The settings of a leader or a follower. */
    PartitionActor.Settings settings(int minInSync, boolean durable, boolean leads) {
        boolean waitsForDisk = durable && keeps(leads ? Rule.COUNT_WHAT_THE_DISK_HAS : Rule.FETCH_ONCE_FORCED);
        return new PartitionActor.Settings(
                logs(waitsForDisk),
                new ReplicationRules(keeps(Rule.STAND_WHILE_TOO_FEW_ARE_IN_SYNC) ? minInSync : 1, maxLagMs));
    }

    boolean keeps(Rule rule) {
        return !broken.contains(rule);
    }
}
