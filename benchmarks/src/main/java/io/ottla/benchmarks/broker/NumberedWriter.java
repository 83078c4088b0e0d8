package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Refusal;
import io.ottla.benchmarks.rig.TimeLimit;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes 2,000 numbered records a second to one partition, on its own thread, by an idempotent producer with {@code acks=all}. */
final class NumberedWriter implements AutoCloseable {
    private static final int RATE = 2_000;
    private static final int RECORD_BYTES = 200;

    private final Clients clients;
    private final TopicPartition partition;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Thread thread = new Thread(this::write, "writer");
    private volatile int sent;
    private volatile int limit = Integer.MAX_VALUE;

    // Only the producer's thread writes these.
    private volatile Exception failure;
    private volatile long longestGapNanos;
    private long lastAckNanos;

    NumberedWriter(Clients clients, String topic) {
        this.clients = clients;
        partition = new TopicPartition(topic, 0);
        producer = clients.producer();
        thread.start();
    }

    private void write() {
        long start = System.nanoTime();
        for (int number = 0; number < limit; number++) {
            while (number > (System.nanoTime() - start) / 1e9 * RATE) {
                LockSupport.parkNanos(1_000_000);
            }
            byte[] value = ByteBuffer.allocate(RECORD_BYTES).putInt(number).array();
            producer.send(
                    new ProducerRecord<>(partition.topic(), 0, null, value), (metadata, error) -> acknowledged(error));
            sent = number + 1;
        }
        producer.flush();
    }

    private void acknowledged(Exception error) {
        long now = System.nanoTime();
        if (error != null) {
            failure = error;
        } else if (lastAckNanos != 0) {
            longestGapNanos = Math.max(longestGapNanos, now - lastAckNanos);
        }
        lastAckNanos = now;
    }

    /** Writes for so many more seconds, and waits until all is acknowledged. */
    void finishAfter(int seconds) throws InterruptedException, ExecutionException {
        limit = sent + seconds * RATE;
        thread.join();
        if (failure != null) {
            throw new ExecutionException("a write to " + partition + " failed", failure);
        }
    }

    double longestGapMs() {
        return longestGapNanos / 1e6;
    }

    /** Fails unless the partition holds exactly the records that were written, in their order. */
    void verify() throws Exception {
        try (KafkaConsumer<byte[], byte[]> consumer = clients.consumer()) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            if (end != sent) {
                throw new Refusal(partition + " has " + end + " records, but " + sent + " were acknowledged");
            }
            TimeLimit.await("the records of " + partition, () -> {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    int number = ByteBuffer.wrap(record.value()).getInt();
                    if (number != record.offset()) {
                        throw new Refusal(partition + " has record " + number + " at offset " + record.offset());
                    }
                }
                return consumer.position(partition) == end;
            });
        }
    }

    @Override
    public void close() {
        limit = 0;
        producer.close();
    }
}
