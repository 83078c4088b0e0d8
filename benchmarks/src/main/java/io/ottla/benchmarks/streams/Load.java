package io.ottla.benchmarks.streams;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes the input of an application and times its output. */
final class Load implements AutoCloseable {
    static final int PARTITIONS = 4;
    static final int KEYS = 20_000;
    /** A prime, so that its multiples visit all keys in a scattered order. */
    private static final long KEY_STEP = 1_000_003;

    private static final long SETTLE_MS = 3000;
    private static final long LATENCY_MS = 6000;

    private final KafkaProducer<String, byte[]> producer;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final byte[] value;
    private long sentUntilMs;

    Load(String bootstrap) {
        this(bootstrap, 1024);
    }

    Load(String bootstrap, int valueBytes) {
        value = new byte[valueBytes];
        producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap, "batch.size", 256 << 10, "linger.ms", 2),
                new StringSerializer(),
                new ByteArraySerializer());
        consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap, "allow.auto.create.topics", false),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        new Random(1).nextBytes(value);
    }

    /** Writes records whose timestamps are 1 ms apart and end at the given time. */
    void fill(String topic, long records, long keys, long endMs) throws InterruptedException {
        for (long time = endMs - records; time < endMs; time++) {
            send(topic, time, keys);
        }
        producer.flush();
        awaitRecords(topic, records);
    }

    private void send(String topic, long timestamp, long keys) {
        producer.send(new ProducerRecord<>(topic, null, timestamp, "key" + timestamp * KEY_STEP % keys, value));
    }

    void awaitRecords(String topic, long records) throws InterruptedException {
        while (consumer.endOffsets(partitions(topic)).values().stream()
                        .mapToLong(Long::longValue)
                        .sum()
                < records) {
            Thread.sleep(200);
        }
    }

    static List<TopicPartition> partitions(String topic) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
    }

    /** Sends the steady load, and reads no results. */
    void sendFor(String input, Duration time) throws InterruptedException {
        sentUntilMs = System.currentTimeMillis();
        for (long endMs = sentUntilMs + time.toMillis(); sentUntilMs < endMs; Thread.sleep(2)) {
            sendWhatIsDue(input);
        }
    }

    /** Starts the steady load and discards the first results. */
    private void begin(String input, String output) {
        consumer.assign(partitions(output));
        consumer.seekToEnd(consumer.assignment());
        consumer.assignment().forEach(partition -> consumer.position(partition));
        sentUntilMs = System.currentTimeMillis();
        for (long endMs = sentUntilMs + SETTLE_MS; sentUntilMs < endMs; ) {
            exchange(input);
        }
    }

    private ConsumerRecords<byte[], byte[]> exchange(String input) {
        sendWhatIsDue(input);
        return consumer.poll(Duration.ofMillis(2));
    }

    /** Sends one record for each millisecond that has passed, stamped with the time when it was due. */
    private void sendWhatIsDue(String input) {
        for (long nowMs = System.currentTimeMillis(); sentUntilMs < nowMs; sentUntilMs++) {
            send(input, sentUntilMs, KEYS);
        }
    }

    /** Each key occurs once in the measured span, so each record has one result, however late. */
    double p99Ms(String input, String output) throws IOException, InterruptedException {
        // The write-back of the backlog must not fall into the measurement.
        new ProcessBuilder("sync").start().waitFor();
        begin(input, output);
        long fromMs = sentUntilMs;
        List<Long> latencies = new ArrayList<>();
        while (latencies.size() < LATENCY_MS) {
            if (sentUntilMs - fromMs > KEYS) {
                throw new IllegalStateException(
                        "Only " + latencies.size() + " of " + LATENCY_MS + " results reached " + output);
            }
            for (var result : exchange(input)) {
                if (result.timestamp() >= fromMs && result.timestamp() < fromMs + LATENCY_MS) {
                    latencies.add(System.currentTimeMillis() - result.timestamp());
                }
            }
        }
        consumer.unsubscribe();
        Collections.sort(latencies);
        return latencies.get(latencies.size() * 99 / 100);
    }

    /** The longest silence of any output partition, until all have results of records sent after the kill. */
    double longestGapSeconds(String input, String output, Runnable kill) {
        begin(input, output);
        long[] lastMs = new long[PARTITIONS];
        Arrays.fill(lastMs, System.currentTimeMillis());
        kill.run();
        long killedMs = System.currentTimeMillis();
        long longestMs = 0;
        Set<Integer> resumed = new HashSet<>();
        while (resumed.size() < PARTITIONS) {
            for (var result : exchange(input)) {
                long nowMs = System.currentTimeMillis();
                longestMs = Math.max(longestMs, nowMs - lastMs[result.partition()]);
                lastMs[result.partition()] = nowMs;
                if (result.timestamp() > killedMs) {
                    resumed.add(result.partition());
                }
            }
        }
        consumer.unsubscribe();
        return longestMs / 1000.0;
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
