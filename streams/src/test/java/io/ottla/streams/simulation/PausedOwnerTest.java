package io.ottla.streams.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under at least once, a process that wakes in the middle of a record writes nothing over the state of the next owner. */
class PausedOwnerTest {
    private static final int RECORDS = 100;

    @TempDir
    Path folder;

    private Runnable pause = () -> {};

    /** Sums the values, which are all 1. */
    private Topology sums() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .peek((_, _) -> pause.run())
                .groupByKey()
                .reduce((sum, one) -> "" + (Long.parseLong(sum) + Long.parseLong(one)), Materialized.as("sums"))
                .toStream()
                .to("out");
        return builder.build();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "100000, false", "100000, true"})
    void theLastSumIsThatOfTheNextOwner(int cacheBytes, boolean stopsAtWaking) {
        try (var machine = new OneMachine(folder.resolve("first"), "in", "out")) {
            SimulatedCluster cluster = machine.cluster;
            machine.settings.putAll(Map.of("default.dsl.store", "in_memory", "statestore.cache.max.bytes", cacheBytes));
            machine.start(sums());
            machine.process("in", "k", "1");
            SimulatedProcess first = machine.process();
            pause = () -> {
                pause = () -> {};
                first.freeze(Integer.MAX_VALUE);
                takeOver(machine);
                first.freeze(0);
                if (stopsAtWaking) {
                    first.engine.close(0, null);
                }
            };

            machine.process("in", "k", "1");
            cluster.runUntil("the group has settled", cluster.group::isSettled);
            cluster.run(20);

            assertThat(first.failure).isNull();
            for (String topic : List.of("out", SimulatedApplication.ID + "-sums-changelog")) {
                assertThat(machine.values(topic)).last().asString().endsWith("" + RECORDS);
            }
        }
    }

    private void takeOver(OneMachine machine) {
        Map<String, Object> settings = new HashMap<>(machine.settings);
        settings.put("state.dir", folder.resolve("second").toString());
        var second = new SimulatedProcess(machine.cluster, SimulatedApplication.Version.FIRST, settings, sums());
        machine.cluster.processes.add(second);
        second.start();
        for (int written = 2; written < RECORDS; written++) {
            machine.write("in", "k", "1");
        }
        machine.cluster.runUntil("the next owner has committed", () -> machine.cluster.log.consumed("in"::equals));
    }
}
