package io.ottla.multinode.twin;

import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Asks both brokers for offsets: by kind, by time and by leader epoch. */
final class Lookups {
    private static final int VERSION = 11;

    private final Twin twin;
    private final Topics topics;
    private final Producers producers;

    Lookups(Twin twin, Topics topics, Producers producers) {
        this.twin = twin;
        this.topics = topics;
        this.producers = producers;
    }

    /** Where both logs start; -1 for a partition that does not exist. */
    long start(TopicPartition partition) {
        return ask(partition, ListOffsetsRequest.EARLIEST_TIMESTAMP, IsolationLevel.READ_UNCOMMITTED);
    }

    /** Where both logs end; -1 for a partition that does not exist. */
    long end(TopicPartition partition, IsolationLevel isolation) {
        return ask(partition, ListOffsetsRequest.LATEST_TIMESTAMP, isolation);
    }

    long offsetAt(TopicPartition partition, Operation.Position position) {
        return position.between(start(partition), end(partition, IsolationLevel.READ_UNCOMMITTED));
    }

    private long ask(TopicPartition partition, long timestamp, IsolationLevel isolation) {
        ApiMessage request = Requests.listOffsets(partition, timestamp, isolation);
        return Requests.only(twin.ask(ListOffsetsResponseData.class, VERSION, partition.topic(), names -> request))
                .offset();
    }

    void findTime(Operation.FindTime find) {
        TopicPartition partition = topics.partition(find.place());
        long start = start(partition);
        long end = end(partition, IsolationLevel.READ_UNCOMMITTED);
        long offset = find.of().between(start, end);
        long timeMs = twin.startMs();
        if (offset >= start && offset < end) {
            timeMs = new LogScan(twin.kafka(), partition, IsolationLevel.READ_UNCOMMITTED, 1)
                    .from(offset, batch -> batch.hasDataFrom(offset), 1).stream()
                            .flatMap(batch -> batch.records().stream())
                            .filter(record -> record.offset() >= offset)
                            .mapToLong(Record::timestamp)
                            .findFirst()
                            .orElse(timeMs);
        }
        // The brokers' clocks stamp the same record at different times, so no time during the run is asked for.
        long shiftedMs = Math.max(0, timeMs + find.shiftMs());
        long askedMs =
                shiftedMs > twin.startMs() + 24 * Batch.HOUR_MS ? shiftedMs : Math.min(shiftedMs, twin.startMs());
        find(topics.get(find.place().topic()), partition, askedMs, find.isolation(), find.version());
    }

    void find(Topic topic, TopicPartition partition, long timestamp, IsolationLevel wanted, int version) {
        boolean byTime = timestamp >= 0 || timestamp == ListOffsetsRequest.MAX_TIMESTAMP;
        if (byTime && topic.compactions > 1 && producers.anyTransactional()) {
            // The answer may be a marker, and the pass that removes a marker depends on where segments end.
            return;
        }
        if (topic.tiered && timestamp < ListOffsetsRequest.MAX_TIMESTAMP) {
            // These ask where records lie.
            return;
        }
        IsolationLevel isolation = version < 2 ? IsolationLevel.READ_UNCOMMITTED : wanted;
        ApiMessage request = Requests.listOffsets(partition, timestamp, isolation);
        Twin.Both<Response<ListOffsetsResponseData>> responses =
                twin.each(side -> side.call(ListOffsetsResponseData.class, version, request));
        if (byTime && (topic.shortened || topic.compactions > 0)) {
            KafkaFaults.correctLookUp(twin.kafka(), partition, timestamp, isolation, responses.kafka());
        }
        twin.same(topic.name, responses);
    }

    /** Compares where each of the partition's leader epochs ends. */
    void findEpochEnds(TopicPartition partition) {
        for (int i = 0; i < twin.kafka().names().epochs(partition).size(); i++) {
            int term = i;
            twin.ask(OffsetForLeaderEpochResponseData.class, 4, partition.topic(), names -> {
                OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
                request.topics()
                        .add(new OffsetForLeaderTopic()
                                .setTopic(partition.topic())
                                .setPartitions(List.of(new OffsetForLeaderPartition()
                                        .setPartition(partition.partition())
                                        .setLeaderEpoch(names.epochs(partition).get(term)))));
                return request;
            });
        }
    }
}
