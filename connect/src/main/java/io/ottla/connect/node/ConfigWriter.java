package io.ottla.connect.node;

import io.ottla.clients.ClusterClients;
import io.ottla.connect.state.Entry;
import io.ottla.parts.worker.Threads;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the changes of all nodes to the config topic. All nodes use one transactional id. A change is decided
 * after taking that id and reading to the end, so its commit succeeds only if no other node wrote in between.
 */
final class ConfigWriter {
    private static final long RETRY_FOR_MS = 30_000;
    private static final int TRANSACTION_TIMEOUT_MS = 10_000;

    private final ClusterClients clients;
    private final EntryLog topic;
    private final Map<String, Object> settings = new HashMap<>(EntryLog.QUICK_RETRIES);
    private @Nullable Producer<byte[], byte[]> producer;

    ConfigWriter(ClusterClients clients, EntryLog topic, String group) {
        this.clients = clients;
        this.topic = topic;
        // Brokers keep its state durable, and know it by its start.
        settings.put("transactional.id", "connect-cluster-" + group);
        settings.put("transaction.timeout.ms", TRANSACTION_TIMEOUT_MS);
        // A request to a hung node must end in time for another attempt.
        settings.put("request.timeout.ms", 3_000);
        settings.put("max.block.ms", EntryLog.TIMEOUT.toMillis());
    }

    /** Writes the decided records and reads them back. The decision is repeated after a conflict. */
    void write(Supplier<List<Entry>> decision) {
        topic.readBack(commitWithRetries(decision, Threads.nowMs() + RETRY_FOR_MS));
    }

    private synchronized List<Future<RecordMetadata>> commitWithRetries(
            Supplier<List<Entry>> decision, long deadlineMs) {
        for (int attempt = 0; ; attempt++) {
            try {
                return commit(decision);
            } catch (KafkaException | IllegalStateException e) {
                Optional.ofNullable(producer).ifPresent(failed -> failed.close(Duration.ZERO));
                producer = null;
                if (e instanceof RecordTooLargeException || e.getCause() instanceof RecordTooLargeException) {
                    throw HttpError.of(413, "The configuration is larger than a record of the config topic may be");
                }
                if (e instanceof AuthorizationException || Threads.nowMs() > deadlineMs) {
                    throw e;
                }
                Threads.pause(ThreadLocalRandom.current().nextLong(1 + 250L * attempt));
            }
        }
    }

    private List<Future<RecordMetadata>> commit(Supplier<List<Entry>> decision) {
        Producer<byte[], byte[]> writer = producer;
        if (writer == null) {
            writer = clients.producer("connect-configs", settings);
            producer = writer;
            writer.initTransactions();
        }
        topic.catchUp();
        List<Entry> entries = decision.get();
        if (entries.isEmpty()) {
            return List.of();
        }
        writer.beginTransaction();
        List<Future<RecordMetadata>> sent = topic.send(writer, entries);
        writer.commitTransaction();
        return sent;
    }
}
