package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.OttlaCluster;
import io.ottla.testkit.OttlaTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Partitions that are moved between brokers as fast as the controller takes it, some back to where they just left, while records are written.
 * {@code -Dottla.seed=n} makes the same moves again.
 */
@OttlaTest(brokers = 3)
@Tag("faults")
@Tag("part:cluster")
class MovingToAndFroTest {
    private static final long SEED = Long.getLong("ottla.seed", System.nanoTime());
    private static final int PARTITIONS = 6;
    private static final int ROUNDS = 80;
    private static final Duration SOON = Duration.ofSeconds(60);

    private final Random random = new Random(SEED);
    private final Map<TopicPartition, List<Future<RecordMetadata>>> sent = new HashMap<>();

    @Test
    void everyPartitionFindsItsPlaceAndKeepsItsRecords(OttlaCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("moved", PARTITIONS, (short) 1)))
                    .all()
                    .get();
            try (KafkaProducer<String, String> producer = producer(cluster)) {
                for (int round = 0; round < ROUNDS; round++) {
                    moveSome(admin);
                    writeToAll(producer, round);
                }
                producer.flush();
            }
            admin.alterPartitionReassignments(all(partition -> Optional.of(List.of(1 + partition % 3))))
                    .all()
                    .get();

            Awaitility.await()
                    .atMost(SOON)
                    .until(() -> admin.listPartitionReassignments()
                            .reassignments()
                            .get()
                            .isEmpty());
        }
        assertThat(read(cluster)).as("seed %d (-Dottla.seed)", SEED).isEqualTo(written());
    }

    private void moveSome(Admin admin) throws InterruptedException {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves =
                all(partition -> random.nextInt(4) == 0 ? Optional.empty() : Optional.of(someBrokers()));
        // A cancellation of what has just become complete is refused, which is right.
        for (var move : admin.alterPartitionReassignments(moves).values().values()) {
            try {
                move.get();
            } catch (ExecutionException refused) {
                assertThat(refused).hasMessageContaining("reassignment");
            }
        }
    }

    private List<Integer> someBrokers() {
        List<Integer> brokers = new ArrayList<>(List.of(1, 2, 3));
        Collections.shuffle(brokers, random);
        return List.copyOf(brokers.subList(0, 1 + random.nextInt(2)));
    }

    private static Map<TopicPartition, Optional<NewPartitionReassignment>> all(
            IntFunction<Optional<List<Integer>>> target) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        IntStream.range(0, PARTITIONS)
                .forEach(partition -> moves.put(
                        new TopicPartition("moved", partition),
                        target.apply(partition).map(NewPartitionReassignment::new)));
        return moves;
    }

    private void writeToAll(KafkaProducer<String, String> producer, int round) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            sent.computeIfAbsent(new TopicPartition("moved", partition), unused -> new ArrayList<>())
                    .add(producer.send(new ProducerRecord<>("moved", partition, null, "v" + round)));
        }
    }

    private Map<TopicPartition, List<String>> written() throws Exception {
        Map<TopicPartition, List<String>> written = new HashMap<>();
        for (Map.Entry<TopicPartition, List<Future<RecordMetadata>>> of : sent.entrySet()) {
            Map<Long, String> byOffset = new TreeMap<>();
            for (int round = 0; round < of.getValue().size(); round++) {
                byOffset.put(of.getValue().get(round).get().offset(), "v" + round);
            }
            written.put(of.getKey(), List.copyOf(byOffset.values()));
        }
        return written;
    }

    private static Map<TopicPartition, List<String>> read(OttlaCluster cluster) {
        Map<TopicPartition, List<String>> read = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> new TopicPartition("moved", partition))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    read.computeIfAbsent(
                                    new TopicPartition(record.topic(), record.partition()), unused -> new ArrayList<>())
                            .add(record.value());
                }
            }
        }
        return read;
    }

    private static KafkaProducer<String, String> producer(OttlaCluster cluster) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "acks", "all", "linger.ms", 0),
                new StringSerializer(),
                new StringSerializer());
    }
}
