package io.ottla.tier.work;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.tier.state.Blockage;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/**
 * The status of a node's work on the backup.
 *
 * @param fault what is wrong with the node's settings or the cluster's level
 * @param onlyCopies the topics that lack records of a former copy
 * @param partitions the untiered partitions that the node leads and copies
 */
public record BackupStatus(Optional<String> fault, List<BackupStatus.Partition> partitions, List<String> onlyCopies) {
    /** The status of a node without a backup. */
    public static final BackupStatus NONE = new BackupStatus(Optional.empty(), List.of(), List.of());

    /**
     * One partition.
     *
     * @param wholeMs the store has all its records from before this wall time; 0 until its copy has been complete once
     * @param lagMs the time since then, or since this leader began
     */
    public record Partition(TopicIdPartition id, long wholeMs, long lagMs, Optional<Blockage> blockage) {}

    /** The greatest lag. */
    public long lagMs() {
        return partitions.stream().mapToLong(Partition::lagMs).max().orElse(0);
    }

    void look(long nowMs, boolean storeFails, Consumer<Finding> found) {
        fault.ifPresent(text -> found.accept(Finding.of(WarningKind.TIERED_STORAGE, "the backup", text, 0)));
        onlyCopies.forEach(topic -> found.accept(Finding.of(
                WarningKind.TIERED_STORAGE,
                "topic " + topic,
                "a former copy in the backup has records that the topic lacks. 'ottla tier restore --in-place' brings them back or says how; 'ottla tier erase --topic "
                        + topic + "' gives them up",
                0)));
        for (Partition partition : partitions) {
            partition
                    .blockage()
                    .filter(one -> one.isWorrying(nowMs) && !storeFails)
                    .ifPresent(one -> found.accept(Finding.of(
                            WarningKind.TIERED_STORAGE,
                            partition.id().topicPartition(),
                            "cannot be backed up: " + one.text(),
                            nowMs - one.sinceMs())));
        }
    }
}
