package io.ottla.actors.partition.state.mirror;

import io.ottla.actors.controller.Controller.MirrorReport;
import io.ottla.actors.metadata.MetadataEvent.MirrorPartitionChange;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.MirrorImage.State;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.MirroredPartition.End;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.storage.LogView;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/** Decides when a frozen partition, which refuses producers, has reached its final offset. */
public final class Freeze {
    private Freeze() {}

    /** Whether the controller still waits for this leader's report. */
    public static boolean awaitsReport(MirrorImage mirror, PartitionImage partition) {
        return mirror.state() == State.FREEZING
                && mirror.partition(partition.partition())
                        .frozen()
                        .end()
                        .filter(end -> end.leaderEpoch() == partition.leaderEpoch())
                        .isEmpty();
    }

    /** The report, once every record is committed and no transaction is open. */
    public static Optional<MirrorReport> report(Uuid topicId, PartitionImage partition, LogView log) {
        long offset = log.logEndOffset();
        if (log.lastStableOffset() < offset) {
            return Optional.empty();
        }
        int epoch = partition.leaderEpoch();
        End end = new End(offset, offset, log.epochOf(offset - 1).orElse(-1), epoch, List.of());
        return Optional.of(new MirrorReport(
                topicId,
                partition.partitionEpoch(),
                new MirrorPartitionChange(
                        partition.partition(), epoch, MirroredPartition.NEW.withFrozen(List.of(), Optional.of(end)))));
    }
}
