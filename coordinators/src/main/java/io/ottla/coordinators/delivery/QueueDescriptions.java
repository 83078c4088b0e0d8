package io.ottla.coordinators.delivery;

import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.share.ShareStates;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.coordinators.share.state.StoredState;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.disk.StorageException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;

/** Counts the records of the share partitions that this node leads, also of those that no worker uses. Thread-safe. */
record QueueDescriptions(CoordinationContext node, ShareStates states, SharePartitions partitions) {
    private static final long PATIENCE_MS = 4_000;

    /** Where a batch's header has these fields. */
    private static final int ATTRIBUTES = 21;

    private static final int FIRST_TIMESTAMP = 27;
    private static final int MAX_TIMESTAMP = 35;

    /** The first timestamp is not a record's in a batch with the time of its append, or with a delete horizon. */
    private static final int OTHER_FIRST_TIMESTAMP = 0x08 | 0x40;

    /**
     * Empty if the replica does not lead, the state cannot be read, or the group has not chosen where it begins.
     *
     * @param added whether a partition without a state will begin at its first record
     */
    CompletionStage<Optional<QueueFigures>> of(SharePartitionId id, PartitionHandle replica, boolean added) {
        CompletableFuture<StateAnswer> stored = new CompletableFuture<>();
        states.call(new StateRequest.Summarize(id), stored::complete);
        return stored.thenApplyAsync(
                        answer -> answer.error() == Errors.NONE
                                ? count(id, replica, answer.state(), added)
                                : Optional.<QueueFigures>empty(),
                        node.diskReads().apply(replica))
                .completeOnTimeout(Optional.empty(), PATIENCE_MS, TimeUnit.MILLISECONDS)
                .exceptionally(stopping -> Optional.empty());
    }

    private Optional<QueueFigures> count(
            SharePartitionId id, PartitionHandle replica, StoredState stored, boolean added) {
        PartitionView view = replica.leadingView();
        if (view == null || (stored.startOffset() < 0 && !added)) {
            return Optional.empty();
        }
        LogView log = view.log();
        long wallMs = node.clock().forStamps().millis();
        QueueFigures figures = QueueFigures.of(
                stored.startOffset() < 0 ? new StoredState(0, StoredState.UNSET, 0, List.of()) : stored,
                log.logStartOffset(),
                log.highWatermark(),
                partitions.locked(id),
                wallMs);
        long sinceMs = figures.oldestOffset() < 0 ? -1 : timestampAt(log, figures.oldestOffset());
        return Optional.of(sinceMs < 0 ? figures : figures.aged(Math.max(0, wallMs - sinceMs)));
    }

    /** That of its batch's first record; -1 while it cannot be read. */
    private static long timestampAt(LogView log, long offset) {
        try {
            if (!(log.read(offset, 1, log.highWatermark(), true).orThrow() instanceof ReadResult.Read read)) {
                return -1;
            }
            try {
                ByteBuffer header = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
                if (read.slice().isEmpty() || read.slice().copyTo(header) < header.capacity()) {
                    return -1;
                }
                return header.getLong(
                        (header.getShort(ATTRIBUTES) & OTHER_FIRST_TIMESTAMP) == 0 ? FIRST_TIMESTAMP : MAX_TIMESTAMP);
            } finally {
                read.slice().release();
            }
        } catch (StorageException unreadable) {
            // A fetch reports the damage.
            return -1;
        }
    }
}
