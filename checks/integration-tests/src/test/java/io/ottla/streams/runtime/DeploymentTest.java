package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.OffsetMetadata;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new version of an application follows an old one, or runs beside it. */
@Tag("system")
@Tag("part:streams")
class DeploymentTest extends OnCluster {
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private int instances;

    private KafkaStreams startAnother(StreamsBuilder builder) {
        settings.put("state.dir", folder.resolve("instance" + instances++).toString());
        KafkaStreams streams = start(builder);
        await(() -> failure.isDone() || streams.state() == KafkaStreams.State.RUNNING);
        assertThat(failure).isNotDone();
        return streams;
    }

    /** The new topic joins the old one's sub-topology, or gets one of its own before or behind it. */
    private StreamsBuilder reading(String shape) {
        StreamsBuilder builder = new StreamsBuilder();
        List<List<String>> parts = switch (shape) {
            case "same" -> List.of(List.of(id, id + "-new"));
            case "before" -> List.of(List.of(id + "-new"), List.of(id));
            case "behind" -> List.of(List.of(id), List.of(id + "-new"));
            default -> List.of(List.of(id));
        };
        parts.forEach(topics -> builder.<String, String>stream(topics).foreach((key, value) -> seen.add(key)));
        return builder;
    }

    @ParameterizedTest
    @ValueSource(strings = {"same", "before", "behind"})
    void aRollingDeploymentAddsAnInputAndIsRolledBack(String shape) {
        createTopic(id + "-new");
        KafkaStreams old = startAnother(reading("old"));
        KafkaStreams added = startAnother(reading(shape));
        write("both run");
        await(() -> seen.contains("both run"));
        old.close();
        writeTo(id + "-new", "new topic");
        await(() -> seen.contains("new topic"));
        startAnother(reading("old"));
        writeTo(id + "-new", "a new one leads");
        write("old topic");
        await(() -> seen.containsAll(List.of("a new one leads", "old topic")));
        added.close();
        write("rolled back");
        await(() -> seen.contains("rolled back"));
        assertThat(failure).isNotDone();
    }

    @Test
    void anInstanceWithAnAddedStoreRunsBesideALeaderWithoutIt() {
        Brokers.await(
                admin.createPartitions(Map.of(id, NewPartitions.increaseTo(2))).all());
        startAnother(reading("old"));
        KafkaStreams added = startAnother(counter());
        await(() -> added.state() == KafkaStreams.State.RUNNING
                && activeTasks(added).count() == 1);
    }

    /** Without a name there is no repartition. */
    private StreamsBuilder repartitioning(String name) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> input = builder.stream(id);
        (name.isEmpty() ? input : input.repartition(Repartitioned.as(name))).foreach((key, value) -> seen.add(key));
        return builder;
    }

    private List<String> writeKeys(String prefix) {
        List<String> keys = IntStream.range(0, 20).mapToObj(i -> prefix + i).toList();
        write(keys.toArray(String[]::new));
        return keys;
    }

    @ParameterizedTest
    @CsvSource({"'', new, true", "old, new, true", "old, new, false", "old, '', false"})
    void versionsWithOtherRepartitionsLoseNoRecordWhicheverStays(String before, String after, boolean withdrawn) {
        Brokers.await(
                admin.createPartitions(Map.of(id, NewPartitions.increaseTo(4))).all());
        KafkaStreams old = startAnother(repartitioning(before));
        KafkaStreams canary = startAnother(repartitioning(after));
        List<String> beside = writeKeys("beside");
        await(() -> seen.containsAll(beside));

        (withdrawn ? canary : old).close();

        List<String> alone = writeKeys("alone");
        await(() -> seen.containsAll(alone));
        assertThat(failure).isNotDone();
    }

    @Test
    void aRenamedRepartitionIsRefusedWhileRecordsWaitInTheOldOne() throws Exception {
        KafkaStreams old = startAnother(repartitioning("old"));
        write("first");
        await(() -> committed(id + "-old-repartition") == 1);
        old.close();
        writeTo(id + "-old-repartition", "waits", "too");

        start(repartitioning("new"));

        assertThat(failure.get()).hasMessageContainingAll("old-repartition", "allow.state.abandonment");
    }

    private StreamsBuilder counting(String... stores) {
        StreamsBuilder builder = new StreamsBuilder();
        var grouped = builder.stream(id).groupByKey();
        Arrays.stream(stores).forEach(store -> grouped.count(Materialized.as(store)));
        return builder;
    }

    private void run(StreamsBuilder builder, long count) {
        write("a");
        KafkaStreams streams = startAnother(builder);
        awaitValue(streams, "a", count);
        streams.close();
    }

    @Test
    void aChangelogThatFellOutOfUseEarlierStopsNoNewStore() {
        run(counting("store", "removed"), 1);
        run(counting("store"), 2);
        run(counting("store", "added"), 3);
    }

    /** The version fails a check. The message of its refusal has these words. */
    private StreamsBuilder refusedFor(String words) {
        StreamsBuilder builder = new StreamsBuilder();
        switch (words) {
            case "renamed-changelog" -> {
                return counting("renamed");
            }
            case "do not exist" -> builder.stream(List.of(id, id + "-missing"));
            case "equally many partitions" ->
                builder.stream(id).join(builder.table(id + "-other"), (value, row) -> row);
            default -> builder.stream(id + "-other");
        }
        return builder;
    }

    @ParameterizedTest
    @ValueSource(strings = {"renamed-changelog", "do not exist", "equally many partitions", "same application.id"})
    void aStaticLeaderThatReturnsWithABadVersionFailsAlone(String refusal) throws Exception {
        createTopic(id + "-other");
        Brokers.await(
                admin.createPartitions(Map.of(id, NewPartitions.increaseTo(2))).all());
        settings.put("session.timeout.ms", 600_000);
        settings.put("group.instance.id", "leader");
        KafkaStreams leader = startAnother(counter());
        settings.put("group.instance.id", "other");
        KafkaStreams other = startAnother(counter());
        await(() -> activeTasks(other).count() == 1);
        List<String> keys = IntStream.range(0, 20).mapToObj(i -> "k" + i).toList();
        write(keys.toArray(String[]::new));
        await(() ->
                commits().values().stream().mapToLong(OffsetAndMetadata::offset).sum() == 20);
        TopicPartition kept = activeTasks(other)
                .findAny()
                .orElseThrow()
                .topicPartitions()
                .iterator()
                .next();
        long before = commits().get(kept).offset();

        leader.close();
        settings.put("group.instance.id", "leader");
        settings.put("state.dir", folder.resolve("instance0").toString());
        start(refusedFor(refusal));
        assertThat(failure.get()).hasMessageContaining(refusal);
        write(keys.toArray(String[]::new));
        await(() -> commits().get(kept).offset() == 2 * before);
        await(() -> activeTasks(other).count() == 2);
        assertThat(other.state().isRunningOrRebalancing()).isTrue();
    }

    @Test
    void aStoreThatTheFirstReleaseWroteCannotBeRenamed() throws Exception {
        run(counter(), 1);
        removeMarks();
        start(counting("renamed"));
        assertThat(failure.get())
                .hasMessageContainingAll("store-changelog", "renamed-changelog", "allow.state.abandonment");
    }

    /** Leaves the commits as release 0.1.0 writes them. */
    private void removeMarks() {
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>(commits());
        commits.replaceAll((input, commit) -> new OffsetAndMetadata(
                commit.offset(), OffsetMetadata.withMarks(commit.metadata(), OffsetMetadata.Marks.NONE)));
        Brokers.await(admin.alterConsumerGroupOffsets(id, commits).all());
    }

    /** Kafka's optimizer puts the repartition before the processor, and that of 0.1.0 behind it. */
    private StreamsBuilder optimized() {
        Properties all = new Properties();
        all.setProperty("topology.optimization", "all");
        StreamsBuilder builder = new StreamsBuilder() {
            @Override
            public synchronized Topology build() {
                return build(all);
            }
        };
        builder.<String, String>stream(id)
                .selectKey((key, value) -> value)
                .process(() -> new ContextualProcessor<String, String, String, String>() {
                    @Override
                    public void process(Record<String, String> record) {
                        seen.add("task " + context().taskId());
                        context().forward(record);
                    }
                })
                .groupByKey()
                .count(Materialized.as("store"));
        return builder;
    }

    @Test
    void aNewApplicationGetsKafkasLayoutAndKeepsIt() {
        run(optimized(), 1);
        run(optimized(), 2);
        assertThat(seen).containsExactly("task 1_0");
    }

    /** Runs like release 0.1.0, on the files that the next instance finds. */
    private void runFirstRelease() {
        settings.put("topology.layout", "0.1.0");
        run(optimized(), 1);
        removeMarks();
        settings.remove("topology.layout");
    }

    @Test
    void anApplicationOfTheFirstReleaseKeepsItsLayout() {
        runFirstRelease();
        instances--;
        run(optimized(), 2);
        run(optimized(), 3);
        assertThat(seen).containsExactly("task 0_0");
    }

    @Test
    void anInstanceWithoutFilesTakesTheLayoutOfTheGroupThatItJoins() {
        runFirstRelease();
        // An instance of 0.1.0 would not mark its commits. This one makes none before the other has joined.
        settings.put("commit.interval.ms", 600_000);
        instances--;
        KafkaStreams first = startAnother(optimized());
        KafkaStreams joined = startAnother(optimized());
        first.close();
        write("a");
        awaitValue(joined, "a", 2L);
        assertThat(seen).containsExactly("task 0_0");
    }

    @Test
    void commitsThatMayBeOfKafkaStreams3NeedTheSetting() throws Exception {
        runFirstRelease();
        settings.put("state.dir", folder.resolve("empty").toString());
        start(optimized());
        assertThat(failure.get()).hasMessageContaining("Set topology.layout on all instances");
        settings.put("topology.layout", "0.1.0");
        settings.put("state.dir", folder.resolve("other").toString());
        write("a");
        awaitValue(start(optimized()), "a", 2L);
    }

    @Test
    void unmarkedCommitsOfAStreamsGroupNeedTheSettingToo() throws Exception {
        runFirstRelease();
        intercept("describeConsumerGroups", (client, arguments) -> {
            throw new GroupIdNotFoundException("It is a streams group");
        });
        settings.put("state.dir", folder.resolve("empty").toString());
        start(optimized());
        assertThat(failure.get()).hasMessageContaining("Set topology.layout on all instances");
    }

    @Test
    void aVersionWithALongerGraceRaisesTheRetentionOfItsChangelog() {
        var changelog = new ConfigResource(ConfigResource.Type.TOPIC, id + "-store-changelog");
        for (Duration grace : List.of(Duration.ofSeconds(5), Duration.ofDays(7))) {
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream(id)
                    .groupByKey()
                    .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), grace))
                    .count(Materialized.as("store"));
            settings.put("state.dir", folder.resolve("" + grace).toString());
            KafkaStreams streams = start(builder);
            await(() -> streams.state() == KafkaStreams.State.RUNNING);

            String needed = "" + grace.plusMinutes(1).plusDays(1).toMillis();
            await(() -> Brokers.await(admin.describeConfigs(List.of(changelog)).all())
                    .get(changelog)
                    .get("retention.ms")
                    .value()
                    .equals(needed));
        }
    }
}
