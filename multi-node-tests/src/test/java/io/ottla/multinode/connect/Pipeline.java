package io.ottla.multinode.connect;

import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.workload.Load;
import io.ottla.multinode.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ThrowingRunnable;

/** The two ends of a connector, a link or a flow. One thread feeds its input at a steady pace, and another reads its topic. */
final class Pipeline implements AutoCloseable {
    private static final Duration USUAL_PAUSE = Duration.ofMillis(200);
    private static final Map<String, Object> READER = JavaClients.throughFaults(Map.of(
            "isolation.level", "read_committed", "allow.auto.create.topics", false, "request.timeout.ms", 5_000));

    private final String bootstrap;
    private final String topic;
    private final Duration pause;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<String> read = ConcurrentHashMap.newKeySet();
    private final Future<Integer> feeder;
    private final Future<?> reader;
    private volatile boolean feeding = true;
    private volatile boolean reading = true;

    /** {@code feed} gets the numbers from 0 on. */
    Pipeline(IntConsumer feed, Workload.Traffic traffic, String topic, int partitions) {
        this.bootstrap = traffic.bootstrap();
        this.pause = traffic.pause(USUAL_PAUSE);
        this.topic = topic;
        feeder = threads.submit(() -> feed(feed));
        reader = threads.submit(() -> read(partitions));
    }

    private int feed(IntConsumer feed) {
        int count = 0;
        for (; feeding; count++) {
            feed.accept(count);
            LockSupport.parkNanos(pause.toNanos());
        }
        return count;
    }

    private void read(int partitions) {
        try (Consumer<String, String> consumer = JavaClients.consumer(bootstrap, READER)) {
            consumer.assign(IntStream.range(0, partitions)
                    .mapToObj(number -> new TopicPartition(topic, number))
                    .toList());
            while (reading) {
                consumer.poll(pause).forEach(record -> read.add(record.value()));
            }
        }
    }

    Map<Load.Client, Long> progress() {
        List.of(feeder, reader).stream().filter(Future::isDone).forEach(JavaClients::get);
        return Map.of(new Load.Client(Load.Work.READS, "the reader of " + topic), (long) read.size());
    }

    /** Ends the feeding, and returns how many numbers were fed. */
    int finish() {
        feeding = false;
        return JavaClients.get(feeder);
    }

    /** The committed values that the topic has now. */
    List<String> values() {
        return JavaClients.readAll(bootstrap, topic).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    static void soon(ThrowingRunnable check) {
        await().atMost(ClusterOfProcesses.WITHIN).untilAsserted(check);
    }

    @Override
    public void close() {
        feeding = false;
        reading = false;
        threads.shutdown();
        await("the reader ends").atMost(ClusterOfProcesses.WITHIN).until(threads::isTerminated);
    }
}
