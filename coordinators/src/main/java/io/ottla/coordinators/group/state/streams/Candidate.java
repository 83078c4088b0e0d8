package io.ottla.coordinators.group.state.streams;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A member during one assignment: what the assignor knows of it, and the tasks that it has got so far. */
final class Candidate {
    final String id;
    final String process;
    final Map<String, String> tags;
    final Tasks previous;

    /** Absent for a member that does not report it. */
    final Optional<ChangelogOffsets> progress;

    final Set<Task> active = new HashSet<>();
    final Set<Task> standby = new HashSet<>();
    final Set<Task> warmup = new HashSet<>();

    Candidate(
            String id, String process, Map<String, String> tags, Tasks previous, Optional<ChangelogOffsets> progress) {
        this.id = id;
        this.process = process;
        this.tags = tags;
        this.previous = previous;
        this.progress = progress;
    }

    int load() {
        return active.size() + standby.size() + warmup.size();
    }

    /** The candidates by the tasks that {@code tasks} lists for them. */
    static Function<Task, List<Candidate>> index(List<Candidate> candidates, Function<Candidate, Stream<Task>> tasks) {
        Map<Task, List<Candidate>> index = new HashMap<>();
        for (Candidate candidate : candidates) {
            tasks.apply(candidate)
                    .forEach(task -> index.computeIfAbsent(task, key -> new ArrayList<>(1))
                            .add(candidate));
        }
        return task -> index.getOrDefault(task, List.of());
    }
}
