package io.ottla.clients.read;

import io.ottla.clients.BrokerConnection;
import io.ottla.clients.BrokerConnections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.clients.FetchSessionHandler;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/** The connection and the fetch session of a reader at one broker. It has one request under way at a time. */
final class BrokerFetches {
    /** The last version that names topics. Readers know partitions by name, as consumers do. */
    private static final short FETCH_VERSION = 12;

    private static final int TIMEOUT_MS = 30_000;
    private static final long OVERDUE_MS = 2_000;
    private static final long UNUSED_MS = 300_000;

    private final BrokerConnections connections;
    private final Node broker;
    private final RecordReader.Options options;
    private final Consumer<KafkaException> failed;
    private final FetchSessionHandler session;
    private @Nullable BrokerConnection connection;
    private boolean asking;
    private long askedMs = FetchingReader.nowMs();
    private long dueMs = Long.MIN_VALUE;
    private long throttledUntilMs = Long.MIN_VALUE;

    BrokerFetches(
            BrokerConnections connections, Node broker, RecordReader.Options options, Consumer<KafkaException> failed) {
        this.connections = connections;
        this.broker = broker;
        this.options = options;
        this.failed = failed;
        this.session = new FetchSessionHandler(new LogContext(), broker.id());
    }

    boolean canAsk(long nowMs) {
        return !asking && nowMs >= dueMs && !isThrottled(nowMs);
    }

    /** Whether the broker may hang, so that its partitions may have other leaders. */
    boolean isOverdue(long nowMs) {
        return asking && nowMs - askedMs > options.maxWaitMs() + OVERDUE_MS;
    }

    boolean isThrottled(long nowMs) {
        return nowMs < throttledUntilMs;
    }

    /** {@code answered} gets the partitions that the broker has news of. Unless it {@code mayWait}, the broker answers at once. */
    void fetch(
            boolean mayWait,
            Map<TopicPartition, FetchRequest.PartitionData> wanted,
            Consumer<Map<TopicPartition, FetchResponseData.PartitionData>> answered) {
        FetchSessionHandler.Builder builder = session.newBuilder();
        wanted.forEach(builder::add);
        FetchSessionHandler.FetchRequestData plan = builder.build();
        send(
                FetchRequest.Builder.forConsumer(FETCH_VERSION, mayWait ? options.maxWaitMs() : 0, 1, plan.toSend())
                        .isolationLevel(options.isolation())
                        .setMaxBytes(options.fetchBytes())
                        .metadata(plan.metadata())
                        .removed(plan.toForget()),
                FetchResponse.class,
                response -> {
                    if (session.handleResponse(response, FETCH_VERSION)) {
                        answered.accept(response.responseData(Map.of(), FETCH_VERSION));
                    } else {
                        dueMs = FetchingReader.nowMs() + Leaders.RETRY_MS;
                    }
                });
    }

    /** Asks where these partitions begin, or where they end if that is the reader's reset. */
    void findResets(
            List<TopicPartition> partitions, BiConsumer<TopicPartition, ListOffsetsPartitionResponse> answered) {
        long which = options.reset() == RecordReader.Reset.LATEST
                ? ListOffsetsRequest.LATEST_TIMESTAMP
                : ListOffsetsRequest.EARLIEST_TIMESTAMP;
        Map<TopicPartition, ListOffsetsPartition> wanted = new HashMap<>();
        partitions.forEach(one -> wanted.put(
                one,
                new ListOffsetsPartition().setPartitionIndex(one.partition()).setTimestamp(which)));
        send(
                ListOffsetsRequest.Builder.forConsumer(false, options.isolation())
                        .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(wanted))
                        .setTimeoutMs(Leaders.TIMEOUT_MS),
                ListOffsetsResponse.class,
                response -> response.topics()
                        .forEach(topic -> topic.partitions()
                                .forEach(answer -> answered.accept(
                                        new TopicPartition(topic.name(), answer.partitionIndex()), answer))));
    }

    private <T extends AbstractResponse> void send(
            AbstractRequest.Builder<?> request, Class<T> type, Consumer<T> answered) {
        if (connection == null || connection.failure().isPresent()) {
            connection = connections.open(broker);
        }
        asking = true;
        askedMs = FetchingReader.nowMs();
        connection.send(
                request,
                TIMEOUT_MS,
                type,
                response -> {
                    asking = false;
                    throttledUntilMs = FetchingReader.nowMs() + response.throttleTimeMs();
                    answered.accept(response);
                },
                failure -> {
                    asking = false;
                    dueMs = FetchingReader.nowMs() + Leaders.RETRY_MS;
                    session.handleError(failure);
                    failed.accept(failure);
                });
    }

    /** The next fetch begins a new session, so the broker answers for all its partitions. */
    void endSession() {
        session.handleError(new KafkaException("the reader needs the end of a partition again"));
    }

    /** Ends the connection of a broker that has led none of the reader's partitions for a while. */
    boolean closeIfUnused(long nowMs) {
        boolean unused = !asking && !isThrottled(nowMs) && nowMs - askedMs > UNUSED_MS;
        if (unused && connection != null) {
            connection.close();
        }
        return unused;
    }
}
