package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.runtime.restore.Checkpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nodes")
@Tag("part:streams")
class LocalStateTest extends OnCluster {

    @Test
    void aGlobalStoreIsLoadedAndFollowsItsTopic() {
        write("old");
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable(id, Materialized.as("store"));
        KafkaStreams streams = start(builder);
        awaitValue(streams, "old", "old");
        write("new");
        awaitValue(streams, "new", "new");
    }

    @Test
    void aStandbyFollowsAndTakesOver() {
        settings.put("num.standby.replicas", 1);
        write("a");
        KafkaStreams first = start(counter());
        awaitValue(first, "a", 1L);
        settings.put("state.dir", folder.resolve("second").toString());
        KafkaStreams second = start(counter());
        write("a");
        awaitValue(second, "a", 2L);
        assertThat(second.metadataForLocalThreads().iterator().next().standbyTasks())
                .hasSize(1);
        first.close();
        write("a");
        awaitValue(second, "a", 3L);
    }

    @Tag("long")
    @Test
    void aStandbyCatchesUpWithoutWaitingForInput() {
        settings.put("num.standby.replicas", 1);
        write(IntStream.range(0, 200).mapToObj(i -> i + "x".repeat(100_000)).toArray(String[]::new));
        write("last");
        awaitValue(start(counter()), "last", 1L);
        settings.put("state.dir", folder.resolve("second").toString());
        // At one socket buffer for each poll.ms, these 20 MB would take more than a minute.
        settings.put("poll.ms", 500);
        settings.put("acceptable.recovery.lag", 0);
        KafkaStreams second = start(counter());
        awaitValue(second, "last", 1L);
        await(() -> second.allLocalStorePartitionLags().values().stream()
                .flatMap(store -> store.values().stream())
                .anyMatch(lag -> lag.currentOffsetPosition() > 200 && lag.offsetLag() == 0));
    }

    @Test
    void cachedSessionsAreMergedAndRestored() {
        write("a", "a");
        countSessions(2);
        write("a");
        countSessions(3);
    }

    private void countSessions(long expected) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(id)
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofHours(1)))
                .count(Materialized.as("store"));
        KafkaStreams streams = start(builder);
        var query = StoreQueryParameters.fromNameAndType("store", QueryableStoreTypes.<String, Long>sessionStore());
        await(() -> {
            try (var sessions = streams.store(query).fetch("a")) {
                return sessions.hasNext() && sessions.next().value == expected && !sessions.hasNext();
            }
        });
        streams.close();
        streams.cleanUp();
    }

    private Path closedDatabase() {
        write("a");
        KafkaStreams first = start(counter());
        awaitValue(first, "a", 1L);
        first.close();
        return folder.resolve(id + "/ottla/0_0/rocksdb/store");
    }

    @Test
    void aDamagedStoreIsRestored() throws Exception {
        Files.writeString(closedDatabase().resolve("CURRENT"), "damaged");
        write("a");
        awaitValue(start(counter()), "a", 2L);
    }

    /** Compaction may have removed deletions that these files have not seen. */
    @Test
    void filesThatAreOlderThanTheirMaximumAgeAreRestoredAnew() throws Exception {
        Path oldFile = Files.createFile(closedDatabase().resolve("old"));
        settings.put("state.cleanup.dir.max.age.ms", 86_400_000);
        KafkaStreams young = start(counter());
        awaitValue(young, "a", 1L);
        young.close();
        assertThat(oldFile).exists();

        Files.setLastModifiedTime(folder.resolve(id + "/ottla/0_0"), FileTime.fromMillis(1000));

        awaitValue(start(counter()), "a", 1L);
        assertThat(oldFile).doesNotExist();
    }

    @Test
    void aKeyIsLocatedByThePartitionsOfItsStoresOwnInput() {
        Brokers.await(admin.createTopics(
                        List.of(new NewTopic(id + "-table", 4, (short) 1), new NewTopic(id + "-wide", 6, (short) 1)))
                .all());
        List<String> keys = IntStream.range(0, 100).mapToObj(i -> "k" + i).toList();
        writeTo(id + "-table", keys.toArray(String[]::new));
        settings.put("application.server", "localhost:1");
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(id + "-table", Materialized.as("store")).toStream().merge(builder.stream(id + "-wide"));
        KafkaStreams streams = start(builder);

        var query = StoreQueryParameters.fromNameAndType("store", QueryableStoreTypes.<String, String>keyValueStore());
        for (String key : keys) {
            awaitValue(streams, key, key);
            int partition = streams.queryMetadataForKey(
                            "store", key, Serdes.String().serializer())
                    .partition();
            await(() -> key.equals(streams.store(query.withPartition(partition)).get(key)));
        }
    }

    @Test
    void aStoreThatCannotBeLockedIsKept() throws Exception {
        Path lock = closedDatabase().resolve("LOCK");
        Files.delete(lock);
        Files.createDirectory(lock);
        start(counter());
        assertThat(failure.get())
                .isInstanceOfSatisfying(
                        ProcessorStateException.class,
                        error -> assertThat(error.taskId()).contains(new TaskId(0, 0)));
        assertThat(lock).isDirectory();
    }

    @Test
    void aLibraryStoreWithoutChangelogIsRefused() throws Exception {
        Files.createDirectories(folder.resolve(id + "/0_0/rocksdb/unlogged"));
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(
                id,
                Materialized.<String, String>as(Stores.persistentKeyValueStore("unlogged"))
                        .withLoggingDisabled());
        start(builder);
        assertThat(failure.get()).hasMessageContainingAll("unlogged", "allow.state.abandonment");
    }

    @Test
    void restoredStateLeavesTheWriteBuffer() {
        settings.put("processing.guarantee", "exactly_once_v2");
        Path database = closedDatabase();
        KafkaStreams streams = create(counter());
        streams.cleanUp();
        streams.start();
        await(() -> streams.state() == KafkaStreams.State.RUNNING);
        assertThat(database).isDirectoryContaining("glob:**.sst");
    }

    @Test
    void aGlobalStoreIsRestoredThroughItsProcessor() {
        write("old");
        StreamsBuilder builder = new StreamsBuilder();
        builder.addGlobalStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("store"), Serdes.String(), Serdes.String()),
                id,
                Consumed.with(Serdes.String(), Serdes.String()),
                () -> new ContextualProcessor<String, String, Void, Void>() {
                    @Override
                    public void process(Record<String, String> record) {
                        KeyValueStore<String, String> store = context().getStateStore("store");
                        store.put(record.key(), record.value() + "!");
                    }
                });
        awaitValue(start(builder), "old", "old!");
    }

    @Test
    void aStandbyFollowsASourceTopicThatServesAsChangelog() throws Exception {
        Path libraryCopy = Files.createDirectories(folder.resolve("second/" + id + "/0_0"));
        settings.put("num.standby.replicas", 1);
        write("a");
        KafkaStreams first = start(optimizedTable());
        awaitValue(first, "a", "a");
        settings.put("state.dir", folder.resolve("second").toString());
        KafkaStreams second = start(optimizedTable());
        awaitValue(second, "a", "a");
        write("b");
        awaitValue(first, "b", "b");
        awaitValue(second, "b", "b");
        second.close();
        assertThat(libraryCopy).doesNotExist();
    }

    @Test
    void aTableIsRestoredUpToItsEndIfTheCommitLiesBehindThat() {
        write("a");
        Brokers.await(
                admin.alterConsumerGroupOffsets(id, Map.of(new TopicPartition(id, 0), new OffsetAndMetadata(1000)))
                        .all());
        KafkaStreams streams = start(optimizedTable());
        await(() -> streams.state() == KafkaStreams.State.RUNNING);
        awaitValue(streams, "a", "a");
    }

    private StreamsBuilder optimizedTable() {
        Properties optimized = new Properties();
        optimized.setProperty("topology.optimization", "all");
        StreamsBuilder builder = new StreamsBuilder() {
            @Override
            public synchronized Topology build() {
                return build(optimized);
            }
        };
        builder.table(id, Materialized.as("store"));
        return builder;
    }

    @Test
    void aCheckpointBeyondTheChangelogIsDiscardedEvenWithoutATaskTimeout() {
        closedDatabase();
        new Checkpoint(folder.resolve(id + "/ottla/0_0"))
                .write(Map.of(new TopicPartition(id + "-store-changelog", 0), 1000L), Set.of("store"));
        settings.put("task.timeout.ms", 0);
        settings.put("reconnect.backoff.max.ms", 50);
        write("a");
        awaitValue(start(counter()), "a", 2L);
        assertThat(folder.resolve(id + "/ottla")).isDirectoryContaining("glob:**0_0.kept-*");
    }

    @Test
    void aCheckpointStaysBeforeWhatAnotherOwnerHasLogged() {
        settings.put("statestore.cache.max.bytes", 0);
        write("a");
        KafkaStreams first = start(counter());
        await(() -> committed(id) == 1);
        try (var other = new KafkaProducer<>(
                Map.of("bootstrap.servers", settings.get("bootstrap.servers")),
                new StringSerializer(),
                new LongSerializer())) {
            var unused = other.send(new ProducerRecord<>(id + "-store-changelog", 0, "theirs", 7L));
        }
        write("a");
        await(() -> committed(id) == 2);
        first.close();

        KafkaStreams second = start(counter());

        awaitValue(second, "a", 2L);
        awaitValue(second, "theirs", 7L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0_0", "0_7", "kafka-streams-process-metadata"})
    void stateFromBeforeARunOnKafkasLibraryIsRestoredAnew(String trace) throws Exception {
        Path oldFile = Files.createFile(closedDatabase().resolve("old"));
        Files.setLastModifiedTime(folder.resolve(id + "/ottla/0_0"), FileTime.fromMillis(1000));
        Files.createDirectories(folder.resolve(id + "/" + trace));
        awaitValue(start(counter()), "a", 1L);
        assertThat(oldFile).doesNotExist();
    }

    @Test
    void aRunOnKafkasLibraryOutdatesLoggedStoresBesideAnUnloggedOne() throws Exception {
        Path task = folder.resolve(id + "/ottla/0_0");
        Path stale = Files.createDirectories(task.resolve("rocksdb/logged/stale"));
        Files.setLastModifiedTime(task, FileTime.fromMillis(1000));
        Path libraryCopy = Files.createDirectories(folder.resolve(id + "/0_0"));
        write("a");
        awaitValue(start(loggedAndUnlogged(Stores.inMemoryKeyValueStore("store"))), "a", 1L);
        assertThat(stale).doesNotExist();
        assertThat(libraryCopy).doesNotExist();
    }

    @Tag("long")
    @Test
    void aCheckpointBeyondTheChangelogKeepsAStoreWithoutChangelog() {
        write("a");
        KafkaStreams first = start(loggedAndUnlogged());
        awaitValue(first, "a", 1L);
        first.close();
        Path task = folder.resolve(id + "/ottla/0_0");
        new Checkpoint(task).write(Map.of(new TopicPartition(id + "-logged-changelog", 0), 1000L), Set.of("logged"));
        write("a");
        awaitValue(start(loggedAndUnlogged()), "a", 2L);
    }

    private StreamsBuilder loggedAndUnlogged() {
        return loggedAndUnlogged(Stores.persistentTimestampedKeyValueStore("store"));
    }

    private StreamsBuilder loggedAndUnlogged(KeyValueBytesStoreSupplier unlogged) {
        StreamsBuilder builder = new StreamsBuilder();
        var grouped = builder.<String, String>stream(id).groupByKey();
        grouped.count(Materialized.as("logged"));
        grouped.count(Materialized.<String, Long>as(unlogged).withLoggingDisabled());
        return builder;
    }

    @Test
    void filesStayAfterTheirChangelogHasLostRecordsUnderARunningTask() {
        settings.put("statestore.cache.max.bytes", 0);
        write(Collections.nCopies(100, "old").toArray(String[]::new));
        KafkaStreams first = start(counter());
        await(() -> committed(id) == 100);
        String changelog = id + "-store-changelog";
        Brokers.await(admin.deleteTopics(List.of(changelog)).all());
        createTopic(changelog);
        write("new");
        await(() -> committed(id) == 101);
        first.close();

        KafkaStreams second = start(counter());
        write("old");

        awaitValue(second, "old", 101L);
    }

    @Test
    void aStartIsRefusedWhenAChangelogOfTheLastRunIsGone() throws Exception {
        write("k");
        KafkaStreams first = start(counter());
        await(() -> committed(id) == 1);
        first.close();
        Brokers.await(admin.deleteTopics(List.of(id + "-store-changelog")).all());

        KafkaStreams refused = start(counter());
        assertThat(failure.get()).hasMessageContainingAll("store-changelog", "are gone", "allow.state.abandonment");
        refused.close();

        settings.put("allow.state.abandonment", true);
        KafkaStreams abandoning = start(counter());
        write("k");
        await(() -> committed(id) == 2);
        awaitValue(abandoning, "k", 1L);
    }
}
