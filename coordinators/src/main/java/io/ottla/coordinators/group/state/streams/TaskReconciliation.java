package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.consumer.MemberState;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Leads a member one step towards its target. It first gives up what it must not keep. Then it enters the target's epoch, and gets each
 * new task as soon as that is free.
 *
 * <p>A member keeps its copy of a task that it is to run, until the task is free. The copy then becomes active in one step, so a store
 * in memory is not lost.
 *
 * @param mayRun whether no other member runs the task, and no other member of the process has a copy
 * @param mayCopy whether no other member of the process has the task
 */
record TaskReconciliation(int targetEpoch, Tasks target, Predicate<Task> mayRun, Predicate<Task> mayCopy) {

    TaskAssignment next(TaskAssignment now, Optional<Tasks> owned) {
        if (now.isSettledIn(targetEpoch) || mayHaveAny(owned, now.revoking())) {
            return now;
        }
        Tasks had = now.assigned();
        Predicate<Task> goes =
                task -> had.active().contains(task) ? !target.active().contains(task) : !target.has(task);
        Tasks revoking = had.filter(goes);
        Tasks kept = had.filter(goes.negate());
        if (mayHaveAny(owned, revoking)) {
            return step(now, now.memberEpoch(), MemberState.UNREVOKED_PARTITIONS, kept, revoking);
        }
        Tasks assigned = grow(kept);
        MemberState state = assigned.equals(target) ? MemberState.STABLE : MemberState.UNRELEASED_PARTITIONS;
        return step(now, targetEpoch, state, assigned, Tasks.NONE);
    }

    private Tasks grow(Tasks kept) {
        Set<Task> active = target.active().stream()
                .filter(task -> kept.active().contains(task) || mayRun.test(task))
                .collect(Collectors.toSet());
        Predicate<Task> copies = task -> kept.has(task) || mayCopy.test(task);
        Predicate<Task> waits = task -> target.active().contains(task) && !active.contains(task);
        return Tasks.of(
                active,
                Stream.concat(
                                target.standby().stream().filter(copies),
                                kept.standby().stream().filter(waits))
                        .toList(),
                Stream.concat(
                                target.warmup().stream().filter(copies),
                                kept.warmup().stream().filter(waits))
                        .toList());
    }

    /** A member that does not say what it has may have anything. */
    private static boolean mayHaveAny(Optional<Tasks> owned, Tasks tasks) {
        return tasks.all().anyMatch(task -> owned.isEmpty() || owned.get().has(task));
    }

    private static TaskAssignment step(
            TaskAssignment now, int epoch, MemberState state, Tasks assigned, Tasks revoking) {
        Map<Task, Integer> since = Stream.concat(assigned.active().stream(), revoking.active().stream())
                .collect(Collectors.toMap(
                        task -> task,
                        task -> now.assigned().active().contains(task)
                                ? now.since().getOrDefault(task, epoch)
                                : epoch));
        int previous = epoch == now.memberEpoch() ? now.previousEpoch() : now.memberEpoch();
        return new TaskAssignment(epoch, previous, state, assigned, revoking, since);
    }
}
