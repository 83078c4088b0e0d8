package io.ottla.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForeignKeyJoinTest {
    private static final List<String> KEYS = List.of("a", "b", "c");

    /** The foreign key is the first letter of the value. A value that starts with "-" has none. */
    private static @Nullable String foreignKey(String value) {
        return value.startsWith("-") ? null : value.substring(0, 1);
    }

    @Test
    void anInnerJoinEndsAsTheJoinOfTheFinalInputsHoweverLateItsAnswersCome(@TempDir Path folder) {
        for (int seed = 0; seed < 600; seed++) {
            run(seed, folder);
        }
    }

    private static void run(int seed, Path folder) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>table("left")
                .join(
                        builder.<String, String>table("right"),
                        ForeignKeyJoinTest::foreignKey,
                        (left, right) -> left + "+" + right,
                        TableJoined.<String, String>as("j"))
                .toStream()
                .to("out");
        Topology topology = builder.build();
        Map<String, Object> settings = Map.of(
                "dsl.store.suppliers.class",
                BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class,
                "statestore.cache.max.bytes",
                seed % 2 * 10_000);
        try (var lefts = RunningTask.start(topology, "left", folder, settings);
                var rights = RunningTask.start(topology, "right", folder, settings)) {
            Random random = new Random(seed);
            Map<String, String> left = new HashMap<>();
            Map<String, String> right = new HashMap<>();
            for (int time = 0; time < 40; time++) {
                String key = KEYS.get(random.nextInt(KEYS.size()));
                String value =
                        random.nextInt(3) == 0 ? null : "-abc".charAt(random.nextInt(4)) + "" + random.nextInt(3);
                switch (random.nextInt(8)) {
                    case 0, 1, 2 -> {
                        left.put(key, value);
                        lefts.pipe("left", key, value, time);
                    }
                    case 3 -> {
                        right.put(key, value);
                        rights.pipe("right", key, value, time);
                    }
                    case 4 -> (random.nextBoolean() ? lefts : rights).commit();
                    case 5 -> deliver(lefts, "registration-topic", rights);
                    default -> deliver(rights, "response-topic", lefts);
                }
            }
            do {
                lefts.commit();
                rights.commit();
            } while (deliver(lefts, "registration-topic", rights) || deliver(rights, "response-topic", lefts));
            assertThat(lastResults(lefts)).as("seed %d", seed).isEqualTo(joined(left, right));
        }
    }

    private static boolean deliver(RunningTask from, String topic, RunningTask to) {
        var records = from.sentTo(topic);
        from.sent.removeIf(record -> record.topic().endsWith(topic));
        records.forEach(to::pipe);
        return !records.isEmpty();
    }

    private static Map<String, String> lastResults(RunningTask task) {
        Map<String, String> results = new HashMap<>();
        task.output().forEach(result -> results.put(result.split("=")[0], result.split("=")[1]));
        results.values().removeIf("null"::equals);
        return results;
    }

    private static Map<String, String> joined(Map<String, String> left, Map<String, String> right) {
        Map<String, String> results = new HashMap<>();
        left.forEach((key, value) -> {
            String partner = value == null ? null : right.get(foreignKey(value));
            if (partner != null) {
                results.put(key, value + "+" + partner);
            }
        });
        return results;
    }
}
