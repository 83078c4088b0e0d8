package io.ottla.coordinators.delivery;

import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.coordinators.delivery.state.DeliveryRules;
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
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;

/** Counts the records of the share partitions that this node leads, also of those that no worker uses. Thread-safe. */
record QueueDescriptions(
        CoordinationContext node,
        ShareStates states,
        SharePartitions partitions,
        Function<String, DeliveryRules> rules) {
    private static final long DESCRIBE_TIMEOUT_MS = 4_000;

    /** Compaction leaves each producer's last batch in the log, also without records. */
    private static final int MAX_EMPTY_BATCHES = 1_000;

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
                .completeOnTimeout(Optional.empty(), DESCRIBE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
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
                rules.apply(id.group()),
                wallMs);
        long sinceMs = figures.oldestOffset() < 0 ? -1 : timestampFrom(log, figures.oldestOffset());
        return Optional.of(sinceMs < 0 ? figures : figures.aged(Math.max(0, wallMs - sinceMs)));
    }

    /** That of the first batch with records that the log has from this offset on; -1 while it cannot be read. */
    private static long timestampFrom(LogView log, long offset) {
        long next = Math.max(offset, log.logStartOffset());
        for (int batches = 0; batches < MAX_EMPTY_BATCHES && next < log.highWatermark(); batches++) {
            ByteBuffer header = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
            if (!readHeader(log, next, header)) {
                return -1;
            }
            if (header.getInt(DefaultRecordBatch.RECORDS_COUNT_OFFSET) > 0) {
                return header.getLong(
                        (header.getShort(ATTRIBUTES) & OTHER_FIRST_TIMESTAMP) == 0 ? FIRST_TIMESTAMP : MAX_TIMESTAMP);
            }
            next = header.getLong(0) + header.getInt(DefaultRecordBatch.LAST_OFFSET_DELTA_OFFSET) + 1;
        }
        return -1;
    }

    private static boolean readHeader(LogView log, long offset, ByteBuffer header) {
        try {
            if (!(log.read(offset, 1, log.highWatermark(), true).orThrow() instanceof ReadResult.Read read)) {
                return false;
            }
            try {
                return !read.slice().isEmpty() && read.slice().copyTo(header) == header.capacity();
            } finally {
                read.slice().release();
            }
        } catch (StorageException unreadable) {
            // A fetch reports the damage.
            return false;
        }
    }
}
