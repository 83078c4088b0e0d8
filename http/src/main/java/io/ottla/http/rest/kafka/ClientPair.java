package io.ottla.http.rest.kafka;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.settings.RestSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;

/** The admin client and the producer of one principal, each created at first use. Thread-safe. */
public final class ClientPair {
    private final RestSettings settings;
    private final ClusterClients clients;
    private final ProducerBuffers buffers;
    private ProducerBuffers.@Nullable Of held;
    private @Nullable Admin admin;
    private @Nullable Producer<byte[], byte[]> producer;
    private boolean closed;

    /** Each client is created at its first use. */
    public ClientPair(RestSettings settings, ClusterClients clients, ProducerBuffers buffers) {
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

    /** The producer; it acknowledges what all replicas in sync have. This may block until there is room for a record. */
    Producer<byte[], byte[]> producer() {
        Producer<byte[], byte[]> open;
        ProducerBuffers.Of own;
        synchronized (this) {
            open = openProducer();
            own = Objects.requireNonNull(held);
        }
        own.makeRoom();
        return open;
    }

    private Producer<byte[], byte[]> openProducer() {
        Producer<byte[], byte[]> known = producer;
        if (known == null) {
            requireOpen();
            Map<String, Object> config = new HashMap<>();

            config.put("max.block.ms", settings.maxBlock().toMillis());
            config.put("metadata.max.age.ms", 30_000);
            config.put("max.request.size", 16 << 20);
            config.put("delivery.timeout.ms", KafkaClients.DELIVERY_TIMEOUT_MS);
            config.put("request.timeout.ms", KafkaClients.DELIVERY_TIMEOUT_MS / 2);
            config.put("buffer.memory", KafkaClients.BUFFER_BYTES);
            config.put("batch.size", 64 << 10);
            known = clients.producer("ottla-rest-producer", config);
            producer = known;
            held = buffers.of(known, KafkaClients.BUFFER_BYTES);
        }
        return known;
    }

    /** Closes the clients that were created. */
    public synchronized void close(Duration timeout) {
        closed = true;
        if (admin != null) {
            admin.close(timeout);
        }
        if (producer != null) {
            producer.close(timeout);
        }
        if (held != null) {
            held.release();
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the REST proxy is closed");
        }
    }
}
