package io.ottla.connect.offsets;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.definition.HostSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The offsets of one source connector: in its own topic if it has one, with the worker's topic as fallback (KIP-618). */
public final class SourceOffsets implements OffsetStorageReader, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SourceOffsets.class);
    private final String connector;
    private final OffsetTopic shared;
    private final Optional<OffsetTopic> own;
    private final Duration timeout;
    private final Map<Map<String, ?>, Map<String, ?>> lastRead = new HashMap<>();

    /** Creates the connector's own topic if it needs one. */
    public SourceOffsets(ConnectorDefinition connector, OffsetTopic shared) {
        this.connector = connector.name();
        this.shared = shared;
        this.timeout = connector.environment().settings().commitTimeout();
        this.own = ownTopic(connector, shared.name);
    }

    private static Optional<OffsetTopic> ownTopic(ConnectorDefinition connector, String sharedName) {
        HostSettings worker = connector.environment().settings();
        String named = connector.text("offsets.storage.topic");
        String name = named.isEmpty() ? sharedName : named;
        String clientId = "connector-offsets-" + connector;
        Map<String, String> producer = connector.producerSettings(clientId);
        boolean sameCluster = connector.owner().isUsedBy(producer)
                || worker.text("bootstrap.servers", "").equals(producer.get("bootstrap.servers"));
        if ((sameCluster && name.equals(sharedName)) || (named.isEmpty() && !worker.exactlyOnce())) {
            return Optional.empty();
        }
        try (Admin admin = connector.newAdmin()) {
            BrokerCalls.ensureTopic(
                    admin,
                    new NewTopic(name, (int) worker.number("offset.storage.partitions", 25), (short)
                                    worker.number("offset.storage.replication.factor", -1))
                            .configs(Map.of("cleanup.policy", "compact")));
        }
        return Optional.of(new OffsetTopic(
                name,
                connector.environment().clients(),
                connector.environment().plugins().workerLoader(),
                connector.adminSettings(),
                producer,
                connector.consumerSettings(clientId)));
    }

    @Override
    public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
        return offsets(Collections.singletonList(partition)).get(partition);
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        Map<Map<String, T>, Map<String, Object>> found = new HashMap<>();
        for (OffsetTable table : read()) {
            partitions.forEach(partition -> found.putIfAbsent(partition, table.offset(connector, partition)));
        }
        synchronized (lastRead) {
            // The plugin may change the maps that it gets.
            found.forEach((partition, offset) ->
                    lastRead.put(partition, offset == null ? offset : new LinkedHashMap<>(offset)));
        }
        return found;
    }

    /** Whether the plugin has read offsets since the last {@link #takeRead}. */
    public boolean wereRead() {
        synchronized (lastRead) {
            return !lastRead.isEmpty();
        }
    }

    /** Hands over the offsets that the plugin has read since the last call. A partition without one has null. */
    public void takeRead(BiConsumer<Map<String, ?>, Map<String, ?>> taker) {
        synchronized (lastRead) {
            lastRead.forEach(taker);
            lastRead.clear();
        }
    }

    List<OffsetEntry> all() {
        Map<Map<String, Object>, OffsetEntry> found = new LinkedHashMap<>();
        for (OffsetTable table : read()) {
            table.partitions(connector)
                    .forEach(partition -> found.putIfAbsent(
                            partition, new OffsetEntry(partition, table.offset(connector, partition))));
        }
        return List.copyOf(found.values());
    }

    List<OffsetTable> read() {
        return Stream.concat(own.stream(), Stream.of(shared))
                .map(OffsetTopic::readToEnd)
                .toList();
    }
    /** Writes offsets and waits for the broker. */
    public void write(Map<Map<String, ?>, Map<String, ?>> offsets) {
        withCopy(offsets, () -> own.orElse(shared).write(connector, offsets, timeout));
    }
    /** Adds offsets to the producer's open transaction and commits it. */
    public void commitTransaction(Map<Map<String, ?>, Map<String, ?>> offsets, Producer<byte[], byte[]> producer) {
        OffsetTopic topic = own.orElse(shared);
        withCopy(offsets, () -> {
            topic.table.records(topic.name, connector, offsets).forEach(producer::send);
            producer.commitTransaction();
        });
    }

    private void withCopy(Map<Map<String, ?>, Map<String, ?>> offsets, Runnable write) {
        if (own.isEmpty()) {
            write.run();
            return;
        }
        // Deletions reach the fallback first. Otherwise its old offset would reappear after a crash.
        Map<Map<String, ?>, Map<String, ?>> deletions = new HashMap<>(offsets);
        deletions.values().removeIf(Objects::nonNull);
        shared.write(connector, deletions, timeout);
        write.run();
        try {
            shared.write(connector, offsets, timeout);
        } catch (KafkaException e) {
            log.warn("connector {}: offsets were committed but not copied: {}", connector, e.getMessage());
        }
    }

    @Override
    public void close() {
        own.ifPresent(OffsetTopic::close);
    }
}
