package io.ottla.multinode.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.history.Event;
import io.ottla.multinode.history.HistoryChecker;
import io.ottla.multinode.history.HistoryRecorder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;

/**
 * Two idempotent writers with acks=all, one with transactions, a reader and a group's member, at work on one replicated topic
 * through all faults. In the end everything that was acknowledged must be there once and in order, and nobody may have been shown
 * what is not. A test that fails before closes it, so that it does not go on under the tests that follow.
 */
public final class Workload implements Load {
    private static final String GROUP = "workers";
    private static final Duration PROGRESS_WITHIN = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(20);

    private final String bootstrap;
    private final String topic;
    private final List<TopicPartition> partitions;
    private final HistoryRecorder history = new HistoryRecorder();
    private final List<SequencedWriter> writers;
    private final Optional<TransactionalWriter> transactions;
    private final Optional<ReplicaLogs> replicas;
    private final AssignedReader reader;
    private final GroupCommitter committer;
    private boolean tiered;

    /**
     * How the clients reach and load the cluster.
     *
     * @param bootstrap their {@code bootstrap.servers}
     * @param rate the most records a second of each idempotent writer; every record stays in memory until the end
     * @param transactional whether one writer uses transactions
     * @param slowdown how many times as long as usual the clients pause between their requests
     */
    public record Traffic(String bootstrap, int rate, boolean transactional, int slowdown) {
        /** With transactions, and for a load that runs alone. */
        public Traffic(String bootstrap, int rate) {
            this(bootstrap, rate, true, 1);
        }

        /** For a load whose every step is a transaction or a copy. It slows down less, since it is slow already. */
        public Duration pause(Duration usual) {
            return usual.multipliedBy(Math.min(slowdown, 4));
        }

        /** Whether the clients slow down for a machine with few cores. */
        boolean isEased() {
            return slowdown > 1;
        }

        int tickMs() {
            return SequencedWriter.TICK_MS * slowdown;
        }

        private static Traffic usual(String bootstrap) {
            return new Traffic(bootstrap, SequencedWriter.USUAL_RATE);
        }
    }

    private Workload(Traffic traffic, String topic, List<TopicPartition> partitions, Optional<ReplicaLogs> replicas) {
        this.replicas = replicas;
        this.bootstrap = traffic.bootstrap();
        this.topic = topic;
        this.partitions = partitions;
        this.writers = List.of(
                SequencedWriter.start(traffic, "a", partitions, history),
                SequencedWriter.start(traffic, "b", partitions, history));
        this.transactions = traffic.transactional()
                ? Optional.of(TransactionalWriter.start(traffic, "t", partitions, history))
                : Optional.empty();
        this.reader = AssignedReader.start(bootstrap, "reader", partitions, history);
        this.committer = GroupCommitter.start(traffic, GROUP, topic, history);
    }

    /** Creates the topic with three copies, two of which must be in sync, and begins. */
    public static Workload replicated(ClusterOfProcesses cluster, String topic, int partitions) {
        return replicated(cluster, topic, partitions, Traffic.usual(cluster.bootstrap()));
    }

    /** The same with other traffic. */
    public static Workload replicated(ClusterOfProcesses cluster, String topic, int partitions, Traffic traffic) {
        create(cluster.bootstrap(), topic, partitions, Optional.empty());
        return begin(traffic, topic, partitions, Optional.of(new ReplicaLogs(cluster)));
    }

    /** Like {@link #replicated}, and tiered with rounds all the time. The replicas' files are not compared, because they come and go. */
    public static Workload tiered(ClusterOfProcesses cluster, String topic, int partitions, Traffic traffic) {
        Map<String, String> settings = Map.of(
                "remote.storage.enable", "true",
                "local.retention.bytes", "1",
                "file.delete.delay.ms", "1000",
                "ottla.tier.roll.ms", String.valueOf(Math.max(300, 100 * traffic.slowdown())));
        JavaClients.createTopic(
                cluster.bootstrap(), new NewTopic(topic, Optional.of(partitions), Optional.empty()).configs(settings));
        Workload workload = begin(traffic, topic, partitions, Optional.empty());
        workload.tiered = true;
        return workload;
    }

    /** Waits until the leaders' disks have none of the records so far, so that they are read back from the store. */
    private void awaitTrimmed() {
        Map<TopicPartition, Long> ends = JavaClients.ends(bootstrap, topic);
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, OffsetSpec.earliestLocal()));
        try (Admin admin = JavaClients.admin(bootstrap)) {
            Awaitility.await("the trimming of " + topic)
                    .atMost(PROGRESS_WITHIN)
                    .untilAsserted(() -> assertThat(
                                    JavaClients.get(admin.listOffsets(asked).all()))
                            .allSatisfy((partition, found) ->
                                    assertThat(found.offset()).isGreaterThanOrEqualTo(ends.get(partition))));
        }
    }

    /** Creates the topic with the default number of copies, which it gets as nodes join, and begins. */
    public static Workload growing(ClusterOfProcesses cluster, String topic, int partitions, Traffic traffic) {
        create(cluster.bootstrap(), topic, partitions, Optional.empty());
        return begin(traffic, topic, partitions, Optional.of(new ReplicaLogs(cluster)));
    }

    /** Creates the topic with one copy, and begins. */
    public static Workload single(String bootstrap, String topic, int partitions) {
        create(bootstrap, topic, partitions, Optional.of((short) 1));
        // Apache Kafka refuses a batch until it leads, accepts the next, and then never takes the first.
        Awaitility.await("leaders of " + topic)
                .atMost(PROGRESS_WITHIN)
                .ignoreExceptions()
                .until(() -> JavaClients.ends(bootstrap, topic).size() == partitions);
        return begin(Traffic.usual(bootstrap), topic, partitions, Optional.empty());
    }

    private static Workload begin(Traffic traffic, String topic, int partitions, Optional<ReplicaLogs> replicas) {
        return new Workload(
                traffic,
                topic,
                IntStream.range(0, partitions)
                        .mapToObj(number -> new TopicPartition(topic, number))
                        .toList(),
                replicas);
    }

    /** Waits until so many more records are acknowledged, one more commit of offsets is confirmed and one more transaction. */
    public void awaitProgress(long records) {
        Progress aim = totals().plus(records, 1, 1);
        awaitUnlessGivenUp(() -> totals().lacking(aim));
    }

    /** Waits until nothing is lacking; fails at once if a client has given up, because nothing comes from it any more. */
    private void awaitUnlessGivenUp(Supplier<List<String>> lacking) {
        Awaitility.await("clients at work on " + topic)
                .atMost(PROGRESS_WITHIN)
                .pollInterval(POLL)
                .failFast(this::assertNoneHasGivenUp)
                .untilAsserted(() -> assertThat(lacking.get()).isEmpty());
    }

    private void assertNoneHasGivenUp() {
        Stream.concat(
                        writers.stream().flatMap(writer -> writer.failures().stream()),
                        Stream.of(
                                        transactions.flatMap(TransactionalWriter::failure),
                                        reader.failure(),
                                        committer.failure())
                                .flatMap(Optional::stream))
                .findFirst()
                .ifPresent(thrown -> {
                    throw new AssertionError("a client at work on " + topic + " has given up", thrown);
                });
    }

    @Override
    public Map<Client, Long> progress() {
        assertNoneHasGivenUp();
        Map<Client, Long> progress = new HashMap<>();
        for (SequencedWriter writer : writers) {
            writer.acknowledged()
                    .forEach((partition, count) -> progress.put(
                            new Client(Work.RECORDS, "writer " + writer.name() + " of " + partition), count));
        }
        transactions.ifPresent(writer ->
                progress.put(new Client(Work.TRANSACTIONS, "the transactions on " + topic), writer.committed()));
        progress.put(new Client(Work.READS, "the group's commits on " + topic), history.commits());
        partitions.forEach(partition ->
                progress.put(new Client(Work.READS, "the reader of " + partition), reader.polled(partition)));
        return progress;
    }

    @Override
    public void beforeFault() {
        lookUpCommits();
    }

    private Progress totals() {
        return new Progress(
                history.acknowledged(),
                history.commits(),
                transactions.map(TransactionalWriter::committed).orElse(0L));
    }

    private record Progress(long acknowledged, long commits, long transactions) {
        Progress plus(long moreAcknowledged, long moreCommits, long moreTransactions) {
            return new Progress(
                    acknowledged + moreAcknowledged, commits + moreCommits, transactions + moreTransactions);
        }

        /** What there is too little of yet, in words. */
        List<String> lacking(Progress aim) {
            return Stream.of(
                            lacking("acknowledged records", acknowledged, aim.acknowledged),
                            lacking("commits of offsets", commits, aim.commits),
                            lacking("transactions", transactions, aim.transactions))
                    .flatMap(Optional::stream)
                    .toList();
        }

        private static Optional<String> lacking(String what, long now, long aim) {
            return now >= aim ? Optional.empty() : Optional.of(what + ": " + now + " of " + aim);
        }
    }

    /** Waits until every partition has acknowledged so many more records of each writer. All replicas must be able to work. */
    public void awaitProgressEverywhere(long records) {
        List<Map<TopicPartition, Long>> before =
                writers.stream().map(SequencedWriter::acknowledged).toList();
        Awaitility.await("every writer at work on every partition of " + topic)
                .atMost(PROGRESS_WITHIN)
                .untilAsserted(() -> {
                    for (int writer = 0; writer < writers.size(); writer++) {
                        Map<TopicPartition, Long> start = before.get(writer);
                        assertThat(writers.get(writer).acknowledged())
                                .as("acknowledged to writer %s, after %s", writer, start)
                                .allSatisfy((partition, count) ->
                                        assertThat(count).isGreaterThanOrEqualTo(start.get(partition) + records));
                    }
                });
    }

    /** Waits until so many more records are acknowledged, whatever becomes of the rest. */
    public void awaitAcknowledged(long records) {
        Progress aim = totals().plus(records, 0, 0);
        awaitUnlessGivenUp(() -> totals().lacking(aim));
    }

    /** Notes what the group's committed offsets are now: they may never be below what it was told is committed. */
    public void lookUpCommits() {
        Map<TopicPartition, Long> atLeast = history.committed();
        try (Admin admin = JavaClients.admin(bootstrap)) {
            Map<TopicPartition, OffsetAndMetadata> found =
                    JavaClients.get(admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata());
            for (TopicPartition partition : partitions) {
                OffsetAndMetadata offset = found.get(partition);
                history.note(new Event.CommitFound(
                        GROUP, partition, atLeast.getOrDefault(partition, 0L), offset == null ? 0 : offset.offset()));
            }
        }
    }

    /** Ends the work and holds what everybody was told against the logs. The faults must be over. */
    @Override
    public void finish() {
        if (tiered) {
            awaitTrimmed();
        }
        writers.forEach(SequencedWriter::stop);
        assertThat(transactions.flatMap(TransactionalWriter::stop))
                .as("failure of the transactions")
                .isEmpty();
        assertThat(committer.stop()).as("failure of the group's member").isEmpty();
        lookUpCommits();
        FinalLogs logs = FinalLogs.read(bootstrap, topic);
        assertThat(reader.finish(logs.ends())).as("failure of the reader").isEmpty();
        // All records of a batch fail with one message.
        assertThat(writers)
                .allSatisfy(writer -> assertThat(writer.failures().stream()
                                .map(Exception::toString)
                                .distinct())
                        .isEmpty());
        assertThat(HistoryChecker.check(logs.with(history.events(), replicas))).isEmpty();
    }

    /** After {@link #finish}: checks the same history against a mirror, which must also have the group's offsets. */
    public void checkMirror(String mirror, Optional<ReplicaLogs> mirrorReplicas) {
        FinalLogs copy = FinalLogs.read(mirror, topic);
        assertThat(copy.ends()).isEqualTo(JavaClients.ends(bootstrap, topic));
        assertThat(HistoryChecker.check(copy.with(history.events(), mirrorReplicas)))
                .isEmpty();
        assertThat(committedAt(mirror)).isNotEmpty().isEqualTo(committedAt(bootstrap));
    }

    private Map<TopicPartition, OffsetAndMetadata> committedAt(String cluster) {
        try (Admin admin = JavaClients.admin(cluster)) {
            var offsets = new HashMap<>(
                    JavaClients.get(admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata()));
            offsets.keySet().retainAll(partitions);
            return offsets;
        }
    }

    /** Ends the work as it is, unless it has finished. */
    @Override
    public void close() {
        writers.forEach(SequencedWriter::abandon);
        transactions.ifPresent(TransactionalWriter::abandon);
        reader.abandon();
        committer.abandon();
    }

    /** The partitions that the clients work on. */
    public List<TopicPartition> partitions() {
        return partitions;
    }

    /** How many records were acknowledged so far. */
    public long acknowledged() {
        return history.acknowledged();
    }

    /** Small segments, so that faults meet rolls too. */
    private static void create(String bootstrap, String topic, int partitions, Optional<Short> copies) {
        NewTopic wanted = new NewTopic(topic, Optional.of(partitions), copies)
                .configs(Map.of("segment.bytes", String.valueOf(1 << 20)));
        JavaClients.createTopic(bootstrap, wanted);
    }
}
