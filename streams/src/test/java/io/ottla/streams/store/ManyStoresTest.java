package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManyStoresTest {
    @TempDir
    Path folder;

    private RunningTask open(int stores) {
        StreamsBuilder builder = new StreamsBuilder();
        String[] names =
                IntStream.range(0, stores).mapToObj(number -> "s" + number).toArray(String[]::new);
        for (String name : names) {
            builder.addStateStore(Stores.keyValueStoreBuilder(
                            Stores.persistentKeyValueStore(name), Serdes.Integer(), Serdes.ByteArray())
                    .withLoggingDisabled());
        }
        builder.stream("in")
                .process(
                        () -> new ContextualProcessor<Object, Object, Void, Void>() {
                            @Override
                            public void process(Record<Object, Object> record) {}
                        },
                        names);
        return RunningTask.start(builder, folder, Map.of("enable.transactional.statestores", false));
    }

    private static void put(RunningTask task, int store, int key, int bytes) {
        task.<KeyValueStore<Integer, byte[]>>store("s" + store).put(key, new byte[bytes]);
    }

    @Test
    void smallWritesToManyStoresStayInTheirBuffers() {
        try (var task = open(128)) {
            IntStream.range(0, 1280).forEach(key -> put(task, key % 128, key, 10));
            assertThat(task.metric("num-entries-active-mem-table").sum()).isEqualTo(1280);
        }
    }

    @Test
    void aBusyStoreTakesTheBufferOfAnIdleOne() {
        try (var task = open(6)) {
            // Five stores fill 60 of the 64 MiB. The sixth adds 8 MiB.
            IntStream.range(0, 5 * 3072).forEach(key -> put(task, key / 3072, key, 4096));
            IntStream.range(0, 2048).forEach(key -> put(task, 5, key, 4096));
            assertThat(task.metric("num-entries-active-mem-table"))
                    .containsExactlyInAnyOrder(0.0, 3072.0, 3072.0, 3072.0, 3072.0, 2048.0);
        }
    }
}
