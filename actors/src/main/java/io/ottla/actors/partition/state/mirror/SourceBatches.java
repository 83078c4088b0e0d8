package io.ottla.actors.partition.state.mirror;

import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.producer.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The part of a source's response that may be appended. The log itself verifies checksums and offsets.
 *
 * @param usable whole batches below the source's high watermark (safety rule L6)
 * @param lastEpoch the highest leader epoch in them or in the log
 * @param hasGaps whether records are missing between or within them
 * @param fault what is wrong with the batch after them
 */
record SourceBatches(MemoryRecords usable, int lastEpoch, boolean hasGaps, Optional<String> fault) {
    /** A higher epoch would leave the partition too few epochs of its own. */
    static final int MAX_EPOCH = 1 << 30;

    static SourceBatches inspect(SourceAnswer.Batches answer, FetchFrom position) {
        ByteBuffer bytes = answer.records().buffer().slice();
        Optional<String> fault = Optional.empty();
        long next = position.offset();
        int epoch = position.lastEpoch();
        boolean holes = false;
        int at = 0;
        while (bytes.limit() - at >= BatchHeader.MAGIC_END
                && BatchHeader.sizeInBytes(bytes, at) <= bytes.limit() - at) {
            fault = faultOf(bytes, at, epoch);
            if (fault.isPresent()) {
                break;
            }
            long last = BatchHeader.lastOffset(bytes, at);
            // One append goes into one segment, which may start at the log's end. Its relative offsets have 31 bits.
            boolean tooFar = last - position.offset() > Integer.MAX_VALUE;
            if (tooFar && at == 0) {
                fault = Optional.of("compaction left a gap of more than 2^31 offsets; copy this topic with a flow");
            }
            if (tooFar || last >= answer.highWatermark()) {
                break;
            }
            holes |= BatchHeader.recordCount(bytes, at) < last + 1 - next;
            epoch = Math.max(epoch, BatchHeader.leaderEpoch(bytes, at));
            next = last + 1;
            at += BatchHeader.sizeInBytes(bytes, at);
        }
        return new SourceBatches(MemoryRecords.readableRecords(bytes.slice(0, at)), epoch, holes, fault);
    }

    private static Optional<String> faultOf(ByteBuffer bytes, int at, int previousEpoch) {
        byte magic = BatchHeader.magic(bytes, at);
        if (magic != BatchHeader.MAGIC) {
            return Optional.of("it has record format v" + magic + ", and links need v2; copy this topic with a flow");
        }
        if (BatchHeader.sizeInBytes(bytes, at) < BatchHeader.BYTES
                || BatchHeader.baseOffset(bytes, at) < 0
                || BatchHeader.lastOffset(bytes, at) < 0) {
            return Optional.of("its header is malformed");
        }
        int epoch = BatchHeader.leaderEpoch(bytes, at);
        if (epoch > MAX_EPOCH || (epoch >= 0 && epoch < previousEpoch)) {
            return Optional.of("its leader epoch " + epoch + " cannot follow epoch " + previousEpoch);
        }
        return BatchHeader.isControl(bytes, at) ? markerFault(bytes, at) : Optional.empty();
    }

    /** The log would throw on a malformed marker, which would take the replica offline. */
    private static Optional<String> markerFault(ByteBuffer bytes, int at) {
        if (BatchHeader.compressionId(bytes, at) != 0) {
            return Optional.of("it is a compressed control batch");
        }
        try {
            var _ = TransactionMarker.read(bytes, at);
            return Optional.empty();
        } catch (RuntimeException malformed) {
            return Optional.of("its transaction marker is malformed");
        }
    }
}
