package io.ottla.connect.offsets;

import io.ottla.clients.ExistingTopic;
import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.definition.ClientFactory;
import io.ottla.connect.definition.PluginEnvironment;
import io.ottla.connect.run.PluginTimer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;

/** One offsets topic with all its partitions. It connects at first use and reads only on demand. Thread-safe. */
public final class OffsetTopic implements AutoCloseable {
    /** Longer than a transaction's default timeout, since an open transaction delays the read. */
    private static final long STALL_TIMEOUT_MS = 90_000;

    final String name;
    final OffsetTable table = new OffsetTable();
    private final Lazy<Admin> admin;
    private final Lazy<Producer<byte[], byte[]>> producer;
    private final Lazy<Consumer<byte[], byte[]>> consumer;
    private volatile boolean closed;

    OffsetTopic(
            String name,
            ClientFactory clients,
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
        admin = new Lazy<>(() -> clients.admin(adminSettings));
        producer = new Lazy<>(() -> clients.producer(writing));
        consumer = new Lazy<>(() -> clients.consumer(reading));
    }
    /** The worker's topic, which must exist, accessed with the worker's own credentials. */
    public static OffsetTopic ofWorker(PluginEnvironment environment) {
        Map<String, String> settings = new HashMap<>(environment.settings().values());
        settings.keySet()
                .removeIf(key -> !key.matches("(bootstrap|security|ssl|sasl|client|request|retry|reconnect)\\..*"));
        settings.put("client.id", environment.settings().groupId() + "-offsets");
        return new OffsetTopic(
                environment.settings().text("offset.storage.topic", "connect-offsets"),
                environment.clients(),
                settings,
                settings,
                settings);
    }
    /** Reads to the high watermarks. The last stable offset could hide commits behind another task's open transaction. */
    synchronized OffsetTable readToEnd() {
        Consumer<byte[], byte[]> reader = consumer.get();
        long progressMs = PluginTimer.nowMs();
        while (reader.assignment().isEmpty()) {
            List<PartitionInfo> partitions = reader.partitionsFor(name);
            if (partitions.isEmpty()) {
                checkProgress(progressMs);
                Utils.sleep(100);
            } else {
                reader.assign(partitions.stream()
                        .map(info -> new TopicPartition(name, info.partition()))
                        .toList());
            }
        }
        var ends = BrokerCalls.await(
                ExistingTopic.endOffsets(admin.get(), reader.assignment(), IsolationLevel.READ_UNCOMMITTED),
                "find the end of topic " + name);
        while (ends.entrySet().stream().anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
            checkProgress(progressMs);
            ConsumerRecords<byte[], byte[]> records = reader.poll(Duration.ofMillis(50));
            records.forEach(table::apply);
            if (!records.isEmpty()) {
                progressMs = PluginTimer.nowMs();
            }
        }
        return table;
    }

    private void checkProgress(long sinceMs) {
        if (closed || PluginTimer.nowMs() - sinceMs > STALL_TIMEOUT_MS) {
            throw new ConnectException(
                    "cannot read topic " + name + " to its end; check that it exists and has no open transaction");
        }
    }

    void write(String connector, Map<Map<String, ?>, Map<String, ?>> offsets, Duration timeout) {
        List<Future<RecordMetadata>> writes = table.records(name, connector, offsets).stream()
                .map(record -> producer.get().send(record))
                .toList();
        writes.forEach(write -> BrokerCalls.await(write, "write offsets to topic " + name, timeout));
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
