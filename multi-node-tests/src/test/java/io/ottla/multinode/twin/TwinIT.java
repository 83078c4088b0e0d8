package io.ottla.multinode.twin;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Peers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Ottla answers generated sequences as Apache Kafka 4.4.0 does. The short form runs the same few seeds every time.
 * {@code -Dottla.twin.minutes=n} goes on with rounds of new seeds for so long, and {@code -Dottla.seed=n} chooses the first seed.
 */
@Tag("long")
@Tag("part:broker")
class TwinIT {
    private static final int MINUTES = Integer.getInteger("ottla.twin.minutes", 0);
    private static final long FIRST_SEED = Long.getLong("ottla.seed", MINUTES == 0 ? 1 : System.currentTimeMillis());
    private static final int SEEDS_OF_A_ROUND = Integer.getInteger("ottla.twin.seeds", MINUTES == 0 ? 3 : 18);
    private static final Duration KAFKA_SESSION = Duration.ofSeconds(MINUTES == 0 ? 4 : 12);
    private static final Duration SHRINKING = Duration.ofMinutes(Integer.getInteger("ottla.twin.shrink.minutes", 3));

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void ottlaAnswersAsKafkaDoes() {
        try (Brokers brokers = Brokers.start(peers, KAFKA_SESSION)) {
            Round round = new Round(brokers);
            BooleanSupplier hasTime = within(Duration.ofMinutes(MINUTES));
            long seed = FIRST_SEED;
            long operations = 0;
            do {
                // Seeds that are all even or all odd have the same restarts. The next round takes the other kind.
                Map<Long, List<Operation>> sequences = new TreeMap<>();
                for (int i = 0; i < SEEDS_OF_A_ROUND; i++, seed += 2) {
                    sequences.put(seed, Generator.operations(seed));
                }
                seed--;
                failOn(round.run(sequences), round);
                operations += sequences.values().stream().mapToInt(List::size).sum();
                System.out.printf(
                        "twin: no difference in %d operations of seeds %d to %d%n", operations, FIRST_SEED, seed - 1);
            } while (hasTime.getAsBoolean());
            if (SEEDS_OF_A_ROUND >= Scale.values().length) {
                assertThat(round.mostSegments())
                        .as("segments of the longest log")
                        .isGreaterThan(200);
            }
            brokers.forget();
        }
    }

    private static void failOn(Map<Long, Failure> failures, Round round) {
        failures.forEach((seed, failure) -> System.out.printf(
                "twin: seed %d fails at %s%n%s%n",
                seed, failure.operations().get(failure.operations().size() - 1), failure.reason()));
        failures.entrySet().stream()
                .min(Comparator.comparingInt(
                        entry -> entry.getValue().operations().size()))
                .ifPresent(first -> {
                    Failure shortest = Shrinker.shrink(first.getValue(), round::replay, within(SHRINKING));
                    throw new AssertionError(
                            "seed " + first.getKey() + " fails; repeat it with -Dottla.seed=" + first.getKey()
                                    + " -Dottla.twin.seeds=1. The shortest sequence found:\n" + shortest.describe(),
                            shortest.cause());
                });
    }

    private static BooleanSupplier within(Duration limit) {
        long startNanos = System.nanoTime();
        return () -> System.nanoTime() - startNanos < limit.toNanos();
    }
}
