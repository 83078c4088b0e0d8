package io.ottla.streams.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.streams.processor.TaskId;
import org.junit.jupiter.api.Test;

/** Compares the flow's solution with the best of all distributions. */
class TaskExchangeProperties {
    private static final int OWNERS = 3;
    /** More than the number of tasks, so that a score orders by cost first and by moves second. */
    private static final int SCALE = 100;

    @Test
    void findsTheLowestCostAndThenTheFewestMoves() {
        for (int seed = 0; seed < 400; seed++) {
            Random random = new Random(seed);
            int size = 1 + random.nextInt(7);
            Problem problem = new Problem(
                    random.ints(size, 0, OWNERS).toArray(),
                    random.ints(size, 0, 3).toArray(),
                    random.ints((long) size * OWNERS, 0, 5).toArray(),
                    random.nextBoolean());
            assertThat(problem.score(problem.solve())).as("seed %d", seed).isEqualTo(problem.best(new int[size], 0));
        }
    }

    private record Problem(int[] before, int[] subtopologies, int[] costs, boolean balanced) {
        int[] solve() {
            SortedMap<TaskId, Integer> owners = new TreeMap<>();
            for (int task = 0; task < before.length; task++) {
                owners.put(new TaskId(subtopologies[task], task), before[task]);
            }
            int[] after = before.clone();
            new TaskExchange(owners, OWNERS, balanced)
                    .cheapestMoves((task, owner) -> costs[task.partition() * OWNERS + owner])
                    .forEach((task, owner) -> after[task.partition()] = owner);
            return after;
        }

        long best(int[] after, int decided) {
            if (decided == after.length) {
                return score(after);
            }
            long best = Long.MAX_VALUE;
            for (int owner = 0; owner < OWNERS; owner++) {
                after[decided] = owner;
                best = Math.min(best, best(after, decided + 1));
            }
            return best;
        }

        /** The largest number if the distribution is not allowed. */
        long score(int[] after) {
            long score = 0;
            for (int task = 0; task < after.length; task++) {
                int owner = after[task];
                int group = subtopologies[task];
                long had = count(other -> before[other] == owner);
                long ofGroup = count(other -> after[other] == owner && subtopologies[other] == group);
                boolean tooMany = (ofGroup - 1) * after.length >= had * count(other -> subtopologies[other] == group);
                if (count(other -> after[other] == owner) != had || (balanced && tooMany)) {
                    return Long.MAX_VALUE;
                }
                score += costs[task * OWNERS + owner] * SCALE + (owner == before[task] ? 0 : 1);
            }
            return score;
        }

        private long count(Predicate<Integer> wanted) {
            return IntStream.range(0, before.length).filter(wanted::test).count();
        }
    }
}
