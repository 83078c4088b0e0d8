package io.ottla.multinode.twin;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Reads a partition of one broker as a consumer does: fetch after fetch, each from where the last one ended. */
record LogScan(Side side, TopicPartition partition, IsolationLevel isolation, int fetchBytes) {
    private static final int DEFAULT_FETCH_BYTES = 1 << 20;

    LogScan(Side side, TopicPartition partition, IsolationLevel isolation) {
        this(side, partition, isolation, DEFAULT_FETCH_BYTES);
    }

    /** The batches from an offset to the end that the isolation level shows. */
    List<Fetched> from(long offset) {
        return from(offset, batch -> true, Integer.MAX_VALUE);
    }

    /** The first batches from an offset on that are wanted, {@code most} of them unless the log ends before. */
    List<Fetched> from(long offset, Predicate<Fetched> wanted, int most) {
        List<Fetched> found = new ArrayList<>();
        long position = offset;
        while (found.size() < most) {
            FetchResponseData.PartitionData data = fetch(position);
            List<Fetched> batches = Fetched.of(data);
            long end = isolation == IsolationLevel.READ_COMMITTED ? data.lastStableOffset() : data.highWatermark();
            if (data.errorCode() == Errors.NONE.code() && batches.isEmpty() && position >= end) {
                break;
            }
            if (batches.isEmpty() || batches.get(0).batch().lastOffset() < position) {
                throw new Difference(
                        side.broker() + " gets no further than offset " + position + " of " + partition + ": " + data);
            }
            batches.stream().filter(wanted).limit(most - (long) found.size()).forEach(found::add);
            position = batches.get(batches.size() - 1).batch().nextOffset();
        }
        return found;
    }

    private FetchResponseData.PartitionData fetch(long offset) {
        FetchRequestData.FetchPartition asked = new FetchRequestData.FetchPartition()
                .setPartition(partition.partition())
                .setFetchOffset(offset)
                .setPartitionMaxBytes(fetchBytes);
        ApiMessage request = Requests.fetch(side.names(), partition.topic(), isolation, List.of(asked));
        return side.call(FetchResponseData.class, 12, request)
                .data()
                .responses()
                .get(0)
                .partitions()
                .get(0);
    }
}
