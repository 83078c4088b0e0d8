package io.ottla.streams.dsl;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Merges repartitions as release 0.1.0 does, whose applications have their state placed by it; do not change the result.
 * It never passes process(), and puts the repartition below a merge, never onto one of its inputs.
 */
final class CautiousMerger {
    private final Wiring wiring;

    private CautiousMerger(Wiring wiring) {
        this.wiring = wiring;
    }

    /** Returns how many repartitions it made. */
    static int apply(Wiring wiring) {
        return new CautiousMerger(wiring).mergeAll();
    }

    private int mergeAll() {
        List<Step> steps = wiring.steps();
        Map<Step, List<Step>> byCause = new LinkedHashMap<>();
        Stream.concat(
                        steps.stream().filter(step -> step.changesKey),
                        steps.stream().filter(step -> step.merges))
                .forEach(step -> byCause.put(step, new ArrayList<>()));
        Map<Step, Step> branches = new HashMap<>();
        for (Step step : steps.stream().filter(Step::mergeable).toList()) {
            branch(step).ifPresent(branch -> {
                branches.put(step, branch);
                // A cause from an earlier build is written already.
                byCause.getOrDefault(wiring.parents(branch).get(0), new ArrayList<>())
                        .add(step);
            });
        }
        byCause.values().removeIf(List::isEmpty);
        byCause.forEach((cause, replaced) -> {
            Step merged = Shuffle.merged(replaced, cause);
            replaced.forEach(step -> wiring.move(Objects.requireNonNull(branches.get(step)), cause, merged));
            wiring.insertBelow(cause, merged);
            replaced.forEach(step -> wiring.replace(step, wiring.parents(step).get(0)));
        });
        return byCause.size();
    }

    /** The ancestor directly below the change of key or the merge. Empty if values may change on the way. */
    private Optional<Step> branch(Step step) {
        if (wiring.parents(step).size() != 1) {
            return Optional.empty();
        }
        Step parent = wiring.parents(step).get(0);
        if (parent.merges) {
            return wiring.find(parent, above -> above.changesKey || mayChangeValue(above))
                    .filter(change -> change.changesKey)
                    .map(change -> step);
        }
        if (parent.changesKey) {
            return Optional.of(step);
        }
        return mayChangeValue(parent) ? Optional.empty() : branch(parent);
    }

    private static boolean mayChangeValue(Step step) {
        return step.changesValue || step.runsProcessor;
    }
}
