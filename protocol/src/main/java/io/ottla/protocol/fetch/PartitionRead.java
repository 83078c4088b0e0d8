package io.ottla.protocol.fetch;

import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.relay.state.Pointer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The result of reading one partition.
 *
 * @param key the partition as the client named it
 * @param topic its topic's name, empty when there is no topic of the id
 * @param data the partition's part of the response; owns the slice of the log in it
 * @param awaited where to wait for more; empty when the partition cannot be read here
 * @param pointers where a follower finds the records in the store, if the response has none
 */
public record PartitionRead(
        FetchKey key,
        String topic,
        FetchResponseData.PartitionData data,
        Optional<Awaited> awaited,
        List<Pointer> pointers) {
    /** A read without pointers. */
    public PartitionRead(FetchKey key, String topic, FetchResponseData.PartitionData data, Optional<Awaited> awaited) {
        this(key, topic, data, awaited, List.of());
    }

    /**
     * Where more will come.
     *
     * @param handle the replica
     * @param offset there is something new once this offset can be read
     * @param load if the records are on their way from the disk or from tiered storage, it ends when they may be read again
     */
    public record Awaited(PartitionHandle handle, long offset, Optional<CompletionStage<?>> load) {}

    /** Whether its records are on their way from the disk or from tiered storage. */
    public boolean isLoading() {
        return awaited.isPresent() && awaited.get().load().isPresent();
    }

    /** Bytes of records. */
    public int bytes() {
        return data.records() == null ? 0 : data.records().sizeInBytes();
    }

    /** Whether it has records, or pointers to them. */
    boolean bringsRecords() {
        return bytes() > 0 || !pointers.isEmpty();
    }

    /** The bytes that its pointers name. */
    int storedBytes() {
        return pointers.isEmpty()
                ? 0
                : pointers.stream().mapToInt(Pointer::length).sum();
    }

    /** Whether it has records that no wait would make more, although the partition goes on behind them. */
    public boolean isSealed() {
        return data.records() instanceof SliceRecords records && records.isSealed();
    }

    /** Whether the client must hear of this now, records or not. */
    public boolean isUrgent() {
        return data.errorCode() != Errors.NONE.code()
                || data.divergingEpoch().epoch() >= 0
                || data.preferredReadReplica() >= 0;
    }

    /** Whether there are records from this offset on, and none of them was read. */
    boolean leavesAll(long offset) {
        return bytes() == 0
                && !isUrgent()
                && awaited.filter(more -> more.offset() > offset).isPresent();
    }

    /** Gives back what the response will not carry. */
    public void release() {
        if (data.records() instanceof SliceRecords records) {
            records.release();
        }
    }
}
