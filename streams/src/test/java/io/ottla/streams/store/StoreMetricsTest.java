package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreMetricsTest {
    private static final Map<String, Object> TRACE = Map.of("metrics.recording.level", "TRACE");

    @TempDir
    Path folder;

    private RunningTask open(KeyValueBytesStoreSupplier supplier) {
        return RunningTask.withStore(
                Stores.keyValueStoreBuilder(supplier, Serdes.String(), Serdes.String()),
                folder,
                TRACE,
                (store, record) -> store.put(record.key(), record.value()));
    }

    @Test
    void aStoreReportsItsKeysItsFilesTheAgeOfWritesAndItsRestoration() {
        try (var task = open(Stores.inMemoryKeyValueStore("s"));
                var copy = open(Stores.persistentKeyValueStore("s"))) {
            task.pipe("in", "a", "v", 1);
            task.pipe("in", "b", "v", 1);
            assertThat(task.metric("num-keys")).containsExactly(2.0);
            assertThat(task.host.metrics().metrics().values())
                    .filteredOn(metric -> metric.metricName().group().equals("stream-state-metrics")
                            && metric.metricName().name().equals("record-e2e-latency-min"))
                    .singleElement()
                    .matches(metric -> (double) metric.metricValue() > 0);

            copy.restore("s", task);
            copy.commit();
            assertThat(copy.metric("restore-latency-max")).singleElement().matches(nanos -> nanos > 0);
            assertThat(copy.metric("number-open-files")).containsExactly(1.0);
        }
    }
}
