package io.ottla.tier.work;

import io.ottla.tier.state.Blockage;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;

/**
 * How the copying of a partition stands, as its leader sees it. The pointer in the metadata tells what the store holds.
 *
 * @param localStart the first offset on the leader's disk; -1 until its log is open
 * @param localBytes the size of the leader's local log
 * @param lagSegments the sealed segments that the store lacks
 * @param lagBytes their size
 * @param lagMs for how long the oldest of them has been due
 * @param unstoredMs the age of the oldest record that the store lacks; 0 if it has all
 * @param dropped how many records of the log an adoption of the store would drop; empty unless the leader has compared its log with a newer manifest
 */
public record PartitionStatus(
        TopicIdPartition id,
        long localStart,
        long localBytes,
        int lagSegments,
        long lagBytes,
        long lagMs,
        long unstoredMs,
        Optional<Blockage> blockage,
        Optional<Long> dropped) {
    PartitionStatus dropping(Optional<Long> records) {
        return new PartitionStatus(
                id, localStart, localBytes, lagSegments, lagBytes, lagMs, unstoredMs, blockage, records);
    }
}
