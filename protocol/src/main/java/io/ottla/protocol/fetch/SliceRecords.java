package io.ottla.protocol.fetch;

import io.ottla.storage.LogSlice;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;
import org.jspecify.annotations.Nullable;

/**
 * The on-disk records of a fetch response. The file stays open until the slice is taken over or released; only the
 * first of these has an effect.
 */
public final class SliceRecords implements BaseRecords {
    private final int length;
    private final boolean sealed;
    private final AtomicReference<@Nullable LogSlice> slice;

    /** Records that own the slice. */
    public SliceRecords(LogSlice slice) {
        this.length = slice.length();
        this.sealed = slice.isSealed();
        this.slice = new AtomicReference<>(slice);
    }

    @Override
    public int sizeInBytes() {
        return length;
    }

    /** See {@link LogSlice#isSealed}. */
    boolean isSealed() {
        return sealed;
    }

    /** Hands the slice to the caller, who must release it; null when it is gone already. */
    public @Nullable LogSlice take() {
        return slice.getAndSet(null);
    }

    /** Releases the slice unless it was taken. */
    public void release() {
        LogSlice left = take();
        if (left != null) {
            left.release();
        }
    }

    /** Releases whatever slices a response that is not sent still holds. */
    public static void releaseAll(ApiMessage response) {
        if (response instanceof FetchResponseData fetch) {
            fetch.responses()
                    .forEach(topic -> topic.partitions().forEach(partition -> releaseIfSlice(partition.records())));
        } else if (response instanceof ShareFetchResponseData fetch) {
            fetch.responses()
                    .forEach(topic -> topic.partitions().forEach(partition -> releaseIfSlice(partition.records())));
        }
    }

    private static void releaseIfSlice(@Nullable BaseRecords records) {
        if (records instanceof SliceRecords slice) {
            slice.release();
        }
    }

    /** Not how these records leave: the Kafka port sends the slice itself. */
    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("a slice of a log is sent by the Kafka port's own writer");
    }
}
