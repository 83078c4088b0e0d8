package io.ottla.clients.read;

import io.ottla.clients.BrokerConnections;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/** Fetches a reader's partitions from their leaders. A broker is asked again only when all that it has sent is read. */
final class Fetches {
    /** Those that had records last come last, so that a full fetch starves none. */
    final Map<TopicPartition, ReadPartition> partitions = new LinkedHashMap<>();

    /** Those with records to give, the oldest fetch first. */
    final Deque<ReadPartition> arrived = new ArrayDeque<>();

    final Leaders leaders;
    final BufferSupplier buffers = BufferSupplier.create();
    ObjLongConsumer<TopicPartition> moved = (partition, offset) -> {};

    /** Whether a position or a lag has changed without a record. */
    boolean hasNews;

    private final BrokerConnections connections;
    private final RecordReader.Options options;
    private final Map<Node, BrokerFetches> brokers = new HashMap<>();
    private @Nullable KafkaException failure;

    Fetches(BrokerConnections connections, RecordReader.Options options) {
        this.connections = connections;
        this.options = options;
        this.leaders = new Leaders(connections, this::fail);
    }

    void fail(KafkaException cause) {
        failure = failure == null ? cause : failure;
    }

    /** The first failure since the last call. */
    Optional<KafkaException> takeFailure() {
        Optional<KafkaException> first = Optional.ofNullable(failure);
        failure = null;
        return first;
    }

    void drop(ReadPartition partition) {
        if (partition.fetched != null) {
            partition.drop();
            arrived.remove(partition);
        }
    }

    boolean isThrottled(long nowMs) {
        return brokers.values().stream().anyMatch(broker -> broker.isThrottled(nowMs));
    }

    /** Sends what is due. */
    void drive(long nowMs) {
        Map<Node, List<ReadPartition>> byLeader = new HashMap<>();
        for (ReadPartition partition : partitions.values()) {
            Leaders.Leader leader = leaders.of(partition.id);
            if (leader != null) {
                byLeader.computeIfAbsent(leader.node(), first -> new ArrayList<>())
                        .add(partition);
            }
        }
        brokers.values().removeIf(broker -> broker.closeIfUnused(nowMs));
        byLeader.forEach((node, led) -> {
            BrokerFetches broker = brokers.computeIfAbsent(
                    node, first -> new BrokerFetches(connections, node, options, this::brokerFailed));
            if (broker.isOverdue(nowMs)) {
                leaders.doubt();
            } else if (broker.canAsk(nowMs) && led.stream().allMatch(one -> one.fetched == null)) {
                ask(broker, led.stream().filter(one -> isDue(one, nowMs)).toList());
            }
        });
        leaders.drive(partitions.keySet(), nowMs);
    }

    private static boolean isDue(ReadPartition partition, long nowMs) {
        return nowMs >= partition.dueMs && partition.position() < partition.until;
    }

    private void brokerFailed(KafkaException cause) {
        leaders.doubt();
        if (!(cause instanceof RetriableException)) {
            fail(cause);
        }
    }

    private void ask(BrokerFetches broker, List<ReadPartition> due) {
        List<TopicPartition> lost =
                due.stream().filter(one -> one.needsReset).map(one -> one.id).toList();
        if (!lost.isEmpty()) {
            broker.findResets(lost, this::reset);
        } else if (!due.isEmpty()) {
            Map<TopicPartition, FetchRequest.PartitionData> wanted = new LinkedHashMap<>();
            Map<TopicPartition, Leaders.Leader> asked = new HashMap<>();
            for (ReadPartition partition : due) {
                Leaders.Leader leader = Objects.requireNonNull(leaders.of(partition.id));
                asked.put(partition.id, leader);
                wanted.put(partition.id, partition.request(leader, options.partitionBytes()));
            }
            broker.fetch(
                    due.stream().allMatch(one -> one.end.isPresent()),
                    wanted,
                    answers -> wanted.forEach((id, request) -> {
                        ReadPartition partition = partitions.get(id);
                        if (partition != null
                                && partition.fetched == null
                                && partition.position() == request.fetchOffset) {
                            take(partition, Objects.requireNonNull(asked.get(id)), request, answers.get(id), broker);
                        }
                    }));
        }
    }

    private void take(
            ReadPartition partition,
            Leaders.Leader leader,
            FetchRequest.PartitionData request,
            FetchResponseData.@Nullable PartitionData answer,
            BrokerFetches broker) {
        if (!leaders.accepts(partition.id.topic(), leader.topicId()) || partition.ignores(request)) {
            broker.endSession();
            return;
        }
        if (answer == null) {
            // A session leaves a partition out whose end it has told before.
            if (partition.end.isEmpty()) {
                broker.endSession();
            }
            return;
        }
        Errors error = Errors.forCode(answer.errorCode());
        if (error == Errors.OFFSET_OUT_OF_RANGE && request.lastFetchedEpoch.isPresent()) {
            // The leader may only lack the epoch. The next fetch names none.
            partition.answeredBy(leader);
        } else if (error == Errors.OFFSET_OUT_OF_RANGE) {
            lost(partition, OptionalLong.empty());
        } else if (error != Errors.NONE) {
            retry(partition, error);
        } else if (FetchResponse.isDivergingEpoch(answer)) {
            lost(partition, OptionalLong.of(answer.divergingEpoch().endOffset()));
        } else {
            partition.answeredBy(leader);
            accept(partition, answer);
        }
    }

    private void accept(ReadPartition partition, FetchResponseData.PartitionData answer) {
        OptionalLong end = OptionalLong.of(
                options.isolation() == IsolationLevel.READ_COMMITTED
                        ? answer.lastStableOffset()
                        : answer.highWatermark());
        hasNews |= !end.equals(partition.end);
        partition.end = end;
        if (FetchResponse.recordsSize(answer) > 0) {
            partition.fetched = new FetchedBatches(partition.id, answer, partition.position(), buffers);
            arrived.add(partition);
            partitions.remove(partition.id);
            partitions.put(partition.id, partition);
        }
    }

    /** The log lacks the position, or has other records from {@code divergence} on. */
    private void lost(ReadPartition partition, OptionalLong divergence) {
        if (options.reset() == RecordReader.Reset.NONE) {
            partition.dueMs = FetchingReader.nowMs() + Leaders.RETRY_MS;
            fail(new OffsetOutOfRangeException(Map.of(partition.id, partition.position())));
        } else if (divergence.isPresent()) {
            move(partition, Math.min(divergence.getAsLong(), partition.position()));
        } else {
            partition.needsReset = true;
        }
    }

    private void reset(TopicPartition id, ListOffsetsPartitionResponse answer) {
        ReadPartition partition = partitions.get(id);
        if (partition == null || !partition.needsReset) {
            return;
        }
        if (answer.errorCode() == Errors.NONE.code()) {
            move(partition, answer.offset());
        } else {
            retry(partition, Errors.forCode(answer.errorCode()));
        }
    }

    private void move(ReadPartition partition, long offset) {
        partition.moveTo(offset);
        hasNews = true;
        moved.accept(partition.id, offset);
    }

    private void retry(ReadPartition partition, Errors error) {
        partition.dueMs = FetchingReader.nowMs() + Leaders.RETRY_MS;
        if (error == Errors.TOPIC_AUTHORIZATION_FAILED) {
            fail(new TopicAuthorizationException(Set.of(partition.id.topic())));
        } else if (error == Errors.CORRUPT_MESSAGE
                || !(error == Errors.UNKNOWN_SERVER_ERROR || error.exception() instanceof RetriableException)) {
            fail(new KafkaException(
                    "Cannot read " + partition.id + " at offset " + partition.position() + ": " + error.message()));
        } else {
            leaders.doubt();
        }
    }
}
