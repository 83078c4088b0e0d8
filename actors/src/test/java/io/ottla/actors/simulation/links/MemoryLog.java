package io.ottla.actors.simulation.links;

import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.mirror.MirrorLog;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.storage.Arrivals;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** A real log on a disk in memory. */
record MemoryLog(InMemoryDisk disk, PartitionLog log, BrokenRule broken) implements MirrorLog {
    static final long NOW = 1_700_000_000_000L;

    /** Identifies a batch byte for byte. */
    record Batch(long offset, int epoch, long checksum) {}

    static MemoryLog open(LogConfig config, BrokenRule broken) {
        return load(new InMemoryDisk(), config, broken);
    }

    /** The log as recovery finds it after the unflushed data was torn. */
    MemoryLog afterPowerLoss(Random random) {
        disk.powerGone(random);
        return load(disk, config(), broken);
    }

    private static MemoryLog load(InMemoryDisk disk, LogConfig config, BrokenRule broken) {
        LogDirectory directory = LogDirectory.open(disk, Path.of("/logs"), LogDirectoryOptions.DEFAULT);
        return new MemoryLog(
                disk, directory.openLog(new TopicPartition("orders", 0), new Uuid(1, 2), config, NOW), broken);
    }

    /** Answers a fetch as a leader does, with a few batches below the limit. */
    SourceAnswer serve(FetchFrom from, int leaderEpoch, long limit) {
        LogView view = view();
        EpochEndOffset end = view.endOffsetAsLeader(from.lastEpoch(), leaderEpoch);
        if (from.lastEpoch() >= 0 && (end.epoch() < from.lastEpoch() || end.endOffset() < from.offset())) {
            return new SourceAnswer.Diverging(end);
        }
        if (from.offset() < view.logStartOffset() || from.offset() > view.logEndOffset()) {
            return new SourceAnswer.OutOfRange(view.logStartOffset(), view.highWatermark());
        }
        return new SourceAnswer.Batches(read(from.offset(), limit, 400), view.logStartOffset(), limit, leaderEpoch);
    }

    List<Batch> batches() {
        List<Batch> all = new ArrayList<>();
        for (RecordBatch batch :
                read(view().logStartOffset(), view().logEndOffset(), 1 << 20).batches()) {
            all.add(new Batch(batch.baseOffset(), batch.partitionLeaderEpoch(), batch.checksum()));
        }
        return all;
    }

    List<ProducerStateSummary> openTransactions() {
        return producers().stream()
                .filter(producer -> producer.transactionStartOffset() >= 0)
                .toList();
    }

    MemoryRecords read(long from, long limit, int maxBytes) {
        if (from >= limit) {
            return MemoryRecords.EMPTY;
        }
        LogSlice slice = ((ReadResult.Read) view().read(from, maxBytes, limit, true)).slice();
        ByteBuffer bytes = ByteBuffer.allocate(slice.length());
        slice.copyTo(bytes);
        slice.release();
        return MemoryRecords.readableRecords(bytes.rewind());
    }

    @Override
    public void addArrivals(Arrivals theirs) {
        log.addArrivals(theirs);
    }

    @Override
    public AppendResult appendFromLeader(MemoryRecords records, int leaderEpoch) {
        int limit = broken == BrokenRule.L4_APPENDS_ANY_EPOCH ? Integer.MAX_VALUE : leaderEpoch;
        AppendResult result = log.appendAsFollower(records, limit, NOW);
        long end = view().logEndOffset();
        if (broken == BrokenRule.L2_APPENDS_A_BATCH_AGAIN && end > 0) {
            MemoryRecords last = read(end - 1, end, 400);
            BatchHeader.assign(last.buffer(), 0, end, leaderEpoch);
            return log.appendAsFollower(last, leaderEpoch, NOW);
        }
        return result;
    }

    @Override
    public AppendResult appendMarker(MemoryRecords marker, int leaderEpoch) {
        return log.appendAsLeader(marker, AppendContext.coordinator(leaderEpoch, NOW));
    }

    @Override
    public LogView view() {
        return log.view();
    }

    @Override
    public LogConfig config() {
        return log.config();
    }

    @Override
    public List<ProducerStateSummary> producers() {
        return log.producers();
    }

    @Override
    public void startLeaderEpoch(int leaderEpoch) {
        log.startLeaderEpoch(leaderEpoch);
    }

    @Override
    public void truncateTo(long offset) {
        log.truncateTo(offset);
    }

    @Override
    public void restartAt(long offset) {
        log.truncateFullyAndStartAt(offset);
    }

    @Override
    public void updateHighWatermark(long highWatermark) {
        log.updateHighWatermark(highWatermark);
    }

    @Override
    public void advanceLogStart(long offset) {
        log.advanceLogStart(offset);
    }
}
