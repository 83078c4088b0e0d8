package io.ottla.multinode.twin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Shrinks sequences that fail by a rule instead of on brokers. */
class ShrinkerTest {
    private static final Operation RESTART = new Operation.Restart(true);

    private final List<List<Operation>> replayed = new ArrayList<>();

    @Test
    void keepsOnlyTheOperationsThatTheFailureNeeds() {
        List<Operation> needed = List.of(step(3), step(40), step(41), step(97));

        assertThat(shrink(steps(120), needed, () -> true)).isEqualTo(needed);
    }

    @Test
    void leavesOutRestartsFirst() {
        List<Operation> all = steps(50);
        all.add(20, RESTART);

        assertThat(shrink(all, List.of(step(2), step(30)), () -> true)).containsExactly(step(2), step(30));
        assertThat(replayed).isNotEmpty().noneMatch(sequence -> sequence.contains(RESTART));
    }

    @Test
    void keepsARestartThatTheFailureNeeds() {
        List<Operation> all = steps(50);
        all.add(20, RESTART);
        List<Operation> needed = List.of(step(2), RESTART, step(30));

        assertThat(shrink(all, needed, () -> true)).isEqualTo(needed);
    }

    @Test
    void returnsAFailingSequenceWhenTheTimeIsOver() {
        List<Operation> needed = List.of(step(70), step(99));

        List<Operation> shortest = shrink(steps(100), needed, () -> replayed.size() < 2);

        assertThat(replayed).hasSize(2);
        assertThat(shortest).containsSubsequence(needed).hasSizeBetween(3, 50);
    }

    private List<Operation> shrink(List<Operation> all, List<Operation> needed, BooleanSupplier hasTime) {
        Function<List<Operation>, Optional<Failure>> replay = sequence -> {
            replayed.add(sequence);
            return run(sequence, needed);
        };
        return Shrinker.shrink(run(all, needed).orElseThrow(), replay, hasTime).operations();
    }

    /** Fails at the last needed operation if all of them are there. */
    private static Optional<Failure> run(List<Operation> sequence, List<Operation> needed) {
        int end = sequence.indexOf(needed.get(needed.size() - 1)) + 1;
        return sequence.containsAll(needed)
                ? Optional.of(new Failure(sequence.subList(0, end), new Difference("differs")))
                : Optional.empty();
    }

    private static List<Operation> steps(int count) {
        return IntStream.range(0, count).mapToObj(ShrinkerTest::step).collect(Collectors.toCollection(ArrayList::new));
    }

    private static Operation step(int number) {
        return new Operation.Leave(number);
    }
}
