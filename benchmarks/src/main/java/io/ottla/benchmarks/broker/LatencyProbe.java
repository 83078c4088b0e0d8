package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Percentiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes one record every 2 ms on a thread of its own, and times it from the send until a consumer has it. */
final class LatencyProbe implements AutoCloseable {
    private static final long PAUSE_NANOS = 2_000_000;

    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final String topic;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    LatencyProbe(Clients clients, String topic) {
        this.topic = topic;
        producer = clients.producer("linger.ms=0");
        consumer = clients.consumer("auto.offset.reset=earliest");
        consumer.assign(List.of(new TopicPartition(topic, 0)));
    }

    /** The p99 in milliseconds while the other work runs. */
    double p99During(Callable<?> work) throws Exception {
        AtomicBoolean over = new AtomicBoolean();
        Future<Percentiles> latencies = thread.submit(() -> follow(over));
        try {
            work.call();
        } finally {
            over.set(true);
        }
        return latencies.get().ms(99);
    }

    private Percentiles follow(AtomicBoolean over) {
        List<Long> nanos = new ArrayList<>();
        do {
            long start = System.nanoTime();
            producer.send(new ProducerRecord<>(topic, new byte[1024]));
            if (consumer.poll(Duration.ofSeconds(30)).isEmpty()) {
                throw new IllegalStateException("no record from " + topic + " within 30 s");
            }
            nanos.add(System.nanoTime() - start);
            LockSupport.parkNanos(PAUSE_NANOS);
        } while (!over.get());
        return Percentiles.of(nanos);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        producer.close();
        consumer.close();
    }
}
