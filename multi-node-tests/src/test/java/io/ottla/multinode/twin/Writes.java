package io.ottla.multinode.twin;

import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Sends the batches of a run. */
final class Writes {
    private static final int DEFAULT_LIMIT = 1_048_588;
    private static final int VERSION = 12;

    private final Twin twin;
    private final Topics topics;
    private final Producers producers;

    Writes(Twin twin, Topics topics, Producers producers) {
        this.twin = twin;
        this.topics = topics;
        this.producers = producers;
    }

    void produce(Operation.Produce produce) {
        Topic topic = topics.get(produce.place().topic());
        TopicPartition partition = topics.partition(produce.place());
        int version = produce.writer().produceVersion(produce.version());
        Batch batch = produce.batch();
        for (int i = 0; i < produce.times(); i++, batch = batch.next()) {
            if (produce.writer() == Writer.PLAIN) {
                MemoryRecords records = batch.build(Batch.Origin.NONE, twin.startMs());
                send(
                        topic,
                        version,
                        names -> Requests.produce(names, partition, records).setAcks((short) produce.acks()));
            } else {
                Producer producer = producers.get(produce.writer());
                producers.prepare(producer, partition);
                Producer.Sent next = new Producer.Sent(batch, producer.nextSequence(partition));
                sendNew(topic, partition, producer, next, version);
            }
        }
    }

    void produceAtLimit(Operation.ProduceAtLimit produce) {
        Topic topic = topics.get(produce.place().topic());
        int limit = Integer.parseInt(topic.settings.getOrDefault("max.message.bytes", String.valueOf(DEFAULT_LIMIT)));
        plain(
                topic,
                topics.partition(produce.place()),
                Batch.ofSize(limit + produce.excess(), twin.startMs() - Batch.HOUR_MS));
    }

    void produceWrongly(Operation.ProduceWrongly produce) {
        Topic topic = topics.get(produce.place().topic());
        TopicPartition partition = topics.partition(produce.place());
        Producer producer = producers.get(produce.writer());
        Optional<Producer.Sent> earlier = producer.earlier(partition, produce.back());
        if (earlier.isEmpty() || KafkaFaults.mayHaveForgottenProducers(topic)) {
            return;
        }
        int version = produce.writer().produceVersion(VERSION);
        Batch batch = earlier.get().batch();
        if (produce.mistake() == Operation.Mistake.SKIP_SEQUENCE) {
            sendNew(
                    topic,
                    partition,
                    producer,
                    new Producer.Sent(batch, producer.nextSequence(partition) + 1),
                    version);
        } else {
            int epoch = producer.epoch() - (produce.mistake() == Operation.Mistake.OLD_EPOCH ? 1 : 0);
            sendAs(topic, partition, producer, (short) Math.max(0, epoch), earlier.get(), version);
            realign(topic, partition, batch);
            KafkaFaults.unblockAfterOldBatch(producers, producer);
        }
    }

    /** Sends a batch without a producer id and returns its offset. */
    long plain(Topic topic, TopicPartition partition, MemoryRecords records) {
        return send(topic, VERSION, names -> Requests.produce(names, partition, records))
                .baseOffset();
    }

    private void sendNew(Topic topic, TopicPartition partition, Producer producer, Producer.Sent batch, int version) {
        if (sendAs(topic, partition, producer, producer.epoch(), batch, version).errorCode() == Errors.NONE.code()) {
            producer.stored(partition, batch);
        } else {
            realign(topic, partition, batch.batch());
        }
    }

    /** Kafka rolls a segment even for a batch that it then does not store. Storing one like it makes both roll alike. */
    private void realign(Topic topic, TopicPartition partition, Batch batch) {
        plain(topic, partition, batch.build(Batch.Origin.NONE, twin.startMs()));
    }

    private PartitionProduceResponse sendAs(
            Topic topic, TopicPartition partition, Producer producer, short epoch, Producer.Sent sent, int version) {
        Writer writer = producer.writer;
        return send(topic, version, names -> {
            Batch.Origin origin =
                    new Batch.Origin(names.producerId(writer), epoch, sent.sequence(), writer.isTransactional());
            return Requests.produce(names, partition, sent.batch().build(origin, twin.startMs()))
                    .setTransactionalId(producer.transactionalId);
        });
    }

    private PartitionProduceResponse send(Topic topic, int version, Function<Names, ApiMessage> request) {
        Twin.Both<Response<ProduceResponseData>> responses =
                twin.each(side -> side.call(ProduceResponseData.class, version, request.apply(side.names())));
        PartitionProduceResponse kafka = Requests.only(responses.kafka().data());
        KafkaFaults.dropAppendTimeOfDuplicate(topic, kafka);
        twin.same(topic.name, responses);
        if (topic.hasAppendTimes()) {
            twin.tick();
        }
        return kafka;
    }
}
