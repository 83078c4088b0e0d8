package io.ottla.budget.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.budget.table.Cost;
import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.Layer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PlanProperties {
    private static final Budget BUDGET = new Budget(0, 600, 1200);
    private static final int LONGEST_SECONDS = 200;

    static IntStream seeds() {
        return IntStream.range(0, 10);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void oneRotationRunsEveryClassWithinTheBudgetWhateverHasChanged(int seed) {
        Random random = new Random(seed);
        CostTable table = table(random, random.nextInt(120));
        int turns = Plan.of(table, BUDGET, 0, List.of()).turns();
        int first = random.nextInt(5000);
        Set<Cost> ran = new HashSet<>();

        for (int slice = first; slice < first + turns; slice++) {
            Plan plan = Plan.of(table, BUDGET, slice, List.of(ofPart(random.nextInt(10))));
            assertThat(plan.chosen()).containsAll(Budget.always(table)).doesNotHaveDuplicates();
            assertThat(Budget.secondsOf(plan.chosen(), table)).isLessThanOrEqualTo(BUDGET.systemSeconds());
            ran.addAll(plan.chosen());
        }

        assertThat(ran).containsAll(Budget.rotation(table));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void moreClassesLengthenTheRotationAndNotTheRun(int seed) {
        Plan before = Plan.of(table(new Random(seed), 80), BUDGET, seed, List.of());
        Plan after = Plan.of(table(new Random(seed), 160), BUDGET, seed, List.of());

        assertThat(after.turns()).isGreaterThan(before.turns());
        assertThat(List.of(before.seconds(), after.seconds()))
                .allSatisfy(seconds -> assertThat(seconds).isBetween(1200 - LONGEST_SECONDS / 2, 1200));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aChangedClassRunsInEveryTurn(int seed) {
        CostTable table = table(new Random(seed), 100);
        Cost changed = Budget.rotation(table).get(seed);

        for (int slice = 0; slice < 20; slice++) {
            assertThat(Plan.of(table, BUDGET, slice, List.of(changed::equals, ofPart(0)))
                            .chosen())
                    .contains(changed);
        }
    }

    private static Predicate<Cost> ofPart(int number) {
        return row -> row.part().equals("part" + number);
    }

    private static CostTable table(Random random, int rotating) {
        List<Cost> rows = new ArrayList<>(List.of(
                new Cost("old", Cost.NONE, Layer.BUILD, false, 0, 0, 80, List.of()),
                new Cost("Tour", "part0", Layer.SYSTEM, true, 0, 0, 900, List.of()),
                new Cost("Fault", "part0", Layer.FAULTS, true, 0, 0, 400, List.of())));
        for (int index = 0; index < rotating; index++) {
            Layer layer = random.nextInt(3) == 0 ? Layer.FAULTS : Layer.SYSTEM;
            List<String> needs = random.nextInt(20) == 0 ? List.of("old") : List.of();
            int seconds = 1 + random.nextInt(LONGEST_SECONDS);
            rows.add(new Cost("Class" + index, "part" + random.nextInt(10), layer, false, 0, 0, seconds, needs));
        }
        return new CostTable(rows);
    }
}
