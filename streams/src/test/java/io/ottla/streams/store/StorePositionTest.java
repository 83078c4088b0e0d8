package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorePositionTest {
    private static final Position SECOND = Position.emptyPosition().withComponent("in", 0, 1);

    @TempDir
    Path folder;

    private RunningTask table(KeyValueBytesStoreSupplier supplier, Map<String, Object> settings) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.as(supplier));
        return RunningTask.start(builder, folder, settings);
    }

    private static QueryResult<?> ask(RunningTask task, KeyQuery<String, ?> query) {
        return task.<StateStore>store("s").query(query, PositionBound.at(SECOND), new QueryConfig(false));
    }

    @Test
    void aRestartWithIntactFilesKeepsThePosition() {
        try (var task = table(Stores.persistentKeyValueStore("s"), Map.of())) {
            task.pipe("in", "k", "a", 1);
            task.pipe("in", "k", "b", 2);
            task.commit();
        }
        try (var task = table(Stores.persistentKeyValueStore("s"), Map.of())) {
            assertThat(ask(task, KeyQuery.withKey("k")).isSuccess()).isTrue();
            assertThat(task.<StateStore>store("s").getPosition()).isEqualTo(SECOND);
        }
    }

    @Test
    void aCopyLearnsThePositionFromTheChangelogIfTheApplicationLogsIt() {
        Map<String, Object> settings = Map.of(StreamsConfig.InternalConfig.IQ_CONSISTENCY_OFFSET_VECTOR_ENABLED, true);
        try (var task = table(Stores.inMemoryKeyValueStore("s"), settings);
                var copy = table(Stores.inMemoryKeyValueStore("s"), settings)) {
            task.pipe("in", "k", "a", 1);
            task.pipe("in", "k", "b", 2);
            task.commit();
            copy.restore("s", task);
            assertThat(copy.<StateStore>store("s").getPosition()).isEqualTo(SECOND);
        }
    }

    @Test
    void aQueryThatSkipsTheCacheHasThePositionBelowIt() {
        try (var task = table(Stores.inMemoryKeyValueStore("s"), Map.of())) {
            task.pipe("in", "k", "a", 1);
            task.pipe("in", "k", "b", 2);
            assertThat(ask(task, KeyQuery.withKey("k")).getResult()).isEqualTo("b");
            assertThat(ask(task, KeyQuery.<String, String>withKey("k").skipCache())
                            .isFailure())
                    .isTrue();
            task.commit();
            assertThat(ask(task, KeyQuery.<String, String>withKey("k").skipCache())
                            .getResult())
                    .isEqualTo("b");
        }
    }
}
