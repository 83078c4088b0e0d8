package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.TimeLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Ten members of a share group, which accept every record. They work only while they are let. */
final class QueueWorkers implements AutoCloseable {
    private static final int WORKERS = 10;

    private final ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
    private final List<Future<?>> running = new ArrayList<>();
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong lastDeliveryNanos = new AtomicLong();
    private final AtomicLong longestGapNanos = new AtomicLong();
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private volatile boolean closed;

    /** Starts them in a group that has the topic's name, and waits until each has partitions. */
    QueueWorkers(Clients clients, String topic, boolean ordered) throws Exception {
        try (Admin admin = clients.admin()) {
            AlterConfigOp earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            AlterConfigOp order =
                    new AlterConfigOp(new ConfigEntry("ottla.share.order", "key"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, topic),
                            ordered ? List.of(earliest, order) : List.of(earliest)))
                    .all()
                    .get();
            IntStream.range(0, WORKERS).forEach(worker -> running.add(threads.submit(() -> work(clients, topic))));
            TimeLimit.await("the workers' partitions", () -> areAssigned(admin, topic));
        }
    }

    private static boolean areAssigned(Admin admin, String group) throws InterruptedException {
        try {
            var description = admin.describeShareGroups(List.of(group))
                    .describedGroups()
                    .get(group)
                    .get();
            return description.members().stream()
                            .filter(member -> member.memberEpoch() == description.groupEpoch()
                                    && !member.assignment().topicPartitions().isEmpty())
                            .count()
                    == WORKERS;
        } catch (ExecutionException notYet) {
            return false;
        }
    }

    private long work(Clients clients, String topic) throws InterruptedException {
        try (var consumer = new KafkaShareConsumer<>(
                clients.with("group.id=" + topic).settings(),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (!closed) {
                gate.await();
                int count = consumer.poll(Duration.ofMillis(100)).count();
                if (count > 0) {
                    long now = System.nanoTime();
                    longestGapNanos.accumulateAndGet(now - lastDeliveryNanos.getAndSet(now), Math::max);
                    delivered.addAndGet(count);
                }
            }
        }
        return delivered.get();
    }

    void pause() {
        gate = new CountDownLatch(1);
    }

    void resume() {
        gate.countDown();
    }

    long delivered() throws ExecutionException, InterruptedException {
        for (Future<?> worker : running) {
            if (worker.isDone()) {
                worker.get();
            }
        }
        return delivered.get();
    }

    /** The longest time without a delivery since the last call. */
    double takeLongestGapMs() {
        return longestGapNanos.getAndSet(0) / 1e6;
    }

    @Override
    public void close() {
        closed = true;
        resume();
        threads.shutdown();
        running.forEach(worker -> {
            try {
                worker.get();
            } catch (ExecutionException | InterruptedException failure) {
                throw new IllegalStateException("a worker has failed", failure);
            }
        });
    }
}
