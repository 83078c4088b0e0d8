package io.ottla.tier.format;

import java.nio.ByteBuffer;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;

/** A batch without records, as compaction leaves them. It keeps its offsets from being given again. */
public final class EmptyBatch {
    private EmptyBatch() {}

    /** One that ends with {@code last}, and begins as near to {@code first} as a batch can. */
    public static byte[] of(long first, long last, int epoch) {
        ByteBuffer batch = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(
                batch,
                RecordBatch.MAGIC_VALUE_V2,
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                Math.max(first, last + 1 - Integer.MAX_VALUE),
                last,
                epoch,
                TimestampType.CREATE_TIME,
                RecordBatch.NO_TIMESTAMP,
                false,
                false);
        return batch.array();
    }
}
