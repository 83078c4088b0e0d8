package io.ottla.streams.assignment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/**
 * Assigns tasks to processes in proportion to their threads, and leaves the threads to {@link ThreadShares}. A task stays where it runs,
 * and moves for balance only to a copy that has caught up.
 */
public final class StickyAssignment {
    /**
     * A thread.
     *
     * @param offsets the changelog offset sums of the state that its process holds
     * @param subtopologies those whose tasks it can run; each task needs one such member
     */
    public record Member(
            String id,
            String process,
            Set<TaskId> active,
            Set<TaskId> standby,
            Map<TaskId, Long> offsets,
            Set<Integer> subtopologies,
            Map<String, String> tags) {}

    /** The settings that govern copies. The copies of a task go to different values of the tags if they can. */
    public record Limits(long acceptableLag, int standbys, int warmups, List<String> spreadTags) {}

    /** The tasks of a thread. Warm-ups are the standbys that take the place of another copy once they have caught up. */
    public record Share(Set<TaskId> active, Set<TaskId> standby, Set<TaskId> warmup) {
        /** An empty share to which tasks can be added. */
        public Share() {
            this(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        }
    }

    /** The threads of one process, and what it has been given so far. */
    private record Instance(List<Member> threads, Share share) {
        boolean canRun(TaskId task) {
            return threads.get(0).subtopologies().contains(task.subtopology());
        }

        boolean had(TaskId task, Function<Member, Set<TaskId>> kind) {
            return threads.stream().anyMatch(thread -> kind.apply(thread).contains(task));
        }

        boolean holds(TaskId task) {
            return share.active().contains(task) || share.standby().contains(task);
        }

        int active() {
            return share.active().size();
        }

        int standbys() {
            return share.standby().size() - share.warmup().size();
        }

        double perThread(int tasks) {
            return (double) tasks / threads.size();
        }
    }

    private record Move(TaskId task, Instance from, Instance to) {
        void apply(Function<Share, Set<TaskId>> kind) {
            kind.apply(from.share()).remove(task);
            kind.apply(to.share()).add(task);
        }

        /** Takes the move back, and leaves a warm-up at its destination. */
        void postpone(Function<Share, Set<TaskId>> kind) {
            new Move(task, to, from).apply(kind);
            to.share().standby().add(task);
            to.share().warmup().add(task);
        }
    }

    private final Map<TaskId, Long> toleratedLags = new HashMap<>();
    private final List<Instance> instances;
    private final Map<TaskId, Long> ends;
    private final Limits limits;
    private int warmups;

    private StickyAssignment(List<Member> members, Map<TaskId, Long> ends, Limits limits) {
        // A static member that has not returned from a restart still has the version before it.
        instances = members.stream()
                .sorted(Comparator.comparing(Member::id))
                .collect(Collectors.groupingBy(
                        member -> List.of(member.process(), member.subtopologies()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(threads -> new Instance(threads, new Share()))
                .toList();
        this.ends = ends;
        this.limits = limits;
    }

    /** {@code ends} holds the sum of the changelog end offsets of each task that has changelogs. */
    public static Map<String, Share> assign(
            List<Member> members, Set<TaskId> tasks, Map<TaskId, Long> ends, Limits limits) {
        var run = new StickyAssignment(members, ends, limits);
        Set<TaskId> stateful = new TreeSet<>(ends.keySet());
        Set<TaskId> stateless = new TreeSet<>(tasks);
        stateless.removeAll(stateful);
        run.place(stateful);
        run.planWarmups(stateful);
        run.place(stateless);
        stateful.forEach(run::placeStandbys);
        run.spreadStandbys();
        Map<String, Share> shares = new TreeMap<>();
        run.instances.forEach(instance -> shares.putAll(ThreadShares.of(instance.threads(), instance.share())));
        return shares;
    }

    private long lag(Instance instance, TaskId task) {
        long held = instance.threads().stream()
                .mapToLong(thread -> thread.offsets().getOrDefault(task, 0L))
                .max()
                .orElse(0);
        return Math.max(0, ends.getOrDefault(task, 0L) - held);
    }

    private boolean ready(Instance instance, TaskId task) {
        return instance.canRun(task) && lag(instance, task) <= toleratedLags.computeIfAbsent(task, this::toleratedLag);
    }

    private long toleratedLag(TaskId task) {
        return Math.max(
                limits.acceptableLag(),
                instances.stream()
                        .filter(each -> each.canRun(task))
                        .mapToLong(each -> lag(each, task))
                        .min()
                        .orElse(0));
    }

    private void place(Set<TaskId> tasks) {
        List<TaskId> orphans = new ArrayList<>();
        for (TaskId task : tasks) {
            instances.stream()
                    .filter(each -> each.had(task, Member::active) && ready(each, task))
                    .findFirst()
                    .ifPresentOrElse(owner -> owner.share().active().add(task), () -> orphans.add(task));
        }
        for (TaskId task : orphans) {
            Instance best = instances.stream()
                    .filter(each -> ready(each, task))
                    .min(closestTo(task).thenComparingDouble(each -> each.perThread(each.active())))
                    .orElseThrow();
            best.share().active().add(task);
        }
        Predicate<Move> allowed = move -> tasks.contains(move.task()) && ready(move.to(), move.task());
        for (Move move = nextActiveMove(allowed); move != null; move = nextActiveMove(allowed)) {
            move.apply(Share::active);
        }
    }

    private Comparator<Instance> closestTo(TaskId task) {
        return Comparator.<Instance, Boolean>comparing(each -> !each.had(task, Member::standby))
                .thenComparingLong(each -> lag(each, task));
    }

    private @Nullable Move nextActiveMove(Predicate<Move> allowed) {
        return nextMove(
                Share::active,
                Instance::active,
                allowed,
                move -> siblings(move.to(), move.task()) - siblings(move.from(), move.task()));
    }

    /**
     * An instance gives a task away if it would then still have more for each thread than the receiver has now. So no thread has two
     * tasks more than another, and no instance is idle while another has two.
     */
    private @Nullable Move nextMove(
            Function<Share, Set<TaskId>> kind,
            ToIntFunction<Instance> count,
            Predicate<Move> allowed,
            ToLongFunction<Move> cost) {
        ToDoubleFunction<Instance> load = each -> each.perThread(count.applyAsInt(each));
        ToDoubleFunction<Instance> relieved = each -> each.perThread(count.applyAsInt(each) - 1);
        List<Instance> givers = instances.stream()
                .sorted(Comparator.comparingDouble(relieved).reversed())
                .toList();
        for (Instance to :
                instances.stream().sorted(Comparator.comparingDouble(load)).toList()) {
            for (int i = 0; relieved.applyAsDouble(givers.get(i)) > load.applyAsDouble(to); i++) {
                Instance from = givers.get(i);
                Optional<Move> chosen = kind.apply(from.share()).stream()
                        .map(task -> new Move(task, from, to))
                        .filter(move -> to.canRun(move.task()) && !to.holds(move.task()) && allowed.test(move))
                        .min(Comparator.<Move, Boolean>comparing(move -> !to.had(move.task(), Member::standby))
                                .thenComparingLong(cost));
                if (chosen.isPresent()) {
                    return chosen.get();
                }
            }
        }
        return null;
    }

    private static long siblings(Instance instance, TaskId task) {
        return instance.share().active().stream()
                .filter(other -> other.subtopology() == task.subtopology())
                .count();
    }

    /** Plays the remaining moves through, and then postpones them. */
    private void planWarmups(Set<TaskId> stateful) {
        Set<TaskId> movable = new HashSet<>(stateful);
        List<Move> moves = new ArrayList<>();
        Predicate<Move> allowed = move -> movable.contains(move.task()) && warmups < limits.warmups();
        for (Move move = nextActiveMove(allowed); move != null; move = nextActiveMove(allowed)) {
            move.apply(Share::active);
            movable.remove(move.task());
            moves.add(move);
            warmups++;
        }
        moves.forEach(move -> move.postpone(Share::active));
    }

    private void placeStandbys(TaskId task) {
        for (int i = 0; i < limits.standbys(); i++) {
            instances.stream()
                    .filter(each -> each.canRun(task) && !each.holds(task))
                    .min(Comparator.<Instance>comparingLong(each -> sharedTags(each, task, each))
                            .thenComparing(closestTo(task))
                            .thenComparingDouble(each -> each.perThread(
                                    each.active() + each.share().standby().size())))
                    .ifPresent(best -> best.share().standby().add(task));
        }
    }

    /** Evens the standbys out. One moves at once to a copy that has caught up; otherwise it stays while a warm-up catches up. */
    private void spreadStandbys() {
        List<Move> awaited = new ArrayList<>();
        Set<TaskId> moved = new HashSet<>();
        for (Move move = nextStandbyMove(moved); move != null; move = nextStandbyMove(moved)) {
            moved.add(move.task());
            move.apply(Share::standby);
            if (!ready(move.to(), move.task())) {
                awaited.add(move);
                warmups++;
            }
        }
        awaited.forEach(move -> move.postpone(Share::standby));
    }

    /** The copies of the task differ in as many tags after the move. */
    private @Nullable Move nextStandbyMove(Set<TaskId> moved) {
        return nextMove(
                Share::standby,
                Instance::standbys,
                move -> !moved.contains(move.task())
                        && !move.from().share().warmup().contains(move.task())
                        && (warmups < limits.warmups() || ready(move.to(), move.task()))
                        && sharedTags(move.to(), move.task(), move.from())
                                <= sharedTags(move.from(), move.task(), move.from()),
                move -> lag(move.to(), move.task()));
    }

    /** In how many tags the instance equals one that has a copy of the task, apart from the copy that leaves. */
    private long sharedTags(Instance instance, TaskId task, Instance leaving) {
        Map<String, String> tags = instance.threads().get(0).tags();
        return limits.spreadTags().stream()
                .filter(tag -> instances.stream()
                        .anyMatch(other -> !other.equals(leaving)
                                && other.holds(task)
                                && Objects.equals(other.threads().get(0).tags().get(tag), tags.get(tag))))
                .count();
    }
}
