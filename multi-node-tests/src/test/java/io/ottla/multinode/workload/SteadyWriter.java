package io.ottla.multinode.workload;

import io.ottla.multinode.harness.JavaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** An idempotent producer that sends numbered records to one partition at a steady pace through all faults, and gives none up. */
final class SteadyWriter {
    private static final int TICK_MS = 20;
    private static final int IN_FLIGHT_MAX = 500;

    private final Producer<String, String> producer;
    private final Source source;
    private final int recordsPerTick;
    private final Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX);
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor();
    private long next;

    /** What is sent, and told what was acknowledged. */
    interface Source {
        ProducerRecord<String, String> record(long number);

        void acknowledged(long number, long offset);
    }

    private SteadyWriter(Workload.Traffic traffic, Source source) {
        this.recordsPerTick = traffic.rate() * tickMs(traffic) / 1_000;
        this.producer = JavaClients.producer(
                traffic.bootstrap(),
                JavaClients.throughFaults(Map.of("request.timeout.ms", 5_000, "delivery.timeout.ms", 300_000)));
        this.source = source;
    }

    /** Makes the topic, of one partition with three copies, and begins. */
    static SteadyWriter start(Workload.Traffic traffic, String topic, Map<String, String> configs, Source source) {
        try (Admin admin = JavaClients.admin(traffic.bootstrap())) {
            NewTopic wanted = new NewTopic(topic, Optional.of(1), Optional.empty()).configs(configs);
            JavaClients.get(admin.createTopics(List.of(wanted)).all());
        }
        SteadyWriter writer = new SteadyWriter(traffic, source);
        writer.ticks.scheduleWithFixedDelay(writer::tick, 0, tickMs(traffic), TimeUnit.MILLISECONDS);
        return writer;
    }

    private static int tickMs(Workload.Traffic traffic) {
        return TICK_MS * traffic.slowdown();
    }

    private void tick() {
        try {
            for (int i = 0; i < recordsPerTick; i++) {
                inFlight.acquire();
                send(next++);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failure) {
            failures.add(failure);
        }
    }

    private void send(long number) {
        var unused = producer.send(source.record(number), (stored, failure) -> {
            inFlight.release();
            if (failure == null) {
                acknowledged(number, stored.offset());
            } else {
                failures.add(failure);
            }
        });
    }

    private void acknowledged(long number, long offset) {
        try {
            source.acknowledged(number, offset);
        } catch (IllegalStateException wrong) {
            failures.add(wrong);
        }
    }

    /** Sends no more, and waits until everything is answered. Returns how many were sent. */
    long finish() {
        ticks.shutdown();
        try {
            if (!ticks.awaitTermination(5, TimeUnit.MINUTES)) {
                throw new AssertionError("a writer does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a writer stops", e);
        }
        producer.close();
        assertNoFailure();
        return next;
    }

    void assertNoFailure() {
        if (!failures.isEmpty()) {
            throw new AssertionError("records were refused", failures.peek());
        }
    }

    /** Ends it without waiting. */
    void abandon() {
        ticks.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
