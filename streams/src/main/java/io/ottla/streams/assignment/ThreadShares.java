package io.ottla.streams.assignment;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.streams.processor.TaskId;

/** Spreads the tasks that an application's own assignor gave a process over its threads. A task stays on its thread if it can. */
public final class ThreadShares {
    private ThreadShares() {}

    /** The shares of the threads, by their ids. No thread has two active tasks more than another. */
    public static Map<String, StickyAssignment.Share> of(
            List<StickyAssignment.Member> threads, Set<TaskId> active, Set<TaskId> standby) {
        Map<String, StickyAssignment.Share> shares = new TreeMap<>();
        threads.forEach(thread -> shares.put(thread.id(), new StickyAssignment.Share()));
        spread(
                threads,
                active,
                thread -> Objects.requireNonNull(shares.get(thread.id())).active());
        spread(
                threads,
                standby,
                thread -> Objects.requireNonNull(shares.get(thread.id())).standby());
        return shares;
    }

    private static void spread(
            List<StickyAssignment.Member> threads,
            Set<TaskId> tasks,
            Function<StickyAssignment.Member, Set<TaskId>> shareOf) {
        Set<TaskId> left = new TreeSet<>(tasks);
        int even = tasks.size() / threads.size();
        for (StickyAssignment.Member thread : threads) {
            List<TaskId> kept = left.stream()
                    .filter(task -> holds(thread, task))
                    .limit(even)
                    .toList();
            shareOf.apply(thread).addAll(kept);
            kept.forEach(left::remove);
        }
        while (!left.isEmpty()) {
            StickyAssignment.Member next = threads.stream()
                    .min(Comparator.<StickyAssignment.Member>comparingInt(
                                    thread -> shareOf.apply(thread).size())
                            .thenComparing(thread -> left.stream().noneMatch(task -> holds(thread, task))))
                    .orElseThrow();
            TaskId task = left.stream()
                    .min(Comparator.<TaskId, Boolean>comparing(each -> !holds(next, each))
                            .thenComparing(each -> threads.stream().anyMatch(other -> holds(other, each))))
                    .orElseThrow();
            shareOf.apply(next).add(task);
            left.remove(task);
        }
    }

    private static boolean holds(StickyAssignment.Member thread, TaskId task) {
        return thread.active().contains(task) || thread.standby().contains(task);
    }
}
