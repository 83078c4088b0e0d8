package io.ottla.admin.group;

import io.ottla.clients.BrokerConnection;
import io.ottla.clients.BrokerConnections;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.KeyWaits;
import io.ottla.limits.conventions.OwnField;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of a queue, or of one of its partitions, as their leaders count them.
 *
 * @param waiting how many may be delivered now
 * @param heldBack how many of those are not delivered, because too many others are delayed or in flight, or wait for their keys
 * @param keyWaits those of the waiting ones that wait for an earlier job of their key; null while that is unknown
 * @param deadLetters those that are neither redriven nor dismissed; null while they are being counted
 * @param oldestAgeMs of the oldest that is waiting, held or delayed; null without one, or while it cannot be read
 */
public record QueueCounts(
        long waiting,
        long heldBack,
        long held,
        long delayed,
        long deadLettersWaiting,
        @Nullable Long oldestAgeMs,
        QueueCounts.Dropped dropped,
        @Nullable KeyWaits keyWaits,
        @Nullable Long deadLetters) {
    private static final int TIMEOUT_MS = 10_000;
    private static final int NUMBERS = 11;

    /** The records that have ended without being accepted, since the group began or was reset. */
    public record Dropped(long rejected, long deliveryLimit, long retention) {}

    /**
     * A partition that the group knows.
     *
     * @param startOffset -1 until the group has begun there
     * @param counts null until then, and if its leader does not answer
     */
    public record Partition(
            String topic,
            int partition,
            long startOffset,
            @Nullable QueueCounts counts) {}

    /** All of them together. */
    public static QueueCounts sum(Collection<QueueCounts> parts) {
        return new QueueCounts(
                parts.stream().mapToLong(QueueCounts::waiting).sum(),
                parts.stream().mapToLong(QueueCounts::heldBack).sum(),
                parts.stream().mapToLong(QueueCounts::held).sum(),
                parts.stream().mapToLong(QueueCounts::delayed).sum(),
                parts.stream().mapToLong(QueueCounts::deadLettersWaiting).sum(),
                parts.stream()
                        .map(QueueCounts::oldestAgeMs)
                        .filter(Objects::nonNull)
                        .max(Comparator.naturalOrder())
                        .orElse(null),
                new Dropped(
                        parts.stream().mapToLong(one -> one.dropped.rejected).sum(),
                        parts.stream()
                                .mapToLong(one -> one.dropped.deliveryLimit)
                                .sum(),
                        parts.stream().mapToLong(one -> one.dropped.retention).sum()),
                known(parts, QueueCounts::keyWaits).map(KeyWaits::sum).orElse(null),
                known(parts, QueueCounts::deadLetters)
                        .map(all -> all.stream().reduce(0L, Long::sum))
                        .orElse(null));
    }

    private static <T> Optional<List<T>> known(
            Collection<QueueCounts> parts, Function<QueueCounts, @Nullable T> figure) {
        List<T> found = parts.stream()
                .flatMap(part -> Stream.ofNullable(figure.apply(part)))
                .toList();
        return found.size() == parts.size() ? Optional.of(found) : Optional.empty();
    }

    /**
     * The partitions of a share group that the clients' user may describe, by topic and number. Blocks.
     *
     * @throws KafkaException if the cluster refuses, or does not answer
     */
    public static List<Partition> read(ClusterClients clients, String clientId, String group) {
        return read(clients, clientId, group, (_, _) -> {});
    }

    /** The same, and {@code handled} is told the handled dead letters of each partition that has counts. */
    static List<Partition> read(
            ClusterClients clients, String clientId, String group, BiConsumer<TopicPartition, HandledLetters> handled) {
        try (BrokerConnections connections = clients.connections(clientId)) {
            var find = new FindCoordinatorRequestData()
                    .setKeyType(FindCoordinatorRequest.CoordinatorType.GROUP.id())
                    .setCoordinatorKeys(List.of(group));
            var coordinator = ask(
                            connections,
                            connections.any(),
                            new FindCoordinatorRequest.Builder(find),
                            FindCoordinatorResponse.class)
                    .coordinators()
                    .get(0);
            require(coordinator.errorCode(), coordinator.errorMessage());
            var request = new DescribeShareGroupOffsetsRequestData()
                    .setGroups(List.of(OwnField.put(new DescribeShareGroupOffsetsRequestGroup(), (byte) 1)
                            .setGroupId(group)
                            .setTopics(null)));
            var answer = ask(
                            connections,
                            connections.open(new Node(coordinator.nodeId(), coordinator.host(), coordinator.port())),
                            new DescribeShareGroupOffsetsRequest.Builder(request),
                            DescribeShareGroupOffsetsResponse.class)
                    .data()
                    .groups()
                    .get(0);
            require(answer.errorCode(), answer.errorMessage());
            List<Partition> partitions = new ArrayList<>();
            answer.topics()
                    .forEach(topic -> topic.partitions().forEach(one -> {
                        require(one.errorCode(), one.errorMessage());
                        partitions.add(new Partition(
                                topic.topicName(),
                                one.partitionIndex(),
                                one.startOffset(),
                                OwnField.of(one, 0)
                                        .map(in -> parse(
                                                in,
                                                letters -> handled.accept(
                                                        new TopicPartition(topic.topicName(), one.partitionIndex()),
                                                        letters)))
                                        .orElse(null)));
                    }));
            partitions.sort(Comparator.comparing(Partition::topic).thenComparingInt(Partition::partition));
            return partitions;
        }
    }

    private static QueueCounts parse(ByteBuffer in, Consumer<HandledLetters> handled) {
        long[] numbers = new long[Math.min(NUMBERS, in.remaining() / Long.BYTES)];
        Arrays.setAll(numbers, _ -> in.getLong());
        handled.accept(in.hasRemaining() ? HandledLetters.read(in) : HandledLetters.NONE);
        return new QueueCounts(
                numbers[0],
                numbers.length > 9 ? numbers[9] : 0,
                numbers[1],
                numbers[2],
                numbers[3],
                numbers[5] < 0 ? null : numbers[5],
                new Dropped(numbers[6], numbers[7], numbers[8]),
                in.hasRemaining() ? KeyWaits.read(in) : null,
                numbers.length < NUMBERS || numbers[10] < 0 ? null : numbers[10]);
    }

    static <T extends AbstractResponse> T ask(
            BrokerConnections connections,
            BrokerConnection connection,
            AbstractRequest.Builder<?> request,
            Class<T> type) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        List<KafkaException> failures = new ArrayList<>();
        connection.send(request, TIMEOUT_MS, type, answer::complete, failures::add);
        while (!answer.isDone() && failures.isEmpty()) {
            connections.poll(TIMEOUT_MS / 100);
        }
        if (!answer.isDone()) {
            throw failures.get(0);
        }
        return answer.join();
    }

    static void require(short errorCode, @Nullable String message) {
        if (errorCode != Errors.NONE.code()) {
            throw Errors.forCode(errorCode).exception(message);
        }
    }
}
