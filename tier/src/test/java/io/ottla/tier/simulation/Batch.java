package io.ottla.tier.simulation;

import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * A batch of records, or a marker.
 *
 * @param commits of a marker, whether it commits
 */
record Batch(
        long base,
        long next,
        int epoch,
        long producer,
        int lastSequence,
        Batch.Kind kind,
        boolean commits,
        List<Long> timestamps,
        ByteBuffer bytes) {
    enum Kind {
        PLAIN,
        TRANSACTIONAL,
        MARKER
    }

    /** The whole batches among these bytes. */
    static List<Batch> in(ByteBuffer bytes) {
        List<Batch> batches = new ArrayList<>();
        int position = bytes.position();
        for (RecordBatch batch :
                MemoryRecords.readableRecords(bytes.duplicate()).batches()) {
            batches.add(of(batch, bytes.slice(position, batch.sizeInBytes())));
            position += batch.sizeInBytes();
        }
        return batches;
    }

    private static Batch of(RecordBatch batch, ByteBuffer bytes) {
        List<Long> timestamps = new ArrayList<>();
        batch.forEach(one -> timestamps.add(one.timestamp()));
        boolean marker = batch.isControlBatch();
        Kind ofRecords = batch.isTransactional() ? Kind.TRANSACTIONAL : Kind.PLAIN;
        return new Batch(
                batch.baseOffset(),
                batch.nextOffset(),
                batch.partitionLeaderEpoch(),
                batch.producerId(),
                batch.lastSequence(),
                marker ? Kind.MARKER : ofRecords,
                marker
                        && !timestamps.isEmpty()
                        && ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.COMMIT,
                timestamps,
                bytes);
    }

    /** Copies a slice, and releases it. */
    static ByteBuffer bytesOf(LogSlice slice) {
        ByteBuffer bytes = ByteBuffer.allocate(slice.length());
        slice.copyTo(bytes);
        slice.release();
        return bytes.flip();
    }

    /** The batches of a log from a local offset on. */
    static List<Batch> local(LogView log, long from) {
        List<Batch> all = new ArrayList<>();
        for (long offset = from;
                offset < log.logEndOffset();
                offset = all.get(all.size() - 1).next()) {
            all.addAll(in(bytesOf(((ReadResult.Read) log.read(offset, 1 << 20, log.logEndOffset(), true)).slice())));
        }
        return all;
    }

    @Override
    public String toString() {
        return kind + "[" + base + ", " + next + ") of epoch " + epoch + " by " + producer;
    }
}
