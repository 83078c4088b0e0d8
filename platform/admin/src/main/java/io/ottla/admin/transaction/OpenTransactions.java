package io.ottla.admin.transaction;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.Partitions;
import io.ottla.admin.Visibility;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** Finds the transactions that are open in partitions, and aborts those that no coordinator will end. */
public final class OpenTransactions {
    /** The default of {@code transaction.max.timeout.ms}. A coordinator would have ended an older transaction. */
    public static final Duration HANGS_AFTER = Duration.ofMinutes(15);

    private static final int PARTITIONS_PER_REQUEST = 1_000;

    private final Admin admin;

    /**
     * A transaction that keeps readers with {@code read_committed} at {@code startOffset}.
     *
     * @param transactionalId null if no coordinator shows the caller a transaction with this partition
     * @param state {@code open} if one does; else {@code hanging} if its last write is old, and {@code unclaimed} if not
     */
    public record Open(
            String topic,
            int partition,
            long startOffset,
            long producerId,
            long lastWriteMs,
            @Nullable String transactionalId,
            String state) {}

    /**
     * The open transactions.
     *
     * @param unsearched the topics that were not searched in full, because a leader or the right to read is missing
     * @param doubts what ACLs may have hidden from the search, in sentences
     */
    public record Search(List<Open> transactions, List<String> unsearched, List<String> doubts) {}

    private record Writer(TopicPartition partition, long producerId, long startOffset) {}

    /** Acts with this client's rights. */
    public OpenTransactions(Admin admin) {
        this.admin = admin;
    }

    /** Searches one topic, or with null all. An unclaimed transaction hangs if its last write is not after {@code oldMs}. */
    public Search search(@Nullable String topic, long oldMs) {
        Set<String> unsearched = new TreeSet<>();
        Map<Writer, ProducerState> before = writers(led(topic, unsearched), unsearched);
        List<String> doubts = new ArrayList<>();
        if (topic == null && !Visibility.ofAllTopics(admin)) {
            doubts.add("ACLs may hide topics from you. Those were not searched.");
        }
        if (before.isEmpty()) {
            return new Search(List.of(), List.copyOf(unsearched), doubts);
        }
        Map<String, String> claims = claims();
        // A transaction that has ended meanwhile has no claim either, so the partitions are asked again.
        Map<Writer, ProducerState> after = writers(
                before.keySet().stream().map(Writer::partition).distinct().toList(), unsearched);
        List<Open> open = after.entrySet().stream()
                .filter(one -> before.containsKey(one.getKey()))
                .map(one -> open(one.getKey(), one.getValue().lastTimestamp(), claims, oldMs))
                .sorted(Comparator.comparing(Open::topic)
                        .thenComparingInt(Open::partition)
                        .thenComparingLong(Open::startOffset))
                .toList();
        if (open.stream().anyMatch(one -> one.transactionalId() == null) && !Visibility.ofAllTransactionalIds(admin)) {
            doubts.add("ACLs may hide transactional ids from you, so a transaction without an id here may have one.");
        }
        return new Search(open, List.copyOf(unsearched), doubts);
    }

    private static Open open(Writer writer, long lastWriteMs, Map<String, String> claims, long oldMs) {
        String id = claims.get(writer.producerId() + " " + writer.partition());
        String state = id != null ? "open" : lastWriteMs <= oldMs ? "hanging" : "unclaimed";
        return new Open(
                writer.partition().topic(),
                writer.partition().partition(),
                writer.startOffset(),
                writer.producerId(),
                lastWriteMs,
                id,
                state);
    }

    /** The transactional ids by producer id and partition. */
    private Map<String, String> claims() {
        Transactions transactions = new Transactions(admin);
        Map<String, String> claims = new HashMap<>();
        for (Transactions.Transaction one : transactions.describe(transactions.unfinishedIds())) {
            one.partitions()
                    .forEach(partition -> claims.put(one.producerId() + " " + partition, one.transactionalId()));
        }
        return claims;
    }

    private List<TopicPartition> led(@Nullable String topic, Set<String> unsearched) {
        Map<String, List<TopicPartitionInfo>> topics =
                topic == null ? Partitions.ofAllTopics(admin) : Map.of(topic, Partitions.of(admin, topic, List.of()));
        List<TopicPartition> led = new ArrayList<>();
        topics.forEach((name, partitions) -> {
            for (TopicPartitionInfo one : partitions) {
                if (Partitions.hasLeader(one)) {
                    led.add(new TopicPartition(name, one.partition()));
                } else {
                    unsearched.add(name);
                }
            }
        });
        return led;
    }

    private Map<Writer, ProducerState> writers(List<TopicPartition> partitions, Set<String> unsearched) {
        Map<Writer, ProducerState> writers = new HashMap<>();
        for (int first = 0; first < partitions.size(); first += PARTITIONS_PER_REQUEST) {
            List<TopicPartition> some =
                    partitions.subList(first, Math.min(partitions.size(), first + PARTITIONS_PER_REQUEST));
            DescribeProducersResult answers = admin.describeProducers(some);
            for (TopicPartition partition : some) {
                try {
                    for (ProducerState producer :
                            result(answers.partitionResult(partition)).activeProducers()) {
                        producer.currentTransactionStartOffset()
                                .ifPresent(start ->
                                        writers.put(new Writer(partition, producer.producerId(), start), producer));
                    }
                } catch (AuthorizationException | RetriableException e) {
                    unsearched.add(partition.topic());
                }
            }
        }
        return writers;
    }

    /** The producer of the transaction that starts at this offset. Refuses if there is none, or if a coordinator may end it. */
    public ProducerState unclaimed(TopicPartition partition, long startOffset) {
        Partitions.of(admin, partition.topic(), List.of(partition.partition()));
        ProducerState producer = producer(partition, startOffset);
        String id = claims().get(producer.producerId() + " " + partition);
        if (id != null) {
            throw new InvalidRequestException("this transaction belongs to the transactional id '" + id
                    + "'; abort that id, so that it ends in all its partitions");
        }
        if (!Visibility.ofAllTransactionalIds(admin)) {
            throw new InvalidRequestException(
                    "this transaction may belong to a transactional id that ACLs hide from you,"
                            + " and may still commit in other partitions; abort it as a user with DESCRIBE on all transactional ids");
        }
        return producer(partition, startOffset);
    }

    private ProducerState producer(TopicPartition partition, long startOffset) {
        return result(admin.describeProducers(List.of(partition)).partitionResult(partition)).activeProducers().stream()
                .filter(one -> one.currentTransactionStartOffset().equals(OptionalLong.of(startOffset)))
                .findAny()
                .orElseThrow(() -> new InvalidRequestException(
                        "no open transaction starts at offset " + startOffset + " of " + partition));
    }

    /** Those of the transactions at these start offsets that no coordinator shows. The caller must see all transactional ids. */
    public Set<TopicPartition> unclaimed(Map<TopicPartition, Long> startOffsets) {
        Set<Writer> writers =
                writers(List.copyOf(startOffsets.keySet()), new HashSet<>()).keySet();
        Map<String, String> claims = claims();
        return writers.stream()
                .filter(one -> Long.valueOf(one.startOffset()).equals(startOffsets.get(one.partition()))
                        && !claims.containsKey(one.producerId() + " " + one.partition()))
                .map(Writer::partition)
                .collect(Collectors.toSet());
    }

    /** Aborts an {@link #unclaimed(TopicPartition, long)} transaction in this one partition. */
    public void abort(TopicPartition partition, long startOffset) {
        ProducerState producer = unclaimed(partition, startOffset);
        result(admin.abortTransaction(new AbortTransactionSpec(
                        partition,
                        producer.producerId(),
                        (short) producer.producerEpoch(),
                        Math.max(0, producer.coordinatorEpoch().orElse(0))))
                .all());
    }
}
