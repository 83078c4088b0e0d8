package io.ottla.multinode.oracle;

import io.ottla.multinode.oracle.Input.Trait;
import io.ottla.multinode.oracle.Topic.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the committed records of a run, and tells from them and from the group's offsets whether it has processed everything. */
final class Progress implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    private final Application app;
    private final Broker broker;
    private final Map<String, Integer> topics;
    private final List<TopicPartition> inputs;
    private final List<TopicPartition> repartitions;
    private final Consumer<byte[], byte[]> consumer;
    private final Map<String, List<Row>> rows = new HashMap<>();
    /** The offset after the last record of each partition. Markers and aborted records may follow, which nobody must commit. */
    private final Map<TopicPartition, Long> written = new HashMap<>();

    /** The internal topics must exist. */
    Progress(Application app, Broker broker) {
        this.app = app;
        this.broker = broker;
        topics = broker.topics(app);
        inputs = partitions(
                name -> app.inputs.stream().anyMatch(input -> input.topic().equals(name) && !input.is(Trait.GLOBAL)));
        repartitions = partitions(Topic::repartitions);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrap,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "enable.metrics.push",
                false,
                "max.poll.records",
                10_000,
                "fetch.max.wait.ms",
                (int) POLL.toMillis());
        consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(repartitions);
    }

    /** How many partitions the group reads. */
    int sourcePartitions() {
        return inputs.size() + repartitions.size();
    }

    /**
     * A commit follows the results of its records. So nothing is under way if the offsets cover all records that are written after
     * they were read. They are read again, because a later commit could have let the application delete a record unseen.
     */
    boolean isDrained() {
        Map<TopicPartition, Long> committed = broker.committed(app);
        return covers(committed, broker.ends(inputs))
                && readsToTheEnd(repartitions)
                && covers(committed, written)
                && committed.equals(broker.committed(app));
    }

    /** Reads on in all topics that the application writes, and returns whether it is at their ends. Call it after the last drain. */
    boolean hasReadEverything() {
        List<TopicPartition> all = partitions(this::isWritten);
        consumer.assign(all);
        return readsToTheEnd(all);
    }

    Map<String, Topic> results() {
        Map<String, Topic> results = new TreeMap<>();
        broker.topics(app).forEach((name, count) -> {
            if (isWritten(name)) {
                results.put(name, new Topic(count, broker.settings(name), rows.getOrDefault(name, List.of())));
            }
        });
        return results;
    }

    /** The partitions whose records are not all committed. */
    String lag() {
        Map<TopicPartition, Long> committed = broker.committed(app);
        Map<TopicPartition, Long> ends = new HashMap<>(written);
        ends.putAll(broker.ends(inputs));
        return ends.entrySet().stream()
                .filter(end -> committed.getOrDefault(end.getKey(), 0L) < end.getValue())
                .map(end -> end.getKey() + " at " + committed.get(end.getKey()) + " of " + end.getValue())
                .sorted()
                .toList()
                .toString();
    }

    private boolean isWritten(String name) {
        return app.inputs.stream().noneMatch(input -> input.topic().equals(name));
    }

    private static boolean covers(Map<TopicPartition, Long> committed, Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> committed.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    /** False while a transaction is open. */
    private boolean readsToTheEnd(List<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            return true;
        }
        Map<TopicPartition, Long> ends = broker.ends(partitions);
        while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
            var records = consumer.poll(POLL);
            if (records.nextOffsets().isEmpty()) {
                return false;
            }
            for (ConsumerRecord<byte[], byte[]> record : records) {
                rows.computeIfAbsent(record.topic(), name -> new ArrayList<>()).add(Row.of(record));
                written.put(new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
            }
        }
        return true;
    }

    private List<TopicPartition> partitions(Predicate<String> chosen) {
        return topics.keySet().stream()
                .filter(chosen)
                .flatMap(name -> IntStream.range(0, topics.get(name)).mapToObj(i -> new TopicPartition(name, i)))
                .toList();
    }

    @Override
    public void close() {
        consumer.close();
    }
}
