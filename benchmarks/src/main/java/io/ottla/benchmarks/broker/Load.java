package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Percentiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** The clients of one sample, on a topic of their own. */
final class Load implements AutoCloseable {
    /** Bounds disk use, and stays below one segment. */
    static final long MAX_PRODUCED_BYTES = 900_000_000;

    private static final long FETCHED_TOPIC_BYTES = 128_000_000;
    private static final int RECORDS_PER_CLOCK_READING = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Workload workload;
    private final TopicPartition first;
    private final byte[][] values;
    private final byte[] value;
    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private long stored;

    Load(Clients clients, String topic, Workload workload) {
        this.workload = workload;
        first = new TopicPartition(topic, 0);
        values = workload.values();
        value = values[0];
        producer = clients.producer(
                "acks=" + workload.acks(),
                "linger.ms=" + (workload.kind() == Workload.Kind.END_TO_END ? 0 : 5),
                "batch.size=65536",
                "max.request.size=2097152",
                "compression.type=" + workload.compression());
        consumer = clients.consumer("allow.auto.create.topics=false");
    }

    /** Does what is not measured: connects, waits for the leaders, and fills the topic that is to be fetched. */
    void prepare() throws ExecutionException, InterruptedException {
        for (int partition = 0; partition < workload.partitions(); partition++) {
            producer.send(new ProducerRecord<byte[], byte[]>(first.topic(), partition, null, value))
                    .get();
        }
        if (workload.kind() == Workload.Kind.FETCH) {
            stored = produce(System.nanoTime() + TIMEOUT.toNanos(), FETCHED_TOPIC_BYTES);
        }
        if (workload.kind() != Workload.Kind.PRODUCE) {
            consumer.assign(List.of(first));
            consumer.seek(first, 0L);
            poll();
        }
    }

    /** Runs until the deadline of {@link System#nanoTime}, adds its own metrics, and returns the number of records. */
    long run(long deadline, Map<String, Double> metrics) throws ExecutionException, InterruptedException {
        return switch (workload.kind()) {
            case PRODUCE -> produce(deadline, MAX_PRODUCED_BYTES);
            case FETCH -> fetch(deadline);
            case END_TO_END -> endToEnd(deadline, metrics);
        };
    }

    long produce(long deadline, long maxBytes) throws ExecutionException {
        AtomicReference<Exception> failure = new AtomicReference<>();
        Callback callback = (metadata, error) -> {
            if (error != null) {
                failure.set(error);
            }
        };
        long records = 0;
        while (System.nanoTime() < deadline && records * value.length < maxBytes) {
            for (int i = 0; i < RECORDS_PER_CLOCK_READING; i++) {
                producer.send(
                        new ProducerRecord<>(first.topic(), values[(int) ((records + i) % values.length)]), callback);
            }
            records += RECORDS_PER_CLOCK_READING;
        }
        producer.flush();
        if (failure.get() != null) {
            throw new ExecutionException(failure.get());
        }
        return records;
    }

    /** Rewinds before the end of the log, where the consumer's prefetch would wait for new records. */
    private long fetch(long deadline) {
        long records = 0;
        while (System.nanoTime() < deadline) {
            records += poll();
            if (consumer.position(first) > stored * 0.95) {
                consumer.seek(first, 0L);
            }
        }
        return records;
    }

    private long endToEnd(long deadline, Map<String, Double> metrics) throws ExecutionException, InterruptedException {
        List<Long> nanos = new ArrayList<>();
        do {
            long start = System.nanoTime();
            producer.send(new ProducerRecord<>(first.topic(), value)).get();
            poll();
            nanos.add(System.nanoTime() - start);
        } while (System.nanoTime() < deadline);
        Percentiles latencies = Percentiles.of(nanos);
        metrics.put("p50_ms", latencies.ms(50));
        metrics.put("p99_ms", latencies.ms(99));
        metrics.put("p99.9_ms", latencies.ms(99.9));
        return nanos.size();
    }

    private int poll() {
        int count = consumer.poll(TIMEOUT).count();
        if (count == 0) {
            throw new IllegalStateException("no record from " + first + " within " + TIMEOUT.toSeconds() + " s");
        }
        return count;
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
