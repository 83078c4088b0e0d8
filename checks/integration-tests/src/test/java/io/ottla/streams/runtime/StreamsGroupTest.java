package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsMetadata;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The library with {@code group.protocol=streams}, against the broker's streams groups. */
@Tag("system")
@Tag("part:streams")
class StreamsGroupTest extends OnCluster {
    private static final String[] WORDS = {"a", "b", "c", "d", "e", "f", "g", "h"};

    @BeforeEach
    void askForAStreamsGroup() {
        settings.put("group.protocol", "streams");
        settings.put("heartbeat.interval.ms", 200);
        setOnGroup("streams.initial.rebalance.delay.ms", "0");
        setOnGroup("streams.assignment.interval.ms", "0");
    }

    @Test
    void aSecondInputThatGrowsLaterIsReadToo() {
        settings.put("metadata.max.age.ms", 500);
        createTopic(id + "-second");
        Set<String> seen = ConcurrentHashMap.newKeySet();
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(List.of(id, id + "-second")).foreach((key, value) -> seen.add(key));
        KafkaStreams streams = start(builder);
        await(() -> activeTasks(streams).count() == 1);
        Brokers.await(
                admin.createPartitions(Map.of(id, NewPartitions.increaseTo(2))).all());
        await(() -> activeTasks(streams).count() == 2);

        Brokers.await(admin.createPartitions(Map.of(id + "-second", NewPartitions.increaseTo(2)))
                .all());
        writeTo(id + "-second", WORDS);

        await(() -> seen.size() == WORDS.length);
        await(() -> commits().containsKey(new TopicPartition(id + "-second", 1)));
    }

    @Test
    void aMemberReportsItsFilesBeforeItGetsAnyTask() {
        write("a");
        KafkaStreams first = start(counter());
        awaitValue(first, "a", 1L);
        first.close();
        setOnGroup("streams.initial.rebalance.delay.ms", "600000");

        start(counter());

        await(() -> describe().members().stream()
                .anyMatch(member -> !member.taskOffsets().isEmpty()));
    }

    @Test
    void twoInstancesShareTheTasksWithStandbysAndCountExactlyOnce() {
        settings.put("processing.guarantee", "exactly_once_v2");
        setOnGroup("streams.num.standby.replicas", "1");
        write(WORDS);
        KafkaStreams one = startAs("one", repartitioned());
        for (String word : WORDS) {
            awaitValue(one, word, 1L);
        }
        await(() -> committed(id) == WORDS.length);

        setOnGroup("streams.acceptable.recovery.lag", "0");
        AtomicBoolean held = new AtomicBoolean(true);
        // In a streams group, only the consumer that restores comes from the supplier.
        intercept("poll", (client, arguments) -> held.get() ? ConsumerRecords.empty() : null);
        KafkaStreams two = startAs("two", repartitioned());
        await(() -> describe().members().stream()
                .anyMatch(member -> count(member.assignment().warmupTasks()) > 0));
        held.set(false);
        await(() -> describe().groupState() == GroupState.STABLE
                && describe().members().size() == 2
                && describe().members().stream()
                        .allMatch(member -> member.assignment().warmupTasks().isEmpty()));
        assertThat(describe().members())
                .allSatisfy(member ->
                        assertThat(count(member.assignment().activeTasks())).isBetween(2, 3));
        assertThat(describe().members().stream()
                        .mapToInt(member -> count(member.assignment().standbyTasks()))
                        .sum())
                .isEqualTo(4);
        await(() -> one.queryMetadataForKey("store", "a", new StringSerializer())
                        .standbyHosts()
                        .size()
                == 1);
        assertThat(one.streamsMetadataForStore("store"))
                .map(StreamsMetadata::host)
                .containsExactlyInAnyOrder("one", "two");

        write(WORDS);
        one.close();
        write(WORDS);
        for (String word : WORDS) {
            awaitValue(two, word, 3L);
        }
        assertThat(failure).isNotDone();
    }

    @Test
    void aStaticMemberTakesItsTasksUpAgainAfterARestart() {
        settings.put("group.instance.id", "static");
        write("a");
        KafkaStreams first = startAs("one", counter());
        awaitValue(first, "a", 1L);
        first.close();
        assertThat(describe().members())
                .singleElement()
                .satisfies(member -> assertThat(member.instanceId()).contains("static-1"));
        write("a");

        awaitValue(startAs("one", counter()), "a", 2L);

        assertThat(describe().members()).hasSize(1);
    }

    @Test
    void anApplicationStaysClassicUntilAllItsInstancesHaveStopped() {
        setFeature(0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        KafkaStreams old;
        try {
            write("a");
            old = startAs("old", counter());
            awaitValue(old, "a", 1L);
        } finally {
            setFeature(1, FeatureUpdate.UpgradeType.UPGRADE);
        }

        KafkaStreams late = startAs("late", counter());
        await(() -> late.state() == KafkaStreams.State.RUNNING);
        assertThat(classicMembers()).isEqualTo(2);
        old.close();
        KafkaStreams restarted = startAs("old", counter());
        await(() -> restarted.state() == KafkaStreams.State.RUNNING && classicMembers() == 2);
        late.close();
        write("a");
        awaitValue(restarted, "a", 2L);
        restarted.close();

        KafkaStreams changed = startAs("old", counter());
        write("a");
        awaitValue(changed, "a", 3L);
        assertThat(describe().members()).hasSize(1);
        changed.close();

        settings.put("group.protocol", "classic");
        write("a");
        awaitValue(startAs("old", counter()), "a", 4L);
        assertThat(failure).isNotDone();
    }

    @Test
    void anInstanceThatChoseTheClassicProtocolFollowsAStreamsGroup() {
        setFeature(0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        KafkaStreams early;
        try {
            settings.put("state.dir", folder.resolve("early").toString());
            early = create(counter());
        } finally {
            setFeature(1, FeatureUpdate.UpgradeType.UPGRADE);
        }
        write("a");
        KafkaStreams first = startAs("first", counter());
        awaitValue(first, "a", 1L);

        early.start();
        await(() -> describe().members().size() == 2);
        first.close();

        write("a");
        awaitValue(early, "a", 2L);
        assertThat(failure).isNotDone();
    }

    @Test
    void anInstanceThatChoseAStreamsGroupFollowsClassicMembersThatCameFirst() {
        settings.put("group.protocol", "classic");
        write("a");
        awaitValue(startAs("classic", counter()), "a", 1L);
        settings.put("group.protocol", "streams");
        intercept("describeConsumerGroups", (client, arguments) -> {
            throw new GroupIdNotFoundException("planned");
        });

        KafkaStreams late = startAs("late", counter());

        await(() -> late.state() == KafkaStreams.State.RUNNING && classicMembers() == 2);
        assertThat(failure).isNotDone();
    }

    @Test
    void anotherTopologyIsRefusedUntilAllInstancesHaveStopped() throws Exception {
        write("a");
        KafkaStreams first = startAs("first", counter());
        awaitValue(first, "a", 1L);
        createTopic(id + "-more");
        Supplier<StreamsBuilder> larger = () -> {
            StreamsBuilder builder = counter();
            builder.stream(id + "-more").foreach((key, value) -> {});
            return builder;
        };

        startAs("second", larger.get());
        assertThat(failure.get()).hasStackTraceContaining("run another topology");

        first.close();
        write("a");
        awaitValue(startAs("first", larger.get()), "a", 2L);
    }

    private StreamsBuilder repartitioned() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id)
                .repartition(Repartitioned.numberOfPartitions(4))
                .groupByKey()
                .count(Materialized.as("store"));
        return builder;
    }

    private KafkaStreams startAs(String name, StreamsBuilder builder) {
        settings.put("state.dir", folder.resolve(name).toString());
        settings.put("application.server", name + ":80");
        return start(builder);
    }

    private static int count(List<StreamsGroupMemberAssignment.TaskIds> tasks) {
        return tasks.stream().mapToInt(ids -> ids.partitions().size()).sum();
    }

    private StreamsGroupDescription describe() {
        return Brokers.await(admin.describeStreamsGroups(List.of(id)).all()).get(id);
    }

    private int classicMembers() {
        return Brokers.await(admin.describeConsumerGroups(List.of(id)).all())
                .get(id)
                .members()
                .size();
    }

    private void setOnGroup(String name, String value) {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        Brokers.await(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, id), List.of(change)))
                .all());
    }

    private static void setFeature(int level, FeatureUpdate.UpgradeType move) {
        var update = Map.of("streams.version", new FeatureUpdate((short) level, move));
        Brokers.await(admin.updateFeatures(update, new UpdateFeaturesOptions()).all());
        await(() -> {
            var feature = Brokers.await(admin.describeFeatures().featureMetadata())
                    .finalizedFeatures()
                    .get("streams.version");
            return (feature == null ? 0 : feature.maxVersionLevel()) == level;
        });
    }
}
