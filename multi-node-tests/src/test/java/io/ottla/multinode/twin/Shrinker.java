package io.ottla.multinode.twin;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Finds a shortest failing sequence: one from which no single operation can be left out. */
final class Shrinker {
    private final Function<List<Operation>, Optional<Failure>> replay;
    private final BooleanSupplier hasTime;
    private Failure shortest;

    private Shrinker(Failure failure, Function<List<Operation>, Optional<Failure>> replay, BooleanSupplier hasTime) {
        this.shortest = failure;
        this.replay = replay;
        this.hasTime = hasTime;
    }

    /**
     * Leaves out ever smaller stretches. When the time is over, returns the shortest failure so far.
     *
     * @param replay runs a sequence from a fresh state
     */
    static Failure shrink(
            Failure failure, Function<List<Operation>, Optional<Failure>> replay, BooleanSupplier hasTime) {
        return new Shrinker(failure, replay, hasTime).shrink();
    }

    private Failure shrink() {
        // A restart makes every replay slow, so restarts go first.
        attempt(operations().stream()
                .filter(operation -> !(operation instanceof Operation.Restart))
                .toList());
        for (int stretch = operations().size() / 2; stretch > 1; stretch /= 2) {
            sweep(stretch);
        }
        int before;
        do {
            before = operations().size();
            sweep(1);
        } while (operations().size() < before);
        return shortest;
    }

    /** The last operation is the one that fails, and stays. */
    private void sweep(int stretch) {
        int from = 0;
        while (from < operations().size() - 1) {
            List<Operation> rest = new ArrayList<>(operations());
            rest.subList(from, Math.min(from + stretch, rest.size() - 1)).clear();
            if (!attempt(rest)) {
                from += stretch;
            }
        }
    }

    private boolean attempt(List<Operation> candidate) {
        if (candidate.size() == operations().size() || !hasTime.getAsBoolean()) {
            return false;
        }
        Optional<Failure> failure = replay.apply(candidate);
        failure.ifPresent(shorter -> shortest = shorter);
        return failure.isPresent();
    }

    private List<Operation> operations() {
        return shortest.operations();
    }
}
