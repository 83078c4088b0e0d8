package io.ottla.streams.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tasks of an instance that feed a window through a repartition topic read a backlog in the order of its times. */
class RegroupedBacklogProperties {
    private static final int SEEDS = Integer.getInteger("ottla.seeds", 24);
    private static final int PARTITIONS = 4;
    private static final long MINUTE = 60_000;

    @TempDir
    Path folder;

    private final Map<Object, Long> counts = new HashMap<>();

    private Topology regrouped(long graceMs) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupBy((_, value) -> value)
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(MINUTE), Duration.ofMillis(graceMs)))
                .count()
                .toStream()
                .foreach(counts::put);
        return builder.build();
    }

    /** Partitions differ in their density and their span, and some are empty. */
    @Test
    void everyRecordCounts() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            int threads = 1 + seed % 3;
            try (var machine = machine("seed" + seed)) {
                machine.settings.put("num.stream.threads", threads);
                machine.settings.put("buffered.records.per.partition", 10 + random.nextInt(200));
                machine.settings.put("processing.guarantee", seed % 2 == 0 ? "at_least_once" : "exactly_once_v2");
                long written = write(machine, 0, 0, 30 * MINUTE, 2000);
                for (int partition = 1; partition < PARTITIONS; partition++) {
                    long from = random.nextInt(20) * MINUTE;
                    long span = random.nextInt(4) * 10 * MINUTE;
                    written += write(machine, partition, from, from + span, 1000 + random.nextInt(20_000));
                }

                machine.start(regrouped(threads == 1 && random.nextBoolean() ? 0 : MINUTE));
                machine.cluster.runUntil("all is committed", () -> machine.cluster.log.consumed(this::isRead));

                assertThat(counted()).as("seed " + seed).isEqualTo(written);
            }
        }
    }

    /** The second thread gets its assignment late, because it loses its turns for 4 s. */
    @Test
    void aThreadWaitsForOneThatStartsLater() {
        try (var machine = machine("late")) {
            machine.settings.put("num.stream.threads", 2);
            long written = 0;
            for (int partition = 0; partition < PARTITIONS; partition++) {
                written += write(machine, partition, 0, 30 * MINUTE, 10_000);
            }
            SimulatedProcess process = machine.launch(regrouped(MINUTE));
            while (process.engine.localState().tasks().isEmpty()) {
                machine.cluster.group.tick();
                process.step("StreamThread-1");
                if (process.engine.localState().tasks().isEmpty()) {
                    process.step("StreamThread-2");
                }
            }
            for (int round = 0; round < 10; round++) {
                machine.cluster.clock.sleep(SimulatedCluster.ROUND_MS);
                process.step("StreamThread-1");
            }
            machine.cluster.runUntil("all is committed", () -> machine.cluster.log.consumed(this::isRead));

            assertThat(counted()).isEqualTo(written);
        }
    }

    @Test
    void aPartitionThatDeliversNothingDoesNotStopTheOthers() {
        try (var machine = machine("offline")) {
            write(machine, 0, 0, MINUTE, 1000);
            long others = write(machine, 1, 0, 10 * MINUTE, 1000);
            machine.cluster.log.offline.add(new TopicPartition("in", 0));

            machine.start(regrouped(0));
            machine.cluster.run(100);

            assertThat(counted()).isEqualTo(others);
        }
    }

    @Test
    void emptyPartitionsHoldNoRecordBack() {
        try (var machine = machine("idle")) {
            machine.start(regrouped(0));
            write(machine, 0, 0, 1, 1);
            machine.cluster.runUntil(
                    "the record is fetched", () -> machine.process().metric("poll-records-max") > 0);

            assertThat(machine.process().metric("process-total")).isPositive();
        }
    }

    private OneMachine machine(String name) {
        counts.clear();
        var machine = new OneMachine(folder.resolve(name));
        machine.settings.put("default.dsl.store", "in_memory");
        machine.cluster.log.create("in", PARTITIONS);
        machine.cluster.clock.sleep(1000 * MINUTE);
        return machine;
    }

    private boolean isRead(String topic) {
        return !topic.endsWith("-changelog");
    }

    private long counted() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the number of records. */
    private static long write(OneMachine machine, int partition, long fromMs, long untilMs, long stepMs) {
        long count = 0;
        for (long time = fromMs; time < untilMs; time += stepMs) {
            byte[] group = Utils.utf8("g" + count++ % 5);
            machine.cluster.log.append(new ProducerRecord<>("in", partition, time, Utils.utf8("k"), group), null);
        }
        return count;
    }
}
