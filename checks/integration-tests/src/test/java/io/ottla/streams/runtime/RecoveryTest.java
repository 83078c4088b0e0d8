package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.runtime.group.GroupAssignor;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.runtime.restore.StateDirectory;
import io.ottla.streams.runtime.topics.InternalTopics;
import io.ottla.streams.topology.TopologyPlan;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.HostInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Injects failures into single calls of the real clients. */
@Tag("system")
@Tag("part:streams")
class RecoveryTest extends OnCluster {
    private final AtomicInteger calls = new AtomicInteger();

    private void timeOutOnce(String name) {
        intercept(name, (client, arguments) -> {
            boolean metadataOfConsumer = name.equals("partitionsFor") && client instanceof Consumer;
            if (!metadataOfConsumer && calls.getAndIncrement() == 0) {
                throw new TimeoutException("planned");
            }
            return null;
        });
    }

    private void assertCounts() {
        write("a");
        awaitValue(start(counter()), "a", 1L);
    }

    @Test
    void aMissingOffsetIsResetEvenIfPollNeverReportsIt() {
        intercept("poll", (client, arguments) -> {
            try {
                return ((Consumer<?, ?>) client).poll((Duration) arguments[0]);
            } catch (InvalidOffsetException e) {
                return ConsumerRecords.empty();
            }
        });
        assertCounts();
    }

    @Test
    void theOffsetLookupIsRetried() {
        timeOutOnce("committed");
        assertCounts();
    }

    @Test
    void unknownChangelogEndsStopNeitherTheLeaderNorTheTask() {
        settings.put("task.timeout.ms", 0);
        var failed = new KafkaFutureImpl<ListOffsetsResult.ListOffsetsResultInfo>();
        failed.completeExceptionally(new TimeoutException("planned"));
        intercept("listOffsets", (client, arguments) -> {
            boolean leader = ((ListOffsetsOptions) arguments[1]).timeoutMs() != null;
            return leader || calls.getAndIncrement() == 0
                    ? new ListOffsetsResult(Map.of(new TopicPartition(id, 0), failed))
                    : null;
        });
        assertCounts();
    }

    @Test
    void aGlobalStoreRetriesATimeout() {
        timeOutOnce("endOffsets");
        write("a");
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable(id, Materialized.as("store"));
        awaitValue(start(builder), "a", "a");
    }

    @Test
    void aPartitionerTimeoutIsRetriedOutsideTheRunningState() throws Exception {
        timeOutOnce("partitionsFor");
        createTopic(id + "-out");
        write("a");
        AtomicReference<KafkaStreams> streams = new AtomicReference<>();
        CompletableFuture<KafkaStreams.State> whileRecovering = new CompletableFuture<>();
        intercept("close", (client, arguments) -> {
            whileRecovering.complete(streams.get().state());
            return null;
        });
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id)
                .filter((key, value) -> true)
                .to(id + "-out", Produced.streamPartitioner((topic, key, value, count) -> Optional.of(Set.of(0))));
        streams.set(create(builder));
        streams.get().start();
        assertThat(firstRecord(id + "-out").key()).isEqualTo("a");
        assertThat(whileRecovering.get()).isEqualTo(KafkaStreams.State.REBALANCING);
    }

    @Test
    void aRepeatedJoinCommitsNothing() throws Exception {
        settings.put("processing.guarantee", "exactly_once_v2");
        createTopic(id + "-out");
        write("a");
        GroupAssignor assignor = new GroupAssignor();
        intercept("getConsumer", (supplier, arguments) -> {
            assignor.configure(Utils.castToStringObjectMap((Map<?, ?>) arguments[0]));
            return null;
        });
        intercept("commitTransaction", (client, arguments) -> {
            calls.incrementAndGet();
            return null;
        });
        CompletableFuture<Integer> commits = new CompletableFuture<>();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id)
                .process(() -> new ContextualProcessor<Object, Object, Object, Object>() {
                    @Override
                    public void process(Record<Object, Object> record) {
                        assignor.subscriptionUserData(Set.of(id));
                        int before = calls.get();
                        context().forward(record);
                        assignor.subscriptionUserData(Set.of(id));
                        commits.complete(calls.get() - before);
                        throw new TaskMigratedException("planned");
                    }
                })
                .to(id + "-out");
        start(builder);
        assertThat(commits.get()).isZero();
    }

    @Test
    void aRestartedStaticMemberIgnoresAStoredRefusal() throws Exception {
        settings.put("group.instance.id", "static");
        StreamsBuilder builder = counter();
        builder.stream(id + "-late").foreach((key, value) -> {});
        KafkaStreams first = start(builder);
        assertThat(failure.get()).isInstanceOf(MissingSourceTopicException.class);
        first.close();
        assertCounts();
    }

    @Test
    void closeReturnsWhileTheListenerWaitsForIt() throws Exception {
        KafkaStreams streams = create(counter());
        CompletableFuture<Boolean> hookEnded = new CompletableFuture<>();
        streams.setStateListener((now, before) -> {
            if (now.hasCompletedShutdown()) {
                hookEnded.join();
            }
        });
        try {
            CompletableFuture.runAsync(() -> streams.close()).get();
            assertThat(streams.state()).isEqualTo(KafkaStreams.State.NOT_RUNNING);
        } finally {
            hookEnded.complete(true);
        }
    }

    @Test
    void aSourcePatternKeepsItsFlags() {
        write("a");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(Pattern.compile(id.toUpperCase(Locale.ROOT), Pattern.CASE_INSENSITIVE | Pattern.LITERAL))
                .groupByKey()
                .count(Materialized.as("store"));
        awaitValue(start(builder), "a", 1L);
    }

    @Test
    void aSourcePatternFallsBackToTheClassicProtocol() {
        settings.put("group.protocol", "streams");
        write("a");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(Pattern.compile(id)).groupByKey().count(Materialized.as("store"));
        awaitValue(start(builder), "a", 1L);
    }

    @Test
    void theStreamsProtocolSettingWorksWhateverTheClusterOffers() {
        settings.put("group.protocol", "streams");
        write("a");
        awaitValue(start(counter()), "a", 1L);
    }

    @Test
    void anInputWithMorePartitionsThanItsChangelogIsRefused() throws Exception {
        createTopic(id + "-store-changelog");
        Brokers.await(
                admin.createPartitions(Map.of(id, NewPartitions.increaseTo(2))).all());
        await(() -> Brokers.await(admin.describeTopics(List.of(id)).allTopicNames()).values().stream()
                .allMatch(topic -> topic.partitions().size() == 2));
        start(counter());
        assertThat(failure.get()).hasStackTraceContaining("has 1 partitions but needs 2");
    }

    @Test
    void anotherApplicationWithTheSameIdIsRefused() throws Exception {
        write("a");
        KafkaStreams first = start(counter());
        awaitValue(first, "a", 1L);
        createTopic(id + "-other");
        settings.put("state.dir", folder.resolve("other").toString());
        StreamsBuilder other = new StreamsBuilder();
        other.stream(id + "-other").foreach((key, value) -> {});
        start(other);
        assertThat(failure.get()).hasStackTraceContaining("the same application.id");
    }

    @Test
    void aProcessorThatBlocksUntilItIsExpelledCountsNothingTwice() {
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("max.poll.interval.ms", 3000);
        write("a", "a", "b");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id)
                .peek((key, value) -> {
                    if (calls.incrementAndGet() == 2) {
                        await(this::groupIsEmpty);
                    }
                })
                .groupByKey()
                .count(Materialized.as("store"));
        KafkaStreams streams = start(builder);
        await(() -> calls.get() > 3);
        awaitValue(streams, "b", 1L);
        awaitValue(streams, "a", 2L);
    }

    @Test
    void theProtocolIsChosenLaterIfTheBrokersAreDownAtFirst() {
        settings.put("group.protocol", "streams");
        timeOutOnce("describeFeatures");
        assertCounts();
        assertThat(calls.get()).isGreaterThan(1);
    }

    @Test
    void aStreamsGroupMemberMayLoseTheRaceToCreateTopics() {
        intercept("createTopics", (client, arguments) -> {
            throw new TopicExistsException("planned");
        });
        write("a");
        StreamsConfig config = new StreamsConfig(settings);
        try (Instance app = new Instance(
                config,
                TopologyPlan.of(counter().build(), config),
                clients,
                Time.SYSTEM,
                Scheduler.THREADS,
                "process")) {
            app.setStreamsGroup(true);
            LocalState state = new LocalState(new StateDirectory(folder, false));
            assertThat(new InternalTopics(app, state).prepare(Cluster.empty())).containsEntry(id, 1);
        }
    }

    @Test
    void theClientStaysRunningWhenTheClockJumpsBack() {
        AtomicInteger jumpMs = new AtomicInteger();
        Time clock = (Time) wrap(
                Time.class, Time.SYSTEM, "milliseconds", (real, none) -> System.currentTimeMillis() - jumpMs.get());
        intercept("poll", (client, arguments) -> {
            calls.incrementAndGet();
            return null;
        });
        settings.put("poll.ms", 1);
        Properties properties = new Properties();
        properties.putAll(settings);
        try (var streams = new KafkaStreams(counter().build(), properties, clients, clock)) {
            AtomicInteger changes = new AtomicInteger();
            streams.setStateListener((now, before) -> changes.incrementAndGet());
            streams.start();
            await(() -> streams.state() == KafkaStreams.State.RUNNING);
            jumpMs.set(3_600_000);
            calls.set(0);
            await(() -> calls.get() > 100);
            // A real rebalance may add a few changes, but not two for each poll.
            assertThat(changes.get()).isLessThan(20);
        }
    }

    @Test
    void aBusyThreadWaitsForChangelogRecordsThatAreDue() {
        write("a", "b", "c");
        KafkaStreams first = start(counter());
        awaitValue(first, "c", 1L);
        first.close();
        first.cleanUp();
        settings.put("restore.consumer.max.poll.records", 1);
        Set<Duration> waits = ConcurrentHashMap.newKeySet();
        intercept("poll", (client, arguments) -> {
            if (((Consumer<?, ?>) client).subscription().isEmpty()) {
                waits.add((Duration) arguments[0]);
            }
            return null;
        });
        awaitValue(start(counter()), "c", 1L);
        assertThat(waits).isNotEmpty().doesNotContain(Duration.ZERO);
    }

    @Test
    void aPromotedStandbyStopsReadingBeforeItsChangelogEndIsLookedUp() {
        settings.put("num.standby.replicas", 1);
        Set<TopicPartition> followed = ConcurrentHashMap.newKeySet();
        Map<String, List<TopicPartition>> reading = new ConcurrentHashMap<>();
        intercept("assign", (client, arguments) -> {
            reading.put(
                    Thread.currentThread().getName().replace("StateUpdater", "StreamThread"),
                    ((Collection<?>) arguments[0])
                            .stream().map(TopicPartition.class::cast).toList());
            return null;
        });
        intercept("listOffsets", (client, arguments) -> {
            boolean leader = ((ListOffsetsOptions) arguments[1]).timeoutMs() != null;
            if (!leader) {
                followed.addAll(reading.getOrDefault(Thread.currentThread().getName(), List.of()));
            }
            return null;
        });
        write("a");
        KafkaStreams first = start(counter());
        awaitValue(first, "a", 1L);
        settings.put("state.dir", folder.resolve("second").toString());
        KafkaStreams second = start(counter());
        awaitValue(second, "a", 1L);
        first.close();
        write("b");
        awaitValue(second, "b", 1L);
        assertThat(reading).hasSize(2);
        assertThat(followed).isEmpty();
    }

    @Test
    void anAddedThreadContinuesAfterTheLastOneWasRemoved() {
        settings.put("application.server", "localhost:7070");
        write("a");
        KafkaStreams streams = start(counter());
        awaitValue(streams, "a", 1L);
        assertThat(streams.removeStreamThread()).isPresent();
        assertThat(streams.metadataForLocalThreads()).isEmpty();
        write("a", "b");
        assertThat(streams.addStreamThread()).isPresent();
        awaitValue(streams, "b", 1L);
        awaitValue(streams, "a", 2L);
        assertThat(streams.queryMetadataForKey("store", "a", new StringSerializer())
                        .activeHost())
                .isEqualTo(new HostInfo("localhost", 7070));
    }

    @Test
    void aHandlerCanShutDownAllInstances() {
        settings.put("session.timeout.ms", 45_000);
        settings.put("heartbeat.interval.ms", 100);
        List<KafkaStreams> both = List.of(startFailing(), startFailing());
        await(() -> both.stream().allMatch(streams -> streams.state() == KafkaStreams.State.RUNNING));
        write("a");
        await(() -> both.stream().allMatch(streams -> streams.state() == KafkaStreams.State.ERROR));
    }

    /** Only the first instance that processes a record fails. */
    private KafkaStreams startFailing() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id).foreach((key, value) -> {
            if (calls.getAndIncrement() == 0) {
                throw new IllegalStateException("planned");
            }
        });
        KafkaStreams streams = create(builder);
        streams.setUncaughtExceptionHandler(
                error -> StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_APPLICATION);
        streams.start();
        return streams;
    }
}
