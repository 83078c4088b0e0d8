package io.ottla.protocol.fetch;

import io.ottla.actors.LogDirs;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.readers.ReadAheads;
import io.ottla.storage.DamagedLogException;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.producer.AbortedTransaction;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;

/** Reads one view of one log, for consumers and followers alike. It waits for no disk. Any thread. */
final class LogReader {
    private final ColdReads cold;

    /** A follower keeps a wrong offset for good, and cannot tell one from a gap. So what it catches up on is always checked. */
    private final boolean forFollowers;

    LogReader(LogDirs directories, boolean forFollowers) {
        this.forFollowers = forFollowers;
        cold = new ColdReads(directories);
    }

    /**
     * Reads what there is.
     *
     * @param limit nothing from this offset on is read
     * @param committedOnly whether the reader must be told of aborted transactions
     * @return empty when the view is older than the deletion of a segment that it needs
     */
    Optional<PartitionRead> read(
            PartitionHandle handle,
            LogView log,
            FetchPosition position,
            long limit,
            boolean committedOnly,
            ReadBudget budget) {
        String topic = handle.id().topic();
        FetchResponseData.PartitionData data = described(position.key().partition(), log);
        PartitionRead.Awaited awaited =
                new PartitionRead.Awaited(handle, Math.max(position.offset(), limit), Optional.empty());
        PartitionRead result = new PartitionRead(position.key(), topic, data, Optional.of(awaited));
        Errors history = compareHistory(handle, position, log, data);
        if (history != Errors.NONE) {
            return Optional.of(failed(position.key(), topic, history));
        }
        if (data.divergingEpoch().epoch() >= 0) {
            return Optional.of(result);
        }
        if (position.offset() < log.logStartOffset() || position.offset() > log.logEndOffset()) {
            return Optional.of(failed(position.key(), topic, Errors.OFFSET_OUT_OF_RANGE));
        }
        if (committedOnly) {
            data.setAbortedTransactions(List.of());
        }
        if (position.offset() >= limit || budget.isSpent()) {
            return Optional.of(result);
        }
        Wanted wanted = new Wanted(handle, log, position, limit, committedOnly, budget);
        return log.isCold(position.offset()) && !wanted.isCached() ? load(wanted, result) : readRecords(wanted, result);
    }

    private record Wanted(
            PartitionHandle handle,
            LogView log,
            FetchPosition position,
            long limit,
            boolean committedOnly,
            ReadBudget budget) {
        ReadAheads.Range range() {
            return new ReadAheads.Range(position.offset(), budget.largestGrant(position.maxBytes()), committedOnly);
        }

        ReadAheads.State state() {
            return handle.readAheads().state(range());
        }

        boolean isCached() {
            return state() == ReadAheads.State.CACHED;
        }
    }

    private Optional<PartitionRead> load(Wanted wanted, PartitionRead result) {
        return wanted.state() == ReadAheads.State.FAILED
                ? storageError(result)
                : loading(wanted, result, readAhead(wanted));
    }

    private CompletionStage<?> readAhead(Wanted wanted) {
        return cold.load(wanted.handle(), wanted.log(), wanted.range(), wanted.limit(), wanted.budget());
    }

    private static Optional<PartitionRead> loading(Wanted wanted, PartitionRead result, CompletionStage<?> ended) {
        PartitionRead.Awaited load = new PartitionRead.Awaited(wanted.handle(), wanted.limit(), Optional.of(ended));
        return Optional.of(new PartitionRead(result.key(), result.topic(), result.data(), Optional.of(load)));
    }

    /** The node's warnings say why. */
    private static Optional<PartitionRead> storageError(PartitionRead result) {
        result.release();
        return Optional.of(failed(result.key(), result.topic(), Errors.KAFKA_STORAGE_ERROR));
    }

    private Optional<PartitionRead> readRecords(Wanted wanted, PartitionRead result) {
        ReadBudget budget = wanted.budget();
        FetchPosition position = wanted.position();
        try {
            ReadResult read = wanted.log()
                    .read(position.offset(), budget.grant(position.maxBytes()), wanted.limit(), budget.firstBatchDue());
            if (read instanceof ReadResult.SegmentGone) {
                return Optional.empty();
            }
            if (read instanceof ReadResult.OutOfRange) {
                return Optional.of(failed(position.key(), result.topic(), Errors.OFFSET_OUT_OF_RANGE));
            }
            if (read instanceof ReadResult.Unavailable) {
                return storageError(result);
            }
            if (read instanceof ReadResult.Loading loading) {
                return loading(wanted, result, loading.ended());
            }
            return withRecords(wanted, result, ((ReadResult.Read) read).slice());
        } catch (DamagedLogException hole) {
            return storageError(result);
        } catch (StorageException failure) {
            // A thread of the directory meets the same failure, and reports it.
            if (wanted.state() != ReadAheads.State.FAILED) {
                readAhead(wanted);
            }
            return storageError(result);
        }
    }

    private Optional<PartitionRead> withRecords(Wanted wanted, PartitionRead result, LogSlice slice) {
        if ((slice.isCold() || (forFollowers && slice.endsBeforeLog())) && !wanted.isCached()) {
            slice.release();
            return load(wanted, result);
        }
        SliceRecords records = new SliceRecords(slice);
        result.data().setRecords(records);
        if (wanted.committedOnly() && records.sizeInBytes() > 0) {
            Optional<List<FetchResponseData.AbortedTransaction>> aborted =
                    aborted(wanted.log(), wanted.position().offset(), slice, wanted.limit());
            if (aborted.isEmpty()) {
                result.release();
                return Optional.empty();
            }
            result.data().setAbortedTransactions(aborted.get());
        }
        wanted.budget().spend(records.sizeInBytes());
        return Optional.of(result);
    }

    private static FetchResponseData.PartitionData described(int partition, LogView log) {
        return new FetchResponseData.PartitionData()
                .setPartitionIndex(partition)
                .setHighWatermark(log.highWatermark())
                .setLastStableOffset(log.lastStableOffset())
                .setLogStartOffset(log.logStartOffset())
                .setAbortedTransactions(null)
                .setRecords(empty());
    }

    /** KIP-595: a reader whose last record is of another history is told, in {@code data}, where the two part. */
    private Errors compareHistory(
            PartitionHandle handle, FetchPosition position, LogView log, FetchResponseData.PartitionData data) {
        int lastEpoch = position.lastFetchedEpoch();
        if (lastEpoch < 0) {
            return Errors.NONE;
        }
        PartitionView leading = handle.leadingView();
        int leaderEpoch = leading == null ? -1 : leading.leaderEpoch();
        EpochEndOffset end = forFollowers
                ? log.endOffsetForFollower(lastEpoch, leaderEpoch)
                : log.endOffsetAsLeader(lastEpoch, leaderEpoch);
        if (end.epoch() < 0) {
            return Errors.OFFSET_OUT_OF_RANGE;
        }
        if (end.epoch() < lastEpoch || end.endOffset() < position.offset()) {
            data.divergingEpoch().setEpoch(end.epoch()).setEndOffset(end.endOffset());
        }
        return Errors.NONE;
    }

    /** Whether a follower's last record is in this log, and the next may be. */
    static boolean agrees(FetchPosition position, LogView log) {
        int lastEpoch = position.lastFetchedEpoch();
        if (position.offset() < log.localStartOffset() || position.offset() > log.logEndOffset()) {
            return false;
        }
        if (lastEpoch < 0) {
            return true;
        }
        EpochEndOffset end = log.endOffsetForFollower(lastEpoch, -1);
        return end.epoch() == lastEpoch && end.endOffset() >= position.offset();
    }

    private static Optional<List<FetchResponseData.AbortedTransaction>> aborted(
            LogView log, long from, LogSlice slice, long limit) {
        return log.abortedTransactions(from, slice, limit)
                .map(found -> found.stream()
                        // KafkaJS relies on this order.
                        .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                        .map(LogReader::aborted)
                        .toList());
    }

    private static FetchResponseData.AbortedTransaction aborted(AbortedTransaction transaction) {
        return new FetchResponseData.AbortedTransaction()
                .setProducerId(transaction.producerId())
                .setFirstOffset(transaction.firstOffset());
    }

    static PartitionRead failed(FetchKey key, String topic, Errors error) {
        FetchResponseData.PartitionData data =
                FetchResponse.partitionResponse(key.partition(), error).setRecords(empty());
        return new PartitionRead(key, topic, data, Optional.empty());
    }

    private static BaseRecords empty() {
        return MemoryRecords.EMPTY;
    }
}
