package io.ottla.connect.offsets;

import io.ottla.clients.TopicState;
import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.definition.ClientFactory;
import io.ottla.connect.definition.ConnectorKeys;
import io.ottla.connect.definition.HostSettings;
import io.ottla.connect.definition.PluginEnvironment;
import io.ottla.parts.worker.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** One offsets topic with all its partitions. It connects at first use and reads only on demand. Thread-safe. */
public final class OffsetTopic implements AutoCloseable {
    /** Longer than a transaction's default timeout, since an open transaction delays the read. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(90);

    /** Far below the day for which a topic keeps the tombstones of offsets that were reset. */
    private static final Duration LONG_PAUSE = Duration.ofHours(1);

    final String name;
    final OffsetTable table = new OffsetTable();
    private final Lazy<Admin> admin;
    private final Lazy<Producer<byte[], byte[]>> producer;
    private final Lazy<Consumer<byte[], byte[]>> consumer;
    private @Nullable TopicState state;
    private volatile boolean closed;

    OffsetTopic(
            String name,
            ClientFactory clients,
            ClassLoader loader,
            Map<String, String> adminSettings,
            Map<String, String> producerSettings,
            Map<String, String> consumerSettings) {
        this.name = name;
        Map<String, String> writing = new HashMap<>(producerSettings);
        writing.putAll(Map.of(
                "acks",
                "all",
                "linger.ms",
                "0",
                "max.in.flight.requests.per.connection",
                "1",
                "max.block.ms",
                "10000"));
        Map<String, String> reading = new HashMap<>(consumerSettings);
        reading.keySet().removeAll(Set.of("group.id", "group.instance.id", "enable.auto.commit"));
        reading.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                "false",
                "fetch.max.wait.ms",
                "50"));
        // A task's fail-over waits for these clients to give up a leader that hangs.
        Map<String, String> asking = new HashMap<>(adminSettings);
        for (Map<String, String> settings : List.of(reading, asking)) {
            settings.putIfAbsent("request.timeout.ms", "3000");
            settings.putIfAbsent("socket.connection.setup.timeout.ms", "1500");
        }
        admin = new Lazy<>(loader, () -> clients.admin(asking));
        producer = new Lazy<>(loader, () -> clients.producer(writing));
        consumer = new Lazy<>(loader, () -> clients.consumer(reading));
    }
    /** The worker's topic, which must exist, accessed with the worker's own credentials or the node's ticket for it. */
    public static OffsetTopic ofWorker(PluginEnvironment environment) {
        Map<String, String> settings = new HashMap<>(environment.settings().values());
        settings.keySet()
                .removeIf(key -> !key.matches("(bootstrap|security|ssl|sasl|client|request|retry|reconnect)\\..*"));
        Map<String, String> login = ConnectorKeys.below(environment.settings().values(), HostSettings.OFFSETS_LOGIN);
        if (!login.isEmpty()) {
            settings.keySet().removeIf(key -> key.matches("(security|ssl|sasl)\\..*"));
            settings.putAll(login);
        }
        settings.put("client.id", environment.settings().groupId() + "-offsets");
        return new OffsetTopic(
                environment.settings().text("offset.storage.topic", "connect-offsets"),
                environment.clients(),
                environment.plugins().workerLoader(),
                settings,
                settings,
                settings);
    }
    /** The table with every committed offset, also those behind another task's open transaction. */
    synchronized OffsetTable readToEnd() {
        Consumer<byte[], byte[]> reader = consumer.get();
        if (state == null) {
            state = new TopicState(reader, awaitPartitions(reader), STALL_TIMEOUT, table)
                    .startingOverAfter(pause -> pause.compareTo(LONG_PAUSE) > 0);
        }
        try {
            state.readToEnd(admin.get(), () -> closed);
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            throw new ConnectException("cannot read topic " + name + " to its end: " + e.getMessage(), e);
        }
        return table;
    }

    /** A broker may learn of a new topic late. */
    private List<TopicPartition> awaitPartitions(Consumer<byte[], byte[]> reader) {
        long deadlineMs = Threads.nowMs() + STALL_TIMEOUT.toMillis();
        while (!closed && Threads.nowMs() < deadlineMs) {
            List<TopicPartition> partitions = TopicState.partitionsOf(reader, name);
            if (!partitions.isEmpty()) {
                return partitions;
            }
            Threads.pause(100);
        }
        throw new ConnectException("cannot read topic " + name + " to its end; check that it exists");
    }

    void write(String connector, Map<Map<String, ?>, Map<String, ?>> offsets, Duration timeout) {
        Producer<byte[], byte[]> writer = producer.get();
        List<Future<RecordMetadata>> writes = new ArrayList<>();
        var records = table.records(name, connector, offsets);
        boolean usable = false;
        try {
            records.forEach(record -> writes.add(writer.send(record)));
            writes.forEach(write -> BrokerCalls.await(write, "write offsets to topic " + name, timeout));
            usable = true;
        } finally {
            // A later retry could overwrite what an operator or the task's successor has written since. A producer
            // that takes no record may have failed for good.
            if (!usable && (writes.isEmpty() || !writes.stream().allMatch(Future::isDone))) {
                producer.discard(writer);
                writer.close(Duration.ZERO);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        producer.close(client -> client.close(Duration.ZERO));
        admin.close(client -> client.close(Duration.ZERO));
        synchronized (this) {
            consumer.close(client -> client.close(CloseOptions.timeout(Duration.ZERO)));
        }
    }
}
