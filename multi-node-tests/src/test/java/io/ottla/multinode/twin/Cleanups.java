package io.ottla.multinode.twin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Removes records by DeleteRecords, retention and compaction. A setting lets the background work run only within an operation,
 * which waits for its end. What is left therefore does not depend on timing.
 */
final class Cleanups {
    private final Twin twin;
    private final Topics topics;
    private final Producers producers;
    private final Writes writes;
    private final Lookups lookups;

    Cleanups(Twin twin, Topics topics, Producers producers, Writes writes, Lookups lookups) {
        this.twin = twin;
        this.topics = topics;
        this.producers = producers;
        this.writes = writes;
        this.lookups = lookups;
    }

    void deleteRecords(Operation.DeleteRecords delete) {
        Topic topic = topics.get(delete.place().topic());
        TopicPartition partition = topics.partition(delete.place());
        DeleteRecordsPartition asked = new DeleteRecordsPartition()
                .setPartitionIndex(partition.partition())
                .setOffset(lookups.offsetAt(partition, delete.before()));
        twin.ask(
                DeleteRecordsResponseData.class,
                2,
                names -> new DeleteRecordsRequestData()
                        .setTimeoutMs(Requests.TIMEOUT_MS)
                        .setTopics(List.of(
                                new DeleteRecordsTopic().setName(topic.name).setPartitions(List.of(asked)))));
        long start = lookups.start(partition);
        if (start > 0 && start == lookups.end(partition, IsolationLevel.READ_UNCOMMITTED)) {
            // Ottla deletes an active segment that has no record left, at some time. Kafka keeps writing to it.
            roll(topic, List.of(partition));
        }
        shortened(topic, partition);
    }

    void expire(Operation.ExpireByTime expire) {
        Topic topic = topics.get(expire.topic());
        // The limit lies half an hour from any generated timestamp.
        long ageMs = System.currentTimeMillis() - twin.startMs() + expire.hours() * Batch.HOUR_MS - Batch.HOUR_MS / 2;
        expire(topic, "retention.ms", ageMs);
    }

    void expire(Operation.ExpireBySize expire) {
        expire(topics.get(expire.topic()), "retention.bytes", expire.bytes());
    }

    private void expire(Topic topic, String setting, long limit) {
        // Where segments differ, only deleting everything has the same result.
        topics.with(topic, setting, topic.segmentsDiffer() ? 0 : Math.max(0, limit), () -> {
            Witnesses.awaitRetention(twin, topic.isCompacted());
            for (TopicPartition partition : topic.all()) {
                long start = Requests.offset(twin.kafka(), partition, ListOffsetsRequest.EARLIEST_TIMESTAMP)
                        .offset();
                Witnesses.awaitStartAbove(twin.ottla(), partition, start - 1);
            }
        });
        topic.all().forEach(partition -> shortened(topic, partition));
    }

    private void shortened(Topic topic, TopicPartition partition) {
        long start = lookups.start(partition);
        topic.shortened |= start > 0;
        if (start > 0 && KafkaFaults.hasCutATransaction(twin.kafka(), partition, start)) {
            producers.endAll();
        }
    }

    void compact(Topic topic) {
        if (topic.partitions == 0 || topic.tiered) {
            return;
        }
        if (!topic.isCompacted()) {
            topics.change(topic, OpType.APPEND, "cleanup.policy", "compact");
        }
        producers.endAll();
        // The cleaner replaces the last segment last. The pass is over when the first of two equal keys there is gone.
        Map<TopicPartition, Long> witnesses = new LinkedHashMap<>();
        for (TopicPartition partition : topic.all()) {
            witnesses.put(partition, writes.plain(topic, partition, Batch.sameKey(2, twin.startMs() - Batch.HOUR_MS)));
        }
        roll(topic, topic.all());
        topic.compactions++;
        topics.with(topic, "min.cleanable.dirty.ratio", 0, () -> {
            for (Side side : twin.sides()) {
                witnesses.forEach((partition, offset) -> awaitCompacted(side, partition, offset));
            }
        });
    }

    private static void awaitCompacted(Side side, TopicPartition partition, long offset) {
        LogScan scan = new LogScan(side, partition, IsolationLevel.READ_UNCOMMITTED, 1);
        side.await(
                "compact offset " + offset + " of " + partition,
                () -> scan.from(offset, batch -> batch.hasDataFrom(offset), 1)
                        .get(0)
                        .records()
                        .get(0)
                        .offset(),
                first -> first > offset);
    }

    /** Starts a new segment in each partition, with one record. */
    private void roll(Topic topic, List<TopicPartition> partitions) {
        topics.with(topic, "segment.ms", 1, () -> {
            twin.tick();
            partitions.forEach(
                    partition -> writes.plain(topic, partition, Batch.sameKey(1, System.currentTimeMillis())));
            twin.tick();
        });
    }
}
