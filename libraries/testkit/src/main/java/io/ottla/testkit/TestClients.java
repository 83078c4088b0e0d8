package io.ottla.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/** What a test does through Kafka's clients. Each call opens and closes its own. It uses only API that kafka-clients 3 has too. */
record TestClients(String bootstrapServers) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int MAX_RECORD_BYTES = 16 << 20;

    /** Returns when every partition has a leader that answers. */
    void createTopic(String name, int partitions, boolean mayExist) {
        Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers));
        try {
            NewTopic topic = new NewTopic(name, Optional.of(partitions).filter(count -> count != 0), Optional.empty());
            int created = result(admin.createTopics(List.of(topic)).numPartitions(name), "create the topic " + name);
            awaitLeaders(name, created);
        } catch (IllegalStateException e) {
            if (!mayExist || !(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private void awaitLeaders(String topic, int partitions) {
        try (var consumer = consumer(new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.endOffsets(
                    IntStream.range(0, partitions)
                            .mapToObj(number -> new TopicPartition(topic, number))
                            .toList(),
                    TIMEOUT);
        }
    }

    <K, V> List<RecordMetadata> send(List<ProducerRecord<K, V>> records, Serializer<K> keys, Serializer<V> values) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "max.block.ms",
                TIMEOUT.toMillis(),
                "max.request.size",
                MAX_RECORD_BYTES);
        KafkaProducer<K, V> producer = new KafkaProducer<>(settings, keys, values);
        try {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (ProducerRecord<K, V> record : records) {
                Future<RecordMetadata> answer = producer.send(record);
                if (answer.isDone()) {
                    // Each further record would wait for a missing topic again.
                    result(answer, "send to " + record.topic());
                }
                sent.add(answer);
            }
            return sent.stream().map(answer -> result(answer, "send a record")).toList();
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    <K, V> List<ConsumerRecord<K, V>> await(
            String topic, int count, Duration limit, Deserializer<K> keys, Deserializer<V> values) {
        if (count < 1) {
            throw new IllegalArgumentException("cannot await " + count + " records");
        }
        long deadline = System.nanoTime() + limit.toNanos();
        List<ConsumerRecord<K, V>> records = new ArrayList<>();
        try (KafkaConsumer<K, V> consumer = consumer(keys, values)) {
            while (records.size() < count) {
                if (consumer.assignment().isEmpty()) {
                    consumer.assign(consumer.partitionsFor(topic, TIMEOUT).stream()
                            .map(one -> new TopicPartition(topic, one.partition()))
                            .toList());
                }
                boolean exists = !consumer.assignment().isEmpty();
                if (exists) {
                    consumer.poll(POLL).forEach(records::add);
                } else {
                    LockSupport.parkNanos(POLL.toNanos());
                }
                if (records.size() < count && System.nanoTime() - deadline >= 0) {
                    throw new AssertionError(
                            "expected " + count + " records in " + topic + " within " + limit.toMillis() + " ms, but "
                                    + (exists ? "it has " + records.size() : "the topic does not exist"));
                }
            }
        }
        return records;
    }

    private <K, V> KafkaConsumer<K, V> consumer(Deserializer<K> keys, Deserializer<V> values) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "allow.auto.create.topics",
                false,
                "fetch.max.wait.ms",
                (int) POLL.toMillis());
        return new KafkaConsumer<>(settings, keys, values);
    }

    private static <T> T result(Future<T> future, String action) {
        try {
            return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot " + action + ": " + e.getCause(), e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException("cannot " + action + " within " + TIMEOUT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }
}
