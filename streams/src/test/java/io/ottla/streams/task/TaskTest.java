package io.ottla.streams.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.store.CachedStore;
import io.ottla.streams.testing.LocalHost;
import io.ottla.streams.topology.Subtopology;
import io.ottla.streams.topology.TopologyPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.processor.FailOnInvalidTimestamp;
import org.apache.kafka.streams.processor.LogAndSkipOnInvalidTimestamp;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskTest {
    @Test
    void aStoreThatCannotWriteItsFilesNamesTheDirectory(@TempDir Path folder) throws IOException {
        Path blocked = Files.createFile(folder.resolve("rocksdb"));
        Map<String, StoreBuilder<?>> stores = Map.of(
                "counts",
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("counts"), Serdes.String(), Serdes.Long()));
        Task task = new Task(
                new TaskId(0, 0),
                new Subtopology(0, false, List.of(), Map.of(), stores, Map.of()),
                LocalHost.config(new Properties()),
                new LocalHost(id -> folder.toFile(), new CacheBudget(0)));

        assertThatThrownBy(task::openStores)
                .isExactlyInstanceOf(ProcessorStateException.class)
                .hasMessageContaining(blocked.toString());
    }

    @SuppressWarnings("unchecked")
    @Test
    void flushesACacheThatALaterStoreRefills(@TempDir Path folder) {
        Map<String, StoreBuilder<?>> stores = new LinkedHashMap<>();
        for (String name : List.of("early", "late")) {
            stores.put(
                    name,
                    Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(name), Serdes.String(), Serdes.String())
                            .withCachingEnabled());
        }
        LocalHost host = new LocalHost(id -> folder.toFile(), new CacheBudget(1000));
        Task task = new Task(
                new TaskId(0, 0),
                new Subtopology(0, false, List.of(), Map.of(), stores, Map.of("early", "changelog")),
                LocalHost.config(new Properties()),
                host);
        task.openStores();
        var early = (KeyValueStore<String, String>) task.stores().get("early");
        var late = (KeyValueStore<String, String>) task.stores().get("late");
        ((CachedStore<String, String>) late).setFlushListener((key, value, old, time) -> early.put(key, value), false);
        late.put("k", "v");
        task.flushCaches();
        assertThat(host.sent).hasSize(1);
        task.close();
    }

    @Test
    void aNegativeTimestampFailsWithItsOffsetUnlessTheExtractorSkipsIt(@TempDir Path folder) {
        assertThatThrownBy(() -> processNegativeTimestamp(new FailOnInvalidTimestamp(), folder))
                .isInstanceOf(StreamsException.class)
                .hasMessageContaining("topic=in, partition=0, offset=7");
        assertThat(processNegativeTimestamp(new LogAndSkipOnInvalidTimestamp(), folder))
                .isEqualTo(8);
    }

    /** Returns the offset to commit. */
    private static long processNegativeTimestamp(TimestampExtractor extractor, Path folder) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()).withTimestampExtractor(extractor))
                .foreach((key, value) -> {});
        var config = LocalHost.config(new Properties());
        Task task = new Task(
                new TaskId(0, 0),
                TopologyPlan.of(builder.build(), config)
                        .subtopologies()
                        .iterator()
                        .next(),
                config,
                new LocalHost(id -> folder.toFile(), new CacheBudget(0)));
        task.start();
        TopicPartition input = new TopicPartition("in", 0);
        // This constructor sets the timestamp -1.
        task.add(input, List.of(new ConsumerRecord<>("in", 0, 7, new byte[0], new byte[0])));
        assertThat(task.process()).isFalse();
        return task.offsets().get(input).offset();
    }
}
