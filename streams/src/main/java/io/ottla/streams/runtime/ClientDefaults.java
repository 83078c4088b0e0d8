package io.ottla.streams.runtime;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.streams.StreamsConfig;

/** The client settings in which the engine differs from Kafka Streams. An application's own settings win. */
public final class ClientDefaults {
    private static final int BATCH_BYTES = 64 << 10;
    private static final int LINGER_MS = 10;
    private static final int ADMIN_WAKES_MS = 10_000;

    /** The system sizes the socket buffer. A poll that does not wait reads one buffer, so a small one starves a busy thread. */
    private static final int AUTO_TUNED = -1;

    private ClientDefaults() {}

    /** Larger batches save requests under load, and a shorter linger cuts the latency without load. */
    public static Map<String, Object> producer(StreamsConfig config, String clientId) {
        Map<String, Object> settings = config.getProducerConfigs(clientId);
        settings.putIfAbsent("send.buffer.bytes", AUTO_TUNED);
        if (!settings.containsKey("buffer.memory") && !settings.containsKey("max.request.size")) {
            settings.putIfAbsent("batch.size", BATCH_BYTES);
        }
        Map<String, Object> given = config.originals();
        if (!given.containsKey("linger.ms") && !given.containsKey("producer.linger.ms")) {
            settings.put("linger.ms", LINGER_MS);
        }
        return settings;
    }

    /** An idle admin client notices that a request has timed out only when something wakes it, such as a refresh of its metadata. */
    static Map<String, Object> admin(StreamsConfig config, String clientId) {
        Map<String, Object> settings = config.getAdminConfigs(clientId);
        settings.putIfAbsent("metadata.max.age.ms", ADMIN_WAKES_MS);
        return settings;
    }

    /** A copy of the settings with the defaults of the engine. */
    public static Map<String, Object> consumer(Map<String, Object> given) {
        Map<String, Object> settings = new HashMap<>(given);
        settings.putIfAbsent("receive.buffer.bytes", AUTO_TUNED);
        return settings;
    }
}
