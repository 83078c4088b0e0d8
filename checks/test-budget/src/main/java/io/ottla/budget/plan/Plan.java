package io.ottla.budget.plan;

import io.ottla.budget.table.Cost;
import io.ottla.budget.table.CostTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The system tests of one CI run.
 *
 * <p>The rotation is divided into <i>turns</i>, each of which takes half of the slice. A run has its own turn, whatever has changed.
 * So consecutive runs leave no class out. Classes that a change concerns fill the other half, and then those of the following turns.
 *
 * @param chosen the classes that run
 * @param turn this run's turn, from 0
 * @param turns the length of the rotation
 * @param seconds the planned time
 */
record Plan(List<Cost> chosen, int turn, int turns, int seconds) {
    /**
     * Chooses the classes.
     *
     * @param slice any number; consecutive ones give consecutive turns
     * @param preferences the classes that a change concerns, the most concerned first
     */
    static Plan of(CostTable table, Budget budget, long slice, List<Predicate<Cost>> preferences) {
        List<List<Cost>> turns = turns(table, budget);
        int turn = Math.floorMod(slice, turns.size());
        Collections.rotate(turns, -turn);
        List<Cost> chosen = new ArrayList<>(Budget.always(table));
        chosen.addAll(turns.get(0));
        List<Cost> waiting = turns.stream().flatMap(List::stream).toList();
        List<Cost> candidates = new ArrayList<>();
        preferences.forEach(preferred -> waiting.stream().filter(preferred).forEach(candidates::add));
        candidates.addAll(waiting);
        for (Cost row : candidates) {
            if (!chosen.contains(row) && secondsWith(chosen, List.of(row), table) <= budget.systemSeconds()) {
                chosen.add(row);
            }
        }
        return new Plan(chosen, turn, turns.size(), Budget.secondsOf(chosen, table));
    }

    /** Puts each class into the first turn that has room for it, the longest first. One that is too long gets a turn of its own. */
    private static List<List<Cost>> turns(CostTable table, Budget budget) {
        List<Cost> always = Budget.always(table);
        int half = (Budget.secondsOf(always, table) + budget.systemSeconds()) / 2;
        List<Cost> longestFirst = new ArrayList<>(Budget.rotation(table));
        longestFirst.sort(Comparator.comparingInt(Cost::seconds).reversed());
        List<List<Cost>> turns = new ArrayList<>();
        for (Cost row : longestFirst) {
            List<Cost> fixed = new ArrayList<>(always);
            fixed.add(row);
            turns.stream()
                    .filter(turn -> secondsWith(fixed, turn, table) <= half)
                    .findFirst()
                    .ifPresentOrElse(turn -> turn.add(row), () -> turns.add(new ArrayList<>(List.of(row))));
        }
        if (turns.isEmpty()) {
            turns.add(List.of());
        }
        return turns;
    }

    private static int secondsWith(List<Cost> some, List<Cost> more, CostTable table) {
        List<Cost> all = new ArrayList<>(some);
        all.addAll(more);
        return Budget.secondsOf(all, table);
    }
}
