package io.ottla.clients;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link BackgroundReader} for a {@link CompactedTopic}, and writes to its topic with a barrier. It has its own
 * producer, so users' records cannot delay its writes. Stages complete on client threads: do not block in them.
 * Thread-safe.
 */
public final class TopicFollower implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TopicFollower.class);

    private static final int FETCH_WAIT_MS = 500;
    private static final int MAX_QUEUED_WRITES = 10_000;

    private final CompactedTopic topic;
    private final Duration timeout;
    private final Admin admin;
    private final Producer<byte[], byte[]> producer;
    private final Consumer<byte[], byte[]> consumer;
    private final BackgroundReader reader;
    private final ThreadPoolExecutor writes;

    private TopicFollower(
            ClusterClients clients,
            String name,
            Admin admin,
            CompactedTopic topic,
            Duration timeout,
            TopicState.Builder builder) {
        this.topic = topic;
        this.timeout = timeout;
        this.admin = admin;
        int millis = (int) timeout.toMillis();
        producer = clients.producer(
                name,
                Map.of(
                        "linger.ms",
                        0,
                        "max.block.ms",
                        millis,
                        "delivery.timeout.ms",
                        millis,
                        "request.timeout.ms",
                        millis / 2));
        consumer = clients.consumer(name, TopicState.consumerSettings(FETCH_WAIT_MS, timeout));
        reader = new BackgroundReader(new TopicState(consumer, List.of(topic.partition()), timeout, builder), timeout);
        writes = new ThreadPoolExecutor(
                0,
                1,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_QUEUED_WRITES),
                task -> daemon(task, name + "-writer"));
    }

    /**
     * Creates the topic if necessary and starts following it. Does not block.
     *
     * @param name the client id and the thread's name
     * @param builder called on the follower's thread
     */
    public static CompletionStage<TopicFollower> start(
            ClusterClients clients, String name, CompactedTopic topic, Duration timeout, TopicState.Builder builder) {
        CompletableFuture<TopicFollower> started = new CompletableFuture<>();
        Runnable run = () -> {
            try (Admin admin = clients.admin(name, timeout)) {
                topic.ensure(admin);
                TopicFollower follower = new TopicFollower(clients, name, admin, topic, timeout, builder);
                started.complete(follower);
                follower.follow();
            } catch (RuntimeException e) {
                if (!started.completeExceptionally(e)) {
                    log.error("stopped following topic {}", topic.name(), e);
                }
            }
        };
        daemon(run, name).start();
        return started;
    }

    /** Completes when the state holds everything that any node wrote before this call. */
    public CompletionStage<Void> upToDate() {
        return ExistingTopic.endOffsets(admin, List.of(topic.partition()), IsolationLevel.READ_COMMITTED)
                .thenCompose(ends -> reader.reached(topic.partition(), requireNonNull(ends.get(topic.partition()))));
    }

    /** Writes a record. Completes when the state holds it and all records before it. */
    public CompletionStage<Void> write(ProducerRecord<byte[], byte[]> record) {
        CompletableFuture<Long> written = new CompletableFuture<>();
        Runnable send = () -> producer.send(record, (metadata, failure) -> {
            if (failure == null) {
                written.complete(metadata.offset() + 1);
            } else {
                written.completeExceptionally(failure);
            }
        });
        return CompletableFuture.runAsync(send, writes)
                .thenCompose(sent -> written)
                .thenCompose(next -> reader.reached(topic.partition(), next));
    }

    private void follow() {
        try {
            reader.run(() -> consumer.partitionsFor(topic.name(), timeout).isEmpty()
                    && topic.ensure(admin).isNew());
        } finally {
            writes.shutdown();
            producer.close(Duration.ZERO);
        }
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void close() {
        reader.stop();
    }
}
