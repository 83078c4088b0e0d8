package io.ottla.multinode.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.utils.Utils;

/**
 * A writer schedules records for the next seconds, and replaces or cancels some of them before they are due. A reader of committed
 * records checks G8 of {@code docs/invariants.md}. It needs level 6, and one clock for the clients and the nodes.
 */
public final class ScheduleWorkload implements Load {
    private static final String SCHEDULED = "_ottla_scheduled";
    private static final int PARTITIONS = 3;
    private static final int LONGEST_DELAY_MS = 8_000;
    private static final int CHANGE_EVERY = 5;
    private static final int CHANGE_AFTER = 40;
    private static final int CANCELLATIONS_PER_SEGMENT = 3_000;

    private final String topic;
    private final Workload.Traffic traffic;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final boolean compacts;
    private final Future<?> writer;
    private final Future<?> reader;

    /** By value. */
    private final Map<String, Sent> sent = new ConcurrentHashMap<>();

    private final Set<String> delivered = ConcurrentHashMap.newKeySet();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private volatile boolean writing = true;
    private volatile boolean reading = true;

    /** {@code changedMs} is when its replacement or cancellation was acknowledged. */
    private record Sent(long dueMs, AtomicLong changedMs) {}

    /** Creates the topic, and starts the clients. */
    public ScheduleWorkload(String topic, Workload.Traffic traffic) {
        this.topic = topic;
        this.traffic = traffic;
        JavaClients.createTopic(
                traffic.bootstrap(),
                new NewTopic(topic, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2")));
        compacts = createCompacting(traffic.bootstrap());
        writer = threads.submit(this::write);
        reader = threads.submit(this::read);
    }

    /** With these settings a new leader reads what compaction has left. Only a super user may choose them, before the first use. */
    private static boolean createCompacting(String bootstrap) {
        try {
            JavaClients.createTopic(
                    bootstrap,
                    new NewTopic(SCHEDULED, 1, (short) 3)
                            .configs(Map.of(
                                    "internal.segment.bytes",
                                    "262144",
                                    "min.compaction.lag.ms",
                                    "0",
                                    "min.cleanable.dirty.ratio",
                                    "0.1")));
            return true;
        } catch (TopicExistsException | TopicAuthorizationException asTheNodesMakeIt) {
            return false;
        }
    }

    private void write() {
        Random random = new Random(1);
        try (Producer<String, String> producer = JavaClients.producer(traffic.bootstrap(), Map.of())) {
            for (long number = 0; writing; number++) {
                schedule(producer, number, "first-" + number, random, () -> {});
                long earlier = number - CHANGE_AFTER;
                if (earlier >= 0 && earlier % CHANGE_EVERY == 0) {
                    Runnable changed =
                            () -> sent.get("first-" + earlier).changedMs().set(System.currentTimeMillis());
                    if (random.nextBoolean()) {
                        schedule(producer, earlier, "second-" + earlier, random, changed);
                    } else {
                        send(producer, earlier, null, "cancel", "true", changed);
                    }
                }
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1) / traffic.rate());
            }
        }
    }

    private void schedule(Producer<String, String> producer, long id, String value, Random random, Runnable then) {
        long dueMs = System.currentTimeMillis() + random.nextInt(LONGEST_DELAY_MS);
        sent.put(value, new Sent(dueMs, new AtomicLong(Long.MAX_VALUE)));
        send(producer, id, value, "at", String.valueOf(dueMs), then);
    }

    private void send(
            Producer<String, String> producer, long id, String value, String header, String text, Runnable then) {
        ProducerRecord<String, String> record = new ProducerRecord<>(SCHEDULED, "key-" + id, value);
        Map.of("topic", topic, "id", "id-" + id, header, text)
                .forEach((name, one) -> record.headers().add("ottla.schedule." + name, Utils.utf8(one)));
        producer.send(record, (_, failure) -> {
            if (failure == null) {
                acknowledged.incrementAndGet();
                then.run();
            } else {
                violations.add("the writer has given up: " + failure);
            }
        });
    }

    private void read() {
        try (Consumer<String, String> consumer =
                JavaClients.consumer(traffic.bootstrap(), Map.of("isolation.level", "read_committed"))) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(number -> new TopicPartition(topic, number))
                    .toList());
            consumer.seekToBeginning(List.of());
            while (reading) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    if (Math.min(record.timestamp(), System.currentTimeMillis())
                            < sent.get(record.value()).dueMs()) {
                        violations.add(record.value() + " is early");
                    }
                    if (!delivered.add(record.value())) {
                        violations.add(record.value() + " has come twice");
                    }
                }
            }
        }
    }

    @Override
    public Map<Client, Long> progress() {
        Stream.of(writer, reader).filter(Future::isDone).forEach(JavaClients::get);
        assertThat(violations).isEmpty();
        return Map.of(
                new Client(Work.RECORDS, "the writer of scheduled records"),
                acknowledged.get(),
                new Client(Work.TRANSACTIONS, "the delivery to " + topic),
                (long) delivered.size());
    }

    @Override
    public void beforeFault() {}

    /** A record that was changed after its time may have come or not. */
    @Override
    public void finish() {
        writing = false;
        JavaClients.get(writer);
        long lastDueMs = System.currentTimeMillis() + LONGEST_DELAY_MS;
        await("the scheduled records").atMost(ClusterOfProcesses.WITHIN).untilAsserted(() -> {
            assertThat(System.currentTimeMillis()).isGreaterThan(lastDueMs);
            assertThat(values(one -> one.changedMs().get() == Long.MAX_VALUE)
                            .filter(value -> !delivered.contains(value)))
                    .as("lost")
                    .isEmpty();
        });
        reading = false;
        JavaClients.get(reader);
        assertThat(violations).isEmpty();
        List<String> stored = JavaClients.readAll(traffic.bootstrap(), topic).stream()
                .map(ConsumerRecord::value)
                .toList();
        Set<String> distinct = new HashSet<>(stored);
        assertThat(stored.size()).as("the committed records").isEqualTo(distinct.size());
        assertThat(delivered.stream().filter(value -> !distinct.contains(value)))
                .as("read, and then lost")
                .isEmpty();
        assertThat(values(one -> one.changedMs().get() < one.dueMs()).filter(distinct::contains))
                .as("changed in time, and delivered")
                .isEmpty();
        if (compacts) {
            awaitCompaction();
        }
    }

    /** The tombstones of a backlog may all lie in the active segment, which is never compacted. So cancellations fill that first. */
    private void awaitCompaction() {
        try (Producer<String, String> producer = JavaClients.producer(traffic.bootstrap(), Map.of())) {
            for (long unknown = -CANCELLATIONS_PER_SEGMENT; unknown < 0; unknown++) {
                send(producer, unknown, null, "cancel", "true", () -> {});
            }
        }
        assertThat(violations).isEmpty();
        await("the compaction of " + SCHEDULED)
                .atMost(ClusterOfProcesses.WITHIN)
                .until(() -> JavaClients.readAll(traffic.bootstrap(), SCHEDULED).stream()
                                .filter(one -> one.value() != null)
                                .count()
                        < 2_500);
    }

    private Stream<String> values(Predicate<Sent> wanted) {
        return sent.entrySet().stream()
                .filter(one -> wanted.test(one.getValue()))
                .map(Map.Entry::getKey);
    }

    @Override
    public void close() {
        writing = false;
        reading = false;
        threads.shutdownNow();
    }

    @Override
    public String toString() {
        return "scheduled: " + acknowledged + " writes, " + delivered.size() + " deliveries";
    }
}
