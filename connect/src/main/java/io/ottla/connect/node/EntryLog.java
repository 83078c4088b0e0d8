package io.ottla.connect.node;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.BackgroundReader;
import io.ottla.clients.ClusterClients;
import io.ottla.clients.TopicState;
import io.ottla.connect.state.ConnectJson;
import io.ottla.connect.state.Entry;
import io.ottla.parts.worker.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows all partitions of an internal topic on its own thread, and appends to it. Thread-safe. */
final class EntryLog {
    static final Duration TIMEOUT = Duration.ofSeconds(15);
    /** Clients find a new partition leader quickly, because a task's fail-over waits for them. */
    static final Map<String, Object> QUICK_RETRIES = Map.of(
            "retry.backoff.ms",
            50,
            "retry.backoff.max.ms",
            200,
            "reconnect.backoff.max.ms",
            200,
            "socket.connection.setup.timeout.ms",
            1_500);

    private static final Logger log = LoggerFactory.getLogger(EntryLog.class);

    private final List<TopicPartition> partitions;
    private final String topic;
    private final Admin admin;
    private volatile @Nullable BackgroundReader background;

    interface Reader {
        void apply(long offset, Entry entry);
    }

    EntryLog(List<TopicPartition> partitions, Admin admin) {
        this.partitions = partitions;
        this.topic = partitions.get(0).topic();
        this.admin = admin;
    }

    /** Reads until the clients are closed. */
    void follow(ClusterClients clients, int requestTimeoutMs, Reader reader) {
        Map<String, Object> settings = new HashMap<>(TopicState.consumerSettings(500, TIMEOUT));
        settings.putAll(QUICK_RETRIES);
        settings.put("request.timeout.ms", requestTimeoutMs);
        settings.put("fetch.max.wait.ms", requestTimeoutMs / 4);
        settings.put("auto.offset.reset", "earliest");
        var consumer = clients.consumer("connect-" + topic, settings);
        BackgroundReader started = new BackgroundReader(
                new TopicState(consumer, partitions, TIMEOUT, record -> apply(record, reader)), TIMEOUT);
        background = started;
        Threads.daemon("connect-" + topic, started::run).start();
    }

    /** Waits for every record that was committed before this call. */
    void catchUp() {
        background().awaitEnd(admin);
    }

    List<Future<RecordMetadata>> send(Producer<byte[], byte[]> producer, List<Entry> entries) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (Entry entry : entries) {
            JsonNode value = entry.value();
            sent.add(producer.send(new ProducerRecord<>(
                    topic,
                    entry.key().getBytes(UTF_8),
                    value == null ? null : value.toString().getBytes(UTF_8))));
        }
        return sent;
    }

    /** Waits until the records were written and read back. */
    void readBack(List<Future<RecordMetadata>> sent) {
        for (Future<RecordMetadata> future : sent) {
            RecordMetadata written = result(future);
            background().await(new TopicPartition(topic, written.partition()), written.offset() + 1);
        }
    }

    private void apply(ConsumerRecord<byte[], byte[]> record, Reader reader) {
        JsonNode value = record.value() == null ? null : ConnectJson.parse(new String(record.value(), UTF_8));
        if (record.key() == null || (value != null && !value.isObject())) {
            log.warn("skipped the malformed record at offset {} of {}-{}", record.offset(), topic, record.partition());
        } else {
            reader.apply(record.offset(), new Entry(new String(record.key(), UTF_8), value));
        }
    }

    private BackgroundReader background() {
        return requireNonNull(background, "the topic is not followed yet");
    }
}
