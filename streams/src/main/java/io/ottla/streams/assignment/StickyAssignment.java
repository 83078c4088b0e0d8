package io.ottla.streams.assignment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/** Assigns tasks to threads. A task stays where it runs, and moves for balance only to a copy that has caught up. */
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
            Map<String, String> tags) {
        boolean canRun(TaskId task) {
            return subtopologies.contains(task.subtopology());
        }
    }

    /** The settings that govern copies. The copies of a task go to different values of the tags if they can. */
    public record Limits(long acceptableLag, int standbys, int warmups, List<String> spreadTags) {}

    /** The tasks of a thread. Warm-ups are the standbys that take the place of another copy once they have caught up. */
    public record Share(Set<TaskId> active, Set<TaskId> standby, Set<TaskId> warmup) {
        /** An empty share to which tasks can be added. */
        public Share() {
            this(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        }
    }

    private record Move(TaskId task, Member from, Member to) {}

    private final Map<String, Share> shares = new TreeMap<>();
    private final Map<TaskId, Long> toleratedLags = new HashMap<>();
    private final List<Member> members;
    private final Map<TaskId, Long> ends;
    private final Limits limits;

    private StickyAssignment(List<Member> members, Map<TaskId, Long> ends, Limits limits) {
        this.members = members;
        this.ends = ends;
        this.limits = limits;
    }

    /** {@code ends} holds the sum of the changelog end offsets of each task that has changelogs. */
    public static Map<String, Share> assign(
            List<Member> members, Set<TaskId> tasks, Map<TaskId, Long> ends, Limits limits) {
        var run = new StickyAssignment(
                members.stream().sorted(Comparator.comparing(Member::id)).toList(), ends, limits);
        Set<TaskId> stateful = new TreeSet<>(ends.keySet());
        Set<TaskId> stateless = new TreeSet<>(tasks);
        stateless.removeAll(stateful);
        members.forEach(run::share);
        run.place(stateful);
        run.planWarmups(stateful);
        run.place(stateless);
        stateful.forEach(run::placeStandbys);
        run.spreadStandbys();
        return run.shares;
    }

    private Share share(Member member) {
        return shares.computeIfAbsent(member.id(), id -> new Share());
    }

    private int load(Member member) {
        return share(member).active().size();
    }

    private long lag(Member member, TaskId task) {
        long end = ends.getOrDefault(task, 0L);
        return Math.max(0, end - member.offsets().getOrDefault(task, 0L));
    }

    private boolean ready(Member member, TaskId task) {
        return member.canRun(task)
                && lag(member, task)
                        <= toleratedLags.computeIfAbsent(
                                task,
                                id -> Math.max(
                                        limits.acceptableLag(),
                                        members.stream()
                                                .filter(other -> other.canRun(id))
                                                .mapToLong(other -> lag(other, id))
                                                .min()
                                                .orElse(0)));
    }

    private void place(Set<TaskId> tasks) {
        List<TaskId> orphans = new ArrayList<>();
        for (TaskId task : tasks) {
            members.stream()
                    .filter(member -> member.active().contains(task) && ready(member, task))
                    .findFirst()
                    .ifPresentOrElse(owner -> share(owner).active().add(task), () -> orphans.add(task));
        }
        for (TaskId task : orphans) {
            Member best = members.stream()
                    .filter(member -> ready(member, task))
                    .min(closestTo(task).thenComparingInt(this::load))
                    .orElseThrow();
            share(best).active().add(task);
        }
        for (Move move = nextMove(tasks, true); move != null; move = nextMove(tasks, true)) {
            transfer(move.task(), move.from(), move.to());
        }
    }

    private Comparator<Member> closestTo(TaskId task) {
        return Comparator.<Member, Boolean>comparing(member -> !member.standby().contains(task))
                .thenComparingLong(member -> lag(member, task));
    }

    private void transfer(TaskId task, Member from, Member to) {
        share(from).active().remove(task);
        share(to).active().add(task);
    }

    private @Nullable Move nextMove(Set<TaskId> movable, boolean onlyReady) {
        List<Member> byLoad =
                members.stream().sorted(Comparator.comparingInt(this::load)).toList();
        for (Member to : byLoad) {
            for (int i = byLoad.size() - 1; load(byLoad.get(i)) > load(to) + 1; i--) {
                Member from = byLoad.get(i);
                Optional<TaskId> chosen = share(from).active().stream()
                        .filter(task -> movable.contains(task)
                                && to.canRun(task)
                                && (onlyReady ? ready(to, task) : !holds(to.process(), task)))
                        .min(Comparator.<TaskId, Boolean>comparing(
                                        task -> !to.standby().contains(task))
                                .thenComparingLong(task -> siblings(to, task) - siblings(from, task)));
                if (chosen.isPresent()) {
                    return new Move(chosen.get(), from, to);
                }
            }
        }
        return null;
    }

    private long siblings(Member member, TaskId task) {
        return share(member).active().stream()
                .filter(other -> other.subtopology() == task.subtopology())
                .count();
    }

    /** Plays the remaining moves through, then takes them back and leaves a warm-up at each destination. */
    private void planWarmups(Set<TaskId> stateful) {
        Set<TaskId> movable = new HashSet<>(stateful);
        List<Move> moves = new ArrayList<>();
        for (Move move = nextMove(movable, false);
                move != null && moves.size() < limits.warmups();
                move = nextMove(movable, false)) {
            transfer(move.task(), move.from(), move.to());
            movable.remove(move.task());
            moves.add(move);
        }
        for (Move move : moves) {
            transfer(move.task(), move.to(), move.from());
            share(move.to()).standby().add(move.task());
            share(move.to()).warmup().add(move.task());
        }
    }

    private void placeStandbys(TaskId task) {
        for (int i = 0; i < limits.standbys(); i++) {
            members.stream()
                    .filter(member -> member.canRun(task) && !holds(member.process(), task))
                    .min(Comparator.<Member>comparingLong(member -> sharedTags(member, task))
                            .thenComparing(closestTo(task))
                            .thenComparingInt(member ->
                                    load(member) + share(member).standby().size()))
                    .ifPresent(member -> share(member).standby().add(task));
        }
    }

    /** Evens the standbys out. One moves at once to a copy that has caught up; otherwise it stays while a warm-up catches up. */
    private void spreadStandbys() {
        List<Move> awaited = new ArrayList<>();
        int warmups = limits.warmups()
                - shares.values().stream()
                        .mapToInt(share -> share.warmup().size())
                        .sum();
        Set<TaskId> moved = new HashSet<>();
        for (Move move = nextStandbyMove(moved, warmups > 0);
                move != null;
                move = nextStandbyMove(moved, awaited.size() < warmups)) {
            moved.add(move.task());
            share(move.from()).standby().remove(move.task());
            share(move.to()).standby().add(move.task());
            if (!ready(move.to(), move.task())) {
                awaited.add(move);
            }
        }
        for (Move move : awaited) {
            share(move.from()).standby().add(move.task());
            share(move.to()).warmup().add(move.task());
        }
    }

    private @Nullable Move nextStandbyMove(Set<TaskId> moved, boolean mayWarmUp) {
        List<Member> byCount =
                members.stream().sorted(Comparator.comparingInt(this::standbys)).toList();
        for (Member to : byCount) {
            for (int i = byCount.size() - 1; standbys(byCount.get(i)) > standbys(to) + 1; i--) {
                Member from = byCount.get(i);
                Optional<TaskId> chosen = List.copyOf(share(from).standby()).stream()
                        .filter(task ->
                                !moved.contains(task) && !share(from).warmup().contains(task))
                        .filter(task -> to.canRun(task) && (mayWarmUp || ready(to, task)))
                        .filter(task -> !holds(to.process(), task) && keepsSpread(task, from, to))
                        .min(Comparator.<TaskId, Boolean>comparing(
                                        task -> !to.standby().contains(task))
                                .thenComparingLong(task -> lag(to, task)));
                if (chosen.isPresent()) {
                    return new Move(chosen.get(), from, to);
                }
            }
        }
        return null;
    }

    private int standbys(Member member) {
        return share(member).standby().size() - share(member).warmup().size();
    }

    /** Whether the copies of the task differ in as many tags after the move of this standby. */
    private boolean keepsSpread(TaskId task, Member from, Member to) {
        share(from).standby().remove(task);
        boolean keeps = sharedTags(to, task) <= sharedTags(from, task);
        share(from).standby().add(task);
        return keeps;
    }

    /** In how many tags the member equals one that has a copy of the task. */
    private long sharedTags(Member member, TaskId task) {
        return limits.spreadTags().stream()
                .filter(tag -> members.stream()
                        .anyMatch(other -> (share(other).active().contains(task)
                                        || share(other).standby().contains(task))
                                && Objects.equals(
                                        other.tags().get(tag), member.tags().get(tag))))
                .count();
    }

    private boolean holds(String process, TaskId task) {
        return members.stream()
                .anyMatch(member -> member.process().equals(process)
                        && (share(member).active().contains(task)
                                || share(member).standby().contains(task)));
    }
}
