package io.ottla.streams.operator;

import static io.ottla.streams.operator.WindowedCounts.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A join of two streams resumes from its committed time, however far its changelogs are ahead of that. */
class ResumedJoinsProperties {
    private static final int SEEDS = Integer.getInteger("ottla.seeds", 40);
    private static final long NOW = 1000 * MINUTE;

    enum Kind {
        INNER,
        LEFT,
        OUTER
    }

    private record Input(String topic, String key, long time) {}

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aReplayRepeatsResultsButChangesNone(Kind kind) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            boolean onDisk = seed % 10 == 0;
            boolean keepsFiles = seed % 20 == 0;
            List<Input> input = input(random);
            int committed = random.nextInt(5) == 0 ? 0 : random.nextInt(input.size() / 2);

            RunningTask killed = start(kind, "killed" + seed, onDisk);
            pipe(killed, input.subList(0, committed));
            killed.commit();
            var commits = killed.task.offsets();
            Map<String, Integer> checkpoint = new HashMap<>();
            for (String store : keepsFiles ? killed.task.stores().keySet() : List.<String>of()) {
                checkpoint.put(store, killed.sentTo(store + "-changelog").size());
            }
            pipe(killed, input.subList(committed, committed + random.nextInt(input.size() - committed)));
            killed.close();

            try (var next = start(kind, (keepsFiles ? "killed" : "next") + seed, onDisk);
                    var undisturbed = start(kind, "undisturbed", false)) {
                resume(next, commits, checkpoint, killed);
                pipe(next, input.subList(committed, input.size()));
                pipe(undisturbed, input);

                List<String> results = new ArrayList<>(killed.output());
                results.addAll(next.output());
                assertThat(results).as("seed " + seed).isNotEmpty().hasSameElementsAs(undisturbed.output());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void everyRestoreEndsTheEffectOfARecordFromTheFuture(Kind kind) {
        for (boolean onDisk : List.of(false, true)) {
            try (var first = start(kind, "first", onDisk);
                    var second = start(kind, "second", onDisk);
                    var third = start(kind, "third", onDisk)) {
                pipe(first, List.of(new Input("orders", "a", NOW), new Input("orders", "wrong", NOW + 50 * MINUTE)));
                first.commit();

                resume(second, first.task.offsets(), Map.of(), first);
                pipe(second, List.of(new Input("payments", "a", NOW + 1), new Input("orders", "b", NOW + 2)));
                second.commit();
                resume(third, second.task.offsets(), Map.of(), first, second);
                pipe(
                        third,
                        List.of(
                                new Input("payments", "b", NOW + 3),
                                new Input("orders", "c", NOW + 4),
                                new Input("payments", "c", NOW + 5)));

                assertThat(second.output()).contains("a=orders:payments");
                assertThat(third.output()).containsExactly("b=orders:payments", "c=orders:payments");
            }
        }
    }

    /** Most keys have both records, in either order. The last record closes all windows. */
    private static List<Input> input(Random random) {
        List<Input> input = new ArrayList<>();
        for (int key = 0; key < 50; key++) {
            for (String topic : List.of("orders", "payments")) {
                if (random.nextInt(8) > 0) {
                    input.add(new Input(topic, "k" + key, MINUTE + key * 2000L + random.nextInt(7000)));
                }
            }
        }
        input.sort(Comparator.comparingLong(Input::time));
        input.add(new Input("orders", "end", 10 * MINUTE));
        return input;
    }

    private RunningTask start(Kind kind, String files, boolean onDisk) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> orders = builder.stream("orders");
        KStream<String, String> payments = builder.stream("payments");
        JoinWindows windows = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5));
        ValueJoiner<String, String, String> both = (order, payment) -> order + ":" + payment;
        KStream<String, String> joined = switch (kind) {
            case INNER -> orders.join(payments, both, windows);
            case LEFT -> orders.leftJoin(payments, both, windows);
            case OUTER -> orders.outerJoin(payments, both, windows);
        };
        joined.to("out");
        RunningTask task = RunningTask.start(
                builder,
                folder.resolve(files),
                Map.of(
                        "__emit.interval.ms.kstreams.outer.join.spurious.results.fix__",
                        0L,
                        "default.dsl.store",
                        onDisk ? "rocksDB" : "in_memory"));
        task.host.now = NOW;
        task.host.killable = true;
        return task;
    }

    private static void resume(
            RunningTask next,
            Map<TopicPartition, OffsetAndMetadata> commits,
            Map<String, Integer> checkpoint,
            RunningTask... writers) {
        next.task.stop();
        next.task.keepWindowsFor(commits.values());
        for (RunningTask writer : writers) {
            for (String store : next.task.stores().keySet()) {
                var changes = writer.sentTo(store + "-changelog");
                next.restore(store, changes.subList(checkpoint.getOrDefault(store, 0), changes.size()));
            }
        }
        commits.forEach(next.task::resume);
        next.task.start();
    }

    private static void pipe(RunningTask task, List<Input> records) {
        records.forEach(record -> task.pipe(record.topic(), record.key(), record.topic(), record.time()));
    }
}
