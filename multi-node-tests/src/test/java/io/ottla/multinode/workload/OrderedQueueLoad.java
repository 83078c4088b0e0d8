package io.ottla.multinode.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.workload.Load.Client;
import io.ottla.multinode.workload.Load.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A queue with order by key, two Java workers, and an operator who redrives its dead letters. Some jobs are rejected until the operator has
 * seen their letters. It checks G7 and Q7 of {@code docs/invariants.md}.
 */
public final class OrderedQueueLoad implements Load {
    private static final int KEYS = 200;
    private static final int POISON_EVERY = 97;
    private static final int RETRY_EVERY = 13;
    private static final int BACKLOG = 3_000;
    private static final int JOBS_PER_STEP = 100;

    private final String bootstrap;
    private final int slowdown;
    private final String topic;
    private final Admin admin;
    private final HttpWorkers http;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();
    /** Orders what the workers do. */
    private final AtomicLong ticks = new AtomicLong();

    private final Map<String, Long> firstBegun = new ConcurrentHashMap<>();
    private final Map<String, Long> firstEnded = new ConcurrentHashMap<>();
    private final Set<String> accepted = ConcurrentHashMap.newKeySet();
    private final Set<String> mended = ConcurrentHashMap.newKeySet();
    private volatile boolean writing = true;
    private volatile boolean working = true;

    /** Creates the topic, and starts the clients. */
    public OrderedQueueLoad(ClusterOfProcesses cluster, String topic, Workload.Traffic traffic) {
        this.bootstrap = traffic.bootstrap();
        this.slowdown = traffic.slowdown();
        this.topic = topic;
        this.admin = JavaClients.admin(bootstrap);
        this.http =
                new HttpWorkers(cluster, JavaClients.get(admin.describeCluster().clusterId()), topic);
        var order = new AlterConfigOp(new ConfigEntry("ottla.share.order", "key"), AlterConfigOp.OpType.SET);
        var limit = new AlterConfigOp(new ConfigEntry("share.delivery.count.limit", "10"), AlterConfigOp.OpType.SET);
        JavaClients.get(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, topic), List.of(order, limit)))
                .all());
        // A node that knows the topic knows the settings too.
        JavaClients.createTopic(
                bootstrap, new NewTopic(topic, 3, (short) 3).configs(Map.of("min.insync.replicas", "2")));
        cluster.awaitAllInSync(topic);
        Stream.<Runnable>of(this::write, this::work, this::work).forEach(job -> running.add(threads.submit(job)));
        running.add(threads.submit(this::operate));
    }

    private void write() {
        try (Producer<String, String> producer = JavaClients.producer(bootstrap, Map.of())) {
            for (long next = 0; writing; pause(20)) {
                for (long end = next + 10; next < end && next - firstEnded.size() < BACKLOG; next++) {
                    producer.send(new ProducerRecord<>(
                            topic, "k" + ThreadLocalRandom.current().nextInt(KEYS), String.valueOf(next)));
                }
            }
        }
    }

    private void pause(long ms) {
        LockSupport.parkNanos(Duration.ofMillis(ms * slowdown).toNanos());
    }

    private void work() {
        Map<String, Object> settings =
                Map.of("group.id", topic, "share.acknowledgement.mode", "explicit", "request.timeout.ms", 5_000);
        try (ShareConsumer<String, String> consumer = JavaClients.shareConsumer(bootstrap, settings)) {
            consumer.subscribe(List.of(topic));
            while (working) {
                ConsumerRecords<String, String> jobs = consumer.poll(Duration.ofMillis(200));
                jobs.forEach(job -> firstBegun.putIfAbsent(nameOf(job), ticks.incrementAndGet()));
                jobs.forEach(job -> consumer.acknowledge(job, judge(job)));
                consumer.commitSync(Duration.ofSeconds(10));
            }
        }
    }

    private static String nameOf(ConsumerRecord<String, String> job) {
        return job.topic() + ":" + job.partition() + ":" + job.offset();
    }

    private AcknowledgeType judge(ConsumerRecord<String, String> job) {
        long number = Long.parseLong(job.value());
        if (number % RETRY_EVERY == 0 && job.deliveryCount().orElseThrow() == 1) {
            return AcknowledgeType.RELEASE;
        }
        firstEnded.putIfAbsent(nameOf(job), ticks.incrementAndGet());
        if (number % POISON_EVERY == 0 && !mended.contains(nameOf(job))) {
            return AcknowledgeType.REJECT;
        }
        accepted.add(nameOf(job));
        return AcknowledgeType.ACCEPT;
    }

    private boolean operate() throws InterruptedException {
        for (; working; pause(200)) {
            List<String> jobs = http.openLetters().findValuesAsText("job");
            if (!jobs.isEmpty()) {
                mended.addAll(jobs);
                http.redrive(jobs);
            }
        }
        return true;
    }

    @Override
    public void beforeFault() {
        // What it checks holds through every fault.
    }

    @Override
    public Map<Client, Long> progress() {
        running.stream().filter(Future::isDone).forEach(JavaClients::get);
        return Map.of(new Client(Work.READS, "the workers of " + topic), (long) accepted.size() / JOBS_PER_STEP);
    }

    /** Stops writing, waits until every job is accepted, and checks the order. */
    @Override
    public void finish() {
        writing = false;
        JavaClients.get(running.getFirst());
        List<ConsumerRecord<String, String>> jobs = JavaClients.readAll(bootstrap, topic);
        await("Q7: each job is accepted, also a redriven one")
                .atMost(ClusterOfProcesses.WITHIN)
                .untilAsserted(() -> assertThat(
                                jobs.stream().map(OrderedQueueLoad::nameOf).filter(job -> !accepted.contains(job)))
                        .isEmpty());
        await("Q7: no letter stays open")
                .atMost(ClusterOfProcesses.WITHIN)
                .until(() -> http.openLetters().path("open").asInt(-1) == 0);
        assertThat(mended).as("redriven jobs").isNotEmpty();
        Map<String, String> lastOfKey = new HashMap<>();
        for (ConsumerRecord<String, String> job : jobs) {
            String before = lastOfKey.put(job.key(), nameOf(job));
            if (before != null) {
                assertThat(firstEnded.get(before))
                        .as("G7: %s ends before %s begins", before, nameOf(job))
                        .isLessThan(firstBegun.get(nameOf(job)));
            }
        }
    }

    @Override
    public void close() {
        writing = false;
        working = false;
        threads.shutdown();
        admin.close();

        await("the workers end").atMost(ClusterOfProcesses.WITHIN).until(threads::isTerminated);
    }
}
