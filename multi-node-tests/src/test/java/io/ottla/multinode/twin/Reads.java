package io.ottla.multinode.twin;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Fetches from both brokers. Until a topic is compacted or tiered their segments are alike, so each response must hold the same batches.
 * Afterwards a response may end elsewhere, and the records that a consumer gets are compared.
 */
final class Reads {
    private static final int BATCHES_OF_A_COMPACTED_FETCH = 5;

    private final Twin twin;
    private final Topics topics;
    private final Lookups lookups;

    Reads(Twin twin, Topics topics, Lookups lookups) {
        this.twin = twin;
        this.topics = topics;
        this.lookups = lookups;
    }

    void fetch(Operation.Fetch fetch) {
        Topic topic = topics.get(fetch.topic());
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        topic.all().forEach(partition -> offsets.put(partition, lookups.offsetAt(partition, fetch.from())));
        offsets.put(new TopicPartition(topic.name, topic.partitions), 0L);
        Twin.Both<Response<FetchResponseData>> responses = twin.each(
                side -> side.call(FetchResponseData.class, fetch.version(), request(fetch, offsets, side.names())));
        List<String> ofKafka =
                takeBatches(topic, responses.kafka().data(), twin.kafka().names());
        List<String> ofOttla =
                takeBatches(topic, responses.ottla().data(), twin.ottla().names());
        FetchResponseData response = twin.same(topic.name, responses);
        Difference.check("what " + fetch + " returns from " + offsets, ofKafka, ofOttla);
        if (topic.segmentsDiffer()) {
            for (FetchResponseData.PartitionData data :
                    response.responses().get(0).partitions()) {
                TopicPartition partition = new TopicPartition(topic.name, data.partitionIndex());
                if (data.errorCode() == Errors.NONE.code()) {
                    Function<Side, LogScan> scan =
                            side -> new LogScan(side, partition, fetch.isolation(), fetch.partitionBytes());
                    compareRecords(scan, offsets.getOrDefault(partition, 0L), BATCHES_OF_A_COMPACTED_FETCH);
                }
            }
        }
    }

    private FetchRequestData request(Operation.Fetch fetch, Map<TopicPartition, Long> offsets, Names names) {
        List<FetchPartition> partitions = new ArrayList<>();
        offsets.forEach((partition, offset) -> partitions.add(new FetchPartition()
                .setPartition(partition.partition())
                .setFetchOffset(offset)
                .setPartitionMaxBytes(fetch.partitionBytes())
                .setCurrentLeaderEpoch(epoch(fetch.epoch(), names.epochs(partition)))));
        return Requests.fetch(names, topics.get(fetch.topic()).name, fetch.isolation(), partitions)
                .setMaxBytes(fetch.maxBytes());
    }

    private static int epoch(Operation.Belief belief, List<Integer> epochs) {
        return switch (epochs.isEmpty() ? Operation.Belief.NONE : belief) {
            case NONE -> RecordBatch.NO_PARTITION_LEADER_EPOCH;
            case FIRST -> epochs.get(0);
            case PRESENT -> epochs.get(epochs.size() - 1);
            case FUTURE -> epochs.get(epochs.size() - 1) + 1;
        };
    }

    /** Describes the batches of a response. Its aborted transactions count by what they abort: a broker may list more. */
    private static List<String> takeBatches(Topic topic, FetchResponseData response, Names names) {
        List<String> lines = new ArrayList<>();
        for (FetchResponseData.PartitionData data : response.responses().stream()
                .flatMap(each -> each.partitions().stream())
                .toList()) {
            if (topic.segmentsDiffer()) {
                data.setRecords(MemoryRecords.EMPTY);
            }
            Fetched.of(data)
                    .forEach(batch ->
                            lines.addAll(batch.lines(names, new TopicPartition(topic.name, data.partitionIndex()))));
            data.setAbortedTransactions(null);
        }
        return lines;
    }

    /** Compares a whole log: the stable part with what is aborted in it, then the rest. */
    void readBack(Topic topic, TopicPartition partition) {
        long start = lookups.start(partition);
        long stable = lookups.end(partition, IsolationLevel.READ_COMMITTED);
        readBack(topic, side -> new LogScan(side, partition, IsolationLevel.READ_COMMITTED), start);
        readBack(topic, side -> new LogScan(side, partition, IsolationLevel.READ_UNCOMMITTED), stable);
    }

    private void readBack(Topic topic, Function<Side, LogScan> scans, long offset) {
        if (topic.compactions > 0) {
            compareRecords(scans, offset, Integer.MAX_VALUE);
            return;
        }
        twin.sameLines("the log from offset " + offset, side -> {
            LogScan scan = scans.apply(side);
            return scan.from(offset).stream()
                    .flatMap(batch -> batch.lines(side.names(), scan.partition()).stream())
                    .toList();
        });
    }

    private void compareRecords(Function<Side, LogScan> scans, long offset, int batches) {
        twin.sameLines("the compacted log from offset " + offset, side -> {
            LogScan scan = scans.apply(side);
            return scan.from(offset, batch -> batch.hasDataFrom(offset), batches).stream()
                    .flatMap(batch -> batch.linesFrom(offset, side.names(), scan.partition()).stream())
                    .toList();
        });
    }
}
