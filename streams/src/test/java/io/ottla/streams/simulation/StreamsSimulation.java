package io.ottla.streams.simulation;

import ch.qos.logback.classic.Level;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Runs the real threads, stores, restore and assignor of several instances on a simulated log and group, in one thread and from one
 * seed. {@link Story} has the faults and the invariants. {@code -Dottla.seeds=n} runs more seeds from {@code -Dottla.firstSeed}, and
 * {@code -Dottla.seed=s} one again, with the engine's log.
 */
@Isolated
@Tag("seeded")
@Tag("part:streams")
class StreamsSimulation {
    private static final int USUALLY = 400 * Integer.getInteger("ottla.seeds.percent", 100) / 100;

    /**
     * A static member restarts in the middle of a move; the deletion of a session expires in the producer; a static
     * member restarts in the middle of a rebalance.
     */
    private static final long[] RARE_CASES = {68, 5672, 12996};

    @Test
    void stateAndCapacityOutlastFaultsAndDeployments(@TempDir Path folder) throws IOException {
        Long one = Long.getLong("ottla.seed");
        long first = one != null ? one : Long.getLong("ottla.firstSeed", 0);
        long count = one != null ? 1 : Long.getLong("ottla.seeds", USUALLY);
        var log = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("io.ottla.streams.runtime");
        Level before = log.getLevel();
        log.setLevel(one == null ? Level.OFF : before);
        try {
            for (long seed : LongStream.concat(
                            LongStream.range(first, first + count),
                            LongStream.of(RARE_CASES).filter(rare -> one == null))
                    .toArray()) {
                run(seed, folder.resolve("seed" + seed));
            }
        } finally {
            log.setLevel(before);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 3, 4, 7})
    void aRefusedVersionThatReplacesItsThreadsLeavesTheTasksToTheOthers(long seed, @TempDir Path folder) {
        try (Story story = new Story(seed, folder)) {
            story.retryBadVersion();
        }
    }

    private static void run(long seed, Path folder) throws IOException {
        try (Story story = new Story(seed, folder)) {
            try {
                story.run();
            } catch (AssertionError | RuntimeException e) {

                throw new AssertionError(
                        "Seed " + seed + " fails; run it alone with -Dottla.seed=" + seed + "\n" + e.getMessage()
                                + "\nafter " + story,
                        e);
            }
        }
        Utils.delete(folder.toFile());
    }
}
