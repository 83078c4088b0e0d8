package io.ottla.connect.pipeline;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.task.TaskScope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A task's producer, which always answers for a record that is too large. Kafka's producer splits a refused batch, but a
 * tiny record fits into the spare bytes beside a large one. It would send those two for ever, so they never share a batch.
 * Thread-safe.
 */
public final class RecordWriter {
    private static final Logger log = LoggerFactory.getLogger(RecordWriter.class);

    /** The most that a batch of one record adds to the key and value. */
    private static final int OVERHEAD_BYTES = 97;

    private static final int HEADER_OVERHEAD_BYTES = 10;
    private static final int TINY_BYTES = OVERHEAD_BYTES + 24;
    private static final int REMEMBERED_TOPICS = 100_000;
    private static final int DESCRIBE_TIMEOUT_MS = 5_000;

    private final Map<String, Topic> topics = new HashMap<>();
    private final TaskScope scope;
    private final Map<String, String> settings;
    private final Producer<byte[], byte[]> producer;
    private final long batchBytes;
    private final long requestBytes;

    /** What may still wait in the producer for a topic, and its {@code max.message.bytes} once that was needed. */
    private static final class Topic {
        boolean hasTiny;
        long largestBytes;
        long limitBytes = -1;
    }

    /** Creates a producer that is closed with the task. */
    public RecordWriter(TaskScope scope, Map<String, String> settings) {
        this.scope = scope;
        this.settings = settings;
        producer = scope.newProducer(settings);
        batchBytes = number("batch.size", 16 << 10);
        requestBytes = Math.min(number("max.request.size", 1 << 20), number("buffer.memory", 32 << 20));
    }

    /** The producer, for everything but {@link #send}. */
    public Producer<byte[], byte[]> producer() {
        return producer;
    }

    /** Sends a record. It may first wait for the answers to earlier ones. */
    public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
        Topic topic = topic(record.topic());
        long bytes = size(record);
        boolean tiny = bytes <= TINY_BYTES;
        // A record that is larger than a batch joins none, but begins its own.
        boolean mayShare = tiny
                ? topic.largestBytes > batchBytes || exceedsLimit(record.topic(), topic.largestBytes)
                : topic.hasTiny && bytes <= batchBytes + OVERHEAD_BYTES && exceedsLimit(record.topic(), bytes);
        if (mayShare) {
            producer.flush();
            topic.hasTiny = false;
            topic.largestBytes = 0;
        }
        topic.hasTiny |= tiny;
        topic.largestBytes = Math.max(topic.largestBytes, bytes);
        return producer.send(record, callback);
    }

    /** Whether neither the producer nor the topic will refuse the record for its size, as far as that is known. */
    public synchronized boolean fits(ProducerRecord<byte[], byte[]> record) {
        long bytes = size(record);
        Topic topic = topic(record.topic());
        if (bytes > topic.limitBytes) {
            topic.limitBytes = -1; // It may have been raised.
        }
        return bytes <= requestBytes && !exceedsLimit(record.topic(), bytes);
    }

    /** The size of a batch with this record alone, without compression and rounded up. */
    public static long size(ProducerRecord<byte[], byte[]> record) {
        long bytes = OVERHEAD_BYTES + length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            bytes += HEADER_OVERHEAD_BYTES + header.key().length() + length(header.value());
        }
        return bytes;
    }

    private static long length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    private Topic topic(String name) {
        if (topics.size() == REMEMBERED_TOPICS && !topics.containsKey(name)) {
            producer.flush();
            topics.clear();
        }
        return topics.computeIfAbsent(name, _ -> new Topic());
    }

    private boolean exceedsLimit(String name, long bytes) {
        if (bytes <= TINY_BYTES) {
            return false;
        }
        Topic topic = topic(name);
        if (topic.limitBytes < 0) {
            topic.limitBytes = readLimit(name);
        }
        return bytes > topic.limitBytes;
    }

    private long readLimit(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        // The producer's address and login, which may differ from those of the connector's admin client.
        try (Admin admin = scope.connector().environment().clients().admin(settings)) {
            Config config = BrokerCalls.await(
                            admin.describeConfigs(
                                            List.of(resource),
                                            new DescribeConfigsOptions().timeoutMs(DESCRIBE_TIMEOUT_MS))
                                    .all(),
                            "describe topic " + topic)
                    .get(resource);
            ConfigEntry limit = config == null ? null : config.get("max.message.bytes");
            return limit == null || limit.value() == null ? Long.MAX_VALUE : Long.parseLong(limit.value());
        } catch (KafkaException e) {
            // Writing does not need the right to read a topic's settings.
            log.debug("task {}: {}", scope.spec(), e.getMessage());
            return Long.MAX_VALUE;
        }
    }

    private long number(String name, long otherwise) {
        String value = settings.get(name);
        return value == null ? otherwise : Long.parseLong(value.strip());
    }
}
