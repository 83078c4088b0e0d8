package io.ottla.streams.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The topics and committed offsets of a cluster, with transactions and compaction. */
final class SimulatedLog {
    private static final long TRANSACTION_TIMEOUT_MS = 10_000;

    /** Records and offsets that become visible together. */
    static final class Transaction {
        final Set<TopicPartition> partitions = new HashSet<>();
        final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        final long beganMs;
        boolean open = true;
        boolean aborted;

        Transaction(long beganMs) {
            this.beganMs = beganMs;
        }
    }

    private record Entry(
            ProducerRecord<byte[], byte[]> record,
            long timestamp,
            @Nullable Transaction transaction) {
        boolean open() {
            return transaction != null && transaction.open;
        }

        boolean aborted() {
            return transaction != null && transaction.aborted;
        }
    }

    /** The records from an offset on, and the offset behind them. */
    record Fetch(List<ConsumerRecord<byte[], byte[]>> records, long next) {}

    /** A marker or a compacted record is null. */
    private final Map<TopicPartition, List<@Nullable Entry>> partitions = new LinkedHashMap<>();

    private final List<Transaction> open = new ArrayList<>();
    private final Time time;
    final Map<String, Integer> topics = new TreeMap<>();
    final Map<String, Uuid> topicIds = new HashMap<>();
    final Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();

    /** The settings of the topics that a client has created. */
    final Map<String, Map<String, String>> configs = new HashMap<>();

    /** Whether clients have the right to change them. */
    boolean mayAlter = true;

    /** The producer that has each transactional id. */
    final Map<String, SimulatedProducer> producers = new HashMap<>();

    /** Whether no broker answers. */
    boolean absent;

    /** The partitions that no consumer can fetch. */
    final Set<TopicPartition> offline = new HashSet<>();

    private long createdTopics;

    SimulatedLog(Time time) {
        this.time = time;
    }

    void requireBroker() {
        if (absent) {
            throw new TimeoutException("No broker answers");
        }
    }

    /** Replaces a topic of this name. */
    void create(String topic, int count) {
        topicIds.put(topic, new Uuid(1, ++createdTopics));
        topics.put(topic, count);
        for (int number = 0; number < count; number++) {
            partitions.put(new TopicPartition(topic, number), new ArrayList<>());
        }
    }

    void addPartition(String topic) {
        partitions.put(new TopicPartition(topic, topics.merge(topic, 1, Integer::sum) - 1), new ArrayList<>());
    }

    List<PartitionInfo> describe(String topic) {
        return IntStream.range(0, topics.getOrDefault(topic, 0))
                .mapToObj(number -> new PartitionInfo(topic, number, null, new Node[0], new Node[0]))
                .toList();
    }

    private List<@Nullable Entry> entries(TopicPartition partition) {
        return Objects.requireNonNull(partitions.get(partition), () -> partition + " does not exist");
    }

    RecordMetadata append(ProducerRecord<byte[], byte[]> record, @Nullable Transaction transaction) {
        int number = record.partition() != null
                ? record.partition()
                : Utils.toPositive(Utils.murmur2(record.key())) % topics.get(record.topic());
        TopicPartition partition = new TopicPartition(record.topic(), number);
        long timestamp = Objects.requireNonNullElse(record.timestamp(), time.milliseconds());
        entries(partition).add(new Entry(record, timestamp, transaction));
        if (transaction != null) {
            transaction.partitions.add(partition);
        }
        return new RecordMetadata(partition, end(partition) - 1, 0, timestamp, 0, 0);
    }

    long end(TopicPartition partition) {
        return entries(partition).size();
    }

    /** Where a reader of committed records must stop. */
    long stableEnd(TopicPartition partition) {
        List<@Nullable Entry> entries = entries(partition);
        int offset = open.stream().anyMatch(each -> each.partitions.contains(partition)) ? 0 : entries.size();
        while (offset < entries.size()
                && (entries.get(offset) == null || !entries.get(offset).open())) {
            offset++;
        }
        return offset;
    }

    Fetch fetch(TopicPartition partition, long from, int limit) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        long offset = from;
        for (long end = stableEnd(partition); offset < end && records.size() < limit; offset++) {
            Entry entry = entries(partition).get((int) offset);
            if (entry != null && !entry.aborted()) {
                records.add(new ConsumerRecord<>(
                        partition.topic(),
                        partition.partition(),
                        offset,
                        entry.timestamp(),
                        TimestampType.CREATE_TIME,
                        -1,
                        -1,
                        entry.record().key(),
                        entry.record().value(),
                        new RecordHeaders(entry.record().headers().toArray()),
                        Optional.empty()));
            }
        }
        return new Fetch(records, offset);
    }

    Transaction begin() {
        open.add(new Transaction(time.milliseconds()));
        return open.get(open.size() - 1);
    }

    void end(Transaction transaction, boolean commit) {
        if (open.remove(transaction)) {
            transaction.open = false;
            transaction.aborted = !commit;
            transaction.partitions.forEach(partition -> entries(partition).add(null));
            commits.putAll(commit ? transaction.offsets : Map.of());
        }
    }

    void abortOverdue() {
        List.copyOf(open).stream()
                .filter(each -> time.milliseconds() - each.beganMs > TRANSACTION_TIMEOUT_MS)
                .forEach(each -> end(each, false));
    }

    boolean commitPending(TopicPartition input) {
        return open.stream().anyMatch(each -> each.offsets.containsKey(input));
    }

    /** Whether the group has committed every record of these topics. */
    boolean consumed(Predicate<String> topic) {
        return open.isEmpty()
                && partitions.keySet().stream()
                        .filter(partition -> topic.test(partition.topic()))
                        .allMatch(input -> fetch(
                                        input,
                                        commits.containsKey(input)
                                                ? commits.get(input).offset()
                                                : 0,
                                        1)
                                .records()
                                .isEmpty());
    }

    /** Keeps the last record of each key, in all of each changelog or in a first part of it. */
    void compact(Random random) {
        partitions.forEach((partition, entries) -> {
            if (partition.topic().endsWith("-changelog")) {
                int stable = (int) stableEnd(partition);
                Set<Bytes> later = new HashSet<>();
                for (int offset = (random.nextBoolean() ? stable : random.nextInt(stable + 1)) - 1;
                        offset >= 0;
                        offset--) {
                    Entry entry = entries.get(offset);
                    if (entry != null
                            && (entry.aborted()
                                    || !later.add(Bytes.wrap(entry.record().key())))) {
                        entries.set(offset, null);
                    }
                }
            }
        });
    }
}
