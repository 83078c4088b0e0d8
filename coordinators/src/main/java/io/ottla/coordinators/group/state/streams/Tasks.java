package io.ottla.coordinators.group.state.streams;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tasks of one member. Standby and warm-up tasks are its copies: they follow the changelogs and process nothing.
 *
 * @param warmup copies of tasks that the member takes over when they have caught up
 */
public record Tasks(SortedSet<Task> active, SortedSet<Task> standby, SortedSet<Task> warmup) {
    /** No tasks. */
    public static final Tasks NONE = of(List.of(), List.of(), List.of());

    /** Copies the three collections. */
    public static Tasks of(Collection<Task> active, Collection<Task> standby, Collection<Task> warmup) {
        return new Tasks(sorted(active), sorted(standby), sorted(warmup));
    }

    private static SortedSet<Task> sorted(Collection<Task> tasks) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(tasks));
    }

    /** Whether it has the task in any role. */
    public boolean has(Task task) {
        return active.contains(task) || standby.contains(task) || warmup.contains(task);
    }

    /** The tasks of all roles. */
    public Stream<Task> all() {
        return Stream.of(active, standby, warmup).flatMap(Set::stream);
    }

    Tasks filter(Predicate<Task> keeps) {
        return of(
                active.stream().filter(keeps).toList(),
                standby.stream().filter(keeps).toList(),
                warmup.stream().filter(keeps).toList());
    }
}
