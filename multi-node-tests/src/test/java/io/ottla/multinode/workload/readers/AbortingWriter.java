package io.ottla.multinode.workload.readers;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.workload.Workload;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/** Writes transactions to all partitions of a topic, and aborts every fourth. After a failure it goes on with a new producer. */
final class AbortingWriter {
    private static final Duration PAUSE = Duration.ofMillis(150);

    private final Workload.Traffic traffic;
    private final String topic;
    private final int partitions;
    private final AtomicLong committed;
    private final CompletableFuture<Void> ended;
    private volatile boolean stopped;

    AbortingWriter(Workload.Traffic traffic, String topic, int partitions, AtomicLong committed) {
        this.traffic = traffic;
        this.topic = topic;
        this.partitions = partitions;
        this.committed = committed;
        ended = CompletableFuture.runAsync(this::run, work -> new Thread(work, "writer of " + topic).start());
    }

    private void run() {
        while (!stopped) {
            Producer<String, String> producer = JavaClients.producer(
                    traffic.bootstrap(), JavaClients.throughFaults(Map.of("transactional.id", topic)));
            try {
                producer.initTransactions();
                for (int number = 1; !stopped; number++) {
                    write(producer, number % 4 == 0);
                    LockSupport.parkNanos(traffic.pause(PAUSE).toNanos());
                }
            } catch (KafkaException | IllegalStateException failed) {
                LockSupport.parkNanos(PAUSE.toNanos());
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    private void write(Producer<String, String> producer, boolean aborts) {
        producer.beginTransaction();
        for (int partition = 0; partition < partitions; partition++) {
            producer.send(new ProducerRecord<>(topic, partition, null, (aborts ? "aborted " : "") + UUID.randomUUID()));
        }
        if (aborts) {
            producer.flush();
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
            committed.incrementAndGet();
        }
    }

    /** Completes when the last transaction has ended. */
    CompletableFuture<Void> stop() {
        stopped = true;
        return ended;
    }
}
