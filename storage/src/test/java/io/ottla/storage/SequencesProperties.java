package io.ottla.storage;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever happens to a log in whatever order: it holds what it must. {@code -Dottla.seeds=n} runs more lives, {@code -Dottla.seed=s} one again. */
class SequencesProperties {
    private static final int USUALLY = 2_000 * Integer.getInteger("ottla.seeds.percent", 100) / 100;
    private static final int STEPS = 60;
    private static final long[] RARE_CASES = {369, 539, 704, 1_400};

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everySequenceOfOperationsAndFailuresKeepsWhatWasWritten(boolean durable) {
        Long one = Long.getLong("ottla.seed");
        LongStream seeds = one != null
                ? LongStream.of(one)
                : LongStream.concat(
                        LongStream.of(RARE_CASES), LongStream.range(0, Integer.getInteger("ottla.seeds", USUALLY)));
        seeds.forEach(seed -> live(seed, durable));
    }

    private static void live(long seed, boolean durable) {
        SequenceRun run = new SequenceRun(seed, durable);
        try {
            run.live(STEPS);
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError(
                    "seed " + seed + " (see it again with -Dottla.seed=" + seed + "): " + failure.getMessage() + "\n"
                            + String.join("\n", run.trace()),
                    failure);
        }
    }
}
