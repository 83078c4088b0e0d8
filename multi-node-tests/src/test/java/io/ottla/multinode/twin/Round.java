package io.ottla.multinode.twin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs several sequences on the same brokers. A restart takes seconds, so all run up to their next one and share it. */
final class Round {
    private final Brokers brokers;
    private int mostSegments;

    Round(Brokers brokers) {
        this.brokers = brokers;
    }

    /**
     * Runs sequences that have the same restarts in the same order, and deletes their topics. Returns the failures by the keys of
     * their sequences.
     */
    Map<Long, Failure> run(Map<Long, List<Operation>> sequences) {
        Map<Long, Run> runs = new TreeMap<>();
        sequences.forEach((key, operations) -> runs.put(key, new Run(brokers.twin(), operations)));
        runs.values().stream().filter(run -> run.awaitedRestart().isEmpty()).forEach(this::advance);
        for (Optional<Operation.Restart> restart = awaited(runs); restart.isPresent(); restart = awaited(runs)) {
            brokers.restart(restart.get().kill());
            runs.values().forEach(this::advance);
        }
        Map<Long, Failure> failures = new TreeMap<>();
        runs.forEach((key, run) -> {
            run.failure().ifPresent(failure -> failures.put(key, failure));
            run.topics.discard();
        });
        return failures;
    }

    /** Runs one sequence. */
    Optional<Failure> replay(List<Operation> operations) {
        return Optional.ofNullable(run(Map.of(0L, operations)).get(0L));
    }

    /** The most segments that one of Ottla's logs had at a restart or at the end of a run. */
    int mostSegments() {
        return mostSegments;
    }

    private void advance(Run run) {
        run.advance();
        mostSegments = Math.max(mostSegments, brokers.mostSegments());
    }

    private static Optional<Operation.Restart> awaited(Map<Long, Run> runs) {
        return runs.values().stream()
                .flatMap(run -> run.awaitedRestart().stream())
                .findFirst();
    }
}
