package io.ottla.http.rest.kafka;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.settings.RestSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;

/** The admin client and the producers of one principal, each created at first use. Thread-safe. */
public final class ClientPair {
    static final String PRODUCER_ID = "ottla-rest-producer";

    private final RestSettings settings;
    private final ClusterClients clients;
    private final ProducerBuffers buffers;
    private final ProducerLanes lanes;
    private final Map<Integer, Open> producers = new HashMap<>();
    private @Nullable Admin admin;
    private boolean closed;

    private record Open(Producer<byte[], byte[]> producer, ProducerBuffers.Of held) {}

    /** Each client is created at its first use. */
    public ClientPair(RestSettings settings, ClusterClients clients, ProducerBuffers buffers, int maxProducers) {
        this.lanes = new ProducerLanes(maxProducers);
        this.buffers = buffers;
        this.settings = settings;
        this.clients = clients;
    }

    /** The client for administration. */
    synchronized Admin admin() {
        Admin known = admin;
        if (known == null) {
            requireOpen();
            known = clients.admin("ottla-rest-admin", settings.clientTimeout());
            admin = known;
        }
        return known;
    }

    ProducerLanes lanes() {
        return lanes;
    }

    /** The producer of a lane; it acknowledges what all replicas in sync have. This may block until there is room for a record. */
    Producer<byte[], byte[]> producer(int lane) {
        Open open;
        synchronized (this) {
            open = producers.computeIfAbsent(lane, first -> openProducer());
        }
        open.held().makeRoom();
        return open.producer();
    }

    private Open openProducer() {
        requireOpen();
        Map<String, Object> config = new HashMap<>();

        config.put("max.block.ms", settings.maxBlock().toMillis());
        config.put("metadata.max.age.ms", 30_000);
        config.put("max.request.size", 16 << 20);
        config.put("delivery.timeout.ms", KafkaClients.DELIVERY_TIMEOUT_MS);
        config.put("request.timeout.ms", KafkaClients.DELIVERY_TIMEOUT_MS / 2);
        config.put("buffer.memory", KafkaClients.BUFFER_BYTES);
        config.put("batch.size", 64 << 10);
        Producer<byte[], byte[]> producer = clients.producer(PRODUCER_ID, config);
        return new Open(producer, buffers.of(producer, KafkaClients.BUFFER_BYTES));
    }

    /** Closes the clients that were created. */
    public synchronized void close(Duration timeout) {
        closed = true;
        if (admin != null) {
            admin.close(timeout);
        }
        for (Open open : producers.values()) {
            open.producer().close(timeout);
            open.held().release();
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the REST proxy is closed");
        }
    }
}
