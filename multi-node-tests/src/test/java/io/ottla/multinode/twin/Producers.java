package io.ottla.multinode.twin;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The ids, epochs and transactions of a run's producers. A transaction that is ended has its markers in both brokers' logs. */
final class Producers {
    private static final int TRANSACTION_TIMEOUT_MS = 900_000;

    private final Twin twin;
    private final String prefix;
    private final Map<Writer, Producer> started = new EnumMap<>(Writer.class);

    Producers(Twin twin, String prefix) {
        this.twin = twin;
        this.prefix = prefix;
    }

    /** A producer, which gets its id at its first use. */
    Producer get(Writer writer) {
        Producer producer = started.get(writer);
        if (producer == null) {
            producer = new Producer(writer, prefix);
            started.put(writer, producer);
            init(producer);
        }
        return producer;
    }

    List<Producer> all() {
        return List.copyOf(started.values());
    }

    boolean anyTransactional() {
        return started.keySet().stream().anyMatch(Writer::isTransactional);
    }

    void restart(Writer writer) {
        Producer producer = get(writer);
        if (writer.isTransactional()) {
            if (producer.outlastedBrokers) {
                leaveId(producer);
            }
            init(producer);
            ended(producer);
        } else {
            producer.enter((short) (producer.epoch() + 1));
        }
    }

    /** After its own start, Ottla gives a known transactional id a new producer id, and Kafka a new epoch. A new id gets the same from both. */
    private void leaveId(Producer producer) {
        if (producer.inTransaction) {
            end(producer.writer, false);
        }
        producer.takeNewId();
    }

    private void init(Producer producer) {
        InitProducerIdRequestData request = new InitProducerIdRequestData()
                .setTransactionalId(producer.transactionalId)
                .setTransactionTimeoutMs(TRANSACTION_TIMEOUT_MS);
        InitProducerIdResponseData response = twin.same("", twin.each(side -> {
            Response<InitProducerIdResponseData> given = side.call(InitProducerIdResponseData.class, 5, request);
            side.names().producerStarted(producer.writer, given.data().producerId());
            return given;
        }));
        producer.enter(response.producerEpoch());
    }

    /** Does what the producer does before it sends a batch to a partition. */
    void prepare(Producer producer, TopicPartition partition) {
        producer.inTransaction = producer.writer.isTransactional();
        if (producer.writer == Writer.OLD_TRANSACTIONAL) {
            twin.ask(AddPartitionsToTxnResponseData.class, 3, names -> {
                AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(producer.transactionalId)
                        .setV3AndBelowProducerId(names.producerId(producer.writer))
                        .setV3AndBelowProducerEpoch(producer.epoch());
                request.v3AndBelowTopics()
                        .add(new AddPartitionsToTxnTopic()
                                .setName(partition.topic())
                                .setPartitions(List.of(partition.partition())));
                return request;
            });
        }
    }

    /** Does what the producer does before it commits offsets of a group. */
    void prepare(Producer producer, String group) {
        producer.inTransaction = true;
        if (producer.writer == Writer.OLD_TRANSACTIONAL) {
            twin.ask(
                    AddOffsetsToTxnResponseData.class,
                    3,
                    names -> new AddOffsetsToTxnRequestData()
                            .setTransactionalId(producer.transactionalId)
                            .setProducerId(names.producerId(producer.writer))
                            .setProducerEpoch(producer.epoch())
                            .setGroupId(group));
        }
    }

    void end(Writer writer, boolean commit) {
        Producer producer = get(writer);
        int version = writer == Writer.TRANSACTIONAL ? 5 : 3;
        EndTxnResponseData response = twin.ask(
                EndTxnResponseData.class,
                version,
                names -> new EndTxnRequestData()
                        .setTransactionalId(producer.transactionalId)
                        .setProducerId(names.producerId(writer))
                        .setProducerEpoch(producer.epoch())
                        .setCommitted(commit));
        if (response.producerEpoch() >= 0) {
            producer.enter(response.producerEpoch());
        }
        ended(producer);
    }

    /** Commits the open transactions. */
    void endAll() {
        all().stream().filter(producer -> producer.inTransaction).forEach(producer -> end(producer.writer, true));
    }

    private void ended(Producer producer) {
        producer.inTransaction = false;
        describe(producer);
        twin.tick();
    }

    /** Compares the state of each transactional id. */
    void describe() {
        all().stream().filter(producer -> producer.writer.isTransactional()).forEach(this::describe);
    }

    private void describe(Producer producer) {
        ApiMessage request =
                new DescribeTransactionsRequestData().setTransactionalIds(List.of(producer.transactionalId));
        twin.same(
                "",
                twin.each(side -> side.await(
                        "write the markers of " + producer.transactionalId,
                        () -> side.call(DescribeTransactionsResponseData.class, 0, request),
                        response -> !response.data()
                                .transactionStates()
                                .get(0)
                                .transactionState()
                                .startsWith("Prepare"))));
    }

    /** Compares what a topic's partitions know of producers. */
    void describe(Topic topic) {
        if (!KafkaFaults.mayHaveForgottenProducers(topic)) {
            DescribeProducersRequestData request = new DescribeProducersRequestData();
            request.topics()
                    .add(new DescribeProducersRequestData.TopicRequest()
                            .setName(topic.name)
                            .setPartitionIndexes(IntStream.rangeClosed(0, topic.partitions)
                                    .boxed()
                                    .toList()));
            twin.ask(DescribeProducersResponseData.class, 0, names -> request);
        }
    }
}
