package io.ottla.multinode.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A writer and the workers of a share group with a dead-letter queue, on a topic of three partitions. Two workers use Java. Over HTTP one
 * is quick, one has long jobs, one dies in each job, and one hangs. It checks Q1 to Q5 and G5 of {@code docs/invariants.md} by what they see.
 */
public final class QueueWorkload implements Load {
    private static final int PARTITIONS = 3;
    private static final int POISON_EVERY = 97;
    private static final int RETRY_EVERY = 13;
    private static final int ANSWERS_PER_STEP = 100;
    private static final int BACKLOG = 3_000;

    /** Unlucky jobs meet the sick workers several times, and a fault may lose an answer. */
    private static final int DELIVERY_LIMIT = 10;

    private static final Duration SHORT_LEASE = Duration.ofSeconds(1);
    private static final Duration LONG_LEASE = Duration.ofMinutes(30);

    private final String bootstrap;
    private final int slowdown;
    private final String topic;
    private final Admin admin;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new CopyOnWriteArrayList<>();
    private final Set<Long> written = ConcurrentHashMap.newKeySet();
    private final Set<Long> accepted = ConcurrentHashMap.newKeySet();
    private final Set<Long> answered = ConcurrentHashMap.newKeySet();
    private final Set<String> deliveries = ConcurrentHashMap.newKeySet();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final Queue<String> repeated = new ConcurrentLinkedQueue<>();
    private final Map<TopicPartition, Integer> firstEpochs;
    private final Map<Long, JsonNode> longJobs = new ConcurrentHashMap<>();
    private final HttpWorkers http;
    private volatile Set<Long> answeredBeforeFault = Set.of();
    private volatile boolean undisturbed = true;
    private volatile boolean writing = true;
    private volatile boolean working = true;

    /** Creates the topics, and starts the clients. */
    public QueueWorkload(ClusterOfProcesses cluster, String topic, Workload.Traffic traffic) {
        this.bootstrap = traffic.bootstrap();
        this.slowdown = traffic.slowdown();
        this.topic = topic;
        this.admin = JavaClients.admin(bootstrap);
        JavaClients.createTopic(
                bootstrap, new NewTopic(topic, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2")));
        JavaClients.createTopic(
                bootstrap,
                new NewTopic(letters(), 1, (short) 3)
                        .configs(Map.of("min.insync.replicas", "2", "errors.deadletterqueue.group.enable", "true")));
        List<AlterConfigOp> settings = Map.of(
                        "share.auto.offset.reset",
                        "earliest",
                        "share.delivery.count.limit",
                        String.valueOf(DELIVERY_LIMIT),
                        "errors.deadletterqueue.topic.name",
                        letters(),
                        "errors.deadletterqueue.copy.record.enable",
                        "true")
                .entrySet()
                .stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        JavaClients.get(
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, topic), settings))
                        .all());
        // A topic that every node knows proves that every node has the earlier settings.
        JavaClients.createTopic(bootstrap, new NewTopic(topic + "-witness", 3, (short) 3));
        cluster.awaitAllInSync(topic + "-witness");
        firstEpochs = leaderEpochs();
        running.add(threads.submit(this::write));
        IntStream.range(0, 2).forEach(worker -> running.add(threads.submit(this::work)));
        http = new HttpWorkers(cluster, JavaClients.get(admin.describeCluster().clusterId()), topic);
        startHttpWorkers();
    }

    private void startHttpWorkers() {
        running.add(repeat(this::workOverHttp));
        running.add(repeat(this::renewLongJobs));
        running.add(repeat(() -> http.lease(1, SHORT_LEASE).forEach(this::begin)));
        running.add(repeat(() -> http.hang(SHORT_LEASE, this::begin)));
        await("three long jobs").atMost(ClusterOfProcesses.WITHIN).until(() -> {
            http.lease(3 - longJobs.size(), LONG_LEASE, ClusterOfProcesses.WITHIN)
                    .forEach(job -> longJobs.put(begin(job), job));
            return longJobs.size() == 3;
        });
    }

    /** The topic of the dead letters. */
    private String letters() {
        return "dlq." + topic;
    }

    private void write() {
        try (Producer<String, String> producer = JavaClients.producer(bootstrap, Map.of())) {
            for (long next = 0; writing; ) {
                if (next - accepted.size() - next / POISON_EVERY < BACKLOG) {
                    for (long end = next + 10; next < end; next++) {
                        long number = next;
                        producer.send(
                                new ProducerRecord<>(topic, String.valueOf(number), "x".repeat(200)),
                                (done, failure) -> {
                                    if (failure == null) {
                                        written.add(number);
                                    }
                                });
                    }
                }
                LockSupport.parkNanos(Duration.ofMillis(20L * slowdown).toNanos());
            }
        }
    }

    private interface Turn {
        void take() throws InterruptedException;
    }

    /** The sick workers pause between their turns, and stop with the writer, so that they do not get every delivery of a job. */
    private Future<?> repeat(Turn turn) {
        return threads.submit(() -> {
            while (writing) {
                turn.take();
                LockSupport.parkNanos(Duration.ofMillis(200L * slowdown).toNanos());
            }
            return null;
        });
    }

    private long begin(JsonNode job) {
        long number = job.at("/key/data").asLong(-1);
        checkNoLongJob(number);
        return number;
    }

    private void checkNoLongJob(long number) {
        if (longJobs.containsKey(number)) {
            violations.add("Q5: the long job " + number + " was begun twice");
        }
    }

    private void workOverHttp() throws InterruptedException {
        Set<Long> settled = answeredBeforeFault;
        for (JsonNode job : http.lease(10, Duration.ofSeconds(10))) {
            long number = job.at("/key/data").asLong();
            AcknowledgeType verdict = judge(number, job.path("delivery_count").asInt(), settled);
            String call = verdict == AcknowledgeType.RELEASE ? "release?delay_ms=100" : verdict.toString();
            if (http.say(job, call, () -> working).path("error_code").asInt() == 200
                    && verdict != AcknowledgeType.RELEASE) {
                answered.add(number);
            }
        }
    }

    private void renewLongJobs() throws InterruptedException {
        for (JsonNode job : longJobs.values()) {
            tell(job, "renew");
        }
    }

    private void tell(JsonNode longJob, String verdict) throws InterruptedException {
        JsonNode answer = http.say(longJob, verdict, () -> working);
        if (answer.has("message") && working) {
            violations.add("Q5: the long job " + longJob.at("/key/data") + " has lost its lease: " + answer);
        }
    }

    private void work() {
        Map<String, Object> settings =
                Map.of("group.id", topic, "share.acknowledgement.mode", "explicit", "request.timeout.ms", 5_000);
        try (ShareConsumer<String, String> consumer = JavaClients.shareConsumer(bootstrap, settings)) {
            consumer.subscribe(List.of(topic));
            while (working) {
                Set<Long> settled = answeredBeforeFault;
                Map<Integer, List<Long>> finished = new HashMap<>();
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    AcknowledgeType verdict = judge(
                            Long.parseLong(record.key()), record.deliveryCount().orElseThrow(), settled);
                    consumer.acknowledge(record, verdict);
                    if (verdict != AcknowledgeType.RELEASE) {
                        finished.computeIfAbsent(record.partition(), unused -> new ArrayList<>())
                                .add(Long.valueOf(record.key()));
                    }
                }
                consumer.commitSync(Duration.ofSeconds(10)).forEach((partition, error) -> {
                    if (error.isEmpty()) {
                        answered.addAll(finished.getOrDefault(partition.partition(), List.of()));
                    }
                });
            }
        }
    }

    private AcknowledgeType judge(long number, int count, Set<Long> settled) {
        checkNoLongJob(number);
        if (undisturbed && !deliveries.add(number + "/" + count)) {
            repeated.add("Q1: two members got delivery " + count + " of record " + number);
        }
        if (settled.contains(number)) {
            violations.add("Q2: record " + number + " came again after its acknowledgement was answered");
        }
        if (number % POISON_EVERY == 0) {
            return AcknowledgeType.REJECT;
        }
        if (number % RETRY_EVERY == 0 && count == 1) {
            return AcknowledgeType.RELEASE;
        }
        accepted.add(number);
        return AcknowledgeType.ACCEPT;
    }

    /** Notes what is answered so far. None of it may come again. */
    @Override
    public void beforeFault() {
        if (undisturbed) {
            undisturbed = false;
            // Q1 holds within one leader epoch, and a starved machine moves leaders without a fault.
            if (leaderEpochs().equals(firstEpochs)) {
                violations.addAll(repeated);
            }
        }
        answeredBeforeFault = Set.copyOf(answered);
    }

    @Override
    public Map<Client, Long> progress() {
        running.stream().filter(Future::isDone).forEach(JavaClients::get);
        return Map.of(new Client(Work.READS, "the workers of " + topic), (long) answered.size() / ANSWERS_PER_STEP);
    }

    /** Stops writing, waits until the queue is empty, and checks the invariants. */
    @Override
    public void finish() {
        writing = false;
        JavaClients.get(running.get(0));
        running.subList(3, running.size()).forEach(JavaClients::get);
        JavaClients.get(threads.submit(() -> {
            for (JsonNode job : longJobs.values()) {
                tell(job, "accept");
            }
            return accepted.addAll(longJobs.keySet());
        }));
        Map<TopicPartition, Long> ends = JavaClients.ends(bootstrap, topic);
        await("Q3: the start offsets reach the ends")
                .atMost(ClusterOfProcesses.WITHIN)
                .ignoreExceptions()
                .until(this::startOffsets, ends::equals);
        Set<Long> dead = JavaClients.readAll(bootstrap, letters()).stream()
                .map(letter -> Long.valueOf(letter.key()))
                .collect(Collectors.toSet());
        assertThat(violations).isEmpty();
        assertThat(dead)
                .as("G5: no healthy job is dropped")
                .isNotEmpty()
                .allMatch(number -> number % POISON_EVERY == 0);
        assertThat(written.stream().filter(number -> !accepted.contains(number) && !dead.contains(number)))
                .as("Q4: neither accepted nor a dead letter")
                .isEmpty();
    }

    private Map<TopicPartition, Integer> leaderEpochs() {
        Map<TopicPartition, OffsetSpec> ends = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(number -> new TopicPartition(topic, number), number -> OffsetSpec.latest()));
        return JavaClients.get(admin.listOffsets(ends).all()).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, end -> end.getValue().leaderEpoch().orElseThrow()));
    }

    private Map<TopicPartition, Long> startOffsets() {
        return JavaClients.get(admin.listShareGroupOffsets(Map.of(topic, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(topic))
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().startOffset()));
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
