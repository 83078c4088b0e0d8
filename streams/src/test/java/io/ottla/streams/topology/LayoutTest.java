package io.ottla.streams.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.streams.oracle.OptimizerScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The expected records of the earlier layout are those that release 0.1.0 writes. */
class LayoutTest {
    @TempDir
    Path directory;

    private Properties settings(int seed, String layout) {
        Properties settings = OptimizerScenario.settings(seed, directory.toString());
        settings.put(Layout.SETTING, layout);
        return settings;
    }

    private static StreamsBuilder processedThenCounted() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.addStateStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("own"), Serdes.String(), Serdes.String()));
        builder.stream("in")
                .selectKey((key, value) -> value)
                .process(LayoutTest::idle, "own")
                .groupByKey()
                .count(Materialized.as("counts"));
        return builder;
    }

    private static Processor<Object, Object, Object, Object> idle() {
        return new ContextualProcessor<>() {
            @Override
            public void process(Record<Object, Object> record) {}
        };
    }

    private static List<Set<String>> stores(TopologyPlan plan) {
        return plan.subtopologies().stream().map(part -> part.stores().keySet()).toList();
    }

    @Test
    void theLayoutDecidesOnWhichSideOfTheTopicAProcessorRuns() {
        Properties settings = settings(0, "auto");
        TopologyPlan plan = TopologyPlan.of(processedThenCounted().build(settings), new StreamsConfig(settings));
        assertThat(plan.layoutsDiffer()).isTrue();
        assertThat(plan.layout()).isEqualTo(Layout.KAFKA);
        assertThat(stores(plan)).containsExactly(Set.of(), Set.of("own", "counts"));
        assertThat(stores(plan.in(Layout.EARLIER))).containsExactly(Set.of("own"), Set.of("counts"));
        assertThat(plan.in(Layout.EARLIER).repartitionTopics()).isEqualTo(plan.repartitionTopics());
    }

    @Test
    void withoutOptimizationTheLayoutsAreOne() {
        TopologyPlan plan = TopologyPlan.of(processedThenCounted().build(), new StreamsConfig(settings(0, "0.1.0")));
        assertThat(plan.layoutsDiffer()).isFalse();
        assertThat(plan.layout()).isEqualTo(Layout.KAFKA);
    }

    @Test
    void theEarlierLayoutHasWhatWasAddedAfterTheBuild() {
        Properties settings = settings(0, "0.1.0");
        Topology topology = processedThenCounted()
                .build(settings)
                .addSource("late", "other")
                .addProcessor("idle", LayoutTest::idle, "late")
                .addStateStore(
                        Stores.keyValueStoreBuilder(
                                Stores.inMemoryKeyValueStore("added"), Serdes.String(), Serdes.String()),
                        "idle");
        assertThat(stores(TopologyPlan.of(topology, new StreamsConfig(settings))))
                .containsExactly(Set.of("own"), Set.of("counts"), Set.of("added"));
    }

    @Test
    void anUnknownLayoutIsRefused() {
        assertThatThrownBy(() -> Layout.configured(new StreamsConfig(settings(0, "old"))))
                .isInstanceOf(ConfigException.class);
    }

    /** The file has a seed and the hash of all its records on each line, for shapes in which the layouts differ. */
    @Test
    void theEarlierLayoutWritesTheRecordsOfItsRelease() throws IOException {
        for (String line : Files.readAllLines(Path.of("src/test/resources/earlier-layout.txt"))) {
            int seed = Integer.parseInt(line.substring(0, line.indexOf(' ')));
            Properties settings = settings(seed, "0.1.0");
            assertThat(seed + " "
                            + OptimizerScenario.pipe(OptimizerScenario.topology(seed, settings), settings)
                                    .hashCode())
                    .isEqualTo(line);
        }
    }
}
