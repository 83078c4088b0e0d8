package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.streams.runtime.earlier.WindowedKeys;
import io.ottla.streams.task.OffsetMetadata;
import io.ottla.streams.task.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.WindowedSerdes;
import org.apache.kafka.streams.kstream.internals.TimeWindow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An application with windowed keys in a repartition topic finds its totals, whichever engine placed them. The topics and
 * commits are written here as the engines leave them: by the inner key without a leader epoch (4704f9f0), or by the whole key.
 */
@Tag("nodes")
@Tag("part:streams")
class WindowedKeysTest extends OnCluster {
    private static final int PARTITIONS = 4;
    private static final Serde<Windowed<String>> KEYS = WindowedSerdes.timeWindowedSerdeFrom(String.class, 10);
    private static final List<String> NAMES =
            IntStream.range(0, 12).mapToObj(i -> "k" + i).toList();
    /** Version 2 and the partition time 1000, as both engines commit them. */
    private static final String UNMARKED = "AgAAAAAAAAPo";

    private final String repartition = id + "-windows-repartition";
    private final String changelog = id + "-store-changelog";
    private final Map<String, Long> totals = new ConcurrentHashMap<>();
    private int folders;

    @BeforeEach
    void createInternalTopics() {
        Brokers.await(admin.createTopics(Stream.of(repartition, changelog)
                        .map(name -> new NewTopic(name, PARTITIONS, (short) 1))
                        .toList())
                .all());
        Brokers.await(admin.createPartitions(Map.of(id, NewPartitions.increaseTo(PARTITIONS)))
                .all());
    }

    @Test
    void aNewApplicationHashesTheWholeKey() {
        assertGoesOn(Placement.WHOLE, 0, 1);
    }

    @Test
    void stateAndUnreadRecordsPlacedByTheInnerKeyAreKeptByTwoInstancesAndAfterARestart() {
        fill(changelog, Placement.INNER);
        fill(repartition, Placement.INNER);
        commit(UNMARKED, Optional.empty());

        assertGoesOn(Placement.INNER, 6, 2);
        assertGoesOn(Placement.INNER, 7, 1);
    }

    @Test
    void theChangelogAloneShowsTheInnerKeyAfterTheOffsetsHaveExpired() {
        fill(changelog, Placement.INNER);

        assertGoesOn(Placement.INNER, 5, 1);
    }

    @Test
    void stateOfAKafkaLibraryThatCommitsNoLeaderEpochKeepsTheWholeKey() {
        fill(changelog, Placement.WHOLE);
        commit(UNMARKED, Optional.empty());

        assertGoesOn(Placement.WHOLE, 5, 1);
    }

    @Test
    void withoutRecordsACommitWithALeaderEpochIsKafkas() {
        commit(UNMARKED, Optional.of(0));

        assertGoesOn(Placement.WHOLE, 0, 1);
    }

    @Test
    void withoutRecordsACommitWithoutALeaderEpochMeansTheInnerKey() {
        commit(UNMARKED, Optional.empty());

        assertGoesOn(Placement.INNER, 0, 1);
    }

    @Test
    void aResetApplicationHashesTheWholeKey() {
        commit("", Optional.of(0));

        assertGoesOn(Placement.WHOLE, 0, 1);
    }

    @Test
    void theSettingOverridesTheEvidence() {
        commit(UNMARKED, Optional.empty());
        settings.put(WindowedKeys.SETTING, "half");
        assertThatThrownBy(() -> create(counter())).hasMessageContaining("auto, whole or inner");
        settings.put(WindowedKeys.SETTING, "whole");

        assertGoesOn(Placement.WHOLE, 0, 1);
    }

    /** Starts instances without local state, adds one to each total, and stops them. */
    private void assertGoesOn(Placement placement, long total, int count) {
        List<KafkaStreams> instances = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            settings.put("state.dir", folder.resolve("instance" + folders++).toString());
            settings.put("application.server", "localhost:" + folders);
            settings.put("acceptable.recovery.lag", Long.MAX_VALUE / 2);
            instances.add(start(totalsByWindow()));
        }
        await(() -> instances.stream()
                .allMatch(streams -> streams.state() == KafkaStreams.State.RUNNING
                        && streams.metadataForLocalThreads().stream()
                                .anyMatch(thread -> !thread.activeTasks().isEmpty())));
        write(NAMES.toArray(String[]::new));
        await(() -> NAMES.stream().allMatch(name -> totals.getOrDefault(name, 0L) == total + 1));
        for (KafkaStreams streams : instances) {
            assertThat(NAMES)
                    .allMatch(name -> streams.queryMetadataForKey("store", window(name), KEYS.serializer())
                                    .partition()
                            == partition(name, placement));
        }
        instances.forEach(KafkaStreams::close);
        assertThat(Brokers.await(admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata())
                        .values())
                .hasSize(2 * PARTITIONS)
                .allMatch(commit ->
                        OffsetMetadata.marks(commit.metadata()).placement().equals(Optional.of(placement)));
    }

    private StreamsBuilder totalsByWindow() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(id)
                .groupBy((key, value) -> window(key), Grouped.with("windows", KEYS, Serdes.String()))
                .count(Materialized.as("store"))
                .toStream()
                .foreach((key, total) -> totals.put(key.key(), total));
        return builder;
    }

    /** Writes a total of 5 for each key to the changelog, or one record for each key to the repartition topic. */
    private void fill(String topic, Placement placement) {
        byte[] value = topic.equals(changelog) ? Serdes.Long().serializer().serialize(topic, 5L) : Utils.utf8("v");
        try (var producer = new KafkaProducer<>(connection(), new ByteArraySerializer(), new ByteArraySerializer())) {
            NAMES.forEach(name -> Brokers.await(
                    producer.send(new ProducerRecord<>(topic, partition(name, placement), bytes(name), value))));
        }
    }

    private void commit(String metadata, Optional<Integer> leaderEpoch) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            offsets.put(new TopicPartition(id, i), new OffsetAndMetadata(0, leaderEpoch, metadata));
        }
        Brokers.await(admin.alterConsumerGroupOffsets(id, offsets).all());
    }

    private static Windowed<String> window(String name) {
        return new Windowed<>(name, new TimeWindow(1000, 1010));
    }

    private static byte[] bytes(String name) {
        return KEYS.serializer().serialize("", window(name));
    }

    private static int partition(String name, Placement placement) {
        byte[] hashed = placement == Placement.WHOLE ? bytes(name) : Utils.utf8(name);
        return Utils.toPositive(Utils.murmur2(hashed)) % PARTITIONS;
    }
}
