package io.ottla.multinode.twin;

import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** The faults of Kafka 4.4.0 that the twin allows for. {@code docs/internals/twin-test.md} lists them. */
final class KafkaFaults {
    private KafkaFaults() {}

    /**
     * Kafka drops the snapshots of producer state below the log's start when it starts. It then stores a repeated batch twice and
     * forgets an open transaction. Such requests are not sent to the topic.
     */
    static boolean mayHaveForgottenProducers(Topic topic) {
        return topic.restartedShort;
    }

    /**
     * Whether an open transaction may have lost its first records. Kafka then gives a last stable offset below the log's start, so
     * the transaction is ended before anything is compared.
     */
    static boolean hasCutATransaction(Side kafka, TopicPartition partition, long start) {
        return end(kafka, partition, IsolationLevel.READ_COMMITTED) <= start;
    }

    /** Kafka answers a commit that comes after its transaction's abort with an error that ends a Streams application (KAFKA-20785). */
    static void allowLateCommit(Response<?> kafka, Response<?> ottla) {
        if (kafka.request() instanceof EndTxnRequestData request
                && request.committed()
                && kafka.errors().contains(Errors.INVALID_TXN_STATE)
                && ottla.data() instanceof EndTxnResponseData answer
                && answer.errorCode() == Errors.PRODUCER_FENCED.code()) {
            answer.setErrorCode(Errors.INVALID_TXN_STATE.code());
        }
    }

    private static long end(Side kafka, TopicPartition partition, IsolationLevel isolation) {
        ApiMessage latest = Requests.listOffsets(partition, ListOffsetsRequest.LATEST_TIMESTAMP, isolation);
        return Requests.only(
                        kafka.call(ListOffsetsResponseData.class, 11, latest).data())
                .offset();
    }

    /**
     * When Kafka replays its metadata at a start, a topic inherits the settings of a deleted topic of the same name. Called before a
     * topic is deleted.
     */
    static void removeSettings(Side kafka, Topic topic) {
        for (String name : topic.ownSettings.keySet()) {
            kafka.call(
                    IncrementalAlterConfigsResponseData.class,
                    1,
                    Requests.changeSetting(topic.name, OpType.DELETE, name, ""));
        }
    }

    /**
     * When a repeated batch of an earlier transaction reaches Kafka, it refuses the producer's next batches of that epoch as out of
     * order. Only the old transaction protocol keeps its epoch. The producer gets a new one.
     */
    static void unblockAfterOldBatch(Producers producers, Producer producer) {
        if (producer.writer == Writer.OLD_TRANSACTIONAL) {
            producers.restart(producer.writer);
        }
    }

    /**
     * If only a marker is left of a producer, Kafka expects sequence 0 after a restart and refuses the right one. Only the old
     * transaction protocol goes on counting after a marker. The producer gets a new epoch.
     */
    static void unblockAfterRestart(Producers producers, Collection<Topic> topics) {
        if (topics.stream().anyMatch(KafkaFaults::mayHaveForgottenProducers)) {
            producers.all().forEach(producer -> unblockAfterOldBatch(producers, producer));
        }
    }

    /** Kafka answers a repeated batch with its largest timestamp as the append time, also where the topic keeps create times. */
    static void dropAppendTimeOfDuplicate(Topic topic, PartitionProduceResponse response) {
        if (!topic.hasAppendTimes()) {
            response.setLogAppendTimeMs(RecordBatch.NO_TIMESTAMP);
        }
    }

    /**
     * Kafka looks for a time only in the first segment that once held it, and for the largest time among deleted records too. It
     * then finds nothing, or an offset below the log's start. Such an answer is replaced by what Kafka's own log holds.
     */
    static void correctLookUp(
            Side kafka,
            TopicPartition partition,
            long timestamp,
            IsolationLevel isolation,
            Response<ListOffsetsResponseData> response) {
        ListOffsetsPartitionResponse answer = Requests.only(response.data());
        long start = Requests.offset(kafka, partition, ListOffsetsRequest.EARLIEST_TIMESTAMP)
                .offset();
        if (answer.errorCode() != Errors.NONE.code() || answer.offset() >= start) {
            return;
        }
        List<Fetched> log = new LogScan(kafka, partition, IsolationLevel.READ_UNCOMMITTED).from(start);
        long wantedMs = timestamp >= 0
                ? timestamp
                : log.stream()
                        .flatMap(batch -> batch.records().stream())
                        .filter(record -> record.offset() >= start)
                        .mapToLong(Record::timestamp)
                        .max()
                        .orElse(0);
        long end = end(kafka, partition, isolation);
        answer.setOffset(-1).setTimestamp(-1).setLeaderEpoch(-1);
        for (Fetched batch : log) {
            for (Record record : batch.records()) {
                if (record.offset() >= start && record.offset() < end && record.timestamp() >= wantedMs) {
                    answer.setOffset(record.offset())
                            .setTimestamp(record.timestamp())
                            .setLeaderEpoch(
                                    response.version() < 4 ? -1 : batch.batch().partitionLeaderEpoch());
                    return;
                }
            }
        }
    }
}
